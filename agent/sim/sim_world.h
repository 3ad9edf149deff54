/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_world - a whole cluster in one process: the clock, the heap of events, and the state that the fakes share.
 *
 *   sim_daemon     hactld: one real HaCore a node, its peers, its effects carried out
 *   sim_group      the corosync group: total order, membership, real wire bytes
 *   sim_net        who hears whom          sim_clock  each host's own clocks
 *   sim_pacemaker  the CIB and its transitions, after the results of docs/internals/architecture.md, "What Pacemaker does"
 *   sim_schedule   where Pacemaker's scheduler wants each VM; sim_coloc: what VMs do to each other's scores
 *   sim_rules      what the CIB has of groups; sim_order: who begins before whom
 *   sim_fence      members lost and fenced, joined; the DC
 *   sim_host       hypervisors: domains, migration jobs, cancel marks, the start guard
 *   sim_mover      migrations outside Pacemaker's transitions
 *   sim_check      the promises, checked after every event; sim_rest: what must be true at rest
 *   sim_truth      what hactl says is true; sim_stay: where each VM has run
 *   sim_law        the promises about groups
 *   sim_progress   work that can be done gets done; sim_work: what is owed; sim_placement: what is possible
 *   sim_failback   VMs return to their preferred hosts, but never too early
 *   sim_freeze     a hactld that stands still for a while
 *   sim_alert      hosts whose hardware warns
 *   sim_life       ordinary events: hooks, location constraints, disk jobs, guests that end, edits
 *   sim_pool       storage that hosts lose
 *   sim_disarm     a cluster that is disarmed     sim_guest  guests that hang
 *   sim_site       sites that lose their power or their link; sim_vote: the third vote; sim_watchdog: hosts that reset themselves
 *   sim_faults     what can go wrong       sim_seed   a seed's cluster, its faults and its admins
 *   sim_load       memory and traffic on the reference clusters of sim_reference; sim_load_seed: their seeds
 *   sim_life_seed  a seed of ordinary life
 *   sim_groups     a seed's groups, and what its admins ask of them
 *   sim_script     scenarios as text       sim_import a live cluster's export as a simulated one
 *   sim_replay     recorded load, replayed to a balancing policy
 *
 * Everything is drawn from one seed; events are ordered by (time, sequence); nothing reads a real clock.
 */
#ifndef SIM_WORLD_H
#define SIM_WORLD_H

#include "agent/core/ha_core.h"
#include "agent/core/ha_mover_rule.h"
#include "agent/sim/sim_reference.h"

#define SIM_NODES_MAX 32u /* bits of a mask */
#define SIM_VMS_MAX 1024u
#define SIM_POOLS 2u
#define SIM_NOBODY G_MAXUINT
#define SIM_RESTART (G_MAXUINT - 1) /* in place of the node that a VM is parked for: HA_PARK_RESTART */
#define SIM_SHUTDOWN (G_MAXUINT - 2) /* the same: HA_SHUTDOWN_PARKED */
#define SIM_TRACE_KEPT 120u

typedef struct Sim Sim;
typedef struct SimEvent SimEvent;
typedef void (*SimFn)(Sim *sim, SimEvent *event);

struct SimEvent {
    gint64 at_ms;
    guint64 seq;
    SimFn fn;
    guint node, vm; /* SIM_NOBODY when not about one */
    guint64 number; /* a generation or an effect's id: a stale event does nothing */
    gpointer data;  /* owned */
    GDestroyNotify free;
};

