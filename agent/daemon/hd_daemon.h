/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_daemon - hactld: the adapters, the wire and the core wired together. Nothing is decided here.
 *
 *   corosync, CIB, libvirt, clients --(events)--> hd_step --> core --(effects)--> hd_step --> CIB, tools, multicast,
 * clients
 *
 * One thread, one main loop; the adapters keep what blocks in threads of their own.
 */
#ifndef HD_DAEMON_H
#define HD_DAEMON_H

#include "agent/core/ha_core.h"
#include "agent/daemon/hd_metrics.h"
#include "agent/daemon/hd_settings.h"
#include "agent/daemon/hd_viewers.h"
#include "agent/io/storage/io_beat.h"
#include "agent/io/cib/io_cib.h"
#include "agent/io/corosync/io_cmap.h"
#include "agent/io/cib/io_confirm.h"
#include "agent/io/io_control.h"
#include "agent/io/corosync/io_cpg.h"
#include "agent/definition/io_definition.h"
#include "agent/definition/io_definition_store.h"
#include "agent/io/host/io_facts.h"
#include "agent/io/host/io_host.h"
#include "agent/io/libvirt/io_libvirt.h"
#include "agent/io/corosync/io_messenger.h"
#include "agent/io/libvirt/io_doubt.h"
#include "agent/io/libvirt/io_off.h"
#include "agent/io/libvirt/io_progress.h"
#include "agent/io/corosync/io_quorum.h"
#include "agent/io/storage/io_storage.h"
#include "agent/sensor/sn_sensors.h"
#include "agent/state/st_file.h"
#include "agent/wire/wire_cast.h"
#include "agent/wire/wire_control.h"

#define HD_REPORT_MS 2000u
#define HD_COALESCE_MS 100u  /* a change is reported after this, together with what follows it */
#define HD_REQUEST_MS 45000u /* the leader must have answered by then */
#define HD_CATCH_UP_MS 5000u /* an answer waits so long at most for this host's picture to show what was done */

/* A request that was multicast from here, and the client that waits for its answer. */
typedef struct {
    guint64 id;
    IoControlClient *client; /* NULL: it has gone */
    gint64 until_ms;
    char *leader;       /* who led when it was sent */
    char *taken, *hash; /* nullable: a domain of this host's libvirt that is handed over, and its definition */
    char *stored;       /* nullable: it waits for this definition to come back from the group */
    GBytes *held;       /* nullable: the leader's answer, until this host sees the configuration of @epoch too */
    guint64 epoch;
} HdPending;

typedef struct {
    guint32 node_id;
    char *node;
    guint64 joined;
} HdPeer;

typedef struct HdFirmware HdFirmware;
typedef struct HdHistory HdHistory;
typedef struct HdCertificates HdCertificates;
typedef struct HdLayout HdLayout;
typedef struct HdAccess HdAccess;
struct HdReach;
struct HdGuests;
struct HdLocks;

/* hactl.conf as it was last read. */
typedef struct {
    char *path, *stamp; /* io_conf_stamp() */
    HaConf *read;
} HdConf;

