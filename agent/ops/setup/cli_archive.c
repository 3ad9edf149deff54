/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_archive.h"

#include "agent/cli/cli_error.h"
#include "agent/core/settings/ha_lvm.h"
#include "agent/core/model/ha_shutdown.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/io/cib/io_cib_watchdog.h"
#include "agent/local/io_cib_xml.h"
#include "agent/definition/io_definition_store.h"
#include "agent/base/io_run.h"
#include "agent/local/io_firmware.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#define TOP "hactl-backup"
#define FORMAT "1\n"
#define TAR_MS 300000U
#define TAR_CHANGED 1 /* its exit status when hactld has replaced a file meanwhile: the one that was read is whole */

/* Nothing else is ever taken out of an archive. The certificate authorities come with the invitation. */
static const char *const places[] = {
    "/etc/hactl", "/etc/libvirt/secrets", "/var/lib/pacemaker/lrm/secrets", ST_DEFINITIONS, ST_FIRMWARE};

static gboolean fail(const char *path, const char *what, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s %s: %s", path, what, g_strerror(errno));
    return FALSE;
}

static char *tar(GStrvBuilder *words, const char *what, GError **error)
{
    g_auto(GStrv) argv = g_strv_builder_end(words);
    g_autoptr(IoRun) tool = io_run((const char *const *)argv, NULL, TAR_MS);
    if (!tool->error || (tool->outcome == IO_TOOL_EXITED && tool->exit_code == TAR_CHANGED))
        return g_strdup(tool->out);
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "%s: %s", what, tool->error);
    return NULL;
}

static GStrvBuilder *tar_new(const char *verb, const char *path)
{
    GStrvBuilder *words = g_strv_builder_new();
    g_strv_builder_add_many(words, "tar", verb, "--gzip", "--force-local", "--file", path, NULL);
    return words;
}

/* ---- writing ---- */

static gboolean pack(const char *path, const char *work, GError **error)
{
    g_autoptr(GStrvBuilder) words = tar_new("--create", path);
    g_strv_builder_add_many(words, "--exclude=etc/hactl/pki", "--directory", work, TOP, "--directory", "/", NULL);
    for (gsize i = 0; i < G_N_ELEMENTS(places); i++)
        if (g_file_test(places[i], G_FILE_TEST_IS_DIR))
            g_strv_builder_add(words, places[i] + 1);
    g_autofree char *out = tar(words, "the archive cannot be written", error);
    return out != NULL;
}

static gboolean pack_with(const char *path, const char *cib, const char *invitation, GError **error)
{
    const char *const members[][2] = {{"format", FORMAT}, {"cib.xml", cib}, {"invitation", invitation}};
    g_autofree char *work = g_dir_make_tmp("hactl-backup-XXXXXX", error);
    g_autofree char *top = work ? g_build_filename(work, TOP, NULL) : NULL;
    if (!work)
        return FALSE;
    gboolean ok = g_mkdir(top, 0700) == 0 || fail(top, "cannot be created", error);
    for (gsize i = 0; ok && i < G_N_ELEMENTS(members); i++) {
        g_autofree char *file = g_build_filename(top, members[i][0], NULL);
        ok = g_file_set_contents_full(file, members[i][1], -1, G_FILE_SET_CONTENTS_NONE, 0600, error);
    }
    ok = ok && pack(path, work, error);
    for (gsize i = 0; i < G_N_ELEMENTS(members); i++) {
        g_autofree char *file = g_build_filename(top, members[i][0], NULL);
        g_unlink(file);
    }
    g_rmdir(top);
    g_rmdir(work);
    return ok;
}