/* Each class of failure has an exit code of its own. */
typedef enum {
    SIM_OK,
    SIM_TWO_COPIES = 10,
    SIM_RESTARTED = 11,
    SIM_OVER_LIMIT = 12,
    SIM_INQUORATE_WRITE = 13,
    SIM_LEFTOVER = 14,
    SIM_NOTES = 15,
    SIM_UNBOUNDED = 16,
    SIM_NO_PROGRESS = 17,
    SIM_NOT_AS_PLANNED = 18,
    SIM_STANDBY_OCCUPIED = 19,
    SIM_TRACE_DIFFERS = 20,
    SIM_UNEXPLAINED = 21, /* a move without an owner, a reason or a time */
    SIM_UNPROTECTED = 22, /* with every hactld dead, a VM was not recovered */
    SIM_RULE_BROKEN = 23, /* a move of hactl's breaks a hard rule */
    SIM_STALLED = 27,     /* work that is possible is not done in time */
    SIM_UNNAMED = 30,     /* work waits, and no problem names its obstacle */
    SIM_SPINS = 31,       /* a move is retried too often within a minute */
    SIM_UNTIMELY = 25,    /* balanced while something more important goes on, or against a group's policy */
    SIM_ORDER = 24,       /* a VM starts before those its group waits for, or before one of an earlier tier */
    SIM_BOTH_SIDES = 26,  /* two partitions have quorum */
    SIM_UNTRUE = 28,      /* an event, a state, a dry run or a prediction contradicts the simulated world */
} SimClass;

/* Bugs planted between the core and the fakes, to prove that the checkers check. */
typedef enum {
    SIM_PLANT_NONE,
    SIM_PLANT_CLEAR_PIN,   /* clears a pin while its VM migrates */
    SIM_PLANT_STANDBY,     /* sets standby together with the wish */
    SIM_PLANT_CLEAN_EARLY, /* cleans up a failure at once, whatever runs */
    SIM_PLANT_INQUORATE,   /* writes without quorum */
    SIM_PLANT_NO_CLEANUP,  /* swallows clean-ups */
    SIM_PLANT_NO_UNPIN,    /* refuses the removal of pins */
    SIM_PLANT_MUTE,        /* swallows notes of landings */
    SIM_PLANT_STORM,       /* hands every second VM a pin of its own as soon as one moves */
    SIM_PLANT_STRAY,       /* sends VMs elsewhere than the plan said */
    SIM_PLANT_UNGUARDED,   /* the agent starts a VM without looking whether it runs elsewhere */
    SIM_PLANT_ANONYMOUS,   /* writes pins that do not say by whom */
    SIM_PLANT_LEASH,       /* the agent starts nothing where hactld is dead */
    SIM_PLANT_STUBBORN,    /* is not told of writes that failed */
    SIM_PLANT_LAWLESS,     /* the core does not see that rules are hard */
    SIM_PLANT_UNRULY,      /* the same for named rules */
    SIM_PLANT_EVICT,       /* hard apart is written as a ban */
    SIM_PLANT_HEAVY,       /* soft rules are written with scores above the stickiness */
    SIM_PLANT_ORDERLESS,   /* after is not written */
    SIM_PLANT_TIERLESS,    /* priorities are not written */
    SIM_PLANT_RESTLESS,    /* balances while a node is drained */
    SIM_PLANT_CURFEW,      /* the core takes every group's evacuation mode for "stop" */
    SIM_PLANT_STAMPEDE,    /* the core takes every alert for one that an admin knows of */
    SIM_PLANT_ALARMIST,    /* and for one of a host that is failing */
    SIM_PLANT_MEDDLE,      /* and takes every group for one whose VMs leave for it */
    SIM_PLANT_PANIC,       /* a host says that it has lost its storage, and reaches it */
    SIM_PLANT_CROWD,       /* an evacuation overrides a hard anti-affinity although a placement keeps it */
    SIM_PLANT_NO_REPAIR,   /* an overridden rule is never repaired */
    SIM_PLANT_NURSE,       /* a host takes a guest that answers for ill */
    SIM_PLANT_RASH,        /* the core does not see that the cluster is disarmed */
    SIM_PLANT_GHOST,       /* a host takes each heartbeat that it reads for a new one */
    SIM_PLANT_HASTY,       /* has hosts updated that are not empty yet */
    SIM_PLANT_BOAST,       /* calls a partial evacuation completed */
    SIM_PLANT_DISGUISE,    /* calls a restart on another host a migration */
    SIM_PLANT_HUSH,        /* does not report the recovery of a VM */
    SIM_PLANT_FICKLE,      /* refuses a migration that its dry run has planned */
    SIM_PLANT_ROOMY,       /* a host reports more memory than it has */
    SIM_PLANT_TWO_VOTES,   /* the quorum server votes for both halves */
    SIM_PLANT_SHORT_WAIT,  /* Pacemaker does not wait long enough for a watchdog */
    SIM_PLANT_NO_PILL,     /* it waits for the watchdog of a host that still reads its sbd disk, and writes nothing there */
    SIM_PLANT_ONE_LEVEL,   /* it tries nothing else after a BMC that does not respond */
    SIM_PLANT_STALE_JOB,   /* a host goes on reporting a disk job that has ended */
    SIM_PLANT_VAGUE,       /* the agent does not say that a hook has refused */
    SIM_PLANT_EAGER,       /* the core retries without a delay, and without end */
    SIM_PLANT_TIMID,       /* a host that shuts down reports snapshots of its VMs, which prevent migrations */
    SIM_PLANT_HOMESICK,    /* the core takes every group's failback delay for the shortest */
    SIM_PLANTS
} SimPlant;