typedef struct {
    GMainLoop *loop;
    HdConf conf;
    HdSettings settings; /* of conf */
    char *self;
    guint32 self_id;
    HaCore *core;
    guint deadline_source;

    IoCpg *cpg;
    IoQuorum *quorum;
    IoCib *cib;
    IoLibvirt *libvirt;
    IoHost *host;
    IoFacts *facts;
    IoStorage *storage;
    IoBeats *beats;
    IoProgress *progress;
    HdAccess *access; /* hd_access.c's: the control sockets */
    IoDefinitionStore *store;
    IoConfirm *confirm;
    IoConfirm *fencer;
    IoOff *off;
    IoDoubt *doubt;
    SnSensors *sensors;
    IoMessenger *messenger;

    GArray *member_ids; /* guint32, ascending */
    GPtrArray *peers;   /* HdPeer*: who has spoken, members or not */
    gboolean quorate;

    guint64 report_seq;
    guint64 ipc_buffer_bytes; /* PCMK_ipc_buffer, as it was when hactld began; 0: the default */
    guint report_source, soon_source;

    GPtrArray *pending;   /* HdPending* */
    HdViewers *viewers;   /* CALL_VIEW with watch */
    GPtrArray *listeners; /* IoControlClient*: CALL_EVENTS with watch */
    guint viewer_source;

    GPtrArray *cpus; /* hd_cpu.c's, ascending key */

    GPtrArray *owed; /* char*: hashes that a peer lacks and this host will send unless another is quicker */
    guint owed_source;
    gint64 wanted_ms; /* when this host last asked for definitions */
    gint64 swept_ms;  /* the store was last swept; 0 never */

    HdFirmware *firmware; /* hd_firmware.c's */
    HdHistory *history;   /* hd_history.c's */
    gint64 booted_s;      /* when this host did, Unix; 0: not known */
    HaZone zone;          /* hd_update.c's: as it was last read */
    gint64 zone_s;
    HdCertificates *certificates; /* hd_certificates.c's */
    HdLayout *layout;             /* hd_layout.c's */
    struct HdHang *hang;          /* hd_hang.c's */
    struct HdReach *reach;        /* hd_reach.c's */
    struct HdGuests *guests;      /* hd_guests.c's */
    struct HdLocks *locks;        /* hd_locks.c's */
    GHashTable *differs;  /* VM -> what was changed in it past the cluster */
    GHashTable *mounts;   /* hd_definitions.c's: the mount points of shared filesystems that were ever seen */
    gboolean baseline_runs; /* hd_baseline.c's */
    GHashTable *stale;    /* hd_follow.c's: VM -> since when and why its definition lags behind its disks */
    GHashTable *images;   /* hd_images.c's: definition -> what its disks are based on by their headers */
    gpointer images_look; /* nullable: the one that is under way */
    GHashTable *disks;    /* domain -> GPtrArray of char*: HaReportVm.disks */

    char *networks;            /* nullable: ha_networks.h's file, as last written */
    char *routes;              /* nullable: hk_routes.h, as last written */
    char *places;              /* nullable: hk_places.h, as last written */
    gboolean places_used;      /* some host writes to a VM's disk, as they say */
    char *pools;               /* nullable: ha_pool_known.h, as last written */
    GPtrArray *named;          /* nullable: char*: keys of block devices that definitions typed here named */
    char *disk;                /* nullable: the quorum disk, as last asked for */
    gint64 disk_ms;            /* when that was; 0 never */
    gint64 followed_ms;        /* the running VMs' disks were last compared; 0 never */
    gint64 autostart_ms;       /* libvirt's autostart was last looked at; 0 never */
    gboolean autostart_failed; /* the last look did */

    gsize report_bytes; /* of the last report */
    gint64 refused_ms; /* not before: the next list for the resource agent */
    char *refused;     /* nullable: the last one */

    HdCounts counts;
    guint64 told_id;   /* of the newest event that this host said */
    gint64 metrics_ms; /* not before: the next file for Prometheus */
} HdDaemon;

gint64 hd_now_ms(void);
gint64 hd_now_s(void);
/** hd_agreed_s - a time by this host's clock, Unix, as most hosts have it (agent/core/model/ha_clock.h). */
gint64 hd_agreed_s(const HdDaemon *daemon, gint64 own_s);

/**
 * hd_daemon_new - compose.
 * @config: where hactl.conf lies; copied. @cmap: borrowed; who this host is.
 * Returns: (transfer full); NULL and @error when the control socket, the progress socket or the definition store can't
 * be had.
 */
HdDaemon *hd_daemon_new(const char *config, const IoCmap *cmap, GMainLoop *loop, GError **error);
void hd_daemon_free(HdDaemon *daemon);
/** hd_sensors_renew - begin to look at the hardware anew, with the settings of now. */
void hd_sensors_renew(HdDaemon *daemon);

/* ---- hd_conf.c: hactl.conf ---- */
/** hd_conf_open - read it for the first time; its problems go to the log. Returns: what it says. */
HdSettings hd_conf_open(HdConf *conf, const char *path);
void hd_conf_clear(HdConf *conf);
/** hd_conf_look - obey it if it has changed. */
void hd_conf_look(HdDaemon *daemon);
/** hd_conf_fill - what can't be read in it, and what should be the same on every host, into the report's facts. */
void hd_conf_fill(const HdConf *conf, HaReport *report);

