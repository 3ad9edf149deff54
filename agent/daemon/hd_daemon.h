/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_daemon - hactld: the adapters, the wire and the core wired together. Nothing is decided here.
 *
 *   corosync, CIB, libvirt, clients --(events)--> hd_step --> core --(effects)--> CIB, tools, multicast, clients
 *
 * hactld consists of parts (hd_part_rows.h). Each is one file with private state, which defines an HdPart to say when
 * it is called. There is one thread and one main loop; the adapters keep what blocks in threads of their own.
 */
#ifndef HD_DAEMON_H
#define HD_DAEMON_H

#include "agent/core/ha_core.h"
#include "agent/daemon/hd_settings.h"
#include "agent/daemon/hd_viewers.h"
#include "agent/definition/io_definition.h"
#include "agent/definition/io_definition_store.h"
#include "agent/io/cib/io_cib.h"
#include "agent/io/cib/io_confirm.h"
#include "agent/io/corosync/io_cpg.h"
#include "agent/io/host/io_facts.h"
#include "agent/io/libvirt/io_doubt.h"
#include "agent/io/libvirt/io_libvirt.h"
#include "agent/io/storage/io_storage.h"
#include "agent/local/io_cmap.h"
#include "agent/state/st_file.h"
#include "agent/wire/wire_cast.h"
#include "agent/wire/wire_control.h"

#define HD_TICK_MS 2000u
#define HD_KINDS_MAX 12 /* of messages, and of calls, that one part handles */

typedef struct HdDaemon HdDaemon;

/* Every hook is optional. */
typedef struct {
    gsize size; /* of its state, which is zeroed before the first part starts and freed after the last has stopped */
    gboolean (*open)(HdDaemon *daemon, GError **error); /* FALSE: hactld stops the parts above this one, and exits */
    void (*start)(HdDaemon *daemon);                    /* directly after its open */
    void (*stop)(HdDaemon *daemon); /* the main loop has ended, so no callback follows; must not use other parts */
    void (*tick)(HdDaemon *daemon); /* every HD_TICK_MS */
    void (*fill_report)(HdDaemon *daemon, HaReport *report);
    void (*change_reported)(HdDaemon *daemon); /* the report that hd_report_soon() asked for was sent */
    void (*config_changed)(HdDaemon *daemon);  /* the core has a new CIB, or none any more */
    void (*host_joined)(HdDaemon *daemon);     /* this host or another; before member_ids is updated */
    void (*stepped)(HdDaemon *daemon);         /* at the end of every hd_step() */
    void (*event_raised)(HdDaemon *daemon, const HaNote *note);     /* by this host as the leader, once for each */
    void (*client_gone)(HdDaemon *daemon, IoControlClient *client); /* the pointer is invalid afterwards */
    struct {
        WireCastKind kind;
        void (*take)(HdDaemon *daemon, guint32 from, WireCast *cast); /* @from: node id; may steal @cast's members */
    } casts[HD_KINDS_MAX];                                            /* multicast messages, this host's own too */
    struct {
        Hactl__CallKind kind;
        void (*answer)(HdDaemon *daemon, IoControlClient *client, WireCall *call); /* now, or later (hd_pending.h) */
    } calls[HD_KINDS_MAX]; /* on the control sockets; the caller's role has been checked */
} HdPart;

#define ROW(name, state) extern const HdPart hd_part_##name;
#include "agent/daemon/hd_part_rows.h"
#undef ROW

/* What several parts use. The part named on the right sets it. */
struct HdDaemon {
    const HdPart *const *parts; /* ended by NULL */
    guint started, tick_source;
    const char *conf_path;
    char *self;
    guint32 self_id;
    gint64 booted_s; /* when this host booted, Unix; 0: not known */

    HaConf *conf;                /* conf: hactl.conf as it was last read */
    HdSettings settings;         /* conf */
    HaCore *core;                /* step */
    HdViewers *viewers;          /* view */
    IoDefinitionStore *store;    /* definitions */
    IoLibvirt *libvirt;          /* host */
    IoStorage *storage;          /* host */
    IoFacts *facts;              /* host */
    IoCpg *cpg;                  /* corosync */
    GArray *member_ids;          /* corosync: guint32, ascending */
    gboolean quorate;            /* corosync */
    IoCib *cib;                  /* pacemaker */
    IoConfirm *confirm, *fencer; /* pacemaker */
    IoDoubt *doubt;              /* doubt */
    GPtrArray *jobs;             /* job: HaJob*, ascending ID */

    struct { /* each of these types is complete only in its part's file */
#define ROW(name, state) struct state *name;
#include "agent/daemon/hd_part_rows.h"
#undef ROW
    } own;
};

/** HD_PARTS_CALL - call @hook of every part that has it, with @daemon and the remaining arguments. */
#define HD_PARTS_CALL(daemon, hook, ...) \
    for (const HdPart *const *part = (daemon)->parts; *part; part++) \
        if ((*part)->hook) \
    (*part)->hook(daemon, ##__VA_ARGS__)

/**
 * hd_daemon_new - start all parts.
 * @conf_path: of hactl.conf; must outlive the daemon. @cmap: borrowed; who this host is.
 * Returns: (transfer full); NULL and @error if a socket or the definition store cannot be opened.
 */
HdDaemon *hd_daemon_new(const char *conf_path, const IoCmap *cmap, GError **error);
void hd_daemon_free(HdDaemon *daemon);

/** hd_step - give the core an event, stamped with the present time, and carry out what it asks. @event: its (transfer
 * full) members are taken over. */
void hd_step(HdDaemon *daemon, const HaEvent *event);

/** hd_report_now - send this host's report, before any message that this host sends later. */
void hd_report_now(HdDaemon *daemon);
/** hd_report_soon - send it after a short delay, so that it also covers the changes that follow. @daemon: an
 * HdDaemon, untyped so that adapters can take this function as their callback. */
void hd_report_soon(gpointer daemon);

/* ---- hd_shared.c ---- */
/** hd_cast - multicast. @frame: (transfer full), nullable (nothing is sent). */
void hd_cast(HdDaemon *daemon, GBytes *frame);
gint64 hd_now_ms(void);
gint64 hd_now_s(void);
/** hd_agreed_s - a time by this host's clock, Unix, as most hosts have it (agent/core/model/ha_clock.h). */
gint64 hd_agreed_s(const HdDaemon *daemon, gint64 own_s);
/** hd_is_due - Returns: TRUE if @next_ms, 0 at first, has come; it is then set to @period_ms from now. */
gboolean hd_is_due(gint64 *next_ms, gint64 period_ms);
/** hd_epoch - of the configuration that this host sees; 0: none. */
guint64 hd_epoch(const HdDaemon *daemon);
gboolean hd_is_member(const HdDaemon *daemon, guint32 node_id);
/**
 * hd_tick_delay_ms - how long until the next tick: HD_TICK_MS / 2 to HD_TICK_MS.
 *
 * Hosts with synchronized clocks tick, and so report, at the same moment. corosync passes its token around the ring 30
 * times after each message before it rests, and this way it does so once for all reports instead of once for each.
 */
guint hd_tick_delay_ms(gint64 now_unix_ms);
/** hd_rank - Returns: how many members have a lower node id than this host. */
guint hd_rank(const HdDaemon *daemon);

#endif