/* The record of a VM's mover on one host: sim_mover.c */
typedef struct {
    gint64 id; /* of the mark; 0 none */
    guint to;
    HaMarkPhase phase;
    const char *reason; /* interned, nullable */
    gint64 died_ms;     /* for good; 0 it has not */
    gint64 ended_ms;
    HaMoverAdoption adoption;
} SimMover;

/* One VM on one node, by Pacemaker's history. */
typedef struct {
    gboolean known, active;
    HaOp pending;
    gboolean failed_migrate_to;
    guint failed_to;     /* where it was to go */
    char *reason;        /* nullable */
    gint64 refused_ms;   /* a start was refused here: barred until then */
    const char *refusal; /* why, static; nullable */
    guint crashes;       /* that the monitor has found, and not forgotten (failure-timeout) */
    gint64 crashed_ms;   /* the last one */
    gboolean started; /* the last action there was a start */
} SimPlace;

/* What the CIB has of one group. */
typedef struct {
    HaGroup *policy; /* as hactl reads it */
    /* as Pacemaker was told (sim_rules_write) */
    gint priority;
    guint only_on, prefer;            /* bit masks of nodes; 0: any, none */
    gint only_on_score, prefer_score; /* only_on's -INFINITY is on all others */
    gint pair;                        /* the colocation of two of its VMs; 0 none */
    guint block;                      /* not 0: pair holds by site, within blocks of so many VMs */
    gboolean aloof;                   /* who runs does not ask those that are placed after it ("influence") */
    gint floor;                       /* on every node */
    gboolean ordered;                 /* after its policy's `after` */
} SimGroup;

/* A colocation constraint, as Pacemaker's scheduler sees it. */
typedef struct {
    guint vm, with;
    gint score;
    gboolean by_site, influence;
} SimPair;

/* What Pacemaker is doing with a VM. */
typedef enum {
    SIM_ACT_NONE,
    SIM_ACT_MIGRATE_TO,
    SIM_ACT_MIGRATE_FROM,
    SIM_ACT_STOP_SOURCE, /* after migrate_from */
    SIM_ACT_STOP,
    SIM_ACT_START,
} SimAct;

/* How a migration job goes wrong, drawn as it begins. */
typedef enum {
    SIM_JOB_FINE,
    SIM_JOB_BREAKS,
    SIM_JOB_HANGS, /* no data moves any more: the agent ends it, or nobody does */
    SIM_JOB_LATE,
} SimJobFate;

