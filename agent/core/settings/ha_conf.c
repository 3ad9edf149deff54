/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/settings/ha_conf.h"

#include <string.h>

#include "agent/core/model/ha_fact.h"
#include "agent/core/settings/ha_conf_row.h"
#include "agent/core/util/ha_decode.h"
#include "agent/core/util/ha_nearest.h"

typedef struct {
    HaConfState state;
    guint line;
    guint64 number;
    char *text;
} Value;

struct HaConf {
    Value values[HA_CONF_KEYS];
    GPtrArray *problems;
};

/* Where the reader is. */
typedef struct {
    HaConf *conf;
    guint line;
    char *section;     /* as it is written; NULL: before the first */
    const char *meant; /* the known one that it stands for; NULL: none */
} Reader;

/* ---- problems ---- */

static void problem_free(HaConfProblem *problem)
{
    g_free(problem->text);
    g_free(problem->fix);
    g_free(problem);
}

void ha_conf_complain(HaConf *conf, guint line, char *text, char *fix)
{
    HaConfProblem *problem = g_new0(HaConfProblem, 1);
    *problem = (HaConfProblem){.line = line, .text = text, .fix = fix};
    if (conf->problems->len < HA_CONF_PROBLEMS_MAX)
        g_ptr_array_add(conf->problems, problem);
    else
        problem_free(problem);
}

/* ---- names ---- */

/* "Moves-per node" is moves_per_node. */
static gboolean same_name(const char *typed, const char *known)
{
    for (; *typed && *known; typed++, known++) {
        char a = *typed == '-' || *typed == ' ' ? '_' : g_ascii_tolower(*typed);
        if (a != (*known == '-' ? '_' : *known))
            return FALSE;
    }
    return *typed == *known;
}

/* Two sections may have a key of one name: that of @section, nullable, goes first. Returns: HA_CONF_KEYS for none. */
static HaConfKey find_key(const char *name, const char *section)
{
    HaConfKey found = HA_CONF_KEYS;
    for (HaConfKey key = 0; key < HA_CONF_KEYS; key++) {
        const HaConfRow *row = ha_conf_row(key);
        if (!same_name(name, row->name))
            continue;
        if (g_strcmp0(row->section, section) == 0)
            return key;
        found = found == HA_CONF_KEYS ? key : found;
    }
    return found;
}

/* In @section first, then anywhere. */
static HaConfKey nearest_key(const char *name, const char *section)
{
    const char *names[HA_CONF_KEYS + 1];
    g_autofree char *small = g_ascii_strdown(name, -1);
    for (guint round = section ? 0 : 1; round < 2; round++) {
        guint n = 0;
        for (HaConfKey key = 0; key < HA_CONF_KEYS; key++)
            if (round || strcmp(ha_conf_row(key)->section, section) == 0)
                names[n++] = ha_conf_row(key)->name;
        names[n] = NULL;
        const char *found = ha_nearest(small, names);
        if (found)
            return find_key(found, section);
    }
    return HA_CONF_KEYS;
}

static void enter_section(Reader *reader, const char *line)
{
    const char *end = strchr(line, ']');
    g_autofree char *inside = g_strndup(line + 1, end ? (gsize)(end - line - 1) : strlen(line + 1));
    g_free(reader->section);
    reader->section = ha_typed_clean(inside);
    g_autofree char *small = g_ascii_strdown(reader->section, -1);
    reader->meant = ha_nearest(small, ha_conf_sections());
    if (reader->meant && strcmp(reader->section, reader->meant) == 0)
        return;
    g_autofree char *name = ha_typed_shown(reader->section);
    if (reader->meant)
        ha_conf_complain(reader->conf, reader->line,
            g_strdup_printf("unknown section [%s], treated as [%s]", name, reader->meant),
            g_strdup_printf("change it to [%s]", reader->meant));
    else
        ha_conf_complain(reader->conf, reader->line, g_strdup_printf("unknown section [%s]", name),
            g_strdup(
                "use one of [drain], [shutdown], [host], [sensors], [alertd], [metrics], [migration] and [access]"));
}

/* ---- values ---- */

/* A comment behind a value begins with # or ; after a blank, and in a value that has no such letters anywhere. */
static char *without_comment(const char *value, HaConfKind kind)
{
    const char *at = value;
    char quote = *at == '"' || *at == '\'' ? *at : '\0';
    if (quote && strchr(at + 1, quote))
        at = strchr(at + 1, quote) + 1;
    for (; *at; at++)
        if ((*at == '#' || *at == ';') &&
            (kind != HA_CONF_TEXT || at == value || g_ascii_isspace(at[-1]) || (quote && at[-1] == quote)))
            break;
    g_autofree char *bare = g_strndup(value, (gsize)(at - value));
    return ha_typed_clean(bare);
}

