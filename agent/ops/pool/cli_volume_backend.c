/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_volume_backend.h"

#define STEM_MAX 160

void cli_volume_list_add(CliVolumeList *list, char *path, guint64 size_bytes, GStrv active_on)
{
    CliVolumeEntry *entry = g_new(CliVolumeEntry, 1);
    *entry = (CliVolumeEntry){path, size_bytes, active_on};
    g_ptr_array_add(list->entries, entry);
}

char *cli_volume_stem(const char *vm, const char *label)
{
    char *stem = g_strdup_printf("%.*s-%s", STEM_MAX, vm, label);
    g_strcanon(stem, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "._-", '_');
    if (!g_ascii_isalnum(*stem))
        *stem = '_';
    return stem;
}
