/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_block_words.h"

#include <string.h>

#include "agent/core/util/ha_remedy.h"
#include "agent/core/util/ha_vm_name.h"

static gboolean is_unmigratable(HaBlock block, const char *detail)
{
    return block == HA_BLOCK_HOST_DEVICE && ha_wording_unmigratable(detail);
}

/* Details that end in a remedy of their own, after a semicolon. */
static gboolean has_remedy(HaBlock block, const char *detail)
{
    if (block == HA_BLOCK_LOCAL_DISK) /* the image's path, or why it can't go along */
        return detail[0] != '/';
    return block == HA_BLOCK_NODE_STORAGE || block == HA_BLOCK_NODE_MOVE || block == HA_BLOCK_NODE_BANNED ||
           block == HA_BLOCK_NODE_BARRED || block == HA_BLOCK_UNKNOWN || block == HA_BLOCK_NOT_RUNNING ||
           block == HA_BLOCK_NODE_MAINTENANCE || block == HA_BLOCK_NONE || is_unmigratable(block, detail);
}

/* "run 'hactl undrain NODE'" */
static char *fill_in(const char *remedy, const char *vm, const char *node)
{
    g_autofree char *typed = vm ? ha_vm_name_typed(vm) : NULL;
    g_autoptr(GString) text = g_string_new(remedy);
    if (node)
        g_string_replace(text, "NODE", node, 0);
    if (typed)
        g_string_replace(text, "NAME", typed, 0);
    return g_strdup(text->str);
}

char *ha_block_words(HaBlock block, const char *detail, const char *vm, const char *node, char **ret_remedy)
{
    const char *usual = NULL, *text = ha_block_text(block, &usual);
    g_autofree char *cut = NULL;
    const char *own = detail && has_remedy(block, detail) ? ha_remedy_split(detail, HA_SPLIT_FIRST, &cut) : "";
    const char *what = cut ? cut : detail;
    vm = block == HA_BLOCK_NO_DEVICE ? NULL : vm; /* its NAME is that of a new fence device */
    *ret_remedy = *own ? g_strdup(own) : usual ? fill_in(usual, vm, node) : NULL;
    if (!what)
        return g_strdup(text);
    gboolean whole = block == HA_BLOCK_NONE || block == HA_BLOCK_UNKNOWN || is_unmigratable(block, detail);
    return whole ? g_strdup(what) : g_strdup_printf("%s: %s", text, what);
}

gboolean ha_block_words_without_restart(char *remedy)
{
    if (!ha_wording_advises_restart(remedy))
        return FALSE;
    remedy[strlen(remedy) - strlen(HA_BLOCK_OR_RESTART)] = '\0';
    return TRUE;
}

gboolean ha_block_restart_helps(HaBlock block)
{
    return block == HA_BLOCK_HOST_DEVICE || block == HA_BLOCK_NOT_RUNNING || block == HA_BLOCK_FAILED ||
           block == HA_BLOCK_SNAPSHOT || block == HA_BLOCK_ORDERED;
}
