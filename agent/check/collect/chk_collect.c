/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/check/collect/chk_collect.h"
#include "agent/check/collect/chk_collect_path.h"

#include <grp.h>
#include <pwd.h>
#include <string.h>
#include <sys/stat.h>

#include "agent/check/collect/chk_collect_rbd.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/local/io_conf.h"
#include "agent/definition/io_definition_store.h"
#include "agent/io/storage/io_fence_login.h"
#include "agent/io/storage/io_rejected.h"
#include "agent/io/host/io_facts_certificates.h"
#include "agent/io/host/io_host.h"
#include "agent/local/io_notifier.h"
#include "agent/base/io_run.h"
#include "agent/base/io_xml.h"
#include "agent/io/host/io_units.h"
#include "agent/migrate/mig_address.h"
#include "agent/setup/su_host.h"
#include "agent/setup/su_members.h"
#include "agent/state/st_file.h"

#define TOOL_MS 30000u
#define PEER_MS 20000u
#define DEVICE_MS 40000u
#define CRM_EXIT_TIMEOUT 124
#define SHM_DIR "/dev/shm"
#define CONF_PATH "/etc/corosync/corosync.conf"
#define CIB_PATH "/var/lib/pacemaker/cib/cib.xml"
#define AUTHKEY_PATH "/etc/corosync/authkey"
#define QEMU_CONF_PATH "/etc/libvirt/qemu.conf"

static IoRun *start(guint timeout_ms, const char *const *argv)
{
    return io_run_start(argv, NULL, timeout_ms);
}

#define START(timeout_ms, ...) start(timeout_ms, (const char *const[]){__VA_ARGS__, NULL})

/* ---- corosync ---- */

/* Two pings each, all at once: half a second, or two where nobody answers. */
static void ping_absent(const SuMembers *written, ChkFacts *facts)
{
    g_autoptr(GPtrArray) runs = g_ptr_array_new_with_free_func((GDestroyNotify)io_run_free);
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (guint i = 0; i < written->nodes->len; i++) {
        const SuMember *node = written->nodes->pdata[i];
        g_auto(GStrv) addresses = g_strsplit(node->addresses, ",", 2);
        if (strcmp(node->name, facts->uname) == 0 || chk_collect_is_member(facts, node->name))
            continue;
        g_ptr_array_add(names, node->name);
        g_ptr_array_add(runs, START(TOOL_MS, "ping", "-q", "-n", "-c", "2", "-i", "0.2", "-w", "2", addresses[0]));
    }
    for (guint i = 0; i < runs->len; i++) {
        IoRun *run = runs->pdata[i];
        io_run_wait(run);
        if (!run->error)
            g_ptr_array_add(facts->apart, g_strdup(names->pdata[i]));
    }
}

static void collect_corosync(IoRun *map, IoRun *stats, ChkFacts *facts)
{
    io_run_wait(map);
    io_run_wait(stats);
    if (map->error) {
        facts->corosync_error = g_strdup(map->error);
        return;
    }
    chk_collect_cmap(map->out, facts);
    if (!stats->error)
        chk_collect_links(stats->out, facts);
}

/* What is written, against what runs; and who of the written is up without being a member. */
static void compare_conf(IoRun *map, IoRun *quorum, ChkFacts *facts)
{
    g_autofree char *conf = NULL;
    io_run_wait(quorum);
    if (!g_file_get_contents(CONF_PATH, &conf, NULL, NULL))
        return;
    g_autoptr(SuMembers) written = su_members_of_conf(conf);
    if (!map->error) {
        g_autoptr(SuMembers) runs = su_members_of_tools(map->out, quorum->error ? NULL : quorum->out);
        facts->unlike_conf = su_members_differ(written, runs);
    }
    ping_absent(written, facts);
    chk_collect_path(written, facts);
}

/* ---- Pacemaker ---- */

/* libqb keeps each connection's buffers as files there. */
static guint64 shm_bytes(void)
{
    g_autoptr(GDir) dir = g_dir_open(SHM_DIR, 0, NULL);
    guint64 bytes = 0;
    for (const char *name; dir && (name = g_dir_read_name(dir));) {
        g_autofree char *path = g_build_filename(SHM_DIR, name, NULL);
        g_autoptr(GDir) connection = g_str_has_prefix(name, "qb-") ? g_dir_open(path, 0, NULL) : NULL;
        for (const char *file; connection && (file = g_dir_read_name(connection));) {
            g_autofree char *ring = g_build_filename(path, file, NULL);
            struct stat status;
            bytes += stat(ring, &status) == 0 ? (guint64)status.st_blocks * 512 : 0;
        }
    }
    return bytes;
}

