/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_watchdog_host.h"
#include "agent/base/io_transient.h"

#include "agent/cli/cli_error.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/local/io_cmap.h"
#include "agent/io/host/io_sbd.h"
#include "agent/setup/su_host.h"
#include "agent/setup/su_service.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define GROUP "host"
#define BLANK_BYTES (4u << 20) /* sbd's slots take up to 2 MiB, with sectors of 4 KiB */
#define FREEZE_GRACE_S 30u
#define RUN(error, ...) su_host_run((const char *const[]){__VA_ARGS__, NULL}, IO_RUN_NO_TIMEOUT, NULL, error)
#define ASK(...) io_run_output((const char *const[]){__VA_ARGS__, NULL}, NULL, IO_RUN_QUICK_MS, NULL)

/* ---- the watchdog ---- */

typedef struct {
    char *path, *identity;
    gboolean softdog;
} Choice;

static void choice_clear(Choice *choice)
{
    g_free(choice->path);
    g_free(choice->identity);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Choice, choice_clear)

static gboolean refuse(GError **error, const char *why)
{
    g_set_error_literal(error, SU_ERROR, SU_ERROR_HOST, why);
    return FALSE;
}

static gboolean choose(Choice *ret_choice, GError **error)
{
    if (!su_service_has_systemd())
        return refuse(error, "the host has no systemd; set sbd up by hand, as sbd(8) describes");
    if (RUN(NULL, "systemd-detect-virt", "--container", "--quiet"))
        return refuse(error, "the host is a container, where sbd would reset the machine that it runs on; use another "
                             "kind of fence device");
    g_autoptr(SuWatchdog) found = su_sbd_watchdog("");
    if (found && found->holder) {
        g_set_error(error, SU_ERROR, SU_ERROR_HOST, "%s is in use by %s, and sbd needs it for itself; %s", found->path,
            found->holder,
            g_str_equal(found->holder, "systemd")
                ? "set RuntimeWatchdogSec=off in /etc/systemd/system.conf, then run 'systemctl daemon-reexec'"
                : "stop and disable that program");
        return FALSE;
    }
    if (found && found->behind_softdog)
        return refuse(error,
            "the hardware watchdog was loaded after softdog, so its device name would change at the next "
            "boot; make sure that its driver is loaded at boot, and reboot the host first");
    if (!found && !RUN(NULL, "modprobe", "--dry-run", "softdog"))
        return refuse(error,
            "the host has no watchdog, and its kernel has no softdog module; enable the watchdog in the "
            "firmware, and load its driver");
    ret_choice->path = g_strdup(found ? found->path : "/dev/watchdog0");
    ret_choice->identity = g_strdup(found ? found->identity : HA_SBD_SOFTDOG);
    ret_choice->softdog = g_str_equal(ret_choice->identity, HA_SBD_SOFTDOG);
    return TRUE;
}

/* ---- the disk ---- */

/* O_EXCL fails while the device is mounted, or belongs to LVM, RAID or multipath. Returns: BLANK, DATA or UNUSABLE. */
static CliDiskState read_disk(const char *path, char **ret_why)
{
    struct stat status;
    if (stat(path, &status) != 0 || !S_ISBLK(status.st_mode)) {
        *ret_why = g_strdup("there is no such block device");
        return CLI_DISK_UNUSABLE;
    }
    int fd = open(path, O_RDONLY | O_EXCL | O_DIRECT | O_CLOEXEC);
    if (fd < 0) {
        *ret_why = g_strdup(errno == EBUSY ? "it is mounted, or is a part of another device" : g_strerror(errno));
        return CLI_DISK_UNUSABLE;
    }
    guint8 *data = g_aligned_alloc(1, BLANK_BYTES, 4096);
    gssize len = read(fd, data, BLANK_BYTES);
    gboolean blank = len == BLANK_BYTES && data[0] == 0 && memcmp(data, data + 1, BLANK_BYTES - 1) == 0;
    if (len != BLANK_BYTES)
        *ret_why = g_strdup(len < 0 ? g_strerror(errno) : "it is smaller than 4 MiB");
    g_aligned_free(data);
    close(fd);
    return len != BLANK_BYTES ? CLI_DISK_UNUSABLE : blank ? CLI_DISK_BLANK : CLI_DISK_DATA;
}

