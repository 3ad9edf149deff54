/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/v2v/cli_v2v_source.h"

#include "agent/cli/cli_error.h"
#include "agent/ops/v2v/cli_v2v_disk.h"
#include "agent/ops/v2v/cli_v2v_tar.h"

#include <errno.h>
#include <fcntl.h>
#include <json-glib/json-glib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define DESCRIPTION_BYTES_MAX (8U << 20)
#define DISK_BYTES_MAX (1ULL << 50)
#define BARE_DISK_MEM_MIB 2048U /* what virt-v2v gives a guest that has no description */

typedef struct {
    char *path, *dir, *stem; /* "/a/erp.ova", "/a", "erp" */
    const char *suffix;      /* in lower case */
    int fd;
    guint64 bytes;
} File;

void cli_v2v_source_free(CliV2vSource *source)
{
    g_free(source->input);
    g_free(source->format);
    g_clear_pointer(&source->guest, cli_v2v_guest_free);
    g_free(source);
}

G_GNUC_PRINTF(2, 3) static gboolean refuse(GError **error, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_propagate_error(error, g_error_new_valist(CLI_ERROR, CLI_EXIT_REFUSED, format, args));
    va_end(args);
    return FALSE;
}

/* ---- disks ---- */

static gboolean measure_beside(const File *file, CliV2vDisk *disk, gboolean exported, GError **error)
{
    g_autofree char *path = g_build_filename(*disk->file == '/' ? "/" : file->dir, disk->file, NULL);
    struct stat status;
    if (stat(path, &status) != 0)
        return refuse(error, "cannot find the disk %s: %s; copy it there", path, g_strerror(errno));
    if (!cli_v2v_disk_is_within(file->dir, path))
        return refuse(error,
            "the disk %s is not one of the files in the VM's directory; if you trust it, move it there, and correct "
            "its name in the %s file",
            disk->file, file->suffix);
    return cli_v2v_disk_examine(disk, &(CliV2vDiskAt){path, 0, (guint64)status.st_size, path, exported}, NULL, error);
}

/* ---- OVA ---- */

static char *address_in_tar(const File *file, const CliV2vMember *member)
{
    g_autoptr(JsonNode) name = json_node_init_string(json_node_alloc(), file->path);
    g_autofree char *quoted = json_to_string(name, FALSE);
    guint64 bytes = (member->bytes + CLI_V2V_TAR_BLOCK - 1) / CLI_V2V_TAR_BLOCK * CLI_V2V_TAR_BLOCK;
    return g_strdup_printf("json:{\"file\":{\"driver\":\"raw\",\"offset\":%" G_GUINT64_FORMAT
                           ",\"size\":%" G_GUINT64_FORMAT ",\"file\":{\"driver\":\"file\",\"filename\":%s}}}",
        member->offset, bytes, quoted);
}

static const CliV2vMember *find_member(const GPtrArray *members, const char *path, const char *suffix)
{
    g_autofree char *name = g_strconcat(path + 1, suffix, NULL);
    for (guint i = 0; i < members->len; i++)
        if (g_str_equal(((const CliV2vMember *)members->pdata[i])->name, name))
            return members->pdata[i];
    return NULL;
}

/* A disk may come in numbered chunks, of which virt-v2v would convert only the last. */
static gboolean measure_member(
    const File *file, const GPtrArray *members, const char *dir, CliV2vDisk *disk, GError **error)
{
    g_autofree char *path = g_canonicalize_filename(disk->file, dir);
    const CliV2vMember *member = find_member(members, path, "");
    if (!member && find_member(members, path, ".000000001"))
        return refuse(error,
            "the disk %s is split into chunks, which virt-v2v cannot read; export the VM without chunks", disk->file);
    member = member ? member : find_member(members, path, ".000000000");
    if (!member)
        return refuse(error, "the OVA is incomplete: it lacks the disk %s; copy or export it again", disk->file);
    g_autofree char *address = address_in_tar(file, member);
    return cli_v2v_disk_examine(
        disk, &(CliV2vDiskAt){file->path, member->offset, member->bytes, address, TRUE}, NULL, error);
}

static const CliV2vMember *find_descriptor(const GPtrArray *members)
{
    for (guint i = 0; i < members->len; i++) {
        const CliV2vMember *member = members->pdata[i];
        g_autofree char *base = g_path_get_basename(member->name);
        if (g_str_has_suffix(base, ".ovf") && !g_str_has_prefix(base, "._") && member->bytes <= DESCRIPTION_BYTES_MAX)
            return member;
    }
    return NULL;
}