/* ---- hd_step.c ---- */
/** hd_step - give the core an event, stamped with the present time, and carry out what it asks. @event: its (transfer
 * full) members are taken over. */
void hd_step(HdDaemon *daemon, const HaEvent *event);

/* ---- hd_cast.c: the group ---- */
extern const IoCpgHandler hd_cpg_handler;
extern const IoQuorumHandler hd_quorum_handler;
/** hd_cast - multicast. @frame: (transfer full), nullable (nothing is sent). */
void hd_cast(HdDaemon *daemon, GBytes *frame);
void hd_peer_free(HdPeer *peer);

/* ---- hd_report.c: this host's own report ---- */
/** hd_report_now - before any message that this host sends later. */
void hd_report_now(HdDaemon *daemon);
/** hd_report_soon - within HD_COALESCE_MS. */
void hd_report_soon(HdDaemon *daemon);
void hd_report_start(HdDaemon *daemon);

/* ---- hd_layout.c ---- */
HdLayout *hd_layout_new(void);
void hd_layout_free(HdLayout *layout);
/** hd_layout_take - have this host's corosync.conf replaced, or its part of the cluster stopped. @wanted: (transfer
 * full). */
void hd_layout_take(HdDaemon *daemon, WireLayout *wanted);
/** hd_layout_fill - why the last one was not taken, into this host's report. */
void hd_layout_fill(const HdDaemon *daemon, HaReport *report);

/* ---- hd_certificates.c ---- */
HdCertificates *hd_certificates_new(void);
void hd_certificates_free(HdCertificates *certificates);
/** hd_certificates_heard - this host's own report has come back from the group: perhaps it is its turn to renew. */
void hd_certificates_heard(HdDaemon *daemon);
/** hd_certificates_fill - whose turn it is, and why the last attempt failed, into this host's report. */
void hd_certificates_fill(const HdDaemon *daemon, HaReport *report);

/* ---- hd_cpu.c: processors that the cluster's running VMs were given ---- */
/** hd_cpu_list_new - Returns: (transfer full) none are known yet. */
GPtrArray *hd_cpu_list_new(void);
/** hd_cpu_look - ask libvirt about those in the hosts' reports that it was not asked about, or long ago. */
void hd_cpu_look(HdDaemon *daemon);
/** hd_doubt_look - have VMs settled that a migration may have left running on two hosts. */
void hd_doubt_look(HdDaemon *daemon);
/** hd_doubt_fill - tell of those that are held here until that is clear. After io_libvirt_fill. */
void hd_doubt_fill(HdDaemon *daemon, HaReport *report);

/** hd_cpu_fill - what this host can't offer, into its report. */
void hd_cpu_fill(const HdDaemon *daemon, HaReport *report);

/* ---- hd_call.c: the control socket ---- */
extern const IoControlHandler hd_control_handler;
/** hd_viewers_changed - watching clients get a new view, in time, if they need one. */
void hd_viewers_changed(HdDaemon *daemon);
/** hd_listeners_note - clients that follow events get this one, which is new. @note: borrowed. */
void hd_listeners_note(HdDaemon *daemon, const HaNote *note);
/** hd_answered - an answer came for a request; if it was one of ours its client gets it, when this host sees what the
 * leader saw: what is asked here next is answered from that. */
void hd_answered(HdDaemon *daemon, const WireAnswer *answer);
/** hd_resume - let the guest of @vm here go on, and multicast how that went. */
void hd_resume(HdDaemon *daemon, guint64 request_id, const char *vm);
/** hd_epoch - of the configuration that this host sees; 0: none. */
guint64 hd_epoch(const HdDaemon *daemon);
/** hd_stored - a definition that was multicast from here has come back: it is everywhere. */
void hd_stored(HdDaemon *daemon, const char *hash);
/** hd_ask - a request of hactld's own to the leader. @request: borrowed. @hash: nullable: of its definition. Returns:
 * borrowed. */
