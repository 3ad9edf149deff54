/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/local/io_firmware.h"

#include "agent/core/util/ha_sorted.h"
#include "agent/base/io_age.h"

#include <errno.h>
#include <fcntl.h>
#include <gio/gio.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* What is packed: the name of each file, from its VM's point of view, and its bytes. No number in it, so that it reads
 * the same on every processor. */
#define FILES_TYPE G_VARIANT_TYPE("a(say)")
#define COPY_TYPE G_VARIANT_TYPE("(ssssay)") /* version, node, hash, the sum of these three, content */
#define NVRAM "nvram"
#define TPM "tpm/"
#define TPM_FILE ".permall" /* of each TPM version's directory; locks and temporary files lie beside it */

G_DEFINE_QUARK(io - firmware - error - quark, io_firmware_error)

typedef struct {
    char *name; /* NVRAM, or TPM "tpm2/tpm2-00.permall" */
    char *path;
} File;

static void file_free(gpointer data)
{
    File *file = data;

    g_free(file->name);
    g_free(file->path);
    g_free(file);
}

static gboolean fail(GError **error, const char *what, const char *path)
{
    int saved = errno;

    g_set_error(error, IO_FIRMWARE_ERROR, IO_FIRMWARE_ERROR_IO,
        "%s %s failed: %s; it must be on a writable filesystem with free space", what, path, g_strerror(saved));
    return FALSE;
}

gboolean io_firmware_has(const HaNeeds *needs)
{
    return needs->nvram || needs->tpm;
}

/* ---- which files ---- */

static void add_file(GPtrArray *files, char *name, char *path)
{
    File *file = g_new0(File, 1);

    file->name = name;
    file->path = path;
    g_ptr_array_add(files, file);
}

static GPtrArray *names_in(const char *dir, const char *suffix)
{
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GDir) open = g_dir_open(dir, 0, NULL);

    for (const char *name; open && (name = g_dir_read_name(open));) {
        if (g_str_has_suffix(name, suffix) && !g_str_has_prefix(name, "TMP"))
            g_ptr_array_add(names, g_strdup(name));
    }
    ha_strings_sort(names);
    return names;
}

static void add_tpm(GPtrArray *files, const char *dir)
{
    g_autoptr(GPtrArray) versions = names_in(dir, "");

    for (guint i = 0; i < versions->len; i++) {
        g_autofree char *below = g_build_filename(dir, versions->pdata[i], NULL);
        g_autoptr(GPtrArray) names = names_in(below, TPM_FILE);

        for (guint j = 0; j < names->len; j++)
            add_file(files, g_strdup_printf(TPM "%s/%s", (char *)versions->pdata[i], (char *)names->pdata[j]),
                g_build_filename(below, names->pdata[j], NULL));
    }
}

#define FD ".fd"
#define QCOW2 ".qcow2"
#define QCOW2_MAGIC "QFI\xfb"

/* Returns: (transfer full) the same with the other suffix, as the firmware of ARM and RISC-V has it on some
 * distributions; NULL: the definition leaves no choice. */
static char *other_nvram(const HaNeeds *needs)
{
    if (needs->nvram_named || !g_str_has_suffix(needs->nvram, FD))
        return NULL;
    return g_strdup_printf("%.*s" QCOW2, (int)(strlen(needs->nvram) - strlen(FD)), needs->nvram);
}

/* Returns: (transfer full) where libvirt keeps the variables here. */
static char *find_nvram(const HaNeeds *needs)
{
    char *other = g_file_test(needs->nvram, G_FILE_TEST_IS_REGULAR) ? NULL : other_nvram(needs);

    return other ? other : g_strdup(needs->nvram);
}

/* Returns: (transfer full) where libvirt looks for these. */
static char *place_nvram(const HaNeeds *needs, const char *bytes, gsize len)
{
    gboolean qcow2 = len > strlen(QCOW2_MAGIC) && memcmp(bytes, QCOW2_MAGIC, strlen(QCOW2_MAGIC)) == 0;
    char *other = qcow2 ? other_nvram(needs) : NULL;

    return other ? other : g_strdup(needs->nvram);
}

