/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/report/cli_collect.h"

#include "agent/base/io_run.h"
#include "agent/base/io_xml.h"
#include "agent/ops/report/cli_excerpt.h"
#include "agent/ops/report/cli_redact.h"
#include "agent/ops/report/cli_tar.h"
#include "agent/local/io_conf.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <stdio.h>
#include <string.h>

#define TOOL_MS 60000u
#define SECRET_FILE_MS 10000u
#define MIB ((gsize)1024 * 1024)
#define LOG_BYTES_MAX (8 * MIB)
#define QEMU_LOG_BYTES_MAX ((gsize)64 * 1024)
#define FILE_BYTES_MAX (16 * MIB)
#define INPUTS_BYTES_MAX (16 * MIB) /* of all scheduler inputs together */
#define INPUTS_MAX 20u
#define OLD_CIBS_MAX 30u
#define ROTATED_LOGS_MAX 2u
#define QEMU_LOGS_MAX 200u
#define DEFINITIONS_MAX 2000u
#define SECRET_FILES_MAX 200u

#define WORDS(...) ((const char *const[]){__VA_ARGS__, NULL})
#define JOURNAL(...)                                                                                                   \
    WORDS("journalctl", "--quiet", "--no-pager", "--output=short-precise", "--lines=20000", __VA_ARGS__)

typedef enum { TEXT, JSON, XML, LOG } Form;

typedef struct {
    const char *name;
    const char *const *argv;
    Form form;
    gboolean optional; /* many hosts do not have the program */
} Command;

/* No command here may print other processes' arguments, as 'systemctl status' does: fence agents pass passwords so. */
static const Command commands[] = {
    {"hactl/version.txt", WORDS("hactl", "version"), TEXT},
    {"hactl/status.txt", WORDS("hactl", "status"), TEXT},
    {"hactl/status.json", WORDS("hactl", "status", "--json"), JSON},
    {"hactl/check.txt", WORDS("hactl", "check"), TEXT},
    {"hactl/pools.txt", WORDS("hactl", "pool", "list"), TEXT},
    {"hactl/fencing.txt", WORDS("hactl", "fence", "list"), TEXT},
    {"hactl/health.txt", WORDS("hactl", "health"), TEXT},
    {"hactl/migrations.txt", WORDS("hactl", "migrate", "history"), TEXT},
    {"hactl/failovers.txt", WORDS("hactl", "failover", "list"), TEXT},
    {"pacemaker/cib.xml", WORDS("cibadmin", "--query"), XML},
    {"pacemaker/status.txt", WORDS("crm_mon", "--one-shot", "--inactive", "--failcounts"), TEXT},
    {"pacemaker/fence-history.txt", WORDS("stonith_admin", "--history", "*", "--verbose"), TEXT},
    {"corosync/quorum.txt", WORDS("corosync-quorumtool", "-s"), TEXT},
    {"corosync/links.txt", WORDS("corosync-cfgtool", "-s"), TEXT},
    {"corosync/statistics.txt", WORDS("corosync-cmapctl", "-m", "stats"), TEXT},
    {"libvirt/domains.txt", WORDS("virsh", "--connect", "qemu:///system", "list", "--all"), TEXT},
    {"host/kernel.txt", WORDS("uname", "-a"), TEXT},
    {"host/date.txt", WORDS("date", "--iso-8601=seconds"), TEXT},
    {"host/debs.txt",
        WORDS("dpkg-query", "--show", "hactl*", "corosync*", "libknet*", "pacemaker*", "libvirt*", "qemu*", "fence-*"),
        TEXT, TRUE},
    {"host/rpms.txt",
        WORDS("rpm", "-qa", "hactl*", "corosync*", "libknet*", "pacemaker*", "libvirt*", "qemu*", "fence-*"), TEXT,
        TRUE},
    {"host/units.txt",
        WORDS("systemctl", "list-units", "--all", "--no-pager", "hactl*", "corosync*", "pacemaker*", "*virt*", "sbd*"),
        TEXT},
    {"host/processes.txt", WORDS("ps", "-eo", "pid,ppid,stat,etime,pcpu,rss,wchan:24,comm"), TEXT},
    {"host/addresses.txt", WORDS("ip", "address"), TEXT},
    {"host/mounts.txt", WORDS("findmnt", "--kernel", "--list", "--notruncate"), TEXT},
    {"logs/hactl.journal", JOURNAL("--unit=hactl*"), LOG},
    {"logs/pacemaker.journal", JOURNAL("--unit=pacemaker.service", "--unit=sbd.service"), LOG},
    {"logs/corosync.journal", JOURNAL("--unit=corosync.service", "--unit=corosync-qdevice.service"), LOG},
    {"logs/libvirt.journal", JOURNAL("--unit=libvirtd.service", "--unit=virtqemud.service", "--unit=virtlockd.service"),
        LOG},
    {"logs/kernel.journal", JOURNAL("_TRANSPORT=kernel"), LOG},
};