static void collect_cib(IoRun *query, ChkFacts *facts)
{
    g_autoptr(GError) error = NULL;
    io_run_wait(query);
    if (query->error) {
        facts->cib_error = g_strdup(query->error);
        return;
    }
    facts->cib_bytes = strlen(query->out);
    xmlDoc *doc = io_xml_parse_whole(query->out);
    if (!chk_collect_cib(io_xml_root(doc), facts, &error))
        facts->cib_error = g_strdup(error->message);
    xmlFreeDoc(doc);
}

static void collect_haclient(ChkFacts *facts)
{
    const struct group *group = getgrnam("haclient");
    for (char **member = group ? group->gr_mem : NULL; member && *member; member++)
        if (strcmp(*member, "hacluster") != 0)
            g_ptr_array_add(facts->haclient, g_strdup(*member));
}

/* Pacemaker's own file belongs to its own user. */
static void collect_secret(const char *path, gboolean hacluster, ChkFacts *facts)
{
    struct stat status;
    const struct passwd *owner = hacluster ? getpwnam("hacluster") : NULL;
    if (stat(path, &status) == 0)
        chk_secret_add(
            facts, path, TRUE, status.st_mode & 07777, owner && owner->pw_uid == status.st_uid ? 0 : status.st_uid);
}

/* ---- fencing ---- */

static gboolean usable_here(const HaFenceDevice *device, const char *node)
{
    return device->state != HA_FENCE_DISABLED && !ha_strings_find(device->banned, node);
}

static const IoFenceLogin *login_of(const GPtrArray *logins, const char *id)
{
    for (guint i = 0; i < logins->len; i++)
        if (strcmp(((const IoFenceLogin *)logins->pdata[i])->id, id) == 0)
            return logins->pdata[i];
    return NULL;
}

/* Its agent's monitor, as the fencer runs it: nothing else logs in. Returns: (transfer full) NULL: no agent of
 * fence-agents' here. */
static IoRun *start_login(const IoFenceLogin *login)
{
    g_autofree char *path = NULL, *input = login ? io_fence_login_input(login) : NULL;
    g_autofree const char **argv = login ? io_fence_login_argv(login, &path) : NULL;
    return argv ? io_run_start(argv, input, DEVICE_MS) : NULL;
}

static void take_login(ChkFacts *facts, const HaFenceDevice *device, IoRun *run)
{
    if (!run) {
        gboolean ours = device->agent && g_str_has_prefix(device->agent, "fence_");
        g_autofree char *text = ours ? g_strdup_printf("fence agent %s is not installed on this host", device->agent) : NULL;
        chk_probe_put(facts->fence_devices, device->name, ours ? CHK_BAD : CHK_UNKNOWN, text);
        return;
    }
    io_run_wait(run);
    g_autofree char *why = !run->error                       ? NULL
                           : run->outcome == IO_TOOL_TIMED_OUT ? g_strdup(run->error)
                                                               : io_fence_login_reason(run->err ? run->err : "");
    chk_probe_put(facts->fence_devices, device->name, run->error ? CHK_BAD : CHK_GOOD, why);
    if (!run->error) /* the account was repaired on the device itself, which hactld cannot notice */
        io_rejected_clear(ST_LOGINS, device->name);
}