/* Of `sbd dump`: "Timeout (msgwait)  : 60". Returns: (transfer full) nullable. */
static char *header_value(const char *dump, const char *key)
{
    const char *line = strstr(dump, key), *colon = line ? strchr(line, ':') : NULL;
    return colon ? g_strstrip(g_strndup(colon + 1, strcspn(colon + 1, "\n"))) : NULL;
}

/* Of `sbd list`: "0\tnode1\tclear". */
static void put_slots(GKeyFile *file, const char *list)
{
    g_auto(GStrv) lines = g_strsplit(list, "\n", -1);
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; lines[i]; i++) {
        g_auto(GStrv) cells = g_strsplit(lines[i], "\t", 3);
        if (cells[0] && cells[1])
            g_ptr_array_add(names, g_utf8_make_valid(cells[1], -1));
    }
    g_key_file_set_string_list(file, GROUP, "slots", (const char *const *)names->pdata, names->len);
}

static void put_text(GKeyFile *file, const char *key, const char *text)
{
    if (text)
        g_key_file_set_string(file, GROUP, key, text);
}

static void put_disk(GKeyFile *file, const char *path, gboolean installed)
{
    g_autofree char *text = NULL;
    CliDiskState state = read_disk(path, &text);
    g_autofree char *dump = state == CLI_DISK_DATA && installed ? ASK("sbd", "-d", path, "dump") : NULL;
    g_autofree char *list = dump ? ASK("sbd", "-d", path, "list") : NULL;
    if (list) {
        g_autofree char *timeout = header_value(dump, "(watchdog)"), *wait = header_value(dump, "(msgwait)");
        state = CLI_DISK_SBD;
        text = header_value(dump, "UUID");
        put_text(file, "disk-timeout", timeout);
        put_text(file, "disk-wait", wait);
        put_slots(file, list);
    }
    g_key_file_set_integer(file, GROUP, "disk", (gint)state);
    put_text(file, "disk-text", text);
}

/* ---- inspection ---- */

/* Only a host that is joining has no corosync, and its two names are the same. */
static char *cluster_name(void)
{
    g_autoptr(IoCmap) cmap = io_cmap_read(NULL);
    return g_strdup(cmap ? io_cmap_self(cmap) : g_get_host_name());
}

/* @input: the disk, or nothing. */
gboolean cli_task_watchdog_inspect(const char *input, GString *output, GError **error)
{
    g_autoptr(GKeyFile) file = g_key_file_new();
    g_autoptr(SuSbd) sbd = su_sbd_read("");
    g_autoptr(GError) obstacle = NULL;
    g_auto(Choice) choice = {0};
    g_autofree char *settings = su_sbd_settings_format(&sbd->settings);
    g_autofree char *watchdog =
        choose(&choice, &obstacle) ? g_strdup_printf("%s (%s)", choice.path, choice.identity) : NULL;
    g_autofree char *node = cluster_name();
    put_text(file, "obstacle", obstacle ? obstacle->message : NULL);
    put_text(file, "watchdog", watchdog);
    put_text(file, "settings", settings);
    g_key_file_set_boolean(file, GROUP, "softdog", choice.softdog);
    g_key_file_set_boolean(file, GROUP, "installed", sbd->installed);
    g_key_file_set_boolean(file, GROUP, "enabled", sbd->enabled);
    g_key_file_set_boolean(file, GROUP, "runs", sbd->pid != 0);
    g_key_file_set_boolean(file, GROUP, "current",
        sbd->identity && sbd->enabled && sbd->ours && !sbd->outdated && g_strcmp0(sbd->device, choice.path) == 0 &&
            g_ascii_strcasecmp(sbd->node, node) == 0);
    if (*input)
        put_disk(file, input, sbd->installed);
    g_autofree char *text = g_key_file_to_data(file, NULL, NULL);
    g_string_append(output, text);
    return TRUE;
}

