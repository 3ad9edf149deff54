/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_report - what one host says of itself and its VMs, every 2 s and on change.
 *
 * Filled by the adapters (libvirt, /proc), multicast by the wire, kept in the view. A report is a whole, never a
 * difference: a lost one costs 2 s and nothing else.
 */
#ifndef HA_REPORT_H
#define HA_REPORT_H

#include "agent/core/model/ha_device.h"
#include "agent/core/model/ha_fact.h"
#include "agent/core/model/ha_guest.h"
#include "agent/core/model/ha_transfer.h"
#include "agent/core/util/ha_types.h"
#include "agent/core/util/ha_field.h"

#define HA_STEP_BYTES 64u
#define HA_REPORT_STORAGE_MAX 4096u

/* A migration that is running on this host as its source. All 0 when none. */
typedef struct {
    guint64 total_bytes;
    guint64 processed_bytes;
    guint64 remaining_bytes;
    guint64 dirty_bytes_per_s;
    guint64 bandwidth_bytes_per_s;
    guint32 downtime_ms; /* expected */
    guint32 iteration;
    guint32 elapsed_ms;
    gboolean postcopy; /* the guest runs on the target already: this one can't be cancelled */
    char step[HA_STEP_BYTES]; /* what was done last so that it ends, in words; "": nothing yet */
} HaMigration;

/* How a domain came to run on its host. libvirt forgets that when the domain is paused, and earlier versions of hactld
 * do not report it. */
typedef enum { HA_ORIGIN_UNKNOWN, HA_ORIGIN_BOOTED, HA_ORIGIN_MIGRATED, HA_ORIGINS } HaVmOrigin;

/* Where a VM's CPU weight comes from (ha_weight.h). */
typedef enum {
    HA_WEIGHT_UNKNOWN,     /* it is not set yet, or cannot be set, or hactld is of an earlier version */
    HA_WEIGHT_DEFAULT,     /* all VMs are in one tier, so hactl sets none */
    HA_WEIGHT_TIER,        /* hactl has set it */
    HA_WEIGHT_INEFFECTIVE, /* the same, but the host has no CPU controller */
    HA_WEIGHT_DEFINITION,  /* the domain has <cputune><shares> */
    HA_WEIGHT_STATES
} HaWeightState;

typedef struct {
    char *name;        /* libvirt domain name = Pacemaker resource id */
    char *uuid;        /* canonical lower case */
    HaVmState state;   /* never UNKNOWN in a report with libvirt OK */
    HaVmOrigin origin;
    guint64 mem_bytes; /* maximum memory */
    guint64 rss_bytes; /* of the QEMU process; 0 unknown */
    guint32 vcpus;
    guint32 cpu_permille; /* of one core, over the last sample; may pass 1000 */
    /* Over the last sample, and at least 1; 0: not measured yet, or an earlier hactld. */
    guint64 disk_bytes_per_s, net_in_bytes_per_s, net_out_bytes_per_s;
    guint32
        disk_latency_us; /* mean of a request, in the best of the last three samples; 0: few requests, or as above */
    HaMigration migration;
    char *failure; /* nullable: why its last migration away from here failed, for half a minute after (Pacemaker keeps
                      no reason) */
    char *definition; /* nullable: what it was started with, by its mark; NULL: nobody noted it */
    char *cpu; /* nullable: key of the processor that it was given (HaReport.cpus); NULL: any will do, or unknown */
    guint32 snapshots; /* that libvirt keeps of it */
    HaWeightState cpu_weight_state;
    guint32 cpu_weight; /* 0 with UNKNOWN */
    gboolean written_known;      /* how much of its memory it writes to: */
    guint64 written_bytes_per_s; /* different pages in a second, as they were last counted */
    HaGuestState guest;   /* how its guest is, where its group has it looked at (ha_guest.h) */
    gint64 guest_since_s; /* by the host's clock; 0 with UNKNOWN */
    guint guest_misses;   /* HaGuestMisses */
    char *guest_why;      /* nullable: the same in words */
    char *guest_kept;     /* nullable: what was found out of the reason, and where it lies */
    char *differs;     /* nullable: what was changed past the cluster, and would be lost at its next start elsewhere */
    GPtrArray *disks;  /* char*: those that it alone writes to (ha_disk.h), where the cluster's definitions don't say so:
                          of a domain that was never handed over, and of a VM whose disks were changed past the cluster */
} HaReportVm;

/* A processor that a running VM was given. What it is made of is the adapter's affair (agent/io/libvirt/io_cpu.h): the core
 * compares keys. */
typedef struct {
    char *key;
    char *text; /* in cpus: what it is; in cpu_lacks: why this host can't offer it */
} HaReportCpu;

typedef enum {
    HA_END_SHUT_DOWN, /* by the guest itself: somebody shut it down from inside, or it obeyed the power button */
    HA_END_CRASHED,
    HA_END_SWITCHED_OFF, /* by whoever called libvirt: `virsh destroy` */
    HA_END_SAVED,        /* the same: `virsh save`, `virsh managedsave` */
    HA_ENDS
} HaVmEnd;

