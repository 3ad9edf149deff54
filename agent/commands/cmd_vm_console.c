/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vm console: 'virsh console' on whichever host runs the VM, again after each migration or restart. */
#include "agent/commands/cmd.h"

#include <signal.h>
#include <stdio.h>
#include <sys/wait.h>
#include <termios.h>
#include <unistd.h>

#include "agent/base/io_run.h"
#include "agent/base/io_xml.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/local/io_cmap.h"
#include "agent/local/io_conf.h"
#include "agent/migrate/mig_address.h"

#define ASK_MS 10000u
#define POLL_MS 200
#define CHILD_MS 50
#define LOOK_MS 2000
#define WAIT_DEFAULT_S 300

/* One QEMU process of the VM. libvirt gives each a new ID. */
typedef struct {
    char *node, *uri, *uuid, *id;
} Place;

static void place_clear(Place *place)
{
    g_clear_pointer(&place->node, g_free);
    g_clear_pointer(&place->uri, g_free);
    g_clear_pointer(&place->uuid, g_free);
    g_clear_pointer(&place->id, g_free);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Place, place_clear)

static char *uri_of(const Hactl__View *view, const char *node)
{
    if (g_strcmp0(view->self, node) == 0)
        return g_strdup("qemu:///system");
    g_autoptr(HaConf) conf = io_conf_read(HA_CONF_PATH);
    g_autoptr(IoCmap) cmap = io_cmap_read(NULL);
    const char *address = NULL;
    for (guint i = 0; cmap && i < cmap->nodes->len; i++) {
        const IoCmapNode *one = cmap->nodes->pdata[i];
        address = g_str_equal(one->name, node) ? one->address : address;
    }
    return mig_address_libvirt(ha_conf_text(conf, HA_CONF_MIGRATION_URI), node, address);
}

/* Returns: (transfer full); NULL with @error if the domain is not active there, or the host does not answer. */
static char *domain_id(const Place *place, GError **error)
{
    const char *argv[] = {"virsh", "--quiet", "--connect", place->uri, "domid", "--domain", place->uuid, NULL};
    g_autofree char *id = io_run_output(argv, NULL, ASK_MS, error);
    if (id && !g_ascii_isdigit(*g_strstrip(id))) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "the domain is not running");
        return NULL;
    }
    return g_steal_pointer(&id);
}

/* The console closes a moment before libvirt has cleaned up after QEMU. A call that needs QEMU waits for that. */
static gboolean is_still_there(const Place *place)
{
    const char *argv[] = {"virsh", "--quiet", "--connect", place->uri, "dommemstat", "--domain", place->uuid, NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, ASK_MS);
    g_autofree char *id = run->error && run->outcome == IO_TOOL_EXITED ? NULL : domain_id(place, NULL);
    return g_strcmp0(id, place->id) == 0;
}

static gboolean is_on_a_host(const Hactl__ViewVm *vm)
{
    return vm->node && vm->uuid && vm->state != HA_VM_UNKNOWN && vm->state != HA_VM_ABSENT &&
           vm->state != HA_VM_INCOMING;
}

typedef enum { LOOK_FOUND, LOOK_STOPPED, LOOK_AGAIN, LOOK_FAILED } Look;

/* @error is set with LOOK_FAILED, and may be with LOOK_AGAIN. */
static Look look(const char *name, const char *title, Place *place, GError **error)
{
    g_autoptr(WireResult) result = cli_client_view_now(title, error);
    if (!result)
        return LOOK_AGAIN;
    const Hactl__ViewVm *vm = cli_view_check_vm(result->view, name, error);
    if (!vm) {
        g_prefix_error(error, "%s: ", title);
        return cli_view_sound(result->view) ? LOOK_FAILED : LOOK_AGAIN;
    }
    if (!is_on_a_host(vm))
        return vm->state == HA_VM_ABSENT && !vm->wanted_running && !vm->restarting ? LOOK_STOPPED : LOOK_AGAIN;
    place_clear(place);
    *place = (Place){.node = g_strdup(vm->node), .uri = uri_of(result->view, vm->node), .uuid = g_strdup(vm->uuid)};
    place->id = domain_id(place, error);
    if (!place->id)
        g_prefix_error(error, "%s: cannot reach the VM at %s: ", title, place->uri);
    return place->id ? LOOK_FOUND : LOOK_AGAIN;
}

