/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/util/ha_field_typed.h"

#include <string.h>

#include "agent/core/util/ha_probe.h"
#include "agent/core/util/ha_site_name.h"
#include "agent/core/util/ha_typed.h"

typedef struct {
    const char *suffix; /* of the key */
    HaTypedUnit unit;
    const char *form;
} Unit;

static const Unit *unit_of(const HaField *field)
{
    static const Unit units[] = {
        {"_s", HA_TYPED_TIME_S, " seconds, which may be written like 90s or 5m"},
        {"_ms", HA_TYPED_TIME_MS, " milliseconds, which may be written like 300ms or 2s"},
        {"_mibps", HA_TYPED_MIBPS, " MiB/s, which may be written like 200M or 1Gbit"},
        {"", HA_TYPED_COUNT, ""},
    };
    const Unit *unit = units;
    while (!g_str_has_suffix(field->key, unit->suffix))
        unit++;
    return unit;
}

/* Without a unit, "1.200" may be a fraction or have a thousands separator. */
static gboolean is_bare_fraction(const char *text)
{
    return strchr(text, '.') && !strpbrk(text, G_CSET_a_2_z G_CSET_A_2_Z);
}

static gboolean set_number(const HaField *field, gpointer object, const char *text)
{
    guint64 number = 0;
    if (is_bare_fraction(text) || !ha_typed_number(text, unit_of(field)->unit, &number) || number < field->min ||
        number > field->max)
        return FALSE;
    ha_field_set_number(field, object, number);
    return TRUE;
}

static gboolean set_word(const HaField *field, gpointer object, const char *text)
{
    g_autofree char *bare = ha_typed_clean(text), *word = g_strdelimit(g_ascii_strdown(bare, -1), "_", '-');
    gboolean yes = FALSE;
    if (ha_field_set_word(field, object, word))
        return TRUE;
    if (!ha_typed_yes(word, &yes))
        return FALSE;
    if (yes)
        return ha_field_set_word(field, object, "yes");
    return ha_field_set_word(field, object, "no") || ha_field_set_word(field, object, "none") ||
           ha_field_set_word(field, object, "never");
}

gboolean ha_field_typed_set(const HaField *field, gpointer object, const char *text)
{
    if (field->type == HA_FIELD_YES_NO)
        return ha_typed_yes(text, HA_FIELD_AT(gboolean, object, field));
    g_assert(field->type == HA_FIELD_NUMBER || field->type == HA_FIELD_WORD);
    return (field->type == HA_FIELD_NUMBER ? set_number : set_word)(field, object, text);
}

char *ha_field_typed_form(const HaField *field)
{
    if (field->type == HA_FIELD_YES_NO)
        return g_strdup("yes or no");
    if (field->type == HA_FIELD_NUMBER && field->min == field->max)
        return g_strdup_printf("%u", (guint)field->min);
    if (field->type == HA_FIELD_NUMBER)
        return g_strdup_printf("a number from %u to %u%s", (guint)field->min, (guint)field->max, unit_of(field)->form);
    g_auto(GStrv) words = ha_field_words(field);
    g_autofree char *all = g_strjoinv(", ", words);
    return g_strconcat("one of ", all, NULL);
}

void ha_field_typed_fold(HaFieldCheck check, char *name)
{
    gsize len = check == ha_site_name_valid ? strlen(name) : check == ha_probe_check ? strcspn(name, ":") : 0;
    for (gsize i = 0; i < len; i++)
        name[i] = g_ascii_tolower(name[i]);
}