/* How hosts are fenced: a set. Devices are tried before sbd. */
typedef enum {
    SIM_FENCE_BMC = 1 << 0,         /* it loses power with its host */
    SIM_FENCE_OUTLET = 1 << 1,      /* a switched outlet whose controller always has power */
    SIM_FENCE_SITE_OUTLET = 1 << 2, /* one that loses power with the host's site */
    SIM_FENCE_WATCHDOG = 1 << 3,    /* sbd without a disk */
    SIM_FENCE_SBD_DISK = 1 << 4,    /* sbd with a disk that is in none of the sites */
} SimFenceMethod;

/* What is lost with the link to a site. Each includes those before it. */
typedef enum {
    SIM_CUT_NONE,
    SIM_CUT_CLUSTER, /* corosync and migrations between its hosts and the others */
    SIM_CUT_FENCING, /* neither side reaches the other's fence devices */
    SIM_CUT_ALL,     /* its hosts reach nothing outside: neither the quorum server nor the sbd disk */
} SimCut;

/* A host's sbd: sim_watchdog.c */
typedef struct {
    gboolean armed;    /* it has had quorum since it booted */
    gboolean poisoned; /* its slot on the sbd disk tells it to reset */
    gint64 starved_ms; /* sbd has not fed the watchdog since then; 0 it does */
    gint64 assumed_ms; /* from then on the others assume that it has reset; 0 they do not wait for that */
} SimWatchdog;

typedef struct {
    gint64 boot_ms; /* monotonic, when the simulation begins */
    gint64 drift_ppm;
    gint64 wrong_s; /* Unix time less the true one */
} SimClock;

/* The ordinary events of one VM: sim_life.c */
typedef struct {
    gboolean vetoed;               /* a hook refuses its migrations */
    guint vetoed_to;               /* bit mask: a hook refuses only those to these hosts */
    gboolean disk_job;             /* a block job runs */
    gint64 disk_job_seen_ms;       /* its host reports that job from then on */
    gint locations[SIM_NODES_MAX]; /* the scores of an admin's constraints; 0 none */
    gint64 ended_ms, ended_s;      /* when it last ended by itself, by our clock and by its host's; 0 never */
    guint ended_on;
    HaVmEnd ended_how;
} SimLife;

/* A VM of a reference cluster: sim_load.c */
typedef struct {
    guint64 pages_mib; /* its memory, if that is in huge pages; then its mem_mib is 0 */
    double disk_mibps, net_mibps;
    guint member; /* of a bond, which its traffic is hashed to */
} SimVmLoad;