/* hactl would examine the first of two such files, and virt-v2v unpack the last. */
static gboolean check_unique(const GPtrArray *members, GError **error)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < members->len; i++) {
        const CliV2vMember *member = members->pdata[i];
        if (!g_hash_table_add(seen, member->name))
            return refuse(error, "the archive contains %s twice; export the VM again", member->name);
    }
    return TRUE;
}

static gboolean read_ova(const File *file, CliV2vSource *source, GError **error)
{
    g_autoptr(GPtrArray) members = cli_v2v_tar_list(file->fd, file->bytes, error);
    if (!members || !check_unique(members, error))
        return FALSE;
    const CliV2vMember *descriptor = find_descriptor(members);
    if (!descriptor)
        return refuse(error, "the archive contains no .ovf file, so it is not an OVA; export the VM again");
    g_autoptr(GBytes) text = cli_v2v_tar_read(file->fd, descriptor, error);
    g_autofree char *inside = g_canonicalize_filename(descriptor->name, "/"), *dir = g_path_get_dirname(inside);
    source->guest = text ? cli_v2v_guest_of_ovf(text, error) : NULL;
    for (guint i = 0; source->guest && i < source->guest->disks->len; i++) {
        CliV2vDisk *disk = source->guest->disks->pdata[i];
        if (!measure_member(file, members, dir, disk, error))
            return FALSE;
        if (disk->gzipped) /* virt-v2v then unpacks the whole archive */
            source->unpacked_bytes = file->bytes;
    }
    return source->guest != NULL;
}

/* ---- a description with its disks next to it ---- */

static gboolean read_described(const File *file, CliV2vSource *source, gboolean ovf, GError **error)
{
    if (file->bytes > DESCRIPTION_BYTES_MAX)
        return refuse(error, "the file is too large to be a %s file; check its name", file->suffix);
    g_autoptr(GBytes) text = cli_v2v_tar_read(file->fd, &(CliV2vMember){.bytes = file->bytes}, error);
    if (text)
        source->guest = ovf ? cli_v2v_guest_of_ovf(text, error) : cli_v2v_guest_of_vmx(text, error);
    for (guint i = 0; source->guest && i < source->guest->disks->len; i++)
        if (!measure_beside(file, source->guest->disks->pdata[i], ovf, error))
            return FALSE;
    return source->guest != NULL;
}

static gboolean read_ovf(const File *file, CliV2vSource *source, GError **error)
{
    if (!g_str_has_suffix(file->path, ".ovf"))
        return refuse(error, "virt-v2v finds the file only by the suffix .ovf in lower case; rename it");
    g_free(source->input);
    source->input = g_strdup(file->dir); /* virt-v2v takes an unpacked OVA as a directory */
    return read_described(file, source, TRUE, error);
}

static gboolean read_vmx(const File *file, CliV2vSource *source, GError **error)
{
    g_autofree char *lock = g_strconcat(file->path, ".lck", NULL);
    if (g_file_test(lock, G_FILE_TEST_EXISTS))
        return refuse(error,
            "VMware has locked the VM, so it may be running; shut it down, or remove %s if it is certainly off", lock);
    return read_described(file, source, FALSE, error);
}

/* ---- a disk alone ---- */

/* Hyper-V and VMware write to such a file from a snapshot on. Returns: (transfer full) nullable. */
static char *find_snapshot(const File *file)
{
    g_autoptr(GDir) dir = g_dir_open(file->dir, 0, NULL);
    gsize len = strlen(file->stem);
    if (g_str_has_suffix(file->stem, "-flat"))
        len -= strlen("-flat");
    for (const char *name; dir && (name = g_dir_read_name(dir));)
        if (strncmp(name, file->stem, len) == 0 && g_regex_match_simple("^(_[0-9a-f-]{36}\\.avhdx?|-[0-9]{6}\\.vmdk)$",
                                                       name + len, G_REGEX_RAW | G_REGEX_CASELESS, 0))
            return g_strdup(name);
    return NULL;
}

