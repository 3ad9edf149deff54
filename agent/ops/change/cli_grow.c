/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/change/cli_grow.h"

#include "agent/cli/cli_error.h"
#include "agent/cli/cli_format.h"

gboolean cli_grow_parse(const char *text, CliGrowSize *ret_size, GError **error)
{
    guint64 mib = 0;
    gboolean relative = *text == '+';
    if (!cli_parse_mib(text + relative, &mib, error))
        return FALSE;
    *ret_size = (CliGrowSize){mib << 20, relative};
    return TRUE;
}

gboolean cli_grow_target(CliGrowSize size, guint64 current, guint64 *ret_bytes, GError **error)
{
    if (size.relative || size.bytes >= current) {
        *ret_bytes = size.bytes + (size.relative ? current : 0);
        return TRUE;
    }
    g_autofree char *has = cli_format_mib(current >> 20);
    g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
        "the disk already has %s, and shrinking it would destroy data; give a larger size, or +SIZE for an increase",
        has);
    return FALSE;
}

/* Returns: static, nullable. */
static const char *obstacle(const DkDisk *disk, gboolean in_pool, gboolean running)
{
    if (!disk->own)
        return "is read-only, shared, transient or a CD-ROM; choose a disk that only this VM writes to";
    if (disk->path && (!disk->is_file || g_str_has_prefix(disk->path, "/dev/"))) {
        if (!g_str_equal(disk->format, "raw"))
            return "is a block device with an image format on it; enlarge the device with your storage's tools, then "
                   "the image with virsh blockresize";
        return in_pool ? NULL
                       : "is a block device outside hactl's pools; enlarge it with your storage's tools, rescan it on "
                         "every host, then tell the guest with virsh blockresize";
    }
    if (!running && (disk->encrypted || (!disk->path && !(in_pool && g_str_equal(disk->format, "raw")))))
        return "is encrypted or on a storage server, so only QEMU can grow it; start the VM, then try again";
    return NULL;
}

gboolean cli_grow_check(const DkDisk *disk, gboolean in_pool, gboolean running, GError **error)
{
    const char *why = obstacle(disk, in_pool, running);
    if (why)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s (%s) %s", disk->target, disk->name, why);
    return why == NULL;
}
