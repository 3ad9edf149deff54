/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_lvm_group.h"

#include "agent/cli/cli_error.h"

#include <string.h>

#define GROUP_COLUMNS "vg_name,vg_uuid,vg_tags,vg_seqno,vg_extent_size,vg_size,vg_free"
#define ALL_COLUMNS GROUP_COLUMNS ",lv_name,lv_uuid,lv_size,seg_pe_ranges"

enum { VG_NAME, VG_UUID, VG_TAGS, VG_SEQNO, VG_EXTENT, VG_SIZE, VG_FREE, LV_NAME, LV_UUID, LV_SIZE, RANGES, N_COLUMNS };

static void volume_free(gpointer data)
{
    CliLvmVolume *volume = data;
    g_free(volume->name);
    g_free(volume->uuid);
    g_ptr_array_unref(volume->extents);
    g_free(volume);
}

void cli_lvm_group_free(CliLvmGroup *group)
{
    if (!group)
        return;
    g_free(group->name);
    g_free(group->uuid);
    g_free(group->cluster);
    g_ptr_array_unref(group->volumes);
    g_free(group);
}

static CliLvmVolume *find(const CliLvmGroup *group, const char *name)
{
    for (guint i = 0; i < group->volumes->len; i++) {
        CliLvmVolume *volume = group->volumes->pdata[i];
        if (g_str_equal(volume->name, name))
            return volume;
    }
    return NULL;
}

const CliLvmVolume *cli_lvm_group_find(const CliLvmGroup *group, const char *name)
{
    return find(group, name);
}

static gboolean number(const char *text, guint64 min, guint64 *ret_number)
{
    return g_ascii_string_to_unsigned(text, 10, min, G_MAXUINT64, ret_number, NULL);
}

static gboolean take_group(CliLvmGroup *group, char *const *cells)
{
    if (group->name)
        return g_str_equal(group->uuid, cells[VG_UUID]);
    g_auto(GStrv) tags = g_strsplit(cells[VG_TAGS], ",", -1);
    for (char **tag = tags; *tag && !group->cluster; tag++)
        if (g_str_has_prefix(*tag, CLI_LVM_CLUSTER_TAG))
            group->cluster = g_strdup(*tag + strlen(CLI_LVM_CLUSTER_TAG));
    group->name = g_strdup(cells[VG_NAME]);
    group->uuid = g_strdup(cells[VG_UUID]);
    return number(cells[VG_SEQNO], 1, &group->version) && number(cells[VG_EXTENT], 1, &group->extent_bytes) &&
           number(cells[VG_SIZE], 0, &group->size_bytes) && number(cells[VG_FREE], 0, &group->free_bytes);
}

static gboolean take_segment(CliLvmGroup *group, char *const *cells)
{
    CliLvmVolume *volume = find(group, cells[LV_NAME]);
    if (!volume) {
        volume = g_new(CliLvmVolume, 1);
        *volume = (CliLvmVolume){
            g_strdup(cells[LV_NAME]), g_strdup(cells[LV_UUID]), 0, g_ptr_array_new_with_free_func(g_free)};
        g_ptr_array_add(group->volumes, volume);
    }
    g_ptr_array_add(volume->extents, g_strdup(cells[RANGES]));
    return number(cells[LV_SIZE], 0, &volume->size_bytes);
}

CliLvmGroup *cli_lvm_group_parse(const char *report, GError **error)
{
    CliLvmGroup *group = g_new0(CliLvmGroup, 1);
    g_auto(GStrv) lines = g_strsplit(report, "\n", -1);
    group->volumes = g_ptr_array_new_with_free_func(volume_free);
    for (char **line = lines; *line; line++) {
        g_auto(GStrv) cells = g_strsplit(g_strstrip(*line), "|", -1);
        guint n = g_strv_length(cells);
        if (n == 0 || (n == LV_NAME && take_group(group, cells)) ||
            (n == N_COLUMNS && take_group(group, cells) && take_segment(group, cells)))
            continue;
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "LVM's report has the unexpected line \"%.200s\"; check the report and log settings in /etc/lvm/lvm.conf",
            *line);
        cli_lvm_group_free(group);
        return NULL;
    }
    return group;
}

static char *report(const char *pool, const char *device, const char *command, const char *columns, GError **error)
{
    const char *const words[] = {command, "--reportformat", "basic", "--noheadings", "--nosuffix", "--units", "b",
        "--separator", "|", "--options", columns, NULL};
    return io_lvm_run(NULL, pool, device, words, error);
}

CliLvmGroup *cli_lvm_group_read(const char *pool, const char *device, GError **error)
{
    g_autofree char *text = report(pool, device, "lvs", ALL_COLUMNS, error);
    if (text && *g_strstrip(text) == '\0') { /* a group without volumes has no line there */
        g_free(text);
        text = report(pool, device, "vgs", GROUP_COLUMNS, error);
    }
    return text ? cli_lvm_group_parse(text, error) : NULL;
}

guint64 cli_lvm_group_extents(const CliLvmGroup *group, guint64 bytes)
{
    return bytes / group->extent_bytes + (bytes % group->extent_bytes != 0);
}

char *cli_lvm_group_lacks(const CliLvmGroup *group, const char *pool, guint64 bytes)
{
    if (cli_lvm_group_extents(group, bytes) <= group->free_bytes / group->extent_bytes)
        return NULL;
    g_autofree char *needed = g_format_size_full(bytes, G_FORMAT_SIZE_IEC_UNITS);
    g_autofree char *available = g_format_size_full(group->free_bytes, G_FORMAT_SIZE_IEC_UNITS);
    return g_strdup_printf(
        "not enough free space in the pool %s: %s is needed, and %s is free; run 'hactl volume list' "
        "to find volumes that no VM uses, or choose a smaller size",
        pool, needed, available);
}

gboolean cli_lvm_group_covers(const CliLvmGroup *group, const IoLvmMapping *mapping)
{
    for (guint i = 0; i < group->volumes->len; i++) {
        const CliLvmVolume *volume = group->volumes->pdata[i];
        g_autoptr(GString) uuid = g_string_new(group->uuid);
        g_string_replace(g_string_append(uuid, volume->uuid), "-", "", 0);
        if (g_str_has_prefix(mapping->uuid, g_string_prepend(uuid, "LVM-")->str))
            return mapping->size_bytes <= volume->size_bytes;
    }
    return FALSE;
}