CliWatchdogHost *cli_watchdog_host_parse(const char *node, const char *text, GError **error)
{
    g_autoptr(GKeyFile) file = g_key_file_new();
    g_autoptr(CliWatchdogHost) host = g_new0(CliWatchdogHost, 1);
    gboolean loaded = g_key_file_load_from_data(file, text, strlen(text), G_KEY_FILE_NONE, NULL);
    g_autofree char *settings = loaded ? g_key_file_get_string(file, GROUP, "settings", NULL) : NULL;
    if (!settings) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "unexpected response from %s; run 'hactl version' there to check that it has the same version", node);
        return NULL;
    }
    su_sbd_settings_parse(settings, &host->settings, NULL); /* an admin's odd ones are just not the wanted ones */
    host->node = g_strdup(node);
    host->obstacle = g_key_file_get_string(file, GROUP, "obstacle", NULL);
    host->watchdog = g_key_file_get_string(file, GROUP, "watchdog", NULL);
    host->softdog = g_key_file_get_boolean(file, GROUP, "softdog", NULL);
    host->installed = g_key_file_get_boolean(file, GROUP, "installed", NULL);
    host->enabled = g_key_file_get_boolean(file, GROUP, "enabled", NULL);
    host->runs = g_key_file_get_boolean(file, GROUP, "runs", NULL);
    host->current = g_key_file_get_boolean(file, GROUP, "current", NULL);
    host->disk = (CliDiskState)MIN(g_key_file_get_uint64(file, GROUP, "disk", NULL), CLI_DISK_DATA);
    host->disk_text = g_key_file_get_string(file, GROUP, "disk-text", NULL);
    host->slots = g_key_file_get_string_list(file, GROUP, "slots", NULL, NULL);
    host->disk_timeout_s = (guint32)g_key_file_get_uint64(file, GROUP, "disk-timeout", NULL);
    host->disk_wait_s = (guint32)g_key_file_get_uint64(file, GROUP, "disk-wait", NULL);
    return g_steal_pointer(&host);
}

void cli_watchdog_host_free(CliWatchdogHost *host)
{
    if (!host)
        return;
    g_free(host->node);
    g_free(host->obstacle);
    g_free(host->watchdog);
    su_sbd_settings_clear(&host->settings);
    g_free(host->disk_text);
    g_strfreev(host->slots);
    g_free(host);
}

/* ---- changes ---- */

static gboolean disable(GError **error)
{
    g_autoptr(SuSbd) sbd = su_sbd_read("");
    return !sbd->enabled || (su_sbd_disable("", error) && RUN(error, "systemctl", "daemon-reload"));
}

static gboolean install_package(const char *name, GError **error)
{
    gboolean debian = g_file_test("/etc/debian_version", G_FILE_TEST_EXISTS);
    g_autofree char *zypper = g_find_program_in_path("zypper");
    gboolean done = debian   ? RUN(error, "DEBIAN_FRONTEND=noninteractive", "apt-get", "-qq", "-o",
                                   "DPkg::Lock::Timeout=300", "install", "--no-install-recommends", name)
                    : zypper ? RUN(error, "zypper", "--non-interactive", "install", name)
                             : RUN(error, "dnf", "-q", "-y", "install", name);
    if (!done)
        g_prefix_error(error, "cannot install the package %s%s: ", name, debian ? " (try 'apt update' first)" : "");
    return done;
}

static gboolean has_agent(void)
{
    return g_file_test("/usr/sbin/" HA_SBD_AGENT, G_FILE_TEST_EXISTS);
}

/* Debian 12 has all agents in fence-agents. Debian 13 has that package too, but without this agent. */
static gboolean install_agent(GError **error)
{
    g_autoptr(GError) own = NULL;
    if (!install_package("fence-agents-sbd", &own) && !RUN(NULL, "apt-cache", "show", "fence-agents-sbd") &&
        !install_package("fence-agents", error))
        return FALSE;
    return has_agent() ||
           refuse(error, own ? own->message : HA_SBD_AGENT " is missing; reinstall the package fence-agents-sbd");
}