HdPending *hd_ask(HdDaemon *daemon, HaRequest *request, const char *hash);
void hd_pending_free(HdPending *pending);
/** hd_baseline_call - answer a CALL_BASELINE. */
void hd_baseline_call(HdDaemon *daemon, IoControlClient *client);
/** hd_answer_now - and let the client go. */
void hd_answer_now(IoControlClient *client, HaAnswer answer, const char *text);
/** hd_new_id - unique in the cluster. hd_wait - the client waits for an answer to it. Returns: borrowed. */
guint64 hd_new_id(void);
HdPending *hd_wait(HdDaemon *daemon, IoControlClient *client, guint64 id);
/** hd_take_pending - who waits for that. Returns: (transfer full); NULL: nobody does any more. */
HdPending *hd_take_pending(HdDaemon *daemon, guint64 id);
/** hd_ask_leader - as hd_ask, for a client. @request: borrowed. Returns: borrowed. */
HdPending *hd_ask_leader(HdDaemon *daemon, IoControlClient *client, HaRequest *request, const char *hash);
/** hd_pending_expire - answers for requests whose time is over, or whose leader is gone. */
void hd_pending_expire(HdDaemon *daemon);

/* ---- hd_images.c: what disks are based on ---- */
#define HD_IMAGES_MS 15000u
/** HdImagesDone - @names: borrowed, as of io_images_read; NULL: it could not be found out in time. */
typedef void (*HdImagesDone)(const GPtrArray *names, gpointer data);

void hd_images_init(HdDaemon *daemon);
/** hd_images_ask - of a definition that is to be taken. Returns: FALSE when its disks' headers have nothing to tell;
 * @done is not called then. */
gboolean hd_images_ask(HdDaemon *daemon, const char *hash, const char *xml, HdImagesDone done, gpointer data);
/** hd_images_add - what is known of @needs->hash, to its disks. */
void hd_images_add(const HdDaemon *daemon, HaNeeds *needs);
/** hd_images_look - at one definition of the cluster that was not looked at of late. */
void hd_images_look(HdDaemon *daemon);

/* ---- hd_disk.c: disks on their way to other storage ---- */
#define HD_DISK_FACT "disk-copies" /* this hactld takes orders about them */
void hd_disk_fill(HaReport *report);
/** hd_disk_call - hactl has an order for one host, whose answer it gets, or for all. */
void hd_disk_call(HdDaemon *daemon, IoControlClient *client, const WireDiskOrder *order);
void hd_disk_take(HdDaemon *daemon, const WireDiskOrder *order);
/** hd_disk_look - take up what nobody does. */
void hd_disk_look(HdDaemon *daemon);

/* ---- hd_update.c: this host's update ---- */
/** hd_update_take - the leader has an order for some host. */
void hd_update_take(HdDaemon *daemon, const WireUpdateOrder *sent);
/** hd_update_zone - add the time zone of the window for updates to @config. */
void hd_update_zone(HdDaemon *daemon, HaConfig *config);
/** hd_update_fill - what came of it, into this host's report. */
void hd_update_fill(const HdDaemon *daemon, HaReport *report);

/* ---- hd_pools.c: the right storage ---- */
/** hd_pools_name - a definition was given here: its paths mean the disks that this host has, where no VM has run on
 * them yet. @needs: nullable. */
void hd_pools_name(HdDaemon *daemon, const HaNeeds *needs);
/** hd_pools_fill - which disk each block device of the report is for the cluster: ha_device.h. */
void hd_pools_fill(HdDaemon *daemon, HaReport *report);
/** hd_pools_write - tell the resource agent which storage lies where, if that has changed. */
void hd_pools_write(HdDaemon *daemon);

/* ---- hd_beat.c: heartbeats on storage ---- */
/** hd_beat_look - where this host's goes by now, and whose is looked for. */
void hd_beat_look(HdDaemon *daemon);

/* ---- hd_routes.c ---- */
/** hd_routes_write - tell the agent the other hosts' addresses on the migration network, if that has changed. */
void hd_routes_write(HdDaemon *daemon);

/* ---- hd_places.c: no start past the cluster ---- */
/** hd_places_write - tell libvirt's hook where the VMs are, if that has changed. */
void hd_places_write(HdDaemon *daemon);
/** hd_places_heard - a host has reported: what must not wait is written at once. */
void hd_places_heard(HdDaemon *daemon);
/** hd_places_autostart - now and then: take libvirt's autostart away from the cluster's VMs that are defined here. */
void hd_places_autostart(HdDaemon *daemon);
/** hd_take_over - a domain of this host's libvirt became the cluster's: mark it, take its autostart away, and answer
 * then. @pending: taken over; its `taken` names the domain. @answer: borrowed. */