/* Returns: (transfer full) File*, those that are there; ascending by name. */
static GPtrArray *files_of(const HaNeeds *needs)
{
    GPtrArray *files = g_ptr_array_new_with_free_func(file_free);

    g_autofree char *nvram = needs->nvram ? find_nvram(needs) : NULL;

    if (nvram && g_file_test(nvram, G_FILE_TEST_IS_REGULAR))
        add_file(files, g_strdup(NVRAM), g_strdup(nvram));
    if (needs->tpm)
        add_tpm(files, needs->tpm);
    return files;
}

char *io_firmware_stamp(const HaNeeds *needs, gint64 *ret_changed_ms)
{
    g_autoptr(GPtrArray) files = files_of(needs);
    GString *stamp = g_string_new(NULL);

    *ret_changed_ms = 0;
    for (guint i = 0; i < files->len; i++) {
        const File *file = files->pdata[i];
        struct stat st;

        if (stat(file->path, &st) < 0)
            continue;
        g_string_append_printf(stamp, "%s %lld %lld.%09ld %llu\n", file->name, (long long)st.st_size,
            (long long)st.st_mtim.tv_sec, st.st_mtim.tv_nsec, (unsigned long long)st.st_ino);
        *ret_changed_ms = MAX(*ret_changed_ms, (gint64)st.st_mtim.tv_sec * 1000 + (gint64)st.st_mtim.tv_nsec / 1000000);
    }
    return g_string_free(stamp, FALSE);
}

/* ---- packing ---- */

static GBytes *convert(GConverter *converter, GBytes *bytes, gsize max, GError **error)
{
    g_autoptr(GInputStream) plain = g_memory_input_stream_new_from_bytes(bytes);
    g_autoptr(GInputStream) stream = g_converter_input_stream_new(plain, converter);
    g_autoptr(GByteArray) result = g_byte_array_new();
    guint8 part[16384];
    gssize n;

    while ((n = g_input_stream_read(stream, part, sizeof part, NULL, error)) > 0 && result->len <= max)
        g_byte_array_append(result, part, (guint)n);
    if (n < 0)
        return NULL;
    if (result->len > max) {
        g_set_error(error, IO_FIRMWARE_ERROR, IO_FIRMWARE_ERROR_SIZE,
            "the UEFI variables and TPM state exceed %" G_GSIZE_FORMAT
            " bytes after compression, and are not replicated to other hosts; keep them on shared storage",
            max);
        return NULL;
    }
    return g_byte_array_free_to_bytes(g_steal_pointer(&result));
}

static gboolean read_file(const char *path, char **ret_bytes, gsize *ret_len, GError **error)
{
    g_autoptr(GError) reason = NULL;
    struct stat st;

    if (stat(path, &st) == 0 && st.st_size > (off_t)IO_FIRMWARE_FILE_MAX) {
        g_set_error(error, IO_FIRMWARE_ERROR, IO_FIRMWARE_ERROR_SIZE,
            "%s is larger than %u bytes and is not replicated to other hosts; keep it on shared storage", path,
            IO_FIRMWARE_FILE_MAX);
        return FALSE;
    }
    if (g_file_get_contents(path, ret_bytes, ret_len, &reason))
        return TRUE;
    g_set_error(error, IO_FIRMWARE_ERROR, IO_FIRMWARE_ERROR_IO, "%s", reason->message);
    return FALSE;
}