static gboolean read_disk(const File *file, CliV2vSource *source, GError **error)
{
    g_autofree char *snapshot = find_snapshot(file), *base = g_path_get_basename(file->path);
    if (snapshot)
        return refuse(error,
            "the disk has the snapshot %s, so it lacks the guest's latest data; delete the VM's snapshots or "
            "checkpoints "
            "on the original hypervisor, and copy the disk again",
            snapshot);
    source->guest = cli_v2v_guest_new();
    source->guest->mem_mib = BARE_DISK_MEM_MIB;
    cli_v2v_guest_add_nic(source->guest, "default", NULL);
    const CliV2vDiskAt at = {file->path, 0, file->bytes, file->path, FALSE};
    return cli_v2v_disk_examine(cli_v2v_guest_add_disk(source->guest, base), &at, &source->format, error);
}

/* ---- any of them ---- */

static const struct {
    const char *suffix, *mode;
    gboolean (*read)(const File *file, CliV2vSource *source, GError **error);
} kinds[] = {{".ova", "ova", read_ova}, {".ovf", "ova", read_ovf}, {".vmx", "vmx", read_vmx},
    {".vmdk", "disk", read_disk}, {".vhdx", "disk", read_disk}, {".vhd", "disk", read_disk},
    {".vdi", "disk", read_disk}, {".qcow2", "disk", read_disk}, {".raw", "disk", read_disk},
    {".img", "disk", read_disk}};

static void file_clear(File *file)
{
    g_free(file->path);
    g_free(file->dir);
    g_free(file->stem);
    if (file->fd >= 0)
        close(file->fd);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(File, file_clear)

static gboolean file_open(File *file, const char *path, GError **error)
{
    struct stat status;
    g_autofree char *here = g_get_current_dir(), *base = g_path_get_basename(path);
    file->fd = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK);
    if (file->fd < 0 || fstat(file->fd, &status) != 0) {
        g_set_error(error, CLI_ERROR, errno == EACCES ? CLI_EXIT_PERMISSION : CLI_EXIT_FAILED,
            "%s; specify a file on this host", g_strerror(errno));
        return FALSE;
    }
    if (!S_ISREG(status.st_mode))
        return refuse(error, "this is not a regular file; specify the VM's .ova, .ovf or .vmx file, or its disk image");
    if (status.st_size == 0)
        return refuse(error, "the file is empty; copy or export it again");
    file->bytes = (guint64)status.st_size;
    file->path = g_path_is_absolute(path) ? g_strdup(path) : g_build_filename(here, path, NULL);
    file->dir = g_path_get_dirname(file->path);
    file->stem = strrchr(base, '.') ? g_strndup(base, (gsize)(strrchr(base, '.') - base)) : g_strdup(base);
    return g_utf8_validate(file->path, -1, NULL) || refuse(error, "its path is not valid UTF-8; rename it");
}

static gboolean sum_up(const File *file, CliV2vSource *source, GError **error)
{
    CliV2vGuest *guest = source->guest;
    if (guest->disks->len == 0)
        return refuse(error, "the VM has no disk to convert; export it with its disks");
    for (guint i = 0; i < guest->disks->len; i++) {
        const CliV2vDisk *disk = guest->disks->pdata[i];
        if (disk->size_bytes == 0 || MAX(disk->size_bytes, disk->data_bytes) > DISK_BYTES_MAX)
            return refuse(error, "the disk %s has no valid size; copy or export it again", disk->file);
        source->size_bytes += disk->size_bytes;
        source->data_bytes += disk->data_bytes;
        source->unpacked_bytes += disk->gzipped ? disk->data_bytes : 0;
    }
    if (!guest->name)
        guest->name = g_strdup(file->stem);
    return TRUE;
}

CliV2vSource *cli_v2v_source_read(const char *path, GError **error)
{
    g_auto(File) file = {.fd = -1};
    if (!file_open(&file, path, error))
        return NULL;
    g_autofree char *lower = g_ascii_strdown(path, -1);
    for (gsize i = 0; i < G_N_ELEMENTS(kinds); i++) {
        if (!g_str_has_suffix(lower, kinds[i].suffix))
            continue;
        g_autoptr(CliV2vSource) source = g_new0(CliV2vSource, 1);
        file.suffix = kinds[i].suffix;
        source->mode = kinds[i].mode;
        source->input = g_strdup(file.path);
        return kinds[i].read(&file, source, error) && sum_up(&file, source, error) ? g_steal_pointer(&source) : NULL;
    }
    refuse(error,
        "the file's suffix is not known; specify an .ova, .ovf or .vmx file, or a disk image (.vmdk, .vhdx, .vhd, "
        ".vdi, .qcow2, .raw or .img), or use 'hactl vm add --xml FILE' for libvirt XML");
    return NULL;
}
