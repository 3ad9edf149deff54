/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/v2v/cli_v2v_disk.h"

#include "agent/base/io_run.h"
#include "agent/cli/cli_error.h"
#include "agent/ops/create/cli_image_head.h"
#include "agent/ops/create/cli_image_map.h"
#include "agent/mount/io_mount.h"

#include <json-glib/json-glib.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define CHECK_LEAKS 3   /* qemu-img check's exit code for unused clusters */
#define LAYERS_MAX 256U /* VMware's limit; a descriptor may name itself */

static gboolean refuse(const CliV2vDisk *disk, const char *why, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "the disk %s %s", disk->file, why);
    return FALSE;
}

static gboolean refuse_damaged(const CliV2vDisk *disk, const char *detail, GError **error)
{
    g_autofree char *why = g_strdup_printf("is damaged or incomplete (%s); copy or export it again", detail);
    return refuse(disk, why, error);
}

static gboolean refuse_others(const CliV2vDisk *disk, gboolean exported, GError **error)
{
    return refuse(disk,
        exported ? "refers to other files; export the VM again, without snapshots"
                 : "refers to other files, whose content would be copied into the VM; if you trust it, merge them "
                   "with 'qemu-img convert -O qcow2' first",
        error);
}

static gboolean check_length(
    const CliV2vDisk *disk, const char *part, guint64 bytes, guint64 needed_bytes, GError **error)
{
    g_autofree char *why = g_strdup_printf("is truncated: %s has %" G_GUINT64_FORMAT " of %" G_GUINT64_FORMAT
                                           " bytes; copy or export it again",
        part, bytes, needed_bytes);
    return bytes >= needed_bytes || refuse(disk, why, error);
}

static gboolean is_named(const char *file, const char *pattern)
{
    return g_regex_match_simple(pattern, file, G_REGEX_RAW | G_REGEX_CASELESS, 0);
}

gboolean cli_v2v_disk_is_within(const char *directory, const char *path)
{
    g_autofree char *top = realpath(directory, NULL), *real = *path == '/' ? realpath(path, NULL) : NULL;
    return top && real && io_mount_is_above(top, real) && !strstr(real + strlen(top) - 1, "/.") &&
           g_file_test(real, G_FILE_TEST_IS_REGULAR);
}

/* ---- tools ---- */

/* virt-v2v unpacks with zcat too, which takes more than the gzip format. Returns: (transfer full). */
static guint8 *read_head(const CliV2vDisk *disk, const CliV2vDiskAt *at, GError **error)
{
    g_autofree char *script = g_strdup_printf("tail -c +%" G_GUINT64_FORMAT " \"$0\" | head -c %" G_GUINT64_FORMAT
                                              " | %s head -c %u | base64",
        at->offset + 1, at->bytes, disk->gzipped ? "zcat |" : "", CLI_IMAGE_HEAD_BYTES);
    g_autoptr(IoRun) run = io_run((const char *const[]){"sh", "-c", script, at->path, NULL}, NULL, IO_RUN_NO_TIMEOUT);
    gsize len = 0;
    g_autofree guint8 *bytes = g_base64_decode(run->out, &len);
    if (run->error || len == 0) {
        const char *said = run->error ? run->error : g_strdelimit(g_strstrip(run->err), "\n", ' ');
        refuse_damaged(disk, *said ? said : "it is empty", error);
        return NULL;
    }
    return memcpy(g_malloc0(CLI_IMAGE_HEAD_BYTES), bytes, MIN(len, CLI_IMAGE_HEAD_BYTES));
}

/* Returns: (transfer full) the object that qemu-img prints. */
static JsonObject *ask_qemu_img(const char *const *argv, const CliV2vDisk *disk, GError **error)
{
    g_autoptr(IoRun) run = io_run(argv, NULL, IO_RUN_NO_TIMEOUT);
    g_autoptr(JsonNode) node = run->error ? NULL : json_from_string(run->out, NULL);
    if (node && JSON_NODE_HOLDS_OBJECT(node))
        return json_node_dup_object(node);
    const char *said = run->error ? run->error : "qemu-img printed no JSON", *why = g_strrstr(said, "': ");
    if (strstr(run->err, "Failed to get"))
        refuse(disk, "is in use by another program; shut down the VM that uses it", error);
    else
        refuse_damaged(disk, why ? why + strlen("': ") : said, error);
    return NULL;
}

static gboolean check_tables(const CliV2vDisk *disk, const char *address, const char *format, GError **error)
{
    if (!g_str_equal(format, "qcow2") && !g_str_equal(format, "vmdk"))
        return TRUE;
    const char *argv[] = {"qemu-img", "check", "-q", "-f", format, address, NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, IO_RUN_NO_TIMEOUT);
    return !run->error || (run->outcome == IO_TOOL_EXITED && run->exit_code == CHECK_LEAKS) ||
           refuse_damaged(disk, "'qemu-img check' fails", error);
}

static gboolean check_end(const CliV2vDisk *disk, const CliV2vDiskAt *at, const char *format, GError **error)
{
    g_autoptr(GError) why = NULL;
    guint64 needed_bytes = 0;
    if (!g_strv_contains((const char *const[]){"qcow2", "qed", "vmdk", NULL}, format))
        return TRUE;
    return cli_image_map_length(at->address, format, &needed_bytes, &why)
               ? check_length(disk, "it", at->bytes, needed_bytes, error)
               : refuse_damaged(disk, why->message, error);
}

/* ---- a VMDK of several files ---- */

