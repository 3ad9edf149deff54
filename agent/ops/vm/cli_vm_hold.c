/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/vm/cli_vm_hold.h"

#include "agent/cli/cli_busy.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_view.h"
#include "agent/ops/vm/cli_disk.h"
#include "agent/core/model/ha_versions.h"
#include "agent/core/storage/ha_vm_hold.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/state/st_file.h"
#include "agent/state/st_hold.h"
#include "agent/wire/wire_text.h"

#include <string.h>
#include <unistd.h>

#define FIRST_MINOR_VERSION 10
#define UNKNOWN_WAIT_S 120
#define SETTLE_S 30
#define POLL_MS 500

/* @why: (transfer full), nullable. Returns: TRUE if it is NULL. */
static gboolean accept_unless(const CliVmHold *hold, char *why, GError **error)
{
    g_autofree char *text = why;
    if (text)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s", hold->title, text);
    return !text;
}

/* Any host can become the leader. */
static char *outdated_host(const Hactl__View *view)
{
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__ViewNode *node = view->nodes[i];
        if (node->agent && node->report && ha_versions_hactl_before(node->report->version, FIRST_MINOR_VERSION))
            return g_strdup_printf("%s runs hactl %s, which is too old for this command; upgrade that host first",
                node->node, node->report->version);
    }
    return NULL;
}

static char *unsettled(const Hactl__ViewVm *vm)
{
    g_autofree char *typed = ha_vm_name_typed(vm->name);
    gboolean present = vm->state == HA_VM_RUNNING || vm->state == HA_VM_PAUSED || vm->state == HA_VM_IO_ERROR;
    if (!vm->managed)
        return g_strdup_printf(
            "%s is not managed by the cluster; add it with 'hactl vm add --from-libvirt %s'", vm->name, typed);
    if (vm->state == HA_VM_ABSENT && vm->wanted_running)
        return g_strdup_printf(
            "%s should be running but is not; wait until it has started, or stop it with 'hactl vm stop %s'", vm->name,
            typed);
    if (vm->state == HA_VM_UNKNOWN)
        return g_strdup_printf("the state of %s is unknown, because libvirt or hactld is not responding on a host; "
                               "run 'hactl status' to see which",
            vm->name);
    if (vm->restarting || vm->stopping || (vm->state != HA_VM_ABSENT && (!present || !vm->node)))
        return g_strdup_printf("%s is %s; try again when 'hactl vm show %s' shows that it is running or stopped",
            vm->name,
            vm->restarting ? "being restarted"
            : vm->stopping ? "being stopped"
                           : ha_vm_state_word((HaVmState)vm->state),
            typed);
    return NULL;
}

static gboolean lock(CliVmHold *hold, GError **error)
{
    const char *directory = g_getenv("HACTL_HOLDS"); /* for tests */
    g_autoptr(GError) why = NULL;
    g_autofree char *caller = cli_client_caller();
    g_autofree char *text = g_strdup_printf("%s (%s, process %d)", hold->title, caller, (int)getpid());
    hold->fd = st_hold_take(directory ? directory : ST_HOLDS, hold->vm, g_strdelimit(text, "\n;", ' '), &why);
    if (hold->fd >= 0)
        return TRUE;
    if (why->code == G_FILE_ERROR_AGAIN)
        return accept_unless(hold,
            g_strdup_printf("a command on %s is changing the VM: %s; try again when that command has finished",
                hold->self, why->message),
            error);
    if (why->code == G_FILE_ERROR_ACCES)
        g_set_error(error, CLI_ERROR, CLI_EXIT_PERMISSION, "%s: only root can do this; run it with sudo", hold->title);
    else
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s: %s; check that /run is writable and has free space",
            hold->title, why->message);
    return FALSE;
}

static gboolean ask_leader(const CliVmHold *hold, gboolean again, gboolean release, GError **error)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_VM_HOLD;
    request.vm = hold->vm;
    request.node = hold->self;
    request.has_force = request.force = again;
    request.has_stop = request.stop = release;
    return cli_client_request(&request, NULL, hold->title, error);
}

static void release(CliVmHold *hold)
{
    if (hold->fd < 0)
        return;
    close(hold->fd);
    hold->fd = -1;
    ask_leader(hold, FALSE, TRUE, NULL); /* if this fails, the host's next report tells the leader */
}

static char *storage_move(const char *vm)
{
    g_autoptr(DkCopy) copy = dk_copy_read(ST_DISK_COPIES, vm, NULL);
    g_autofree char *typed = ha_vm_name_typed(vm);
    return copy ? g_strdup_printf("disk %s is being moved to %s; wait until 'hactl storage list' no longer shows the "
                                  "copy, or cancel it with 'hactl storage cancel %s'",
                      copy->disk, copy->to, typed)
                : NULL;
}

static gboolean is_unknown(const Hactl__View *view, const char *name)
{
    const Hactl__ViewVm *vm = cli_view_vm(view, name);
    return vm && vm->managed && vm->state == HA_VM_UNKNOWN;
}

/* libvirt does not respond to hactld while it switches or flushes a disk on slow storage, also for this very command.
 * The hold is confirmed after the wait. Returns: (transfer full) a view that is newer than the confirmation. */
