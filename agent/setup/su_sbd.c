/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/setup/su_sbd.h"

#include "agent/core/fencing/ha_sbd.h"
#include "agent/setup/su_host.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/utsname.h>

#define WATCHDOG_PATH "/dev/watchdog"
#define WATCHDOGS_MAX 32u
#define DEFAULT_TIMEOUT_S 5u /* sbd's own */
#define DELAY_MAX_S 3600u
#define DROP_IN_DIR "/etc/systemd/system/sbd.service.d"
#define DROP_IN DROP_IN_DIR "/hactl.conf"
#define REQUIRED_BY(unit) "/etc/systemd/system/" unit ".service.requires/" SU_SBD_UNIT
#define TIMEOUT_ACTION "noflush,reboot" /* a flush can hang on lost storage */
/* After a power failure the storage may need much longer than the 120 s that sbd waits for its disk by default. */
#define OPTIONS "-s 86400"

/* ---- settings ---- */

void su_sbd_settings_clear(SuSbdSettings *settings)
{
    g_clear_pointer(&settings->disk, g_free);
}

gboolean su_sbd_is_disk_path(const char *path)
{
    return g_str_has_prefix(path, "/dev/") &&
           strspn(path, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "/_-.:+=@;") == strlen(path);
}

char *su_sbd_settings_format(const SuSbdSettings *settings)
{
    return g_strdup_printf("%u %u %s", settings->timeout_s, settings->delay_s, settings->disk ? settings->disk : "-");
}

gboolean su_sbd_settings_parse(const char *text, SuSbdSettings *ret_settings, GError **error)
{
    g_auto(GStrv) words = g_strsplit(text, " ", -1);
    guint64 timeout_s = 0, delay_s = 0;
    if (g_strv_length(words) < 3 || !g_ascii_string_to_unsigned(words[0], 10, 1, DELAY_MAX_S, &timeout_s, NULL) ||
        !g_ascii_string_to_unsigned(words[1], 10, 0, DELAY_MAX_S, &delay_s, NULL) ||
        (!g_str_equal(words[2], "-") && !su_sbd_is_disk_path(words[2]))) {
        g_set_error(error, SU_ERROR, SU_ERROR_CONTENT,
            "the cluster's sbd settings are not valid: %s; run 'hactl fence watchdog enable' on a cluster member",
            text);
        return FALSE;
    }
    *ret_settings =
        (SuSbdSettings){(guint32)timeout_s, (guint32)delay_s, g_str_equal(words[2], "-") ? NULL : g_strdup(words[2])};
    return TRUE;
}

/* ---- files ---- */

G_GNUC_PRINTF(1, 2) static char *read_file(const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_autofree char *path = g_strdup_vprintf(format, args);
    va_end(args);
    char *text = NULL;
    return g_file_get_contents(path, &text, NULL, NULL) ? g_strstrip(text) : NULL;
}

static gboolean exists(const char *root, const char *path, GFileTest test)
{
    g_autofree char *full = g_strconcat(root, path, NULL);
    return g_file_test(full, test);
}

static char *conf_path(const char *root)
{
    gboolean rpm =
        !exists(root, "/etc/default/sbd", G_FILE_TEST_EXISTS) && exists(root, "/etc/sysconfig", G_FILE_TEST_IS_DIR);
    return g_strconcat(root, rpm ? "/etc/sysconfig/sbd" : "/etc/default/sbd", NULL);
}

/* The last assignment counts. Returns: (transfer full); NULL if it is missing or empty. */
static char *variable(const char *conf, const char *name)
{
    g_auto(GStrv) lines = g_strsplit(conf ? conf : "", "\n", -1);
    char *value = NULL;
    for (guint i = 0; lines[i]; i++) {
        const char *line = g_strstrip(lines[i]);
        if (!g_str_has_prefix(line, name) || line[strlen(name)] != '=')
            continue;
        g_free(value);
        value = g_shell_unquote(line + strlen(name) + 1, NULL);
    }
    if (value && !*value)
        g_clear_pointer(&value, g_free);
    return value;
}

static guint32 number_of(const char *text, guint32 fallback)
{
    guint64 number = text ? g_ascii_strtoull(text, NULL, 10) : 0;
    return number ? (guint32)MIN(number, DELAY_MAX_S) : fallback;
}

/* ---- processes ---- */

static gboolean is_sbd(const char *root, const char *pid)
{
    g_autofree char *name = read_file("%s/proc/%s/comm", root, pid);
    return g_strcmp0(name, "sbd") == 0;
}

/* /dev/watchdog is the older name of /dev/watchdog0, or belongs to a driver that sysfs does not list.
 * Returns: (transfer full) the watchdog that the process has open; NULL. */