/* Returns: never LOOK_AGAIN. */
static Look find(const CliOptions *options, const char *title, Place *place, GError **error)
{
    const char *name = options->args[0];
    gint64 began_ms = cli_interrupt_now_ms();
    gint64 until_ms = began_ms + 1000 * (options->timeout_s > 0 ? options->timeout_s : WAIT_DEFAULT_S);
    for (gboolean said = FALSE;; cli_interrupt_pause(cli_interrupt_now_ms() + POLL_MS)) {
        g_autoptr(GError) why = NULL;
        Look seen = look(name, title, place, &why);
        if (seen == LOOK_FAILED)
            g_propagate_error(error, g_steal_pointer(&why));
        if (seen != LOOK_AGAIN)
            return seen;
        if (cli_interrupt_now_ms() >= until_ms) {
            g_autofree char *typed = ha_vm_name_typed(name);
            g_set_error(error, CLI_ERROR, CLI_EXIT_TIMEOUT, "%s%s; run 'hactl explain %s' and 'hactl check'",
                why ? why->message : title, why ? "" : ": the VM did not start in time", typed);
            return LOOK_FAILED;
        }
        if (!said && cli_interrupt_now_ms() - began_ms > 2000) {
            fprintf(stderr, "Waiting for %s; Ctrl-C gives up.%s%s\n", name, why ? " " : "", why ? why->message : "");
            said = TRUE;
        }
    }
}

static gboolean has_left(const char *name, const Place *place)
{
    g_autoptr(WireResult) result = cli_client_view_now("vm console", NULL);
    const Hactl__ViewVm *vm = result && cli_view_sound(result->view) ? cli_view_vm(result->view, name) : NULL;
    return vm && (vm->state == HA_VM_ABSENT || (is_on_a_host(vm) && !g_str_equal(vm->node, place->node)));
}

/* virsh does not end when its host fails, not even after a keepalive timeout, and it ignores SIGTERM. */
static void supervise(const char *name, const Place *place, GPid pid, int *ret_status)
{
    gint64 look_ms = cli_interrupt_now_ms() + LOOK_MS;
    while (waitpid(pid, ret_status, WNOHANG) == 0) {
        cli_interrupt_pause(cli_interrupt_now_ms() + CHILD_MS);
        if (cli_interrupt_now_ms() < look_ms)
            continue;
        if (has_left(name, place))
            kill(pid, SIGKILL);
        look_ms = cli_interrupt_now_ms() + LOOK_MS;
    }
}

static gboolean attach(const char *name, const Place *place, gboolean force, int *ret_status, GError **error)
{
    const char *argv[] = {"virsh", "--quiet", "--keepalive-interval=0", "--connect", place->uri, "console", "--domain",
        place->uuid, force ? "--force" : NULL, NULL};
    struct termios terminal;
    gboolean saved = tcgetattr(STDIN_FILENO, &terminal) == 0;
    GPid pid = 0;
    if (!g_spawn_async(NULL, (char **)argv, NULL,
            G_SPAWN_SEARCH_PATH | G_SPAWN_CHILD_INHERITS_STDIN | G_SPAWN_DO_NOT_REAP_CHILD, NULL, NULL, &pid, error))
        return FALSE;
    supervise(name, place, pid, ret_status);
    if (saved)
        tcsetattr(STDIN_FILENO, TCSANOW, &terminal);
    return TRUE;
}

