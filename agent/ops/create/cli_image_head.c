/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/create/cli_image_head.h"

#include <string.h>

/* The UEFI specification, chapter 5. */
#define SECTOR_BYTES 512U
#define MBR_TABLE 446U
#define MBR_ENTRY_BYTES 16U
#define MBR_SIGNATURE 510U
#define MBR_PROTECTIVE 0xeeU
#define GPT_ENTRY_BYTES 128U

/* QEMU's block/vdi.c, block/vmdk.c and docs/interop/qcow2.rst. */
#define VDI_DATA_OFFSET 0x158U
#define VDI_BLOCK_BYTES 0x178U
#define VDI_BLOCKS_ALLOCATED 0x184U
#define VMDK_CAPACITY 12U
#define VMDK_DESCRIPTOR_END ((gsize)21 * SECTOR_BYTES)
#define QCOW_BACKING_FILE 8U
#define QCOW2_VERSION_LOW 7U
#define QCOW2_INCOMPATIBLE_LOW 79U
#define QCOW2_HAS_DATA_FILE 4U
#define PROBED_BYTES 2048U

static guint64 little_endian(const guint8 *at, guint bytes)
{
    guint64 value = 0;

    while (bytes-- > 0)
        value = value << 8U | at[bytes];
    return value;
}

static gboolean has(const guint8 *at, const char *magic)
{
    return memcmp(at, magic, strlen(magic)) == 0;
}

/* The backup table does not count: some images are cut off behind their last partition on purpose. */
static guint64 gpt_end(const guint8 *head, guint64 sector_bytes)
{
    const guint8 *header = head + sector_bytes;
    guint64 at = little_endian(header + 72, 4) * sector_bytes, end = 0;
    guint64 left = has(header, "EFI PART") ? little_endian(header + 80, 4) : 0;
    guint64 entry_bytes = MAX(little_endian(header + 84, 4), GPT_ENTRY_BYTES);

    for (; left > 0 && at + GPT_ENTRY_BYTES <= CLI_IMAGE_HEAD_BYTES; left--, at += entry_bytes)
        if (little_endian(head + at, 8) != 0)
            end = MAX(end, (little_endian(head + at + 40, 6) + 1) * sector_bytes);
    return end;
}

static guint64 partitions_end(const guint8 *head)
{
    guint64 end = 0;

    for (guint at = MBR_TABLE; has(head + MBR_SIGNATURE, "\125\252") && at < MBR_SIGNATURE; at += MBR_ENTRY_BYTES) {
        const guint8 *entry = head + at;
        if (entry[0] & 0x7fU) /* a filesystem's boot sector has code here */
            return 0;
        if (entry[4] == MBR_PROTECTIVE)
            return MAX(gpt_end(head, SECTOR_BYTES), gpt_end(head, 4096));
        if (entry[4] != 0)
            end = MAX(end, (little_endian(entry + 8, 4) + little_endian(entry + 12, 4)) * SECTOR_BYTES);
    }
    return end;
}

guint64 cli_image_head_length(const guint8 *head, const char *format)
{
    if (g_str_equal(format, "vdi"))
        return little_endian(head + VDI_DATA_OFFSET, 4) +
               little_endian(head + VDI_BLOCKS_ALLOCATED, 4) * little_endian(head + VDI_BLOCK_BYTES, 4);
    return g_str_equal(format, "raw") ? partitions_end(head) : 0;
}

/* A sparse VMDK without a capacity only carries a descriptor, which otherwise is a text file. */
gboolean cli_image_head_names_files(const guint8 *head)
{
    static const char parent[] = "parentFileNameHint", version[] = "version=";

    if (has(head, "QFI\373"))
        return little_endian(head + QCOW_BACKING_FILE, 8) != 0 ||
               (head[QCOW2_VERSION_LOW] >= 3 && (head[QCOW2_INCOMPATIBLE_LOW] & QCOW2_HAS_DATA_FILE));
    if (has(head, "KDMV"))
        return little_endian(head + VMDK_CAPACITY, 8) == 0 || memmem(head, VMDK_DESCRIPTOR_END, parent, strlen(parent));
    return has(head, "COWD") || has(head, "QED") || (*head && memmem(head, PROBED_BYTES, version, strlen(version)));
}
