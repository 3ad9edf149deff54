/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * migrate --to-uri: a VM leaves the cluster, live.
 *
 * Pacemaker must neither miss it on the way nor start it afterwards, whoever is lost: it is unmanaged while it moves,
 * and the meta attribute hactl-away, which says where it goes, keeps ocf:hactl:vm from every start. Once it runs there
 * the cluster forgets it. The same command again clears up after one that was interrupted.
 */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_view.h"
#include "agent/core/problem/ha_exit_reason.h"
#include "agent/core/ha_core.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/base/io_run.h"
#include "agent/io/libvirt/io_agent.h"
#include "agent/migrate/mig_host.h"
#include "agent/migrate/mig_run.h"
#include "agent/migrate/mig_side.h"
#include "agent/cli/call/cli_snapshot_list.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define TOOL_MS 30000u
#define SEND_MS 86400000u
#define FORGET_MS 60000
#define STEP_MS 1000
#define AWAY "hactl-away"

/* ocf:hactl:vm's answers to "send" (ra_actions.h). */
#define SENT 0
#define STAYS 1

typedef struct {
    const char *vm, *uri;
    char *id, *title;
} Send;

static void send_clear(Send *send)
{
    g_free(send->id);
    g_free(send->title);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Send, send_clear)

static gboolean refuse(const Send *send, GError **error, const char *format, ...) G_GNUC_PRINTF(3, 4);
static gboolean refuse(const Send *send, GError **error, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_autofree char *text = g_strdup_vprintf(format, args);
    va_end(args);
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s", send->title, text);
    return FALSE;
}

/* ---- Pacemaker ---- */

static gboolean run_tool(const Send *send, const char *const *argv, GError **error)
{
    g_autoptr(IoRun) tool = io_run(argv, NULL, TOOL_MS);
    if (tool->error)
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s: %s", send->title, tool->error);
    return tool->error == NULL;
}

static gboolean set_meta(const Send *send, const char *name, const char *value, GError **error)
{
    const char *argv[] = {
        "crm_resource", "--resource", send->id, "--meta", "--set-parameter", name, "--parameter-value", value, NULL};
    return run_tool(send, argv, error);
}

static gboolean drop_meta(const Send *send, const char *name, GError **error)
{
    const char *argv[] = {"crm_resource", "--resource", send->id, "--meta", "--delete-parameter", name, NULL};
    return run_tool(send, argv, error);
}

/* @ret_value: (transfer full); NULL: it has none. Returns: FALSE when Pacemaker did not answer in time. */
static gboolean read_meta(const Send *send, const char *name, char **ret_value, GError **error)
{
    const char *argv[] = {"crm_resource", "--resource", send->id, "--meta", "--get-parameter", name, NULL};
    g_autoptr(IoRun) tool = io_run(argv, NULL, TOOL_MS);
    if (tool->outcome == IO_TOOL_TIMED_OUT) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT, "%s: %s (nothing was changed); run the command again",
            send->title, tool->error);
        return FALSE;
    }
    g_autofree char *value = tool->error || !tool->out ? NULL : g_strstrip(g_strdup(tool->out));
    *ret_value = value && *value ? g_steal_pointer(&value) : NULL;
    return TRUE;
}

/* Unmanaged first: a VM that runs here and may not be started again is worse off. */
static gboolean hold(const Send *send, GError **error)
{
    return set_meta(send, "is-managed", "false", error) && set_meta(send, AWAY, send->uri, error);
}

static gboolean give_back(const Send *send, GError **error)
{
    return drop_meta(send, AWAY, error) && drop_meta(send, "is-managed", error);
}

/* ---- the end ---- */

/* hactld refuses until it sees that the VM runs here no more. */
static gboolean remove_vm(const Send *send, GError **error)
{
    g_autofree char *why = g_strdup_printf("migrated to %s", send->uri);
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_VM_REMOVE;
    request.vm = (char *)send->vm;
    request.why = why;
    gint64 until_ms = cli_interrupt_now_ms() + FORGET_MS;
    for (;;) {
        g_autoptr(GError) refused = NULL;
        if (cli_client_request(&request, NULL, send->title, &refused))
            return TRUE;
        if (cli_interrupt_now_ms() >= until_ms) {
            g_propagate_error(error, g_steal_pointer(&refused));
            return FALSE;
        }
        cli_interrupt_pause(cli_interrupt_now_ms() + STEP_MS);
    }
}

static gboolean forget(const Send *send, GError **error)
{
    const char *cleanup[] = {"crm_resource", "--cleanup", "--resource", send->id, NULL};
    if (set_meta(send, "target-role", "Stopped", error) && drop_meta(send, "is-managed", error) &&
        run_tool(send, cleanup, error) && remove_vm(send, error)) {
        printf("%s is now running at %s, and was removed from the cluster\n", send->vm, send->uri);
        return TRUE;
    }
    g_prefix_error(error,
        "the VM is running at %s, and the cluster will not start it again but still lists it (run the command again to "
        "remove it): ",
        send->uri);
    return FALSE;
}