void hd_take_over(HdDaemon *daemon, HdPending *pending, const WireAnswer *answer);

/* ---- hd_networks.c ---- */
/** hd_networks_write - tell the resource agent what hosts call networks, if that has changed. */
void hd_networks_write(HdDaemon *daemon);

/* ---- hd_refused.c: moves that would fail ---- */
/** hd_refused_write - tell the resource agent of them: periodically, and at once if its list refuses a planned move. */
void hd_refused_write(HdDaemon *daemon);

/* ---- hd_follow.c ---- */
/** hd_follow_disks - now and then: definitions follow the disks that were changed under running VMs. */
void hd_follow_disks(HdDaemon *daemon);
/** hd_follow_refused - the leader did not accept the definition that follows @vm's disks. @why: nullable; copied. */
void hd_follow_refused(HdDaemon *daemon, const char *vm, const char *why);
/** hd_follow_fill - what else was changed under running VMs, and which disks are written to past the cluster, into this
 * host's report. */
void hd_follow_fill(const HdDaemon *daemon, HaReport *report);
/** hd_mark - note in a running domain what it runs by. */
void hd_mark(HdDaemon *daemon, const char *vm, const char *hash);

/* ---- hd_tell.c ---- */
/** hd_tell - an event that this host says, to whoever wants to hear it. @note: borrowed. @term: this leader's: what
 * others said before it, and newcomers are told again, is no event. */
void hd_tell(HdDaemon *daemon, const HaNote *note, guint64 term);
/** hd_metrics_write - now and then: the file for Prometheus, where hactl.conf names one. */
void hd_metrics_write(HdDaemon *daemon);
/** hd_metrics_end - this host tells no numbers any more. */
void hd_metrics_end(const HdDaemon *daemon);

/* ---- hd_definitions.c ---- */
/** hd_definitions_load - every stored definition into the core's view. */
void hd_definitions_load(HdDaemon *daemon);
/** hd_definitions_follow_mounts - read definitions anew whose files have turned out to lie on shared storage. */
void hd_definitions_follow_mounts(HdDaemon *daemon);
/** hd_definitions_tell - the core anew of a definition that is stored here. */
void hd_definitions_tell(HdDaemon *daemon, const char *hash);
/** hd_definitions_learn - store a definition and tell the core. Returns: FALSE and @error. */
gboolean hd_definitions_learn(HdDaemon *daemon, const char *hash, GBytes *xml, GError **error);
/** hd_definitions_learn_all - several. @definitions: WireDefinition*, borrowed. */
gboolean hd_definitions_learn_all(HdDaemon *daemon, const GPtrArray *definitions, GError **error);
/** hd_definitions_check - ask the others for what is referred to and this host lacks; set what storage is probed. */
void hd_definitions_check(HdDaemon *daemon);
/** hd_definitions_missing - how many the configuration names and this host lacks. */
guint hd_definitions_missing(const HdDaemon *daemon);
/** hd_definitions_sweep - now and then: note what is referred to, verify it, remove what has long not been. */
void hd_definitions_sweep(HdDaemon *daemon);
/** hd_definitions_owe - a peer asks. @hashes: char*, borrowed. */
void hd_definitions_owe(HdDaemon *daemon, const GPtrArray *hashes);

/* ---- hd_firmware.c: UEFI variables and TPM content ---- */
/** hd_firmware_new - with the copies that this host has. */
HdFirmware *hd_firmware_new(void);
void hd_firmware_free(HdFirmware *firmware);
/** hd_firmware_look - tell the others what changed here, and newcomers what there is; drop what is no VM's any more. */
void hd_firmware_look(HdDaemon *daemon);
/** hd_firmware_hello - somebody came: tell what this host has, and hear of newer ones. */
void hd_firmware_hello(HdDaemon *daemon);
/** hd_firmware_take - some came. @from: node id. @firmwares: HaFirmware*, borrowed. */
void hd_firmware_take(HdDaemon *daemon, guint32 from, const GPtrArray *firmwares);

#endif