/* Debian's package enables the unit, which would start with corosync, unconfigured. @input: the disk, or nothing. */
gboolean cli_task_watchdog_install(const char *input, GString *output, GError **error)
{
    g_auto(Choice) choice = {0};
    g_autoptr(SuSbd) sbd = su_sbd_read("");
    if (!choose(&choice, error) || (!sbd->installed && (!install_package("sbd", error) || !disable(error))))
        return FALSE;
    return !*input || has_agent() || install_agent(error);
}

/* The caller has found the disk blank or unused on every host. @input: "TIMEOUT MSGWAIT DISK". */
gboolean cli_task_watchdog_format(const char *input, GString *output, GError **error)
{
    g_auto(GStrv) words = g_strsplit(input, " ", 3);
    g_autofree char *why = NULL;
    if (g_strv_length(words) != 3)
        return refuse(error, "the disk's timeouts are missing; use 'hactl fence watchdog enable'");
    g_autofree char *dump = ASK("sbd", "-d", words[2], "dump");
    if (!dump && read_disk(words[2], &why) != CLI_DISK_BLANK)
        return refuse(error, "the disk is no longer empty, so it was not written to; check what else uses it");
    return RUN(error, "sbd", "-d", words[2], "-1", words[0], "-4", words[1], "create");
}

static gboolean configure(const SuSbdSettings *settings, GError **error)
{
    g_auto(Choice) choice = {0};
    g_autofree char *node = cluster_name();
    return choose(&choice, error) && su_sbd_configure("", settings, node, choice.path, choice.softdog, error) &&
           RUN(error, "systemctl", "enable", "--quiet", SU_SBD_UNIT) && RUN(error, "systemctl", "daemon-reload");
}

static gboolean start_task(const IoTransient *unit, const char *task, GError **error)
{
    g_auto(GStrv) argv = io_transient_command(unit, (const char *const[]){"hactl", "__task", task, NULL});
    return su_host_run((const char *const *)argv, IO_RUN_NO_TIMEOUT, NULL, error);
}

/* The result of a task cannot travel while corosync is stopped, so the restart goes on by itself.
 * @input: the settings, or nothing to turn sbd off. */
gboolean cli_task_watchdog_apply(const char *input, GString *output, GError **error)
{
    g_auto(SuSbdSettings) settings = {0};
    if (*input ? !su_sbd_settings_parse(input, &settings, error) || !configure(&settings, error) : !disable(error))
        return FALSE;
    g_autoptr(SuSbd) sbd = su_sbd_read("");
    const IoTransient unit = {
        .name = "hactl-watchdog", .options = {"--on-active=2", "--timer-property=AccuracySec=100ms"}};
    return (!*input && !sbd->pid) || start_task(&unit, "watchdog-restart", error);
}

/* sbd refuses to be started or stopped by itself: it follows corosync. If it fails, the host returns without it. */
gboolean cli_task_watchdog_restart(const char *input, GString *output, GError **error)
{
    static const char *const dependents[] = {"corosync-qdevice.service", "corosync-notifyd.service", "dlm.service"};
    g_autoptr(GPtrArray) argv = g_ptr_array_new();
    g_ptr_array_add(argv, "systemctl");
    g_ptr_array_add(argv, "start");
    g_ptr_array_add(argv, "pacemaker.service");
    for (guint i = 0; i < G_N_ELEMENTS(dependents); i++)
        if (su_service_is("active", dependents[i]))
            g_ptr_array_add(argv, (gpointer)dependents[i]);
    g_ptr_array_add(argv, NULL);
    const char *const *start = (const char *const *)argv->pdata;
    if (!RUN(error, "systemctl", "stop", "pacemaker.service") || !RUN(error, "systemctl", "stop", "corosync.service"))
        return FALSE;
    if (su_host_run(start, IO_RUN_NO_TIMEOUT, NULL, error))
        return TRUE;
    if (!disable(NULL) || !su_host_run(start, IO_RUN_NO_TIMEOUT, NULL, NULL))
        g_prefix_error(error, "the cluster services do not start without sbd either: ");
    return FALSE;
}

/* ---- the test ---- */

gboolean cli_task_watchdog_test(const char *input, GString *output, GError **error)
{
    return start_task(&(IoTransient){.name = "hactl-watchdog-test"}, "watchdog-freeze", error);
}