static void ask_devices(ChkFacts *facts)
{
    const GPtrArray *devices = facts->config->fences;
    g_autoptr(IoRun) cib = START(TOOL_MS, "cibadmin", "--query", "--xpath", io_fence_login_xpath());
    io_run_wait(cib);
    for (guint i = 0; cib->error && i < devices->len; i++)
        chk_probe_put(facts->fence_devices, ((const HaFenceDevice *)devices->pdata[i])->name, CHK_UNKNOWN, cib->error);
    if (cib->error)
        return;
    g_autoptr(GPtrArray) logins = io_fence_login_read(cib->out);
    g_autoptr(GPtrArray) runs = g_ptr_array_new();
    for (guint i = 0; i < devices->len; i++) {
        const HaFenceDevice *device = devices->pdata[i];
        g_ptr_array_add(runs, usable_here(device, facts->node) ? start_login(login_of(logins, device->name)) : NULL);
    }
    for (guint i = 0; i < devices->len; i++) {
        const HaFenceDevice *device = devices->pdata[i];
        g_autoptr(IoRun) run = runs->pdata[i];
        if (usable_here(device, facts->node))
            take_login(facts, device, run);
        else
            chk_probe_put(facts->fence_devices, device->name, CHK_UNKNOWN, NULL);
    }
}

/* Pacemaker's answer covers the asked host's own devices alone: where all of a node's belong to others (a host rarely
 * fences itself), it has nothing to say. */
static gboolean known_here(const ChkFacts *facts, const char *target)
{
    for (guint i = 0; i < facts->config->fences->len; i++) {
        const HaFenceDevice *device = facts->config->fences->pdata[i];
        if (usable_here(device, facts->node) && (device->asks || ha_strings_find(device->hosts, target)))
            return TRUE;
    }
    return FALSE;
}

static void ask_targets(ChkFacts *facts)
{
    const GPtrArray *nodes = facts->config->nodes;
    g_autoptr(GPtrArray) runs = g_ptr_array_new_with_free_func((GDestroyNotify)io_run_free);
    for (guint i = 0; i < nodes->len; i++)
        g_ptr_array_add(runs, START(DEVICE_MS, "stonith_admin", "--list", ((const HaConfigNode *)nodes->pdata[i])->node,
                                  "--timeout", "20", "--output-as=xml"));
    for (guint i = 0; i < nodes->len; i++) {
        const char *node = ((const HaConfigNode *)nodes->pdata[i])->node;
        IoRun *run = runs->pdata[i];
        io_run_wait(run);
        gboolean found = !run->error && strstr(run->out, "<item ");
        gboolean late = run->outcome == IO_TOOL_TIMED_OUT || run->exit_code == CRM_EXIT_TIMEOUT;
        ChkAnswer answer = found ? CHK_GOOD : !late && known_here(facts, node) ? CHK_BAD : CHK_UNKNOWN;
        chk_probe_put(facts->fence_targets, node, answer, late || answer == CHK_BAD ? run->error : NULL);
    }
}

static void collect_fencing(IoRun *history, ChkFacts *facts)
{
    io_run_wait(history);
    if (!history->error)
        chk_collect_history(history->out, facts);
    collect_haclient(facts);
    collect_secret(AUTHKEY_PATH, FALSE, facts);
    collect_secret(CIB_PATH, TRUE, facts);
    if (!facts->config || !facts->config->stonith_enabled)
        return;
    ask_devices(facts);
    ask_targets(facts);
}

/* ---- libvirt ---- */

static char *migration_uri(const ChkFacts *facts, const char *node)
{
    return mig_address_libvirt(ha_conf_text(facts->conf, HA_CONF_MIGRATION_URI), node, chk_collect_address(facts, node));
}

static void collect_encryption(ChkFacts *facts)
{
    g_autofree char *uri = migration_uri(facts, facts->node);
    facts->tls = mig_address_is_tls(uri);
    facts->encrypted = ha_conf_encrypts(facts->conf, mig_address_certified(), facts->tls);
}

static void ask_peers(ChkFacts *facts)
{
    const GPtrArray *nodes = facts->config->nodes;
    g_autoptr(GPtrArray) runs = g_ptr_array_new_with_free_func((GDestroyNotify)io_run_free);
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (guint i = 0; i < nodes->len; i++) {
        const HaConfigNode *node = nodes->pdata[i];
        if (node->state != HA_NODE_ONLINE || strcmp(node->node, facts->node) == 0)
            continue;
        g_autofree char *uri = migration_uri(facts, node->node);
        g_ptr_array_add(names, node->node);
        g_ptr_array_add(runs, START(PEER_MS, "virsh", "--quiet", "--connect", uri, "uri"));
    }
    for (guint i = 0; i < runs->len; i++) {
        IoRun *run = runs->pdata[i];
        io_run_wait(run);
        chk_probe_put(facts->peers, names->pdata[i], run->error ? CHK_BAD : CHK_GOOD, run->error);
    }
}