/* ---- the move ---- */

static char *reason_of(const IoRun *tool)
{
    const char *mark = tool->err ? g_strrstr(tool->err, "ocf-exit-reason:") : NULL;
    char *text = g_strdup(mark ? mark + strlen("ocf-exit-reason:") : tool->error);
    return text ? ha_exit_reason_decode(g_strstrip(text)) : g_strdup("no reason given");
}

static gboolean migrate(
    const Send *send, const Hactl__View *view, const Hactl__ViewVm *vm, gboolean copies, GError **error)
{
    g_autofree char *node = g_strdup_printf("OCF_RESKEY_CRM_meta_on_node=%s", view->self);
    g_autofree char *target = g_strdup_printf("OCF_RESKEY_CRM_meta_migrate_target=%s", send->uri);
    const char *how = copies ? "HACTL_COPY_STORAGE=yes" : "HACTL_SEND=yes";
    const IoAgentCall call = {"send", send->vm, vm->definition, SEND_MS, {node, target, how}};
    g_auto(GStrv) argv = io_agent_command(IO_AGENT_PATH, &call);
    g_autoptr(IoRun) tool = io_run((const char *const *)argv, NULL, SEND_MS);
    if (tool->outcome == IO_TOOL_EXITED && tool->exit_code == SENT) {
        if (cli_view_definition_waits(vm))
            cli_error_warn(send->title, "the changes that were waiting for the VM's next start did not go along; make "
                                        "them again with 'virsh edit' on its new host");
        return forget(send, error);
    }
    g_autofree char *reason = reason_of(tool);
    if (tool->outcome == IO_TOOL_EXITED && tool->exit_code == STAYS)
        return give_back(send, error) && refuse(send, error, "%s", reason);
    return refuse(
        send, error, "%s; run the same command again (until then, the cluster does not manage the VM)", reason);
}

static gboolean ask_there(const Send *send, MigLook *ret_look, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autoptr(MigHost) there = mig_host_open_patient(send->uri, NULL, &why);
    return (there && mig_host_look(there, send->vm, ret_look, MIG_HOST_CALL_MS, &why)) ||
           refuse(send, error,
               "cannot determine whether the earlier migration to %s completed: %s; if that host is permanently lost "
               "together with the VM, return the VM to the cluster with 'crm_resource --resource %s --meta "
               "--delete-parameter " AWAY " && crm_resource --resource %s --meta --delete-parameter is-managed'",
               send->uri, why->message, send->id, send->id);
}

/* A definition is there before the guest is let go: one that is off tells nothing of where the VM ran last. */
static gboolean refuse_off_there(const Send *send, GError **error)
{
    return refuse(send, error,
        "the VM is shut off both here and at %s; check the end of /var/log/libvirt/qemu/%s.log on that host to see "
        "whether the VM ever ran there. If it did, run 'crm_resource --resource %s --meta --set-parameter target-role "
        "--parameter-value Stopped && hactl vm remove %s'. If not, return the VM to the cluster with 'crm_resource "
        "--resource %s --meta --delete-parameter " AWAY
        " && crm_resource --resource %s --meta --delete-parameter is-managed'",
        send->uri, send->vm, send->id, send->vm, send->id, send->id);
}

/* An earlier command was interrupted: the host that it went to has the say. */
static gboolean clear_up(const Send *send, const Hactl__ViewVm *vm, GError **error)
{
    MigLook look = {0};
    if (!ask_there(send, &look, error))
        return FALSE;
    MigSide side = mig_side_of(&look, vm->uuid); /* another machine may have the name by now */
    if (side == MIG_SIDE_ARRIVING || vm->state == HA_VM_MIGRATING)
        return refuse(send, error, "the VM is still migrating to %s; wait for the migration to finish", send->uri);
    if (look.present && side == MIG_SIDE_ABSENT && vm->state == HA_VM_ABSENT)
        return refuse_off_there(send, error);
    if (look.present && side != MIG_SIDE_STRANGER && side != MIG_SIDE_ABSENT)
        return vm->state == HA_VM_ABSENT ? forget(send, error)
                                         : refuse(send, error,
                                               "the VM also exists at %s, but the cluster does not yet report it as "
                                               "gone from this host (state: %s); run the command again in a minute",
                                               send->uri, ha_vm_state_word((HaVmState)vm->state));
    return give_back(send, error) && refuse(send, error,
                                         "an earlier migration to %s did not complete, so the cluster manages the VM "
                                         "again; when the VM is running, run the command again",
                                         send->uri);
}