static void signal_all(const GArray *pids, int number)
{
    for (guint i = 0; i < pids->len; i++)
        kill(g_array_index(pids, gint, i), number);
}

/* All of sbd's processes stop, or one of them would reboot the host in software, which proves nothing. */
gboolean cli_task_watchdog_freeze(const char *input, GString *output, GError **error)
{
    g_autoptr(SuSbd) sbd = su_sbd_read("");
    g_autoptr(GArray) pids = su_sbd_processes("");
    if (!sbd->identity)
        return refuse(error, "sbd is not running with a watchdog; run 'hactl fence watchdog enable'");
    signal_all(pids, SIGSTOP);
    g_usleep((gulong)(sbd->timeout_s + FREEZE_GRACE_S) * G_USEC_PER_SEC);
    signal_all(pids, SIGCONT);
    return refuse(error, "the watchdog did not reset the host");
}

/* ---- joining and leaving ---- */

char *cli_watchdog_host_settings(void)
{
    g_autoptr(SuSbd) sbd = su_sbd_read("");
    return sbd->pid ? su_sbd_settings_format(&sbd->settings) : NULL;
}

static gboolean check_disk(const char *disks, GError **error)
{
    g_auto(GStrv) paths = g_strsplit(disks ? disks : "", ";", -1);
    for (guint i = 0; paths[i]; i++) {
        g_autofree char *dump = ASK("sbd", "-d", paths[i], "dump");
        if (dump)
            continue;
        g_set_error(error, SU_ERROR, SU_ERROR_HOST,
            "cannot read its disk %s; connect that disk to this host, then run this command again", paths[i]);
        return FALSE;
    }
    return TRUE;
}

/* A host whose sbd is enabled was accepted before. Other obstacles are for cli_watchdog_host_join() to report. */
gboolean cli_watchdog_host_check_softdog(const char *settings, GError **error)
{
    if (!settings || su_service_is("active", "pacemaker.service"))
        return TRUE;
    g_autoptr(SuSbd) sbd = su_sbd_read("");
    g_auto(Choice) choice = {0};
    if ((sbd->installed && sbd->enabled && sbd->ours) || !choose(&choice, NULL) || !choice.softdog)
        return TRUE;
    return refuse(error,
        "the cluster uses watchdog fencing, but this host has no hardware watchdog, so its VMs could run twice after "
        "its kernel has hung; enable the watchdog in its firmware, or add --allow-softdog if its BMC will fence it or "
        "you accept that risk");
}

gboolean cli_watchdog_host_join(const char *text, GError **error)
{
    g_auto(SuSbdSettings) settings = {0};
    if (!text || su_service_is("active", "pacemaker.service")) /* a member: `hactl status` says what it lacks */
        return TRUE;
    if (su_sbd_settings_parse(text, &settings, error) &&
        cli_task_watchdog_install(settings.disk ? settings.disk : "", NULL, error) &&
        check_disk(settings.disk, error) && configure(&settings, error)) {
        printf("enabled: sbd, for watchdog fencing; it delays Pacemaker's start by %u s\n", settings.delay_s);
        return TRUE;
    }
    g_prefix_error(error, "the cluster uses watchdog fencing, which this host cannot provide: ");
    return FALSE;
}

gboolean cli_watchdog_host_fits(guint32 sync_ms, GError **error)
{
    g_autoptr(SuSbd) sbd = su_sbd_read("");
    guint32 before_ms = io_sbd_ring().sync_ms, least_s = ha_sbd_timeout_for_device(before_ms, sync_ms);
    if (!sbd->pid || sbd->timeout_s >= least_s || sync_ms <= before_ms)
        return TRUE;
    g_set_error(error, SU_ERROR, SU_ERROR_HOST,
        "the watchdog timeout of %u s is too short for a quorum device that may need %u ms to decide, so hosts could "
        "reset themselves, or be assumed off too early; first run 'hactl fence watchdog enable --watchdog-timeout %us'",
        sbd->timeout_s, sync_ms, least_s);
    return FALSE;
}

gboolean cli_watchdog_host_leave(GError **error)
{
    return disable(error);
}
