/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Starts the movers of this host's marked VMs when it is their turn (ha_queue.h), and reports how far they are. */
#include "agent/core/model/ha_anchor.h"
#include "agent/base/io_transient.h"
#include "agent/core/model/ha_fact.h"
#include "agent/core/model/ha_mover.h"
#include "agent/core/rules/ha_queue.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/daemon/hd_daemon.h"
#include "agent/io/libvirt/io_agent.h"
#include "agent/state/st_file.h"
#include "agent/state/st_mover.h"

#include <errno.h>
#include <glib-unix.h>
#include <sys/inotify.h>
#include <unistd.h>

#define START_MS 30000U
#define MIGRATE_MS (24U * 3600 * 1000) /* unless the VM's migrate_to has another timeout */
#define START_TICKS 30U                /* without its lock, a mover that has yet to start counts as dead after these */
#define RESTART_TICKS 5U               /* likewise one that systemd has to restart */

struct HdMover {
    int inotify;
    guint source;
    GHashTable *missed; /* VM -> for how many ticks its mover has not had the lock */
};

static gboolean record(const StMover *mover)
{
    g_autoptr(GError) error = NULL;

    if (!st_mover_write(ST_MOVERS, mover, &error))
        g_warning("cannot record the migration of %s: %s", mover->vm, error->message);
    return error == NULL;
}

static void record_failure(const StMover *mover, const char *reason)
{
    record(&(StMover){mover->vm, mover->id, mover->to, HA_MARK_FAILED, (char *)reason});
}

static void on_started(const IoToolResult *result, gpointer data)
{
    g_autofree char *vm = data;
    g_auto(StMover) mover = st_mover_read(ST_MOVERS, vm);

    if (result->error && mover.phase == HA_MARK_ORDERED && !st_mover_pid(ST_MOVERS, vm))
        record_failure(&mover, result->error);
}

/* Without default dependencies, the unit can start while systemd is shutting the host down. */
static void start_mover(const HdDaemon *daemon, const HaConfigVm *vm)
{
    g_autofree char *name = g_strdup_printf("hactl-move-%" G_GINT64_FORMAT, vm->mark.id);
    g_autofree char *node = g_strconcat("OCF_RESKEY_CRM_meta_on_node=", daemon->self, NULL);
    g_autofree char *target = g_strconcat("OCF_RESKEY_CRM_meta_migrate_target=", vm->mark.to, NULL);
    g_auto(GStrv) call =
        io_agent_command(IO_AGENT_PROPER, &(IoAgentCall){"move", vm->name, vm->definition, MIGRATE_MS, {node, target}});
    const IoTransient unit = {.name = name,
        .description = "hactl live migration",
        .options = {"--no-block", "--property=DefaultDependencies=no", "--property=Restart=on-failure",
            "--property=SyslogIdentifier=hactl-move"},
        .fallback = IO_TRANSIENT_SILENT};
    g_auto(GStrv) argv = io_transient_command(&unit, (const char *const *)call);

    io_tool_run((const char *const *)argv, NULL, START_MS, on_started, g_strdup(vm->name));
}

static void take_turn(HdDaemon *daemon, const HaConfigVm *vm)
{
    g_auto(StMover) last = st_mover_read(ST_MOVERS, vm->name);
    g_autofree char *cancel = st_file_of(ST_CANCEL, vm->name);
    const StMover next = {vm->name, vm->mark.id, vm->mark.to, HA_MARK_ORDERED, NULL};
    const char *why = HA_MOVE_CANCELLED_PREFIX;

    if (last.id == next.id || st_mover_pid(ST_MOVERS, vm->name))
        return;
    switch (g_file_test(cancel, G_FILE_TEST_EXISTS) ? HA_QUEUE_DROP : ha_queue_turn(daemon->core, vm, &why)) {
    case HA_QUEUE_BEGIN:
        if (record(&next))
            start_mover(daemon, vm);
        break;
    case HA_QUEUE_DROP:
        record_failure(&next, why);
        break;
    case HA_QUEUE_WAIT:
    case HA_QUEUE_UNREADY:
        break;
    }
}

static void take_turns(HdDaemon *daemon)
{
    const HaConfig *config = ha_core_view(daemon->core)->config;

    for (guint i = 0; config && i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        if (g_strcmp0(vm->mark.from, daemon->self) == 0)
            take_turn(daemon, vm);
    }
}

static void take_cast(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    take_turns(daemon);
}