static GVariant *read_files(const GPtrArray *files, GError **error)
{
    g_auto(GVariantBuilder) builder = G_VARIANT_BUILDER_INIT(FILES_TYPE);

    for (guint i = 0; i < files->len; i++) {
        const File *file = files->pdata[i];
        char *bytes = NULL;
        gsize len = 0;

        if (!read_file(file->path, &bytes, &len, error))
            return NULL;
        GVariant *content = g_variant_new_from_data(G_VARIANT_TYPE_BYTESTRING, bytes, len, TRUE, g_free, bytes);
        g_variant_builder_add(&builder, "(s@ay)", file->name, content);
    }
    return g_variant_ref_sink(g_variant_builder_end(&builder));
}

GBytes *io_firmware_pack_files(GVariant *files, char **ret_hash, GError **error)
{
    g_autoptr(GConverter) zip = G_CONVERTER(g_zlib_compressor_new(G_ZLIB_COMPRESSOR_FORMAT_ZLIB, 6));
    g_autoptr(GBytes) plain = g_variant_get_data_as_bytes(files);
    GBytes *packed = convert(zip, plain, HA_FIRMWARE_BYTES_MAX, error);

    if (packed)
        *ret_hash = g_compute_checksum_for_bytes(G_CHECKSUM_SHA256, plain);
    return packed;
}

GBytes *io_firmware_pack(const HaNeeds *needs, char **ret_hash, GError **error)
{
    g_autoptr(GPtrArray) files = files_of(needs);
    g_autoptr(GVariant) all = files->len ? read_files(files, error) : NULL;

    return all ? io_firmware_pack_files(all, ret_hash, error) : NULL;
}

/* ---- unpacking ---- */

/* libvirt hands the file to QEMU or swtpm when it starts them; where it was told not to, the owner is the old one's. */
static gboolean own(const char *fresh, const char *path)
{
    g_autofree char *dir = g_path_get_dirname(path);
    struct stat st;

    return (stat(path, &st) == 0 || stat(dir, &st) == 0) && lchown(fresh, st.st_uid, st.st_gid) == 0;
}

/* A rename that a power cut takes back would be an older copy. */
static void sync_directory(const char *path)
{
    g_autofree char *dir = g_path_get_dirname(path);
    int fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

    if (fd < 0)
        return;
    (void)fsync(fd);
    close(fd);
}

/* The file gets its owner before it gets its name. */
static gboolean replace_file(const char *path, const char *bytes, gsize len, GError **error)
{
    g_autofree char *fresh = g_strconcat(path, ".hactl", NULL);
    g_autoptr(GError) reason = NULL;

    (void)g_unlink(fresh);
    if (!g_file_set_contents_full(
            fresh, bytes, (gssize)len, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0600, &reason)) {
        g_set_error(error, IO_FIRMWARE_ERROR, IO_FIRMWARE_ERROR_IO,
            "%s; %s must be on a writable filesystem with free space", reason->message, path);
        return FALSE;
    }
    if (own(fresh, path) && g_rename(fresh, path) == 0) {
        sync_directory(path);
        return TRUE;
    }
    fail(error, "writing", path);
    (void)g_unlink(fresh);
    return FALSE;
}

/* Should the cluster have been wrong about which one is the newest, the other is still there. */
static gboolean set_aside(const char *path, GError **error)
{
    g_autofree char *aside = g_strconcat(path, ".replaced", NULL), *bytes = NULL;
    gsize len = 0;

    (void)g_unlink(aside);
    if (link(path, aside) == 0 || errno == ENOENT)
        return TRUE;
    /* Not every file system has hard links. */
    return g_file_get_contents(path, &bytes, &len, error) && replace_file(aside, bytes, len, error);
}

/* Two plain names below the TPM's directory, and nothing that leaves it. */
static gboolean is_tpm_file(const char *name)
{
    g_auto(GStrv) parts = g_strsplit(name, "/", -1);

    return g_strv_length(parts) == 2 && *parts[0] && *parts[0] != '.' && *parts[1] != '.' &&
           g_str_has_suffix(parts[1], TPM_FILE);
}