/* Name and path. Those that do not exist are skipped. */
static const char *const settings[][2] = {
    {"hactl/hactl.conf", HA_CONF_PATH},
    {"corosync/corosync.conf", "/etc/corosync/corosync.conf"},
    {"pacemaker/default", "/etc/default/pacemaker"},
    {"pacemaker/sysconfig", "/etc/sysconfig/pacemaker"},
    {"pacemaker/sbd", "/etc/default/sbd"},
    {"libvirt/libvirtd.conf", "/etc/libvirt/libvirtd.conf"},
    {"libvirt/qemu.conf", "/etc/libvirt/qemu.conf"},
    {"host/os-release", "/etc/os-release"},
    {"host/meminfo", "/proc/meminfo"},
    {"host/loadavg", "/proc/loadavg"},
    {"host/uptime", "/proc/uptime"},
};

/* Directory and file names. These are never collected, but read so that their contents can be removed from logs. */
static const char *const secret_files[][2] = {
    {"/etc/hactl/fence", "*"},
    {"/etc/hactl", "alert-token"},
    {"/etc/hactl", "webhook"},
    {"/etc/libvirt/secrets", "*.base64"},
};

typedef struct {
    char *name, *text;
    Form form;
} Item;

typedef struct {
    const char *root;
    gint64 since_s, now_s;
    GPtrArray *items; /* Item*, with their secrets */
    GString *notes;
    CliSecrets *secrets;
    GPtrArray *password_files; /* char* */
} Collection;

static void item_free(gpointer data)
{
    Item *item = data;
    g_free(item->name);
    g_free(item->text);
    g_free(item);
}

/* @text: (transfer full). */
static void add(Collection *all, const char *name, Form form, char *text)
{
    Item *item = g_new(Item, 1);
    *item = (Item){g_strdup(name), text, form};
    g_ptr_array_add(all->items, item);
    if (form == XML)
        cli_redact_learn(all->secrets, text, all->password_files);
}

static void note(Collection *all, const char *name, const char *why)
{
    g_string_append_printf(all->notes, "%s: %s\n", name, why);
}

/* ---- commands ---- */

static void take_output(Collection *all, const char *name, Form form, const IoRun *run)
{
    gboolean exited = run->outcome == IO_TOOL_EXITED;
    if (run->error && !(exited && *run->out)) /* 'hactl check' and others describe a problem by their exit code */
        note(all, name, run->error);
    else if (form != TEXT && *run->err)
        note(all, name, run->err);
    if (form == TEXT && (*run->out || *run->err))
        add(all, name, form, g_strconcat(run->out, run->err, NULL));
    else if (*run->out)
        add(all, name, form, g_strdup(run->out));
}

static IoRun *start(const Command *command)
{
    g_autofree char *program = g_find_program_in_path(command->argv[0]);
    return program || !command->optional ? io_run_start(command->argv, NULL, TOOL_MS) : NULL;
}

/* All at once, so that a host on which many of them hang needs only one timeout. */
static void run_commands(Collection *all)
{
    g_autofree char *since = g_strdup_printf("--since=%" G_GINT64_FORMAT "s", MAX(all->now_s - all->since_s, 1));
    g_autoptr(IoRun) events = io_run_start(WORDS("hactl", "events", since), NULL, TOOL_MS);
    IoRun *runs[G_N_ELEMENTS(commands)];
    for (gsize i = 0; i < G_N_ELEMENTS(commands); i++)
        runs[i] = start(&commands[i]);
    io_run_wait(events);
    take_output(all, "hactl/events.txt", TEXT, events);
    for (gsize i = 0; i < G_N_ELEMENTS(commands); i++) {
        g_autoptr(IoRun) run = runs[i];
        if (!run)
            continue;
        io_run_wait(run);
        take_output(all, commands[i].name, commands[i].form, run);
    }
}