typedef struct {
    char *name;
    char *hash;
    char *other_hash; /* nullable: the definition that an edit switches to */
    SimLife life;
    SimVmLoad load;
    guint64 mem_mib;
    guint vcpus;
    guint32 cpu_permille;           /* of one core, all the time */
    SimGroup *group;                /* borrowed */
    gconstpointer bond;  /* nullable: the same for all VMs that hard affinities bind together */
    gboolean sticky;     /* HaPlacedVm.sticky */
    gint floor;          /* its score on every host, for the pairs of named rules */
    char *host_device, *local_disk; /* nullable */
    guint pool;                     /* that it lies on, 1 to SIM_POOLS; 0 none */
    gint64 lease_ms;                /* its server keeps a dead host's lock for so long (sim_lock.h) */
    gint64 locked_until_ms;
    /* the CIB's configuration */
    guint pin, home, parked; /* SIM_NOBODY none */
    char *placed;            /* nullable: hactl-placed */
    char *pin_text;
    gint64 mark; /* not 0: the pin is a mark with this id */
    guint mark_from;
    SimMover *movers; /* nullable: one for each node */
    HaMoveMode pin_mode;
    gboolean wanted_running;
    char *off; /* nullable: hactl-off */
    /* the CIB's status */
    SimPlace places[SIM_NODES_MAX];
    /* Pacemaker */
    SimAct act;
    guint act_from, act_to;
    guint64 act_number;
    gint64 act_since_ms;
    gint64 migration_ms;   /* when Pacemaker last began to migrate it */
    gboolean overrides;    /* that decision may violate its group's hard affinity (sim_override.h) */
    gboolean overrode;     /* so might an earlier one */
    gint64 pin_decided_ms; /* when a leader last decided to pin it; the write may take seconds */
    gboolean probe_had_place; /* when a leader last decided to probe it, a host that its rules allow was up */
    gboolean unpark_was_moot; /* when a leader last decided to unpark it, it had no reason to stay off */
    gboolean partial;  /* migrate_to succeeded from act_from to act_to, migrate_from is missing */
    gboolean todo;     /* the transition has an action for it that has not begun */
    gboolean readying; /* it runs, and its start waits for the guest to be ready */
    gboolean again;    /* the DC was lost meanwhile: the next one runs migrate_to once more */
    guint chosen;      /* where the last pass of the scheduler wanted it; SIM_NOBODY nowhere */
    /* libvirt: the one migration job */
    gboolean job;
    guint job_from, job_to;
    guint64 job_number;
    gboolean job_agent; /* the agent still waits for it */
    gboolean job_mover; /* a mover has begun it */
    gboolean job_cancelled;
    guint job_pin; /* what the agent aims at (ra_aim.h): the pin, and whether the target was in standby, as it began */
    /* its guest */
    HaGuestState guest;    /* WELL, ILL, or SILENT from its start on: sim_guest.c */
    gboolean mute;         /* it has nothing that could answer */
    char *probe_on, *probe_also; /* nullable: hactl-probe-on, hactl-probe-also */
    char *unwell;          /* nullable: hactl-unwell */
    gboolean stubborn;   /* it ignores the power button */
    gint64 off_until_ms; /* hactld's mark on its host: what it has to shut down; 0 none */
    /* what it went through */
    guint boots;
    gint64 down_since_ms, down_ms;
    /* what the checkers remember */
    guint chosen_by_admin, boots_then; /* bit mask: the target of its last move, if that was a `hactl migrate` */
    gboolean unsure;  /* the source of somebody else's migration died before its end was on record */
    gboolean excused; /* its host died, or an admin asked: it may be stopped and started, until that has passed */
} SimVm;

typedef struct {
    char *name;
    guint64 mem_mib;
    guint cores;
    gint64 service_mib;  /* of a reference cluster: what other services take */
    double backup_mibps; /* and what they send through the management card */
    gboolean older; /* its hactld does not know failback */
    gint64 fit_ms, unfit_ms; /* when it last became fit, and unfit, for a failback: sim_failback.c */
    gboolean away; /* it is off when the simulation begins */
    /* host */
    gboolean powered, libvirt;
    HaVmState domains[SIM_VMS_MAX];
    HaVmOrigin origins[SIM_VMS_MAX];
    gboolean cancel_marks[SIM_VMS_MAX];
    const char *failures[SIM_VMS_MAX]; /* what its hactld heard from the agent; interned, nullable */
    gint64 failures_ms[SIM_VMS_MAX];   /* it is reported for half a minute (ha_report.h) */
    gboolean doomed;                   /* its plug is pulled as soon as some VM has left it */
    gboolean slow;                     /* its disks: actions, tools and hactld take many times as long */
    SimClock clock;
    /* storage: sim_pool.c */
    gboolean pools_lost[SIM_POOLS];
    gint64 pools_turned_ms[SIM_POOLS]; /* lost, or reached again, since; 0 always reached */
    gint64 beat_ms, beat_end_ms;       /* its last heartbeat there, by its own clock and by ours: sim_beat.c */
    /* network and membership */
    guint hears;         /* bit mask: whose messages reach it */
    gint64 last_sent_ms; /* when its last message is delivered */
    guint members;       /* bit mask: corosync's membership as this node knows it */
    gboolean fencing;    /* a fence action against it is under way */
    gboolean stays_off;  /* fencing switches it off for good */
    /* its site, and its power: sim_site.c */
    char *site;         /* nullable: hactl-site */
    gboolean unplugged; /* neither it nor its BMC has power */
    gboolean dark;      /* nor has anything else in its site */
    gboolean bmc_only;  /* whatever the others have, neither an outlet nor sbd fences it */
    gboolean alone;     /* it is cut off from the quorum server too */
    gboolean voted;     /* the quorum server's vote counts for its partition */
    SimCut cut;         /* of its site */
    SimWatchdog watchdog;
    /* being shut down in order: sim_leave.c */
    gint64 leaving_s; /* until then it waits for its VMs, its own Unix time; 0 it is not */
    gint64 hopeless_since_ms;
    gboolean rebooting; /* it has shut down, and is going to boot */
    /* its update: sim_update.c */
    gint64 booted_ms;
    gint64 update_order, update_end_ms; /* the last one that it obeyed; 0 none */
    gboolean updates_fail, updates_keep;
    /* the CIB */
    HaNodeState state;
    gboolean standby, standby_by_hand;
    char *wish;   /* nullable */
    char *imported_drain; /* nullable: becomes the wish with sim_import_resume */
    char *alerts; /* nullable: hactl-alerts */
    gint health;  /* #health-hactl */
    /* its hardware: sim_alert.c */
    HaHealthGrade ailing, ailed; /* now, as its sensor says (UNKNOWN: it is broken); the worst so far */
    gboolean acked;              /* an admin has asked for that */
    gboolean cib;                /* Pacemaker runs there and its CIB can be read */
} SimNode;