static gboolean is_obsolete(const HaView *view, const StMover *mover)
{
    const HaConfigVm *vm = ha_config_find_vm(view->config, mover->vm);

    return view->config && (!vm || vm->mark.id != mover->id);
}

static guint missed_ticks(const HdDaemon *daemon, const char *vm)
{
    return GPOINTER_TO_UINT(g_hash_table_lookup(daemon->own.mover->missed, vm));
}

static void tick(HdDaemon *daemon)
{
    g_autoptr(GArray) movers = st_mover_list(ST_MOVERS);

    for (guint i = 0; i < movers->len; i++) {
        const StMover *mover = &g_array_index(movers, StMover, i);
        guint missed = missed_ticks(daemon, mover->vm) + 1;
        g_hash_table_remove(daemon->own.mover->missed, mover->vm);
        if (st_mover_pid(ST_MOVERS, mover->vm))
            continue;
        if (is_obsolete(ha_core_view(daemon->core), mover))
            st_mover_remove(ST_MOVERS, mover->vm);
        else if (ha_mark_has_mover(mover->phase))
            g_hash_table_insert(daemon->own.mover->missed, g_strdup(mover->vm), GUINT_TO_POINTER(missed));
    }
}

/* The record of a dead mover stays as it is: it tells the monitor that the VM may have left. */
static void fill_report(HdDaemon *daemon, HaReport *report)
{
    g_autoptr(GArray) movers = st_mover_list(ST_MOVERS);

    g_ptr_array_add(report->facts, ha_fact_new(HA_MOVER_FACT, "", NULL, HA_ANCHOR_SUPPORT));
    for (guint i = 0; i < movers->len; i++) {
        const StMover *mover = &g_array_index(movers, StMover, i);
        gboolean dead =
            ha_mark_has_mover(mover->phase) && !st_mover_pid(ST_MOVERS, mover->vm) &&
            missed_ticks(daemon, mover->vm) >= (mover->phase == HA_MARK_ORDERED ? START_TICKS : RESTART_TICKS);
        g_autofree char *text =
            dead ? ha_mark_phase_format(HA_MARK_FAILED, "the migration process crashed or cannot be executed; run "
                                                        "'journalctl -t hactl-move' on the source host")
                 : ha_mark_phase_format(mover->phase, mover->reason);
        g_ptr_array_add(report->facts, ha_fact_new(HA_MOVER_FACT, mover->vm, text, mover->id));
    }
}

/* The next migration waits for the report that frees a slot. */
static gboolean frees_slot(const HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    g_autoptr(GArray) movers = st_mover_list(ST_MOVERS);

    for (guint i = 0; i < movers->len; i++) {
        const StMover *mover = &g_array_index(movers, StMover, i);
        const HaConfigVm *vm = ha_config_find_vm(view->config, mover->vm);
        if (vm && vm->mark.id && mover->phase == HA_MARK_LEFT && ha_mover_phase(view, vm, NULL) != HA_MARK_LEFT)
            return TRUE;
    }
    return FALSE;
}

static gboolean on_record(int fd, GIOCondition condition, gpointer daemon)
{
    char events[4096];

    if (read(fd, events, sizeof events) > 0 && frees_slot(daemon))
        hd_report_now(daemon);
    else
        hd_report_soon(daemon);
    return G_SOURCE_CONTINUE;
}

static void start(HdDaemon *daemon)
{
    struct HdMover *own = daemon->own.mover;

    own->missed = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    own->inotify = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
    if (own->inotify < 0 || g_mkdir_with_parents(ST_MOVERS, 0700) < 0 ||
        inotify_add_watch(own->inotify, ST_MOVERS, IN_MOVED_TO) < 0)
        g_warning("cannot watch %s, so each migration may begin up to 2 s late: %s", ST_MOVERS, g_strerror(errno));
    else
        own->source = g_unix_fd_add(own->inotify, G_IO_IN, on_record, daemon);
}

static void stop(HdDaemon *daemon)
{
    struct HdMover *own = daemon->own.mover;

    g_clear_handle_id(&own->source, g_source_remove);
    if (own->inotify >= 0)
        close(own->inotify);
    g_hash_table_unref(own->missed);
}

const HdPart hd_part_mover = {
    .size = sizeof(struct HdMover),
    .start = start,
    .stop = stop,
    .tick = tick,
    .fill_report = fill_report,
    .config_changed = take_turns,
    .casts = {{WIRE_CAST_REPORT, take_cast}, {WIRE_CAST_CANCEL, take_cast}},
};