gboolean cli_archive_write(const char *path, const char *cib, const char *invitation, GError **error)
{
    g_autofree char *fresh = g_strconcat(path, ".XXXXXX", NULL);
    if (g_file_test(path, G_FILE_TEST_EXISTS)) {
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_REFUSED, "%s already exists; choose another name, or remove the file", path);
        return FALSE;
    }
    int fd = g_mkstemp_full(fresh, O_WRONLY | O_CLOEXEC, 0600);
    if (fd < 0)
        return fail(path, "cannot be created", error);
    gboolean ok = pack_with(fresh, cib, invitation, error) &&
                  ((fsync(fd) == 0 && g_rename(fresh, path) == 0) || fail(path, "cannot be written", error));
    close(fd);
    if (!ok)
        g_unlink(fresh);
    return ok;
}

/* ---- reading ---- */

static char *read_member(const char *path, const char *member, GError **error)
{
    g_autoptr(GStrvBuilder) words = tar_new("--extract", path);
    g_autofree char *name = g_build_filename(TOP, member, NULL);
    g_autofree char *what = g_strdup_printf("%s is not a complete hactl backup archive", path);
    g_strv_builder_add_many(words, "--to-stdout", name, NULL);
    return tar(words, what, error);
}

char *cli_archive_read(const char *path, const char *member, GError **error)
{
    if (g_access(path, R_OK) != 0) {
        fail(path, "cannot be read", error);
        return NULL;
    }
    g_autofree char *format = read_member(path, "format", error);
    if (format && strcmp(format, FORMAT) != 0) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s was written by a newer version of hactl; install that version", path);
        return NULL;
    }
    return format ? read_member(path, member, error) : NULL;
}

static gboolean has_place(char *const *members, const char *place)
{
    g_autofree char *dir = g_strconcat(place + 1, "/", NULL);
    return g_strv_contains((const char *const *)members, dir);
}

/* With new times: hactld removes what nothing has referred to for a month. */
gboolean cli_archive_put_files(const char *path, GError **error)
{
    g_autoptr(GStrvBuilder) list = tar_new("--list", path), words = tar_new("--extract", path);
    g_autofree char *names = tar(list, "the archive cannot be read", error);
    if (!names)
        return FALSE;
    g_auto(GStrv) members = g_strsplit(names, "\n", -1);
    gboolean any = FALSE;
    g_strv_builder_add_many(words, "--touch", "--backup=simple", "--suffix=.before-restore", "--directory", "/", NULL);
    for (gsize i = 0; i < G_N_ELEMENTS(places); i++) {
        if (has_place(members, places[i]))
            g_strv_builder_add(words, places[i] + 1);
        any |= has_place(members, places[i]);
    }
    g_autofree char *out = any ? tar(words, "the files in the archive cannot be restored", error) : g_strdup("");
    return out != NULL;
}

/* ---- the configuration ---- */

static char *hosts_of(const xmlNode *configuration)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    for (const xmlNode *node = io_xml_path(configuration, "nodes", "node", NULL); node;
         node = io_xml_next(node, "node"))
        if (io_xml_attr(node, "uname") && !io_xml_attr_is(node, "type", "remote"))
            g_ptr_array_add(names, g_strdup(io_xml_attr(node, "uname")));
    ha_strings_sort(names);
    g_ptr_array_add(names, NULL);
    return g_strjoinv(", ", (char **)names->pdata);
}

static void set_values(xmlNode *parent, const char *set, const char *name, const char *value)
{
    for (xmlNode *one = io_xml_child(parent, set); one; one = io_xml_next(one, set))
        for (xmlNode *pair = io_xml_child(one, "nvpair"); pair; pair = io_xml_next(pair, "nvpair"))
            if (io_xml_attr_is(pair, "name", name))
                xmlSetProp(pair, BAD_CAST "value", BAD_CAST value);
}

static void drop_values(xmlNode *parent, const char *set, const char *name)
{
    for (xmlNode *one = io_xml_child(parent, set); one; one = io_xml_next(one, set))
        for (xmlNode *pair; (pair = io_xml_find(one, "nvpair", "name", name));) {
            xmlUnlinkNode(pair);
            xmlFreeNode(pair);
        }
}