/* GLib's key files have these. */
static void unescape(char *text)
{
    char *to = text;
    for (const char *from = text; *from; from++, to++) {
        gboolean escaped = *from == '\\' && (from[1] == 's' || from[1] == '\\');
        from += escaped;
        *to = escaped && *from == 's' ? ' ' : *from;
    }
    *to = '\0';
}

static char *held(const HaConfRow *row, guint64 number)
{
    return row->kind == HA_CONF_TEXT  ? g_strdup("not set")
           : row->kind == HA_CONF_YES ? g_strdup(number ? "yes" : "no")
                                      : g_strdup_printf("%" G_GUINT64_FORMAT, number);
}

static void name_value(Reader *reader, const HaConfRow *row, const char *typed, const char *what, guint64 number)
{
    g_autofree char *value = ha_typed_shown(typed);
    g_autofree char *holds = held(row, number);
    ha_conf_complain(reader->conf, reader->line,
        g_strdup_printf("%s is \"%s\", which %s (treated as %s)", row->name, value, what, holds),
        g_strdup_printf("set %s to %s, or remove the line", row->name, row->form));
}

/* Returns: FALSE when it can't be read. */
static gboolean read_value(Reader *reader, const HaConfRow *row, const char *typed, Value *value)
{
    gboolean yes;
    switch (row->kind) {
    case HA_CONF_TEXT:
        value->text = g_strdup(typed);
        unescape(value->text);
        return g_utf8_validate(typed, -1, NULL) && (!*typed || !row->fits || row->fits(value->text));
    case HA_CONF_YES:
        if (!ha_typed_yes(typed, &yes))
            return FALSE;
        value->number = yes ? 1 : 0;
        return TRUE;
    case HA_CONF_AMOUNT:
        if (!ha_typed_number(typed, row->unit, &value->number))
            return FALSE;
        if (value->number < row->min || value->number > row->max) {
            value->number = CLAMP(value->number, row->min, row->max);
            name_value(reader, row, typed, "is out of range", value->number);
        }
        return TRUE;
    }
    g_assert_not_reached();
}

static void take_value(Reader *reader, HaConfKey key, const char *typed)
{
    const HaConfRow *row = ha_conf_row(key);
    g_autofree char *bare = without_comment(typed, row->kind);
    Value *before = &reader->conf->values[key], value = {.state = HA_CONF_SET, .line = reader->line};
    if (!read_value(reader, row, bare, &value)) {
        value.state = HA_CONF_UNREAD;
        value.number = row->cautious;
        g_clear_pointer(&value.text, g_free);
        name_value(reader, row, bare, *bare ? "is not valid" : "is empty", value.number);
    } else if (value.text && !*value.text) {
        value.state = HA_CONF_UNSET;
        g_clear_pointer(&value.text, g_free);
    }
    if (before->line &&
        (before->state != value.state || before->number != value.number || g_strcmp0(before->text, value.text) != 0))
        ha_conf_complain(reader->conf, reader->line,
            g_strdup_printf("%s is also set in line %u, to a different value (the later line takes effect)", row->name,
                before->line),
            g_strdup("remove one of the two lines"));
    g_free(before->text);
    *before = value;
}

/* ---- lines ---- */

static void name_unknown(Reader *reader, const char *typed)
{
    HaConfKey near = nearest_key(typed, reader->meant);
    g_autofree char *name = ha_typed_shown(typed);
    if (near == HA_CONF_KEYS) {
        ha_conf_complain(reader->conf, reader->line, g_strdup_printf("unknown key \"%s\" is ignored", name),
            g_strdup("remove the line (hactl.conf(5) lists the valid keys)"));
        return;
    }
    const HaConfRow *row = ha_conf_row(near);
    g_autofree char *holds =
        held(row, reader->conf->values[near].line ? reader->conf->values[near].number : row->usual);
    ha_conf_complain(reader->conf, reader->line,
        g_strdup_printf("unknown key \"%s\" is ignored (%s is %s)", name, row->name,
            near == HA_CONF_ENCRYPT ? "at its default" : holds),
        g_strdup_printf("did you mean %s? It belongs in section [%s]", row->name, row->section));
}

static void take_key(Reader *reader, const char *name, const char *value)
{
    HaConfKey key = find_key(name, reader->meant);
    if (key == HA_CONF_KEYS) {
        name_unknown(reader, name);
        return;
    }
    const HaConfRow *row = ha_conf_row(key);
    if (strcmp(name, row->name) != 0)
        ha_conf_complain(reader->conf, reader->line, g_strdup_printf("key \"%s\" is treated as %s", name, row->name),
            g_strdup_printf("change it to %s", row->name));
    if (g_strcmp0(reader->meant, row->section) != 0) {
        g_autofree char *section = reader->section ? ha_typed_shown(reader->section) : NULL;
        ha_conf_complain(reader->conf, reader->line,
            section ? g_strdup_printf("%s does not belong in section [%s], but takes effect anyway", row->name, section)
                    : g_strdup_printf("%s comes before the first section, but takes effect anyway", row->name),
            g_strdup_printf("move the line to section [%s]", row->section));
    }
    take_value(reader, key, value);
}