static const char *text_of(JsonObject *object, const char *name)
{
    return json_object_get_string_member_with_default(object, name, "");
}

static JsonArray *extents_of(JsonObject *info)
{
    JsonObject *specific = json_object_get_object_member(info, "format-specific");
    return json_object_get_array_member(json_object_get_object_member(specific, "data"), "extents");
}

static gboolean is_part(const char *descriptor, const char *path)
{
    g_autofree char *directory = g_path_get_dirname(descriptor), *real = realpath(path, NULL);
    return g_str_equal(descriptor, path) ||
           (real && is_named(real, "\\.vmdk$") && cli_v2v_disk_is_within(directory, path));
}

static gboolean check_extents(const CliV2vDisk *disk, const char *descriptor, JsonArray *extents, GError **error)
{
    for (guint i = 0; i < json_array_get_length(extents); i++) {
        JsonObject *extent = json_array_get_object_element(extents, i);
        const char *path = text_of(extent, "filename");
        gboolean flat = !json_object_has_member(extent, "cluster-size");
        struct stat file;
        if (!is_part(descriptor, path) || stat(path, &file) != 0)
            return refuse_others(disk, FALSE, error);
        guint64 needed_bytes = flat ? (guint64)json_object_get_int_member(extent, "virtual-size") : 0;
        if (!check_length(disk, path, (guint64)file.st_size, needed_bytes, error))
            return FALSE;
    }
    return TRUE;
}

static gboolean check_ends(const CliV2vDisk *disk, const char *descriptor, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_auto(GStrv) parts = cli_image_map_parts(descriptor, &why);
    if (!parts)
        return refuse_damaged(disk, why->message, error);
    for (char **part = parts; *part; part++) {
        char *path = NULL;
        guint64 needed_bytes = g_ascii_strtoull(*part, &path, 10);
        struct stat file;
        if (*path++ != ' ' || stat(path, &file) != 0)
            return refuse_others(disk, FALSE, error);
        if (!check_length(disk, path, (guint64)file.st_size, needed_bytes, error))
            return FALSE;
    }
    return TRUE;
}

/* `info` opens no parent, and `check` opens all, so they are known first. */
static gboolean check_parts(const CliV2vDisk *disk, const char *descriptor, GError **error)
{
    g_autoptr(GPtrArray) layers = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(layers, g_strdup(descriptor));
    for (guint i = 0; i < layers->len; i++) {
        const char *argv[] = {"qemu-img", "info", "--output=json", "-f", "vmdk", layers->pdata[i], NULL};
        g_autoptr(JsonObject) info = ask_qemu_img(argv, disk, error);
        if (!info || !check_extents(disk, descriptor, extents_of(info), error))
            return FALSE;
        if (!json_object_has_member(info, "backing-filename"))
            break;
        if (i == LAYERS_MAX || !is_part(descriptor, text_of(info, "full-backing-filename")))
            return refuse_others(disk, FALSE, error);
        g_ptr_array_add(layers, g_strdup(text_of(info, "full-backing-filename")));
    }
    for (guint i = 1; i < layers->len; i++)
        if (!check_tables(disk, layers->pdata[i], "vmdk", error))
            return FALSE;
    return TRUE;
}

/* ---- any disk ---- */

/* A guest can write any header into its raw disk, and name a file of this host in it. */
static gboolean check_own(const CliV2vDisk *disk, const CliV2vDiskAt *at, const guint8 *head, GError **error)
{
    if (!cli_image_head_names_files(head))
        return TRUE;
    if (at->exported || *head == 'Q' || !is_named(disk->file, "(?<!-flat)\\.vmdk$")) /* qcow and QED */
        return refuse_others(disk, at->exported, error);
    return check_parts(disk, at->path, error);
}

gboolean cli_v2v_disk_examine(CliV2vDisk *disk, const CliV2vDiskAt *at, char **ret_format, GError **error)
{
    g_autofree guint8 *head =
        check_length(disk, "it", at->bytes, disk->file_bytes, error) ? read_head(disk, at, error) : NULL;
    if (!head || !check_own(disk, at, head, error))
        return FALSE;
    if (disk->gzipped) /* zcat notices a missing end */
        return TRUE;
    const char *info_argv[] = {"qemu-img", "info", "--output=json", at->address, NULL};
    g_autoptr(JsonObject) info = ask_qemu_img(info_argv, disk, error);
    if (!info)
        return FALSE;
    const char *format = text_of(info, "format");
    if (g_str_equal(format, "raw") && is_named(disk->file, "((?<!-flat)\\.vmdk|\\.vhdx|\\.vdi|\\.qcow2)$"))
        return refuse(disk, "is damaged: it has no valid header; copy or export it again", error);
    if (!check_length(disk, "it", at->bytes, cli_image_head_length(head, format), error) ||
        !check_tables(disk, at->address, format, error) ||
        !(cli_image_head_names_files(head) ? check_ends(disk, at->path, error) : check_end(disk, at, format, error)))
        return FALSE;
    const char *argv[] = {"qemu-img", "measure", "--output=json", "-f", format, "-O", "qcow2", at->address, NULL};
    g_autoptr(JsonObject) measured = ask_qemu_img(argv, disk, error);
    if (!measured)
        return FALSE;
    disk->size_bytes = (guint64)json_object_get_int_member_with_default(info, "virtual-size", 0);
    disk->data_bytes = (guint64)json_object_get_int_member_with_default(measured, "required", 0);
    if (ret_format)
        *ret_format = g_strdup(format);
    return TRUE;
}