/* A VM that ended; told for a minute. */
typedef struct {
    char *name; /* first: ends are sorted by it */
    HaVmEnd how;
    gint64 time_s; /* that host's clock, Unix */
} HaReportEnd;

/* What is wrong with a storage that answers. */
typedef enum {
    HA_POOL_SOUND,
    HA_POOL_FOREIGN,   /* it is another one than on the other hosts: its mount is missing, say */
    HA_POOL_READ_ONLY, /* mounted so here, and not elsewhere */
    HA_POOL_FAULTS
} HaPoolFault;

/* A storage source (disk back end) that some VM of the cluster needs, as probed from this host. */
typedef struct {
    char *key; /* "iscsi://host:port", "nbd://host:port", "rbd://pool", "file:/dir", "block:/dev/x" */
    gboolean ok;
    char *reason; /* nullable when ok */
    /* of a directory, from here on 0 where it is not known: an earlier hactld, a device, a server */
    gboolean shared;    /* it lies on a filesystem that other hosts can have, too */
    gboolean read_only; /* which is mounted so */
    guint64 inode;      /* of the directory; 0 also where each host makes up its own */
    gint64 born_s;      /* when it was made, Unix */
    guint64 total_bytes, free_bytes;
    gint64 full_in_s; /* at the rate of the last hour; 0: it is not filling up */
    /* of any storage */
    guint32 good_age_ms; /* since the last probe that succeeded, or else the first one; 0: an earlier hactld */
    guint32 latency_us, latency_high_us; /* of the last looks: the median, and what 95 of 100 stay below */
    guint32 queued_us; /* the last minute's median above the quickest probe ever, at least 1; 0: unknown */
    gboolean hangs;                      /* it is not ok because its probe has not returned */
    gboolean slow, filling;              /* with hysteresis: ha_pool_trend.h */
    HaPoolFault fault;                   /* beside the other hosts': ha_pool_fault.h, ha_pool_device.h */
    HaDevice *device; /* nullable: which disk a "block:" key is here; NULL: it can't be told, or an earlier hactld */
} HaReportStorage;

/* A heartbeat on storage: what this host writes, or has read of one whose host the network has lost (ha_beat.h). */
typedef struct {
    char *place; /* "file:/dir"; "quorum:/path" is a quorum disk */
    char *node;  /* whose */
    guint64 life;
    gint64 at_ms;
    guint32 heard;
    guint32 age_ms; /* for so long it had not changed when it was last read, a moment before the report */
    gboolean moves; /* it has changed since it was first read; so has what this host writes itself */
} HaReportBeat;

#define HA_REPORT_CARDS_MAX 32u
#define HA_REPORT_BRIDGES_MAX 1024u
#define HA_REPORT_CARD_POOLS_MAX 64u

/* A network card or bond whose speed is known. A bond that keeps each connection on one member has the figures of its
 * busiest member. */
typedef struct {
    char *name; /* first: sorted by it */
    guint64 speed_bytes_per_s, in_bytes_per_s, out_bytes_per_s;
    gboolean guests;     /* a running VM is attached to it */
    gboolean addressed;  /* it leads to storage; from an earlier hactld: the host has an address on it */
    gboolean migrations; /* migrations take it, or may */
    GPtrArray *bridges;  /* char*: those whose uplink it is */
    GPtrArray *pools;    /* char*: the keys of the storage that it leads to; none from an earlier hactld */
} HaReportCard;

/* What watches the host's hardware, and whether it can (docs/health.md). */
typedef struct {
    char *name; /* first: sorted by it; the source of its alerts */
    gboolean ok;
    char *reason; /* nullable when ok */
} HaReportSensor;