/* By whatever name or address it was typed. Returns: borrowed, nullable. */
static const char *member_of(const Hactl__View *view, MigHost *there)
{
    g_autofree char *uuid = mig_host_uuid(there, MIG_HOST_CALL_MS);
    for (gsize i = 0; uuid && i < view->n_nodes; i++)
        if (g_strcmp0(view->nodes[i]->host_uuid, uuid) == 0)
            return view->nodes[i]->node;
    return NULL;
}

/* An earlier try may have left its own definition there, off: libvirt takes that over. */
static gboolean is_free_there(const Send *send, const Hactl__View *view, const char *uuid, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autoptr(MigHost) there = mig_host_open_patient(send->uri, NULL, &why);
    MigLook look = {0};
    if (!there || !mig_host_look(there, send->vm, &look, MIG_HOST_CALL_MS, &why))
        return refuse(send, error, "%s; test the connection with 'virsh -c \"%s\" list'", why->message, send->uri);
    const char *member = member_of(view, there);
    if (member)
        return refuse(send, error, "the URI refers to %s, a host of this cluster; use --to %s", member, member);
    return !look.present || (uuid && mig_side_of(&look, uuid) == MIG_SIDE_ABSENT) ||
           refuse(send, error,
               "the target host already has a VM named %s (UUID %s); run 'virsh -c \"%s\" list --all' to see it",
               send->vm, look.uuid, send->uri);
}

static gboolean check(const Send *send, const Hactl__View *view, const Hactl__ViewVm *vm, GError **error)
{
    g_autofree char *host = mig_run_host_of(send->uri);
    if (cli_view_node(view, host))
        return refuse(send, error, "%s is a host of this cluster; use --to %s", host, host);
    if (!vm->managed || vm->state != HA_VM_RUNNING || vm->move != HA_MOVE_NONE)
        return refuse(send, error,
            "the VM is not running under Pacemaker's control, or is already migrating; run 'hactl vm show VM' to see "
            "its state");
    if (g_strcmp0(vm->node, view->self) != 0)
        return refuse(send, error, "the VM is running on %s; run the command on that host", vm->node);
    g_autofree char *managed = NULL; /* by an admin, or by this command that was killed at once */
    if (!read_meta(send, "is-managed", &managed, error))
        return FALSE;
    if (managed && g_ascii_strcasecmp(managed, "false") == 0)
        return refuse(send, error,
            "the VM is unmanaged in Pacemaker; first run 'crm_resource --resource %s --meta --delete-parameter "
            "is-managed'",
            send->id);
    return cli_snapshot_check_none(send->vm, send->title, error) && is_free_there(send, view, vm->uuid, error);
}

static gboolean is_usable(const CliOptions *options, GError **error)
{
    g_autofree char *host = mig_run_host_of(options->to_uri);
    const char *wrong = NULL;
    if (!host || !strstr(options->to_uri, "://") || strpbrk(options->to_uri, " '\"<>"))
        wrong = "--to-uri does not name a host; use a URI such as qemu+ssh://HOST/system";
    else if (options->check_only || options->dry_run)
        wrong = "--to-uri does not support --check or --dry-run; nothing was done";
    else if (options->to || options->policy || options->transport || options->json || !options->wait)
        wrong = "--to-uri can be combined only with --copy-storage; omit the other options";
    else if (geteuid() != 0)
        wrong = "--to-uri requires root privileges, to access libvirt on both hosts";
    if (wrong)
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "migrate: %s", wrong);
    return wrong == NULL;
}

CliExit cmd_migrate_out(CliRun *run, GError **error)
{
    const CliOptions *options = &run->options;
    if (!is_usable(options, error))
        return CLI_EXIT_USAGE;
    g_auto(Send) send = {.vm = options->args[0], .uri = options->to_uri};
    send.id = ha_vm_name_id(send.vm);
    send.title = g_strdup_printf("migrate %s", send.vm);
    g_autoptr(WireResult) result = cli_client_view(send.title, error);
    const Hactl__ViewVm *vm = result ? cli_view_check_vm(result->view, send.vm, error) : NULL;
    if (!vm)
        return CLI_EXIT_FAILED;
    cli_interrupt_catch(); /* the agent hears Ctrl-C, too, and takes the move back */
    g_autofree char *away = NULL;
    if (!read_meta(&send, AWAY, &away, error))
        return CLI_EXIT_FAILED;
    gboolean ok;
    if (away) {
        send.uri = away;
        ok = clear_up(&send, vm, error);
    } else {
        ok = check(&send, result->view, vm, error) && hold(&send, error) &&
             migrate(&send, result->view, vm, options->copy_storage, error);
    }
    return ok ? CLI_EXIT_DONE : cli_error_exit(*error);
}