static char *watchdog_of(const char *root, const char *pid)
{
    g_autofree char *fds = g_strdup_printf("%s/proc/%s/fd", root, pid);
    g_autoptr(GDir) dir = g_dir_open(fds, 0, NULL);
    for (const char *name; dir && (name = g_dir_read_name(dir));) {
        g_autofree char *link = g_build_filename(fds, name, NULL);
        g_autofree char *target = g_file_read_link(link, NULL);
        if (!target || !g_str_has_prefix(target, WATCHDOG_PATH))
            continue;
        g_autofree char *state = read_file("%s/sys/class/watchdog/watchdog0/state", root);
        if (g_str_equal(target, WATCHDOG_PATH) && g_strcmp0(state, "active") == 0)
            return g_strdup(WATCHDOG_PATH "0");
        return g_steal_pointer(&target);
    }
    return NULL;
}

static GPtrArray *process_ids(const char *root)
{
    GPtrArray *pids = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *proc = g_strconcat(root, "/proc", NULL);
    g_autoptr(GDir) dir = g_dir_open(proc, 0, NULL);
    for (const char *name; dir && (name = g_dir_read_name(dir));)
        if (g_ascii_isdigit(*name))
            g_ptr_array_add(pids, g_strdup(name));
    return pids;
}

GArray *su_sbd_processes(const char *root)
{
    GArray *found = g_array_new(FALSE, FALSE, sizeof(gint));
    g_autoptr(GPtrArray) pids = process_ids(root);
    for (guint i = 0; i < pids->len; i++) {
        gint pid = (gint)g_ascii_strtoll(pids->pdata[i], NULL, 10);
        if (is_sbd(root, pids->pdata[i]))
            g_array_append_val(found, pid);
    }
    return found;
}

/* ---- sbd ---- */

static char *attribute(const char *root, const char *device, const char *name)
{
    return read_file("%s/sys/class/watchdog/%s/%s", root, device + strlen("/dev/"), name);
}

static char *identity_of(const char *root, const char *device)
{
    char *identity = attribute(root, device, "identity");
    return identity ? identity : g_strdup("unknown driver");
}

static void read_process(const char *root, const char *conf, SuSbd *sbd)
{
    g_autofree char *pid_path = g_strconcat(root, "/run/sbd.pid", NULL);
    g_autofree char *pid = read_file("%s", pid_path);
    GStatBuf started, changed;
    if (!pid || !g_ascii_isdigit(*pid) || !is_sbd(root, pid))
        return;
    sbd->pid = (gint)g_ascii_strtoll(pid, NULL, 10);
    sbd->outdated =
        g_stat(pid_path, &started) == 0 && g_stat(conf, &changed) == 0 && changed.st_mtime > started.st_mtime;
    g_autofree char *device = watchdog_of(root, pid);
    g_autofree char *timeout = device ? attribute(root, device, "timeout") : NULL;
    sbd->identity = device ? identity_of(root, device) : NULL;
    sbd->timeout_s = number_of(timeout, sbd->settings.timeout_s); /* a disk's header outranks the configuration */
}

/* Returns: (transfer full) the argument of the last -n, or else the kernel's host name, as sbd chooses. */
static char *node_of(const char *options)
{
    g_auto(GStrv) words = NULL;
    gboolean parsed = options && g_shell_parse_argv(options, NULL, &words, NULL);
    struct utsname host = {0};
    const char *node = uname(&host) == 0 ? host.nodename : "";
    for (guint i = 0; parsed && words[i]; i++)
        if (g_str_has_prefix(words[i], "-n") && (words[i][2] || words[i + 1]))
            node = words[i][2] ? words[i] + 2 : words[i + 1];
    return g_strdup(node);
}

SuSbd *su_sbd_read(const char *root)
{
    SuSbd *sbd = g_new0(SuSbd, 1);
    g_autofree char *path = conf_path(root);
    g_autofree char *conf = read_file("%s", path);
    g_autofree char *timeout = variable(conf, "SBD_WATCHDOG_TIMEOUT"), *delay = variable(conf, "SBD_DELAY_START");
    g_autofree char *action = variable(conf, "SBD_TIMEOUT_ACTION"), *options = variable(conf, "SBD_OPTS");
    sbd->installed = exists(root, "/usr/sbin/sbd", G_FILE_TEST_EXISTS);
    sbd->enabled = exists(root, REQUIRED_BY("corosync"), G_FILE_TEST_IS_SYMLINK);
    sbd->settings =
        (SuSbdSettings){number_of(timeout, DEFAULT_TIMEOUT_S), number_of(delay, 0), variable(conf, "SBD_DEVICE")};
    sbd->device = variable(conf, "SBD_WATCHDOG_DEV");
    sbd->node = node_of(options);
    sbd->ours = g_strcmp0(action, TIMEOUT_ACTION) == 0 && exists(root, DROP_IN, G_FILE_TEST_EXISTS);
    read_process(root, path, sbd);
    return sbd;
}

void su_sbd_free(SuSbd *sbd)
{
    if (!sbd)
        return;
    su_sbd_settings_clear(&sbd->settings);
    g_free(sbd->device);
    g_free(sbd->node);
    g_free(sbd->identity);
    g_free(sbd);
}