/* The directories as libvirt makes them: everybody may pass through the upper one, and the lower one is swtpm's. */
static gboolean make_directories(const char *path, GError **error)
{
    g_autofree char *version = g_path_get_dirname(path);
    g_autofree char *vm = g_path_get_dirname(version);

    return (g_mkdir_with_parents(vm, 0711) == 0 || fail(error, "creating", vm)) &&
           (g_mkdir_with_parents(version, 0700) == 0 || fail(error, "creating", version));
}

static gboolean put_file(const HaNeeds *needs, const char *name, const char *bytes, gsize len, GError **error)
{
    if (strcmp(name, NVRAM) == 0) {
        g_autofree char *nvram = needs->nvram ? place_nvram(needs, bytes, len) : NULL;
        g_autofree char *dir = nvram ? g_path_get_dirname(nvram) : NULL;

        if (dir == NULL)
            return TRUE; /* the definition was changed: it has no such thing any more */
        return (g_mkdir_with_parents(dir, 0755) == 0 || fail(error, "creating", dir)) && set_aside(nvram, error) &&
               replace_file(nvram, bytes, len, error);
    }
    if (needs->tpm == NULL || !g_str_has_prefix(name, TPM) || !is_tpm_file(name + strlen(TPM)))
        return TRUE;
    g_autofree char *path = g_build_filename(needs->tpm, name + strlen(TPM), NULL);
    return make_directories(path, error) && set_aside(path, error) && replace_file(path, bytes, len, error);
}

static gboolean fail_damaged(const char *uuid, GError **error)
{
    g_set_error(error, IO_FIRMWARE_ERROR, IO_FIRMWARE_ERROR_DAMAGED,
        "the copy of the UEFI variables and TPM state of VM %s is damaged", uuid);
    return FALSE;
}

GVariant *io_firmware_files(const HaFirmware *firmware, GError **error)
{
    g_autoptr(GConverter) unzip = G_CONVERTER(g_zlib_decompressor_new(G_ZLIB_COMPRESSOR_FORMAT_ZLIB));
    g_autoptr(GBytes) plain = convert(unzip, firmware->content, 2 * IO_FIRMWARE_FILE_MAX, error);
    g_autofree char *hash = plain ? g_compute_checksum_for_bytes(G_CHECKSUM_SHA256, plain) : NULL;

    if (plain == NULL)
        return NULL;
    if (g_strcmp0(hash, firmware->hash) != 0) {
        fail_damaged(firmware->uuid, error);
        return NULL;
    }
    return g_variant_ref_sink(g_variant_new_from_bytes(FILES_TYPE, plain, FALSE));
}

gboolean io_firmware_unpack(const HaNeeds *needs, const HaFirmware *firmware, GError **error)
{
    g_autoptr(GVariant) files = io_firmware_files(firmware, error);
    gboolean ok = files != NULL;

    for (gsize i = 0; ok && i < g_variant_n_children(files); i++) {
        g_autoptr(GVariant) file = g_variant_get_child_value(files, i);
        g_autoptr(GVariant) content = g_variant_get_child_value(file, 1);
        const char *name = NULL;
        gsize len = 0;

        g_variant_get_child(file, 0, "&s", &name);
        const char *bytes = g_variant_get_fixed_array(content, &len, 1);
        ok = put_file(needs, name, bytes, len, error);
    }
    return ok;
}

/* ---- copies ---- */

static char *sum_of(const char *version, const char *node, const char *hash)
{
    g_autofree char *text = g_strjoin("\n", version, node, hash, NULL);

    return g_compute_checksum_for_string(G_CHECKSUM_SHA256, text, -1);
}