typedef struct SimClient SimClient;
typedef struct SimProgress SimProgress;
typedef struct SimDaemon SimDaemon;
typedef struct SimCheck SimCheck;
typedef struct SimStays SimStays;
typedef struct SimTruth SimTruth;

struct Sim {
    guint64 seed;
    GRand *rand;
    gint64 now_ms;
    guint64 next_seq;
    GPtrArray *heap; /* SimEvent* */
    guint n_nodes, n_vms;
    GPtrArray *groups; /* SimGroup*, ascending name; "default" is always there */
    GPtrArray *named;  /* HaPlacement*, ascending name (sim_named.h) */
    GArray *pairs;     /* SimPair: what Pacemaker is told of them */
    SimNode nodes[SIM_NODES_MAX];
    SimVm vms[SIM_VMS_MAX];
    SimProgress *progress;
    SimDaemon *daemons[SIM_NODES_MAX];
    SimCheck *check;
    SimStays *stays;
    SimTruth *truth;
    const SimReference *reference; /* nullable */
    gboolean imported; /* a real cluster with an unknown past, so statements are not checked */
    /* the group */
    guint64 ring;
    gboolean ring_forming; /* a member is out of reach, or came within: messages wait */
    GPtrArray *ring_queue; /* SimCast* */
    guint64 told_daemon[SIM_NODES_MAX]; /* its generation when the members were last told; 0 it was none */
    gboolean third_vote; /* a quorum server runs: sim_vote.c */
    guint vote_near;     /* a host in whose site it is; SIM_NOBODY in none */
    guint last_quorum;   /* bit mask: the last partition that had quorum */
    gint64 resync_ms;    /* the hosts hold replicas, which take so long to catch up after a boot; 0: they hold none */
    guint fence_methods; /* SimFenceMethod */
    gboolean watchdogs;  /* they are ticking */
    /* the CIB of the quorate partition */
    guint64 epoch, updates, term;
    char *term_owner;
    guint dc; /* SIM_NOBODY none */
    gboolean pools_hang; /* a lost pool gives no errors, like a hard NFS mount */
    gboolean no_movers; /* the hosts are too old for marks */
    char *movers;       /* nullable: the property HA_MOVER_PROPERTY */
    guint32 migration_limit, moves_per_cluster;
    char *batch_limit, *transition_delay; /* nullable: properties that are only stored */
    char *update;              /* the property HA_UPDATE_PROPERTY, nullable */
    gboolean probes_limited; /* the constraint hactl-probes exists; the fake Pacemaker probes everywhere regardless */
    char *disarm;              /* nullable: hactl-disarm (sim_disarm.c) */
    char *shutdown;            /* nullable: the property HA_SHUTDOWN_PROPERTY (sim_shutdown.c) */
    gboolean maintenance, startup_unfenced; /* the properties maintenance-mode and startup-fencing=false */
    const char *balance_level; /* the property, nullable; static */
    const char *quiet;         /* hactl-balance-quiet, nullable; interned */
    gboolean balance_memory;   /* hactl-balance-memory=even */
    gboolean balance_asked;    /* an admin has asked for even memory in a cluster at rest, and nothing is in the way */
    gboolean uncounted;        /* placement-strategy=default: the hosts alone see to their memory; else: utilization */
    gboolean dirty, pass_planned;        /* Pacemaker has to look again; will */
    gboolean told_config[SIM_NODES_MAX]; /* a picture is on its way */
    /* faults, in per mille of occasions */
    gboolean no_reasons; /* Pacemaker 2.1 records no exit reason: only hactld has heard it */
    guint fail_permille, hang_permille, late_permille; /* migrations */
    guint source_dies_permille;                        /* just after its VM has arrived elsewhere */
    guint agent_killed_permille, write_fault_permille, fence_fail_permille;
    guint loss_permille;      /* of the network */
    gboolean fenced_stay_off; /* who is fenced does not boot again */
    gboolean hactld_gone;     /* none starts any more, not even with its host */
    SimPlant plant;
    SimClient *client; /* nullable, borrowed: sim_client.h */
    /* the outcome */
    SimClass failed;
    char *failure;
    gboolean verbose;
    GPtrArray *trace; /* char*, at most SIM_TRACE_KEPT */
    GPtrArray *story; /* char*: what an admin would notice, with the notes: a scenario's expectation */
};