/* ---- files ---- */

typedef struct {
    char *path;
    gint64 changed_ns;
} Found;

static gint compare_found(gconstpointer a, gconstpointer b)
{
    const Found *one = a, *other = b;
    return (one->changed_ns < other->changed_ns) - (one->changed_ns > other->changed_ns);
}

/* Returns: (transfer full) the paths of at most @max regular files, newest first. Links, which could lead to storage
 * that hangs, are not followed. */
static GStrv newest(Collection *all, const char *dir, const char *pattern, gint64 since_s, guint max)
{
    g_autofree char *path = g_strconcat(all->root, dir, NULL);
    g_autoptr(GError) error = NULL;
    g_autoptr(GDir) listing = g_dir_open(path, 0, &error);
    g_autoptr(GArray) found = g_array_new(FALSE, FALSE, sizeof(Found));
    if (error && !g_error_matches(error, G_FILE_ERROR, G_FILE_ERROR_NOENT))
        note(all, dir, error->message);
    for (const char *name; listing && (name = g_dir_read_name(listing));) {
        g_autofree char *file = g_build_filename(path, name, NULL);
        GStatBuf status;
        if (!g_pattern_match_simple(pattern, name) || g_lstat(file, &status) != 0 || !S_ISREG(status.st_mode) ||
            status.st_mtime < since_s)
            continue;
        Found one = {g_steal_pointer(&file), (gint64)status.st_mtime * 1000000000 + status.st_mtim.tv_nsec};
        g_array_append_val(found, one);
    }
    g_array_sort(found, compare_found);
    g_autoptr(GStrvBuilder) paths = g_strv_builder_new();
    for (guint i = 0; i < found->len; i++) {
        g_autofree char *file = g_array_index(found, Found, i).path;
        if (i < max)
            g_strv_builder_add(paths, file);
    }
    return g_strv_builder_end(paths);
}

/* Returns: (transfer full) at most the last @bytes_max bytes; NULL if the file cannot be read. */
static char *read_end(Collection *all, const char *path, gsize bytes_max)
{
    FILE *file = fopen(path, "re");
    if (!file) {
        if (errno != ENOENT)
            note(all, path, g_strerror(errno));
        return NULL;
    }
    GStatBuf status;
    GString *text = g_string_new(NULL);
    char chunk[BUFSIZ];
    gboolean ok = fstat(fileno(file), &status) == 0 &&
                  ((gsize)status.st_size <= bytes_max || fseek(file, -(long)bytes_max, SEEK_END) == 0);
    while (ok && text->len < bytes_max && !feof(file)) {
        g_string_append_len(text, chunk, (gssize)fread(chunk, 1, sizeof chunk, file));
        ok = !ferror(file);
    }
    if (!ok)
        note(all, path, g_strerror(errno));
    fclose(file);
    g_string_truncate(text, MIN(text->len, bytes_max));
    for (gsize i = 0; i < text->len; i++) /* a power loss leaves zeros in a log */
        if (!text->str[i])
            text->str[i] = '\n';
    return g_string_free(text, !ok);
}

static char *name_in(const char *dir, const char *path)
{
    g_autofree char *name = g_path_get_basename(path);
    return g_build_filename(dir, name, NULL);
}

static void read_settings(Collection *all)
{
    for (gsize i = 0; i < G_N_ELEMENTS(settings); i++) {
        g_autofree char *path = g_strconcat(all->root, settings[i][1], NULL), *text = read_end(all, path, MIB);
        if (text)
            add(all, settings[i][0], TEXT, cli_excerpt_settings(cli_excerpt_tail(text, MIB)));
    }
}