/* key=value, key: value, or key value. */
static void take_line(Reader *reader, const char *raw)
{
    g_autofree char *line = ha_typed_trim(raw);
    if (!*line || *line == '#' || *line == ';')
        return;
    if (*line == '[') {
        enter_section(reader, line);
        return;
    }
    gsize len = strcspn(line, "=:");
    if (!line[len])
        len = strcspn(line, " \t");
    g_autofree char *head = g_strndup(line, len);
    g_autofree char *name = ha_typed_clean(head);
    g_autofree char *value = ha_typed_trim(line[len] ? line + len + 1 : "");
    take_key(reader, name, value);
}

HaConf *ha_conf_parse(const char *data, gsize len)
{
    HaConf *conf = g_new0(HaConf, 1);
    gsize text_len = 0;
    g_autofree char *text = ha_decode(data, len, &text_len);
    Reader reader = {.conf = conf};
    conf->problems = g_ptr_array_new_with_free_func((GDestroyNotify)problem_free);
    if (strlen(text) != text_len) {
        ha_conf_complain(conf, 0, g_strdup("not a text file, so all settings have their defaults"),
            g_strdup("recreate the file (hactl.conf(5) lists the keys)"));
        return conf;
    }
    for (const char *at = text; *at; at += *at != '\0') {
        gsize length = strcspn(at, "\r\n");
        g_autofree char *line = g_strndup(at, length);
        reader.line++;
        take_line(&reader, line);
        at += length;
        at += *at == '\r' && at[1] == '\n';
    }
    g_free(reader.section);
    return conf;
}

void ha_conf_free(HaConf *conf)
{
    if (!conf)
        return;
    for (HaConfKey key = 0; key < HA_CONF_KEYS; key++)
        g_free(conf->values[key].text);
    g_ptr_array_unref(conf->problems);
    g_free(conf);
}

/* ---- what holds ---- */

const GPtrArray *ha_conf_problems(const HaConf *conf)
{
    return conf->problems;
}

char *ha_conf_where(const char *path, const HaConfProblem *problem)
{
    return problem->line ? g_strdup_printf("%s, line %u", path, problem->line) : g_strdup(path);
}

HaConfState ha_conf_state(const HaConf *conf, HaConfKey key)
{
    return conf->values[key].state;
}

guint64 ha_conf_number(const HaConf *conf, HaConfKey key)
{
    return conf->values[key].state == HA_CONF_UNSET ? ha_conf_row(key)->usual : conf->values[key].number;
}

const char *ha_conf_text(const HaConf *conf, HaConfKey key)
{
    return conf->values[key].text;
}

gboolean ha_conf_encrypts(const HaConf *conf, gboolean certified, gboolean tls)
{
    switch (ha_conf_state(conf, HA_CONF_ENCRYPT)) {
    case HA_CONF_UNSET:
        return certified && tls;
    case HA_CONF_SET:
        return ha_conf_number(conf, HA_CONF_ENCRYPT) != 0;
    case HA_CONF_UNREAD:
        return certified;
    }
    g_assert_not_reached();
}

char *ha_conf_common(const HaConf *conf)
{
    GString *text = g_string_new(NULL);
    for (HaConfKey key = 0; key < HA_CONF_KEYS; key++) {
        const HaConfRow *row = ha_conf_row(key);
        const Value *value = &conf->values[key];
        if (!row->common || value->state == HA_CONF_UNSET)
            continue;
        g_autofree char *number = value->text ? NULL : held(row, value->number);
        g_string_append_printf(
            text, "%s[%s] %s=%s", text->len ? ", " : "", row->section, row->name, number ? number : value->text);
    }
    return g_string_free(text, FALSE);
}

void ha_conf_facts(const HaConf *conf, const char *path, GPtrArray *facts)
{
    const GPtrArray *problems = ha_conf_problems(conf);
    for (guint i = 0; i < problems->len; i++) {
        const HaConfProblem *problem = problems->pdata[i];
        g_autofree char *where = ha_conf_where(path, problem), *number = g_strdup_printf("%02u", i);
        g_autofree char *text = g_strdup_printf("%s: %s\n%s", where, problem->text, problem->fix);
        g_ptr_array_add(facts, ha_fact_new("hactl-conf", number, text, problem->line));
    }
}