Sim *sim_new(guint64 seed, guint n_nodes);
void sim_free(Sim *sim);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Sim, sim_free)

/** sim_add_vm - before sim_start. @node: SIM_NOBODY when it runs nowhere. Returns: its index. */
guint sim_add_vm(Sim *sim, const char *name, guint node, guint64 mem_mib);

/** sim_start - power everything on (but who is away), with every VM running where it was added, in a formed ring. */
void sim_start(Sim *sim);
/** sim_start_led_by - the same, and @leader's hactld first, so that it will lead. SIM_NOBODY: any. */
void sim_start_led_by(Sim *sim, guint leader);

/** sim_at - plan an event. Returns: borrowed; its members may be set until the heap runs on. */
SimEvent *sim_at(Sim *sim, gint64 delay_ms, SimFn fn);

/** sim_run_until - run events up to @at_ms, or to the first failure. Returns: FALSE on a failure. */
gboolean sim_run_until(Sim *sim, gint64 at_ms);

/** sim_fail - an invariant is broken; the first one counts. */
void sim_fail(Sim *sim, SimClass class, const char *format, ...) G_GNUC_PRINTF(3, 4);
void sim_trace(Sim *sim, const char *format, ...) G_GNUC_PRINTF(2, 3);
/** sim_tell - the same for what an admin would notice: it belongs to a scenario's expectation, too. */
void sim_tell(Sim *sim, const char *format, ...) G_GNUC_PRINTF(2, 3);

/** sim_draw - Returns: uniform in [low, high]. */
gint64 sim_draw(Sim *sim, gint64 low, gint64 high);
gboolean sim_chance(Sim *sim, guint permille);

guint sim_find_node(const Sim *sim, const char *name); /* SIM_NOBODY when absent */
guint sim_find_vm(const Sim *sim, const char *name);
/** sim_everybody - every node, as a bit mask. */
guint sim_everybody(const Sim *sim);
const char *sim_node_name(const Sim *sim, guint node); /* "-" for SIM_NOBODY */

/* ---- power ---- */
void sim_power_off(Sim *sim, guint node);
void sim_power_on(Sim *sim, guint node);

#endif