/* The backup was taken during 'hactl shutdown'. The leader starts the parked VMs in order without the record too. */
static void drop_shutdown(xmlNode *properties)
{
    g_autoptr(HaShutdown) shutdown = ha_shutdown_parse(io_xml_property(properties, HA_SHUTDOWN_PROPERTY));
    if (shutdown && shutdown->maintenance)
        drop_values(properties, "cluster_property_set", "maintenance-mode");
    if (shutdown && shutdown->unfenced)
        drop_values(properties, "cluster_property_set", "startup-fencing");
    drop_values(properties, "cluster_property_set", HA_SHUTDOWN_PROPERTY);
}

/* The volume groups have gone on since the backup. */
static void drop_lvm_locks(xmlNode *properties)
{
    for (xmlNode *set = io_xml_child(properties, "cluster_property_set"), *next; set; set = next) {
        const char *id = io_xml_attr(set, "id");
        next = io_xml_next(set, "cluster_property_set");
        if (!id || !g_str_has_prefix(id, HA_LVM_PROPERTY))
            continue;
        xmlUnlinkNode(set);
        xmlFreeNode(set);
    }
}

/* As 'hactl vm stop' leaves it: either mark would have the leader start the VM again. */
static void leave_stopped(xmlNode *vm)
{
    set_values(vm, "meta_attributes", "target-role", "Stopped");
    drop_values(vm, "meta_attributes", "hactl-parked");
    drop_values(vm, "meta_attributes", "hactl-off");
}

static char *refuse(char *why, GError **error)
{
    g_set_error_literal(error, CLI_ERROR, CLI_EXIT_REFUSED, why);
    g_free(why);
    return NULL;
}

char *cli_archive_configuration(const char *saved, const char *current, gboolean stopped, GError **error)
{
    /* These describe the cluster that runs, and are nobody's settings. */
    static const char *const kept[] = {"hactl-term", "dc-version", "have-watchdog"};
    g_autoptr(xmlDoc) old_doc = io_xml_parse_whole(saved), new_doc = io_xml_parse_whole(current);
    xmlNode *old = old_doc ? io_xml_child(io_xml_root(old_doc), "configuration") : NULL;
    const xmlNode *now = new_doc ? io_xml_child(io_xml_root(new_doc), "configuration") : NULL;
    if (!old || !now)
        return refuse(
            g_strdup_printf("%s has no <configuration>", old ? "the current CIB" : "the archive's cib.xml"), error);
    if (io_xml_child(io_xml_child(now, "resources"), NULL))
        return refuse(g_strdup("this cluster already has VMs or fence devices, which a restore would replace; restore "
                               "only into an empty cluster that 'hactl restore host' has just created"),
            error);
    g_autofree char *wanted = hosts_of(old), *there = hosts_of(now);
    if (strcmp(wanted, there) != 0)
        return refuse(g_strdup_printf("the archive lists the hosts %s, but this cluster has %s; first run 'hactl "
                                      "restore host' on each host that the archive lists",
                          wanted, there),
            error);
    for (gsize i = 0; i < G_N_ELEMENTS(kept); i++) {
        const char *value = io_xml_property(io_xml_child(now, "crm_config"), kept[i]);
        if (value)
            set_values(io_xml_child(old, "crm_config"), "cluster_property_set", kept[i], value);
    }
    io_cib_watchdog_clear(io_xml_root(old_doc)); /* Pacemaker would exit, or rely on an sbd that is not there */
    drop_shutdown(io_xml_child(old, "crm_config"));
    drop_lvm_locks(io_xml_child(old, "crm_config"));
    for (xmlNode *vm = io_xml_path(old, "resources", "primitive", NULL); stopped && vm;
         vm = io_xml_next(vm, "primitive"))
        if (io_xml_value(vm, "instance_attributes", "definition"))
            leave_stopped(vm);
    return io_xml_dump(old);
}