static void read_logs(Collection *all, const char *dir, const char *pattern)
{
    static const char script[] = "gzip -cdf -- \"$1\" | tail -c \"$2\" | tr '\\0' '\\n'";
    g_autofree char *bytes = g_strdup_printf("%" G_GSIZE_FORMAT, LOG_BYTES_MAX);
    g_auto(GStrv) paths = newest(all, dir, pattern, all->since_s, ROTATED_LOGS_MAX);
    for (char **path = paths; *path; path++) {
        g_autofree char *name = name_in("logs", *path);
        g_autoptr(IoRun) run = io_run(WORDS("sh", "-c", script, "sh", *path, bytes), NULL, TOOL_MS);
        if (g_str_has_suffix(name, ".gz"))
            *strrchr(name, '.') = '\0';
        take_output(all, name, LOG, run);
    }
}

static void read_qemu_logs(Collection *all)
{
    g_auto(GStrv) paths = newest(all, "/var/log/libvirt/qemu", "*.log", all->since_s, QEMU_LOGS_MAX);
    for (char **path = paths; *path; path++) {
        g_autofree char *name = name_in("logs/qemu", *path), *text = read_end(all, *path, QEMU_LOG_BYTES_MAX);
        g_autofree char *messages = cli_excerpt_qemu(text ? cli_excerpt_tail(text, QEMU_LOG_BYTES_MAX) : "");
        if (*messages)
            add(all, name, TEXT, g_steal_pointer(&messages));
    }
}

static void read_definitions(Collection *all)
{
    g_auto(GStrv) paths = newest(all, ST_DEFINITIONS, "*.xml", 0, DEFINITIONS_MAX);
    for (char **path = paths; *path; path++) {
        char *text = read_end(all, *path, FILE_BYTES_MAX);
        g_autoptr(xmlDoc) doc = io_xml_parse_whole(text);
        g_autofree char *vm = io_xml_copy_content(io_xml_child(io_xml_root(doc), "name"));
        g_autofree char *hash = g_path_get_basename(*path);
        g_autofree char *name =
            g_strdup_printf("definitions/%.64s.%.12s.xml", vm ? g_strdelimit(vm, "/", '_') : "unknown", hash);
        if (text)
            add(all, name, XML, text);
    }
}

/* The newest CIB on disk is all that a host without Pacemaker has. Older ones know the passwords of the past. */
static void read_saved_cibs(Collection *all)
{
    g_autofree char *saved = g_strconcat(all->root, "/var/lib/pacemaker/cib/cib.xml", NULL);
    char *text = read_end(all, saved, FILE_BYTES_MAX);
    if (text)
        add(all, "pacemaker/cib-on-disk.xml", XML, text);
    g_auto(GStrv) paths = newest(all, "/var/lib/pacemaker/cib", "cib-*.raw", 0, OLD_CIBS_MAX);
    for (char **path = paths; *path; path++) {
        g_autofree char *old = read_end(all, *path, FILE_BYTES_MAX);
        cli_redact_learn(all->secrets, old, all->password_files);
    }
}

/* cibadmin unpacks them, since a host need not have bzip2. */
static void read_scheduler_inputs(Collection *all)
{
    g_auto(GStrv) paths = newest(all, "/var/lib/pacemaker/pengine", "pe-*.bz2", all->since_s, INPUTS_MAX);
    gsize bytes = 0;
    for (char **path = paths; *path && bytes < INPUTS_BYTES_MAX; path++) {
        g_autofree char *variable = g_strconcat("CIB_file=", *path, NULL), *name = name_in("pacemaker/inputs", *path);
        g_autoptr(IoRun) run = io_run(WORDS(variable, "cibadmin", "--query"), NULL, TOOL_MS);
        memcpy(strrchr(name, '.'), ".xml", sizeof ".xml");
        take_output(all, name, XML, run);
        bytes += run->outcome == IO_TOOL_TIMED_OUT ? INPUTS_BYTES_MAX : strlen(run->out);
    }
}

/* ---- secrets in files ---- */

static void learn_file(Collection *all, const char *path, const char *text)
{
    cli_secrets_add(all->secrets, text, CLI_SECRETS_BYTES_MIN);
    if (!g_str_has_suffix(path, ".base64"))
        return;
    gsize len;
    g_autofree guchar *bytes = g_base64_decode(text, &len);
    g_autofree char *plain = g_strndup((const char *)bytes, len);
    if (plain && g_utf8_validate(plain, (gssize)len, NULL))
        cli_secrets_add(all->secrets, plain, CLI_SECRETS_BYTES_MIN);
}