static void collect_definitions(ChkFacts *facts)
{
    for (guint i = 0; i < facts->config->vms->len; i++) {
        const HaConfigVm *vm = facts->config->vms->pdata[i];
        g_autofree char *path =
            g_strdup_printf("%s/%s.xml", ST_DEFINITIONS, vm->definition ? vm->definition : "");
        g_autofree char *xml = NULL;
        gsize len = 0;
        if (!g_file_get_contents(path, &xml, &len, NULL) || len > HA_DEFINITION_BYTES_MAX)
            continue;
        chk_collect_definition(vm->name, xml, len, facts);
        if (facts->libvirt)
            chk_collect_rbd(xml, facts);
    }
    if (facts->libvirt)
        chk_collect_rbd_pools(facts);
}

static void take_lines(const IoRun *run, GPtrArray *names)
{
    g_auto(GStrv) lines = g_strsplit(run->error ? "" : run->out, "\n", -1);
    for (guint i = 0; lines[i]; i++)
        if (*g_strstrip(lines[i]))
            g_ptr_array_add(names, g_strdup(lines[i]));
}

static void collect_libvirt(const IoRun *list, const IoRun *networks, ChkFacts *facts)
{
    g_autofree char *conf = NULL;
    facts->libvirt = !list->error;
    facts->libvirt_error = g_strdup(list->error);
    take_lines(list, facts->autostart);
    take_lines(networks, facts->manual);
    collect_encryption(facts);
    if (g_file_get_contents(QEMU_CONF_PATH, &conf, NULL, NULL))
        chk_collect_qemu_conf(conf, facts);
    if (!facts->config)
        return;
    ask_peers(facts);
    collect_definitions(facts);
}

/* What hactld would report of this host. */
static void collect_own(ChkFacts *facts)
{
    io_units_look(facts->own);
    io_facts_certificates(facts->own);
    ha_conf_facts(facts->conf, HA_CONF_PATH, facts->own);
    ha_facts_sort(facts->own);
}

void chk_collect(ChkFacts *facts, guint areas)
{
    g_autoptr(IoRun) cib = START(TOOL_MS, "cibadmin", "--query");
    g_autoptr(IoRun) map = START(TOOL_MS, "corosync-cmapctl");
    g_autoptr(IoRun) stats = START(TOOL_MS, "corosync-cmapctl", "-m", "stats");
    g_autoptr(IoRun) quorum = START(TOOL_MS, "corosync-quorumtool", "-s");
    g_autoptr(IoRun) history = START(TOOL_MS, "stonith_admin", "--history", "*", "--verbose", "--output-as=xml");
    g_autoptr(IoRun) list =
        START(TOOL_MS, "virsh", "--quiet", "--connect", "qemu:///system", "list", "--all", "--autostart", "--name");
    g_autoptr(IoRun) networks = START(
        TOOL_MS, "virsh", "--quiet", "--connect", "qemu:///system", "net-list", "--all", "--no-autostart", "--name");
    facts->now_s = g_get_real_time() / G_USEC_PER_SEC;
    facts->ipc_buffer_bytes = io_host_ipc_buffer("");
    facts->ipc_shm_bytes = shm_bytes();
    facts->full = io_host_full("");
    facts->conf = io_conf_read(HA_CONF_PATH);
    g_ptr_array_unref(facts->notifiers);
    facts->notifiers = io_notifier_faults(IO_NOTIFIER_DIR);
    g_ptr_array_unref(facts->hooks);
    facts->hooks = io_notifier_faults(IO_NOTIFIER_HOOKS_DIR);
    facts->pacemaker_defaults = su_host_pacemaker_defaults("");
    collect_cib(cib, facts);
    collect_corosync(map, stats, facts);
    if (areas & CHK_COROSYNC)
        compare_conf(map, quorum, facts);
    io_run_wait(quorum);
    io_run_wait(history);
    io_run_wait(list);
    io_run_wait(networks);
    if (!facts->hactld && areas & CHK_HACTL)
        collect_own(facts);
    if (areas & CHK_FENCING)
        collect_fencing(history, facts);
    if (areas & CHK_LIBVIRT)
        collect_libvirt(list, networks, facts);
}