HaFirmware *io_firmware_read(const char *dir, const char *uuid, GError **error)
{
    g_autofree char *path = ha_firmware_uuid_check(uuid) ? g_build_filename(dir, uuid, NULL) : NULL;
    g_autofree char *text = NULL;
    gsize len = 0;

    if (path == NULL || !g_file_test(path, G_FILE_TEST_EXISTS))
        return NULL;
    if (!read_file(path, &text, &len, error))
        return NULL;
    g_autoptr(GVariant) copy = g_variant_ref_sink(g_variant_new_from_data(COPY_TYPE, text, len, FALSE, NULL, NULL));
    g_autoptr(GVariant) packed = g_variant_get_child_value(copy, 4);
    const char *version = NULL, *node = NULL, *hash = NULL, *sum = NULL;
    gsize packed_len = 0;
    g_variant_get_child(copy, 0, "&s", &version);
    g_variant_get_child(copy, 1, "&s", &node);
    g_variant_get_child(copy, 2, "&s", &hash);
    g_variant_get_child(copy, 3, "&s", &sum);
    g_autofree char *right = sum_of(version, node, hash);
    if (strcmp(sum, right) != 0) {
        fail_damaged(uuid, error);
        return NULL;
    }
    const void *bytes = g_variant_get_fixed_array(packed, &packed_len, 1);
    g_autoptr(GBytes) content = g_bytes_new(bytes, packed_len);
    g_autoptr(HaFirmware) firmware = ha_firmware_new(uuid, g_ascii_strtoull(version, NULL, 10), node, hash, content);
    g_autoptr(GVariant) files = io_firmware_files(firmware, error);
    return files ? g_steal_pointer(&firmware) : NULL;
}

gboolean io_firmware_write(const char *dir, const HaFirmware *firmware, GError **error)
{
    g_autofree char *path = g_build_filename(dir, firmware->uuid, NULL);
    g_autofree char *version = g_strdup_printf("%" G_GUINT64_FORMAT, firmware->version);
    g_autofree char *sum = sum_of(version, firmware->node, firmware->hash);
    g_autoptr(GVariant) content =
        g_variant_ref_sink(g_variant_new_from_bytes(G_VARIANT_TYPE_BYTESTRING, firmware->content, TRUE));
    g_autoptr(GVariant) copy =
        g_variant_ref_sink(g_variant_new("(ssss@ay)", version, firmware->node, firmware->hash, sum, content));

    if (g_mkdir_with_parents(dir, 0700) < 0)
        return fail(error, "creating", dir);
    return replace_file(path, g_variant_get_data(copy), g_variant_get_size(copy), error);
}

gint64 io_firmware_referred_s(const char *dir, const char *uuid)
{
    g_autofree char *path = g_build_filename(dir, uuid, NULL);
    struct stat st;

    return stat(path, &st) == 0 ? st.st_mtime : 0;
}

gboolean io_firmware_touch(const char *dir, const char *uuid, GError **error)
{
    g_autofree char *path = g_build_filename(dir, uuid, NULL);

    return utimensat(AT_FDCWD, path, NULL, 0) == 0 || errno == ENOENT || fail(error, "updating the timestamp of", path);
}

gboolean io_firmware_remove(const char *dir, const char *uuid, GError **error)
{
    g_autofree char *path = g_build_filename(dir, uuid, NULL);

    return g_unlink(path) == 0 || errno == ENOENT || fail(error, "removing", path);
}

GPtrArray *io_firmware_list(const char *dir)
{
    GPtrArray *uuids = names_in(dir, "");

    for (guint i = uuids->len; i-- > 0;) {
        if (!ha_firmware_uuid_check(uuids->pdata[i]))
            g_ptr_array_remove_index(uuids, i);
    }
    return uuids;
}

/* ---- whether they are the newest ---- */

#define VOUCH_S 15 /* hactld looks every 2 s */

void io_firmware_vouch(const char *path, gboolean is)
{
    int fd = is ? open(path, O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600) : -1;

    if (!is)
        (void)g_unlink(path);
    if (fd < 0)
        return;
    (void)futimens(fd, NULL);
    close(fd);
}

gboolean io_firmware_is_vouched(const char *path)
{
    gint64 age_s;

    return io_age_s(path, &age_s) && ABS(age_s) <= VOUCH_S;
}