static gboolean write_drop_in(const char *root, gboolean softdog, GError **error)
{
    g_autofree char *dir = g_strconcat(root, DROP_IN_DIR, NULL), *path = g_strconcat(root, DROP_IN, NULL);
    g_autofree char *text = g_strconcat("# Written by 'hactl fence watchdog enable'.\n"
                                        "[Unit]\n"
                                        "After=iscsid.service open-iscsi.service multipathd.service\n"
                                        "\n"
                                        "[Service]\n"
                                        "# sbd's start includes SBD_DELAY_START, and the wait for its disk.\n"
                                        "TimeoutStartSec=infinity\n",
        softdog ? "ExecStartPre=/sbin/modprobe softdog\n" : "", NULL);
    g_mkdir_with_parents(dir, 0755); /* the write says what is wrong */
    return su_host_write(path, text, strlen(text), 0644, error);
}

gboolean su_sbd_configure(const char *root, const SuSbdSettings *settings, const char *node, const char *device,
    gboolean softdog, GError **error)
{
    g_autofree char *path = conf_path(root);
    g_autofree char *timeout = g_strdup_printf("%u", settings->timeout_s);
    g_autofree char *delay = g_strdup_printf("%u", settings->delay_s);
    g_autofree char *disk = g_strdup_printf("\"%s\"", settings->disk ? settings->disk : "");
    g_autofree char *options = g_strdup_printf("\"" OPTIONS " -n %s\"", node);
    const char *const values[][2] = {
        {"SBD_DEVICE", disk},
        {"SBD_PACEMAKER", "yes"},
        {"SBD_STARTMODE", "always"},
        {"SBD_DELAY_START", delay},
        {"SBD_WATCHDOG_DEV", device},
        {"SBD_WATCHDOG_TIMEOUT", timeout},
        {"SBD_TIMEOUT_ACTION", TIMEOUT_ACTION},
        {"SBD_OPTS", options},
    };
    for (guint i = 0; i < G_N_ELEMENTS(values); i++)
        if (!su_host_set_variable(path, values[i][0], values[i][1], error))
            return FALSE;
    return write_drop_in(root, softdog, error);
}

/* Not by systemctl: the links outlive a package that was removed, and then keep corosync from starting. */
gboolean su_sbd_disable(const char *root, GError **error)
{
    static const char *const links[] = {REQUIRED_BY("corosync"), REQUIRED_BY("pacemaker"), REQUIRED_BY("dlm")};
    for (guint i = 0; i < G_N_ELEMENTS(links); i++) {
        g_autofree char *path = g_strconcat(root, links[i], NULL);
        if (g_unlink(path) != 0 && errno != ENOENT) {
            g_set_error(error, SU_ERROR, SU_ERROR_HOST, "cannot remove %s: %s", path, g_strerror(errno));
            return FALSE;
        }
    }
    return TRUE;
}

/* ---- watchdog devices ---- */

void su_watchdog_free(SuWatchdog *watchdog)
{
    if (!watchdog)
        return;
    g_free(watchdog->path);
    g_free(watchdog->identity);
    g_free(watchdog->holder);
    g_free(watchdog);
}

static char *holder_of(const char *root, const char *device)
{
    g_autoptr(GPtrArray) pids = process_ids(root);
    for (guint i = 0; i < pids->len; i++) {
        g_autofree char *held = watchdog_of(root, pids->pdata[i]);
        if (g_strcmp0(held, device) == 0 && !is_sbd(root, pids->pdata[i]))
            return read_file("%s/proc/%s/comm", root, (const char *)pids->pdata[i]);
    }
    return NULL;
}

static SuWatchdog *watchdog_at(const char *root, const char *path)
{
    if (!exists(root, path, G_FILE_TEST_EXISTS))
        return NULL;
    SuWatchdog *watchdog = g_new0(SuWatchdog, 1);
    *watchdog = (SuWatchdog){g_strdup(path), identity_of(root, path), holder_of(root, path)};
    return watchdog;
}

static guint rank_of(const SuWatchdog *watchdog)
{
    return watchdog ? 1 + 2 * !g_str_equal(watchdog->identity, HA_SBD_SOFTDOG) + !watchdog->holder : 0;
}

SuWatchdog *su_sbd_watchdog(const char *root)
{
    SuWatchdog *best = NULL;
    for (guint i = 0; i < WATCHDOGS_MAX; i++) {
        g_autofree char *path = g_strdup_printf(WATCHDOG_PATH "%u", i);
        g_autoptr(SuWatchdog) watchdog = watchdog_at(root, path);
        if (rank_of(watchdog) <= rank_of(best))
            continue;
        su_watchdog_free(best);
        best = g_steal_pointer(&watchdog);
    }
    g_autofree char *first = attribute(root, WATCHDOG_PATH "0", "identity");
    if (best)
        best->behind_softdog = g_strcmp0(first, HA_SBD_SOFTDOG) == 0 && !g_str_equal(best->identity, HA_SBD_SOFTDOG);
    return best ? best : watchdog_at(root, WATCHDOG_PATH);
}
