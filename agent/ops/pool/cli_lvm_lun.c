/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_lvm_lun.h"

#include "agent/base/io_run.h"
#include "agent/core/settings/ha_lvm.h"
#include "agent/mount/io_device.h"
#include "agent/mount/io_device_below.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#define MIB (1u << 20)
#define FRONT_MIB 16u
#define ALIGNMENT 4096u
#define WIPE "choose another LUN, or if you are certain that its data is not needed, erase it with 'blkdiscard -fz %s'"

/* ---- its name ---- */

char *cli_lvm_lun_name(const char *root, const char *path)
{
    g_autofree char *kernel = io_device_kernel(path), *uuid = io_device_attribute(root, kernel, "dm/uuid");
    /* A multipath device's other names lead to a single path until the map has been set up. */
    if (uuid && g_str_has_prefix(uuid, "mpath-"))
        return g_strconcat("/dev/disk/by-id/dm-uuid-", uuid, NULL);
    return io_device_is_fleeting(path) ? io_device_lasting(path) : g_strdup(path);
}

/* ---- its place among the host's devices ---- */

/* Returns: (transfer full) the names in /sys/class/block/KERNEL/DIRECTORY. */
static GStrv list(const char *root, const char *kernel, const char *directory)
{
    g_autofree char *path = g_strconcat(root, "/sys/class/block/", kernel, "/", directory, NULL);
    g_autoptr(GDir) dir = g_dir_open(path, 0, NULL);
    g_autoptr(GStrvBuilder) names = g_strv_builder_new();
    for (const char *name = dir ? g_dir_read_name(dir) : NULL; name; name = g_dir_read_name(dir))
        g_strv_builder_add(names, name);
    return g_strv_builder_end(names);
}

static char *against_holder(const char *root, const char *holder, const char *pool)
{
    g_autofree char *uuid = io_device_attribute(root, holder, "dm/uuid"), *its_pool = NULL;
    g_autofree char *name = io_device_attribute(root, holder, "dm/name");
    g_autofree char *path = name ? g_strconcat("/dev/mapper/", name, NULL) : g_strconcat("/dev/", holder, NULL);
    if (uuid && g_str_has_prefix(uuid, "mpath-"))
        return g_strdup_printf(
            "the device is a single path of a multipath device; use /dev/disk/by-id/dm-uuid-%s", uuid);
    if (ha_lvm_parse(path, &its_pool, NULL) && g_str_equal(its_pool, pool))
        return NULL;
    return g_strdup_printf("the device is in use by %s; choose another LUN", path);
}

static char *against_partitions(const char *root, const char *kernel)
{
    g_auto(GStrv) names = list(root, kernel, "");
    for (char **name = names; *name; name++) {
        g_autofree char *number =
            g_str_has_prefix(*name, kernel) ? io_device_attribute(root, *name, "partition") : NULL;
        if (number)
            return g_strdup_printf("the device has the partition %s; choose a blank LUN", *name);
    }
    g_autofree char *number = io_device_attribute(root, kernel, "partition");
    g_autofree char *uuid = io_device_attribute(root, kernel, "dm/uuid");
    if (number || (uuid && (g_str_has_prefix(uuid, "part") || g_str_has_prefix(uuid, "LVM-"))))
        return g_strdup("the device is a partition or a logical volume; use a whole LUN");
    return NULL;
}

static char *against_twins(const char *root, const char *kernel)
{
    g_autofree char *wwid = io_device_attribute(root, kernel, "device/wwid");
    g_auto(GStrv) names = list(root, "", "");
    for (char **name = names; wwid && *wwid && *name; name++) {
        g_autofree char *other = io_device_attribute(root, *name, "device/wwid");
        if (!g_str_equal(*name, kernel) && g_strcmp0(other, wwid) == 0)
            return g_strdup_printf("the device is one of several paths to a LUN (%s and %s); set up multipath-tools, "
                                   "and use the multipath device",
                kernel, *name);
    }
    return NULL;
}

char *cli_lvm_lun_layout(const char *root, const char *kernel, const char *pool)
{
    g_auto(GStrv) holders = list(root, kernel, "holders");
    char *why = NULL;
    for (char **holder = holders; *holder && !why; holder++)
        why = against_holder(root, *holder, pool);
    if (!why)
        why = against_partitions(root, kernel);
    return why ? why : against_twins(root, kernel);
}

/* ---- its content ---- */

static char *against_signatures(const char *path)
{
    const char *const argv[] = {"wipefs", "--no-act", "--noheadings", "--output", "TYPE", path, NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, IO_RUN_QUICK_MS);
    if (run->error)
        return g_strdup_printf("the device cannot be examined: %s", run->error);
    if (*g_strstrip(run->out) == '\0')
        return NULL;
    return g_strdup_printf("the device holds data (%.*s); " WIPE, (int)strcspn(run->out, "\n"), run->out, path);
}

static char *against_bytes(int fd, off_t at, const char *path)
{
    guint8 *data = g_aligned_alloc(1, MIB, ALIGNMENT);
    gssize len = pread(fd, data, MIB, at);
    char *why = NULL;
    if (len != MIB)
        why = g_strdup_printf(
            "the device cannot be read: %s; check the connection to the storage", g_strerror(len < 0 ? errno : EIO));
    else if (data[0] != 0 || memcmp(data, data + 1, MIB - 1) != 0)
        why = g_strdup_printf("the device holds data of an unknown kind; " WIPE, path);
    g_aligned_free(data);
    return why;
}

static char *against_open(int fd, const char *path)
{
    struct flock lock = {.l_type = F_WRLCK, .l_whence = SEEK_SET}; /* QEMU locks what it has open */
    off_t size = lseek(fd, 0, SEEK_END);
    if (fcntl(fd, F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK)
        return g_strdup("the device is locked by a running VM or another program; choose another LUN");
    if (size < (off_t)CLI_LVM_LUN_BYTES_MIN)
        return g_strdup("the device is smaller than 64 MiB; choose a larger LUN");
    char *why = against_signatures(path);
    for (guint i = 0; i < FRONT_MIB && !why; i++)
        why = against_bytes(fd, (off_t)i * MIB, path);
    return why ? why : against_bytes(fd, (size - MIB) / ALIGNMENT * ALIGNMENT, path);
}

char *cli_lvm_lun_content(const char *path)
{
    /* Past the page cache, which knows nothing of other hosts' writes. */
    int fd = open(path, O_RDONLY | O_EXCL | O_DIRECT | O_CLOEXEC);
    if (fd < 0 && errno == EBUSY)
        return g_strdup("the device is mounted or otherwise in use; choose another LUN");
    if (fd < 0)
        return g_strdup_printf(
            "the device cannot be opened: %s; check the connection to the storage", g_strerror(errno));
    char *why = against_open(fd, path);
    close(fd);
    return why;
}
