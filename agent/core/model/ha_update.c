/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_update.h"

#include <string.h>

static const char *const reboots[HA_UPDATE_REBOOTS] = {"if-needed", "always", "never"};
static const char *const steps[HA_UPDATE_STEPS] = {"drain", "install", "reboot", "back", "return"};

HaUpdate *ha_update_new(void)
{
    HaUpdate *update = g_new0(HaUpdate, 1);
    update->left = g_ptr_array_new_with_free_func(g_free);
    return update;
}

void ha_update_free(HaUpdate *update)
{
    if (!update)
        return;
    ha_update_clear_node(update);
    g_ptr_array_unref(update->left);
    g_free(update->by);
    g_free(update->command);
    g_free(update->halted);
    g_free(update);
}

void ha_update_clear_node(HaUpdate *update)
{
    g_clear_pointer(&update->node, g_free);
    g_clear_pointer(&update->before, g_free);
    update->step = HA_UPDATE_DRAIN;
    update->since_s = update->host_s = update->booted_s = 0;
    update->drained = FALSE;
}

gboolean ha_update_has_options(const HaUpdate *wanted)
{
    return wanted->left->len || wanted->reboot != HA_UPDATE_REBOOT_IF_NEEDED || wanted->fencing || wanted->in_window ||
           wanted->command;
}

HaUpdate *ha_update_copy(const HaUpdate *update)
{
    g_autofree char *text = update ? ha_update_format(update) : NULL;
    return ha_update_parse(text);
}

const char *ha_update_reboot_word(HaUpdateReboot reboot)
{
    g_assert(reboot < HA_UPDATE_REBOOTS);
    return reboots[reboot];
}

static gboolean find(const char *const *words, guint n, const char *word, guint *ret_index)
{
    for (guint i = 0; i < n; i++)
        if (g_strcmp0(word, words[i]) == 0) {
            *ret_index = i;
            return TRUE;
        }
    return FALSE;
}

gboolean ha_update_reboot_read(const char *word, HaUpdateReboot *ret_reboot)
{
    guint index;
    if (!find(reboots, HA_UPDATE_REBOOTS, word, &index))
        return FALSE;
    *ret_reboot = (HaUpdateReboot)index;
    return TRUE;
}

const char *ha_update_step_text(HaUpdateStep step)
{
    static const char *const texts[HA_UPDATE_STEPS] = {
        "draining", "installing updates", "rebooting", "rejoining the cluster", "migrating its VMs back"};
    g_assert(step < HA_UPDATE_STEPS);
    return texts[step];
}

/* ---- the property: "run id=... by=... left=node2,node3 ..." ---- */

static void put_number(GString *text, const char *key, gint64 number)
{
    if (number)
        g_string_append_printf(text, " %s=%" G_GINT64_FORMAT, key, number);
}

static void put_text(GString *text, const char *key, const char *value)
{
    if (!value || !*value)
        return;
    g_autofree char *escaped = g_uri_escape_string(value, ",@/:", TRUE);
    g_string_append_printf(text, " %s=%s", key, escaped);
}

static void put_left(GString *text, const GPtrArray *left)
{
    for (guint i = 0; i < left->len; i++)
        g_string_append_printf(text, "%s%s", i ? "," : " left=", (const char *)left->pdata[i]);
}

char *ha_update_format(const HaUpdate *update)
{
    GString *text = g_string_new("run");
    put_number(text, "id", update->id);
    put_text(text, "by", update->by);
    put_left(text, update->left);
    put_text(text, "reboot", reboots[update->reboot]);
    put_number(text, "fencing", update->fencing);
    put_number(text, "window", update->in_window);
    put_number(text, "suspend", update->suspends_rules);
    put_text(text, "command", update->command);
    put_number(text, "stopping", update->stopping);
    put_text(text, "halted", update->halted);
    put_number(text, "took", update->took_s);
    put_number(text, "done", update->done);
    if (update->node) {
        put_text(text, "node", update->node);
        put_text(text, "step", steps[update->step]);
        put_number(text, "since", update->since_s);
        put_number(text, "host", update->host_s);
        put_number(text, "booted", update->booted_s);
        put_number(text, "drained", update->drained);
        put_text(text, "before", update->before);
    }
    return g_string_free(text, FALSE);
}

static const char *value_of(char *const *words, const char *key)
{
    gsize len = strlen(key);
    for (; *words; words++)
        if (strncmp(*words, key, len) == 0 && (*words)[len] == '=')
            return *words + len + 1;
    return NULL;
}

static gint64 take_number(char *const *words, const char *key)
{
    const char *value = value_of(words, key);
    gint64 number = 0;
    return value && g_ascii_string_to_signed(value, 10, 0, G_MAXINT64, &number, NULL) ? number : 0;
}

static char *take_text(char *const *words, const char *key)
{
    return g_uri_unescape_string(value_of(words, key), NULL);
}

static guint take_word(char *const *words, const char *key, const char *const *known, guint n)
{
    guint index = 0;
    find(known, n, value_of(words, key), &index);
    return index;
}

static void take_left(char *const *words, GPtrArray *left)
{
    const char *value = value_of(words, "left");
    g_auto(GStrv) names = g_strsplit(value ? value : "", ",", -1);
    for (guint i = 0; names[i]; i++)
        if (*names[i])
            g_ptr_array_add(left, g_strdup(names[i]));
}

HaUpdate *ha_update_parse(const char *text)
{
    g_auto(GStrv) words = g_strsplit(text ? text : "", " ", -1);
    if (g_strcmp0(words[0], "run") != 0)
        return NULL;
    HaUpdate *update = ha_update_new();
    update->id = take_number(words, "id");
    update->by = take_text(words, "by");
    take_left(words, update->left);
    update->reboot = (HaUpdateReboot)take_word(words, "reboot", reboots, HA_UPDATE_REBOOTS);
    update->fencing = take_number(words, "fencing") != 0;
    update->in_window = take_number(words, "window") != 0;
    update->suspends_rules = take_number(words, "suspend") != 0;
    update->command = take_text(words, "command");
    update->stopping = take_number(words, "stopping") != 0;
    update->halted = take_text(words, "halted");
    update->took_s = take_number(words, "took");
    update->done = (guint32)take_number(words, "done");
    update->node = take_text(words, "node");
    update->step = (HaUpdateStep)take_word(words, "step", steps, HA_UPDATE_STEPS);
    update->since_s = take_number(words, "since");
    update->host_s = take_number(words, "host");
    update->booted_s = take_number(words, "booted");
    update->drained = take_number(words, "drained") != 0;
    update->before = take_text(words, "before");
    return update;
}