/* Returns: FALSE with @error if the definition has no serial console. @ret_screen: it has a graphical one. */
static gboolean check_devices(const char *name, const char *title, gboolean *ret_screen, GError **error)
{
    g_autoptr(GBytes) xml = cli_definition_fetch(name, CLI_DEFINITION_RUNNING, title, NULL, NULL);
    g_autofree char *text = xml ? g_strndup(g_bytes_get_data(xml, NULL), g_bytes_get_size(xml)) : NULL;
    g_autoptr(xmlDoc) doc = text ? io_xml_parse_whole(text) : NULL;
    const xmlNode *devices = io_xml_child(io_xml_root(doc), "devices");
    *ret_screen = io_xml_child(devices, "graphics") != NULL;
    /* A VM that is not the cluster's has no stored definition; virsh will tell. */
    if (!doc || io_xml_find(devices, "serial", "type", "pty") || io_xml_find(devices, "console", "type", "pty"))
        return TRUE;
    g_autofree char *typed = ha_vm_name_typed(name);
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "%s: the VM has no interactive serial console; add <serial type='pty'/> as its first serial port with 'hactl "
        "vm edit %s', then run 'hactl vm restart %s'",
        title, typed, typed);
    return FALSE;
}

static void print_screen(const char *name, const Place *place)
{
    g_autofree char *typed = ha_vm_name_typed(name);
    fprintf(stderr, "For its screen, run on your workstation: virt-viewer --connect qemu+ssh://root@%s/system %s\n",
        place->node, typed);
}

static gboolean check_caller(const char *title, GError **error)
{
    if (geteuid() != 0) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_PERMISSION, "%s: only root can open a console; run it with sudo", title);
        return FALSE;
    }
    if (!isatty(STDIN_FILENO)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "%s: standard input is not a terminal; run it in a terminal, or with 'ssh -t'", title);
        return FALSE;
    }
    g_autoptr(WireResult) result = cli_client_view(title, error);
    return result != NULL;
}

static CliExit cmd_vm_console(CliRun *run, GError **error)
{
    const char *name = run->options.args[0];
    g_autofree char *title = g_strdup_printf("vm console %s", name), *typed = ha_vm_name_typed(name);
    g_auto(Place) place = {0};
    if (!check_caller(title, error))
        return CLI_EXIT_FAILED;
    for (gboolean first = TRUE;; first = FALSE) {
        gboolean screen = FALSE;
        int status = 0;
        Look seen = find(&run->options, title, &place, error);
        if (seen == LOOK_STOPPED && !first) {
            fprintf(stderr, "%s has been stopped.\n", name);
            return CLI_EXIT_DONE;
        }
        if (seen == LOOK_STOPPED)
            g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: the VM is stopped; run 'hactl vm start %s' first",
                title, typed);
        if (seen != LOOK_FOUND)
            return CLI_EXIT_FAILED;
        gboolean usable = !first || check_devices(name, title, &screen, error);
        if (screen)
            print_screen(name, &place);
        if (!usable)
            return CLI_EXIT_FAILED;
        fprintf(stderr, "Connected to %s on %s. Press Ctrl-] to leave.\n", name, place.node);
        if (!attach(name, &place, first && run->options.force, &status, error))
            return CLI_EXIT_FAILED;
        fputc('\n', stderr);
        if (WIFSIGNALED(status) || !is_still_there(&place))
            continue;
        if (status == 0)
            return CLI_EXIT_DONE;
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "%s: the console on %s could not be opened, or was closed; if somebody else is using it, take it over "
            "with 'hactl vm console %s --force'",
            title, place.node, typed);
        return CLI_EXIT_FAILED;
    }
}

const CliVerb cmd_verb_vm_console = {
    .subject = CLI_SUBJECT_VMS,
    .name = "vm console",
    .arguments = "VM",
    .args_min = 1,
    .args_max = 1,
    .summary = "Open a VM's serial console, from any host",
    .about = "Runs 'virsh console' against the host that has the VM, over the connection that live migrations use. "
             "After a migration, restart or failover it connects again; what the guest prints in between is lost. "
             "Ctrl-] leaves. Only root can use it.\n"
             "If the VM has a screen, the virt-viewer command that opens it is printed as well.",
    .options =
        (const CliOption[]){
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL, "Disconnect whoever is using the console"},
            CLI_TIMEOUT("Give up when the VM has not been running for this time (default: 5m)"),
            {0},
        },
    .examples = "hactl vm console web1\n",
    .run = cmd_vm_console,
};