typedef struct {
    char *node; /* corosync name */
    guint32 node_id;
    guint64 seq;   /* grows by one a report; starts anew with hactld */
    char *version; /* hactld's */
    HaLibvirtState libvirt;
    char *libvirt_error; /* nullable; why it is away */
    char *hypervisor;    /* e.g. "QEMU 7.2.22, libvirt 9.0.0"; nullable when away */
    guint32 cores;
    guint64 mem_total_bytes;
    guint64 mem_available_bytes;
    guint64 mem_reserve_bytes; /* kept for the host itself */
    guint64 swapped_bytes;     /* swap space in use; 0 also from an earlier hactld */
    guint32 cpu_permille;      /* of all cores, 0..1000 */
    guint32 load1_permille;    /* 1-minute load average x 1000 */
    guint32 psi_cpu_permille, psi_memory_permille,
        psi_io_permille;         /* "some" avg10 x 10; 0 when the kernel has no PSI */
    gint64 time_s;               /* its clock when it was sent, Unix; 0 unknown */
    guint64 ipc_buffer_bytes;    /* PCMK_ipc_buffer; 0: Pacemaker's default */
    guint32 definitions_missing; /* named by the CIB, and not on this host */
    gint64 leaving_s;            /* the host is being shut down, and waits for its VMs until then, Unix; 0: it is not */
    guint64 newest_note;         /* id of the newest note that its core knows; 0 none, or an earlier hactld */
    gboolean knows_suspend;      /* --suspend-rules; an older leader ignores it */
    gboolean knows_failback;     /* the group keys, and hactl-placed */
    gboolean knows_rules;        /* named placement rules */
    gboolean knows_start_s;      /* the group key; an older hactl resets it with any change to the group */
    gboolean knows_config;       /* the requests of `hactl config`, which an older leader would never answer */
    gboolean history;            /* it keeps events, and takes those of before */
    char *full;                  /* nullable: which of its own filesystems has hardly any room left, in words */
    GPtrArray *bridges;          /* char*, ascending */
    GPtrArray *storage;          /* HaReportStorage*, ascending key */
    GPtrArray *vms;              /* HaReportVm*, ascending name */
    GPtrArray *cpus;             /* HaReportCpu*, ascending key: what its VMs were given */
    GPtrArray *cpu_lacks;        /* HaReportCpu*, ascending key: of those in the cluster, what it can't offer */
    char *own_cpu;               /* nullable: the most that its hypervisor can give a VM, as a text of cpus */
    GPtrArray *ends;             /* HaReportEnd*, ascending name */
    GPtrArray *transfers;        /* HaTransfer*, ascending vm: migrations away from here that ended lately */
    GPtrArray *sensors;          /* HaReportSensor*, ascending name: those that are on and have looked */
    GPtrArray *cards;            /* HaReportCard*, ascending name; none from an earlier hactld */
    GPtrArray *jobs;             /* HaJob*: hactld takes them out before the core gets the report */
    GPtrArray *alerts;           /* HaAlert* (ha_alert.h): what they warn of now */
    GPtrArray *beats;            /* HaReportBeat*, in no order */
    GPtrArray *facts;            /* HaFact*, sorted: what else it stands on (agent/core/ground/ha_ground.h) */
} HaReport;

extern const HaRecord ha_report_record, ha_report_vm_record, ha_migration_record, ha_report_storage_record,
    ha_report_end_record, ha_report_card_record;

/** ha_migration_set_step - @text: UTF-8; what is too long is cut, control characters are left out. */
void ha_migration_set_step(HaMigration *migration, const char *text);

HaReportVm *ha_report_vm_new(const char *name);
void ha_report_vm_free(HaReportVm *vm);
HaReportStorage *ha_report_storage_new(const char *key, gboolean ok, const char *reason);
void ha_report_storage_free(HaReportStorage *storage);

HaReportCard *ha_report_card_new(const char *name);
void ha_report_card_free(HaReportCard *card);

HaReportBeat *ha_report_beat_new(const char *place, const char *node);
void ha_report_beat_free(HaReportBeat *beat);

HaReportCpu *ha_report_cpu_new(const char *key, const char *text);
void ha_report_cpu_free(HaReportCpu *cpu);

HaReportEnd *ha_report_end_new(const char *name, HaVmEnd how, gint64 time_s);
void ha_report_end_free(HaReportEnd *end);
HaReportSensor *ha_report_sensor_new(const char *name, gboolean ok, const char *reason);
void ha_report_sensor_free(HaReportSensor *sensor);

/** ha_report_new - an empty report: libvirt AWAY, empty arrays that own their elements. @node: copied. */
HaReport *ha_report_new(const char *node, guint32 node_id);
void ha_report_free(HaReport *report);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaReport, ha_report_free)

/** ha_report_sort - put every array in its order. Adapters call it once after filling. */
void ha_report_sort(HaReport *report);

/** ha_report_find_vm - Returns: borrowed, NULL when the report has no such VM. O(log n). */
const HaReportVm *ha_report_find_vm(const HaReport *report, const char *name);
gboolean ha_report_has_bridge(const HaReport *report, const char *bridge);
/** ha_report_find_storage - Returns: borrowed, NULL when the key was never probed there. */
const HaReportStorage *ha_report_find_storage(const HaReport *report, const char *key);

/** ha_report_storage_problem - why a VM can't be started on it there. Returns: borrowed; NULL: it can. */
const char *ha_report_storage_problem(const HaReportStorage *storage);

/** ha_report_find_sensor - Returns: borrowed, NULL when it is off or has not looked yet. */
const HaReportSensor *ha_report_find_sensor(const HaReport *report, const char *name);

/** ha_report_find_cpu - @cpus: cpus or cpu_lacks. Returns: borrowed, NULL when it is not there. */
const HaReportCpu *ha_report_find_cpu(const GPtrArray *cpus, const char *key);

/**
 * ha_report_reserve_default - max(2 GiB, 5 %), at most a quarter of the total.
 * 2 GiB: what a host with corosync, Pacemaker, libvirt, its page cache and the QEMU overhead of a few VMs takes. 5 %:
 * that overhead grows with the VMs, thus with the memory. A quarter: small hosts stay usable.
 */
guint64 ha_report_reserve_default(guint64 total_bytes);

#endif