/* The admin chose these paths, so they can be on storage that hangs. A missing file holds no secret. */
static void learn_named_files(Collection *all)
{
    g_autofree char *conf_path = g_strconcat(all->root, HA_CONF_PATH, NULL);
    g_autoptr(HaConf) conf = io_conf_read(conf_path);
    const char *token = ha_conf_text(conf, HA_CONF_ALERT_TOKEN_FILE);
    g_autoptr(GPtrArray) runs = g_ptr_array_new_with_free_func((GDestroyNotify)io_run_free);
    if (token)
        g_ptr_array_insert(all->password_files, 0, g_strdup(token));
    for (guint i = 0; i < MIN(all->password_files->len, SECRET_FILES_MAX); i++) {
        g_autofree char *path = g_strconcat(all->root, all->password_files->pdata[i], NULL);
        g_ptr_array_add(runs, io_run_start(WORDS("head", "--bytes=4096", "--", path), NULL, SECRET_FILE_MS));
    }
    for (guint i = 0; i < runs->len; i++) {
        IoRun *run = runs->pdata[i];
        io_run_wait(run);
        cli_secrets_add(all->secrets, run->out, CLI_SECRETS_BYTES_MIN);
        if (run->outcome != IO_TOOL_EXITED)
            note(all, "the logs were not searched for the secret in this unreadable file",
                all->password_files->pdata[i]);
    }
}

static void learn_files(Collection *all)
{
    for (gsize i = 0; i < G_N_ELEMENTS(secret_files); i++) {
        g_auto(GStrv) paths = newest(all, secret_files[i][0], secret_files[i][1], 0, SECRET_FILES_MAX);
        for (char **path = paths; *path; path++) {
            g_autofree char *text = read_end(all, *path, BUFSIZ);
            if (text)
                learn_file(all, *path, text);
        }
    }
    learn_named_files(all);
}

/* ---- the part ---- */

static char *clean_log(Collection *all, const Item *item)
{
    const char *tail = cli_excerpt_tail(item->text, LOG_BYTES_MAX);
    const char *recent = cli_excerpt_since(tail, all->since_s, all->now_s);
    if (tail != item->text && recent == tail)
        note(all, item->name, "too long, so its older lines are left out");
    return cli_secrets_clean(all->secrets, recent);
}

static char *clean(Collection *all, const Item *item)
{
    switch (item->form) {
    case TEXT:
        return cli_secrets_clean(all->secrets, item->text);
    case JSON:
        return cli_redact_json(all->secrets, item->text);
    case XML:
        return cli_redact_xml(all->secrets, item->text);
    case LOG:
        return clean_log(all, item);
    }
    g_assert_not_reached();
}

static GBytes *pack(Collection *all, const char *dir)
{
    CliTar *tar = cli_tar_new(dir, all->now_s);
    for (guint i = 0; i < all->items->len; i++) {
        const Item *item = all->items->pdata[i];
        g_autofree char *text = clean(all, item);
        if (text)
            cli_tar_add(tar, item->name, text);
        else
            note(all, item->name, "left out: it cannot be parsed, so its secrets cannot be removed");
    }
    g_autofree char *notes = cli_secrets_clean(all->secrets, all->notes->str);
    cli_tar_add(tar, "notes.txt", notes);
    return cli_tar_finish(tar, FALSE);
}

GBytes *cli_collect(const char *root, const char *dir, gint64 since_s)
{
    g_autoptr(GPtrArray) items = g_ptr_array_new_with_free_func(item_free);
    g_autoptr(GPtrArray) password_files = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GString) notes = g_string_new(NULL);
    g_autoptr(CliSecrets) secrets = cli_secrets_new();
    Collection all = {root, since_s, g_get_real_time() / G_USEC_PER_SEC, items, notes, secrets, password_files};
    run_commands(&all);
    read_settings(&all);
    read_logs(&all, "/var/log/pacemaker", "pacemaker.log*");
    read_logs(&all, "/var/log/corosync", "corosync.log*");
    read_qemu_logs(&all);
    read_definitions(&all);
    read_saved_cibs(&all);
    read_scheduler_inputs(&all);
    learn_files(&all);
    return pack(&all, dir);
}