static WireResult *confirm(const CliVmHold *hold, gboolean again, GError **error)
{
    gint64 until_ms = cli_interrupt_now_ms() + (gint64)UNKNOWN_WAIT_S * 1000;
    g_autoptr(CliBusy) busy = NULL;

    for (gboolean ask = TRUE;;) {
        g_autoptr(WireResult) result =
            !ask || ask_leader(hold, again, FALSE, error) ? cli_client_view(hold->title, error) : NULL;
        if (!result)
            return NULL;
        gint64 now_ms = cli_interrupt_now_ms();
        gboolean over = !is_unknown(result->view, hold->vm) || now_ms >= until_ms || cli_interrupt_pending();
        if (over && ask)
            return g_steal_pointer(&result);
        ask = over;
        if (over)
            continue;
        if (!busy)
            busy = cli_busy_new(hold->title, UNKNOWN_WAIT_S);
        cli_busy_with(busy, "libvirt to report the VM's state");
        cli_interrupt_pause(now_ms + POLL_MS);
    }
}

/* @ret_node: (transfer full), NULL for a stopped VM. */
static gboolean locate(const CliVmHold *hold, gboolean again, char **ret_node, gboolean *ret_paused, GError **error)
{
    g_autoptr(WireResult) result = confirm(hold, again, error);
    const Hactl__ViewVm *vm = result ? cli_view_check_vm(result->view, hold->vm, error) : NULL;
    if (!vm || !accept_unless(hold, unsettled(vm), error) || !accept_unless(hold, storage_move(hold->vm), error))
        return FALSE;
    *ret_node = vm->state == HA_VM_ABSENT ? NULL : g_strdup(vm->node);
    *ret_paused = vm->state != HA_VM_ABSENT && vm->state != HA_VM_RUNNING;
    return TRUE;
}

static gboolean pacemaker_works(const CliVmHold *hold)
{
    g_autoptr(WireResult) result = cli_client_view_now(hold->title, NULL); /* the next attempt reports a failure */
    const Hactl__ViewVm *vm = result ? cli_view_vm(result->view, hold->vm) : NULL;
    return vm && vm->unsettled;
}

/* A refusal is tried again for @patience_s, and for longer while Pacemaker works on the VM, so that a command can
 * directly follow 'hactl vm stop'. That work may have ended just after the refusal. */
static gboolean retry(
    CliVmHold *hold, gboolean (*attempt)(CliVmHold *hold, GError **error), guint patience_s, GError **error)
{
    gint64 begun_ms = cli_interrupt_now_ms();
    g_autoptr(CliBusy) busy = cli_busy_new(hold->title, MAX(patience_s, SETTLE_S));
    for (gboolean worked = TRUE;;) {
        g_autoptr(GError) why = NULL;
        if (attempt(hold, &why))
            return TRUE;
        gint64 now_ms = cli_interrupt_now_ms(), limit_s = MAX(patience_s, worked ? SETTLE_S : 0);
        worked = pacemaker_works(hold);
        if (cli_error_exit(why) != CLI_EXIT_REFUSED || now_ms - begun_ms >= limit_s * 1000 ||
            !cli_interrupt_pause(now_ms + POLL_MS)) {
            g_propagate_error(error, g_steal_pointer(&why));
            return FALSE;
        }
        cli_busy_with(busy, worked ? "Pacemaker to finish its work on the VM" : NULL);
    }
}

static gboolean take(CliVmHold *hold, GError **error)
{
    if (!lock(hold, error))
        return FALSE;
    if (locate(hold, FALSE, &hold->node, &hold->paused, error))
        return TRUE;
    release(hold); /* or two commands that wait would refuse each other */
    return FALSE;
}

static gboolean check(CliVmHold *hold, GError **error)
{
    return cli_vm_hold_check(hold, error);
}

gboolean cli_vm_hold_stopped(CliVmHold *hold, guint patience_s, GError **error)
{
    g_clear_pointer(&hold->node, g_free);
    return retry(hold, check, patience_s, error);
}

CliVmHold *cli_vm_hold_take(const char *vm, const char *title, guint patience_s, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view(title, error);
    if (!result || !cli_view_check_vm(result->view, vm, error))
        return NULL;
    CliVmHold *hold = g_new0(CliVmHold, 1);
    *hold = (CliVmHold){.vm = g_strdup(vm), .title = g_strdup(title), .self = g_strdup(result->view->self), .fd = -1};
    if (accept_unless(hold, outdated_host(result->view), error) && retry(hold, take, patience_s, error))
        return hold;
    cli_vm_hold_free(hold);
    return NULL;
}

gboolean cli_vm_hold_check(const CliVmHold *hold, GError **error)
{
    g_autofree char *node = NULL;
    gboolean paused = FALSE;
    if (!locate(hold, TRUE, &node, &paused, error))
        return FALSE;
    return g_strcmp0(node, hold->node) == 0 || accept_unless(hold,
                                                   g_strdup_printf("%s was %s%s in the meantime; run the command again",
                                                       hold->vm, node ? "started on " : "stopped", node ? node : ""),
                                                   error);
}

void cli_vm_hold_record(const CliVmHold *hold, const char *text)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    g_autoptr(GError) error = NULL;
    g_autofree char *line = g_strndup(text, WIRE_LABEL_MAX);
    const char *end = NULL;
    g_utf8_validate(line, -1, &end);
    line[end - line] = '\0';
    request.kind = HA_REQUEST_VM_CHANGED;
    request.vm = hold->vm;
    request.why = g_strdelimit(line, "\n\r\t", ' ');
    if (!cli_client_request(&request, NULL, "the change is missing from 'hactl events'", &error))
        cli_error_warn(hold->title, error->message);
}

void cli_vm_hold_free(CliVmHold *hold)
{
    if (!hold)
        return;
    release(hold);
    g_free(hold->vm);
    g_free(hold->title);
    g_free(hold->self);
    g_free(hold->node);
    g_free(hold);
}
