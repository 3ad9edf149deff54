/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_ceph.h"

#include <errno.h>
#include <json-glib/json-glib.h>
#include <string.h>

#include "agent/base/io_run.h"

#define KEYS "hactl/noout/" /* the value is the expiry time and the ids: "1790000000 1 4" */

/* ---- the daemons of this host ---- */

/* "--id 3", "--id=3", "-i 3", or the same with a name such as "osd.3". Returns: borrowed; NULL: none is given. */
static const char *id_in(const char *arguments, gsize length)
{
    for (const char *word = arguments; word < arguments + length; word += strlen(word) + 1) {
        const char *next = word + strlen(word) + 1, *equals = strchr(word, '=');
        const char *value = equals ? equals + 1 : next < arguments + length ? next : NULL;
        g_autofree char *option = g_strndup(word, strcspn(word, "="));
        if (value && (strcmp(option, "--id") == 0 || strcmp(option, "-i") == 0))
            return value;
        if (value && (strcmp(option, "--name") == 0 || strcmp(option, "-n") == 0) && strchr(value, '.'))
            return strchr(value, '.') + 1;
    }
    return NULL;
}

static char *process_file(const char *proc, const char *pid, const char *name, gsize *ret_length)
{
    g_autofree char *path = g_build_filename(proc, pid, name, NULL);
    char *text = NULL;
    return g_file_get_contents(path, &text, ret_length, NULL) ? text : NULL; /* the process may have ended */
}

static gint by_text(gconstpointer a, gconstpointer b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

/* Returns: FALSE if a daemon's id is unknown. Ceph would say yes to any name that it does not know. */
static gboolean find_daemons(const char *proc, GPtrArray *osds, GPtrArray *mons)
{
    g_autoptr(GDir) dir = g_dir_open(proc, 0, NULL);
    gboolean known = dir != NULL;
    for (const char *pid = NULL; dir && (pid = g_dir_read_name(dir));) {
        gsize length = 0;
        g_autofree char *name = g_ascii_isdigit(*pid) ? process_file(proc, pid, "comm", &length) : NULL;
        GPtrArray *ids = g_strcmp0(name, "ceph-osd\n") == 0 ? osds : g_strcmp0(name, "ceph-mon\n") == 0 ? mons : NULL;
        g_autofree char *arguments = ids ? process_file(proc, pid, "cmdline", &length) : NULL;
        if (!arguments || !length)
            continue;
        const char *id = id_in(arguments, length);
        known = known && id && g_ascii_isalnum(*id) && g_utf8_validate(id, -1, NULL);
        if (known && !g_ptr_array_find_with_equal_func(ids, id, g_str_equal, NULL))
            g_ptr_array_add(ids, g_strdup(id));
    }
    g_ptr_array_sort(osds, by_text);
    g_ptr_array_sort(mons, by_text);
    return known;
}

/* ---- commands ---- */

/* @first, @second: the command. @words: char*, its arguments. */
static IoRun *run_ceph(
    const IoCephQuestion *question, const char *first, const char *second, char *const *words, guint n)
{
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    g_strv_builder_add_many(builder, "ceph", first, second, NULL);
    for (guint i = 0; i < n; i++)
        g_strv_builder_add(builder, words[i]);
    g_auto(GStrv) argv = g_strv_builder_end(builder);
    return io_run((const char *const *)argv, NULL, question->timeout_ms);
}

/* The lines before the last have time stamps, and every change of the text would be an event. */
static char *failure(const IoRun *run, const char *command)
{
    g_autofree char *err = g_strchomp(g_utf8_make_valid(run->outcome == IO_TOOL_EXITED ? run->err : "", -1));
    const char *last = strrchr(err, '\n') ? strrchr(err, '\n') + 1 : err;
    return g_strdelimit(g_strdup_printf("ceph %s failed (%s)", command, *last ? last : run->error), ";\n", ',');
}

/* @ret_why: set on NULL. Returns: (transfer full) a node that holds an object. */
static JsonNode *query(const IoCephQuestion *question, const char *first, const char *argument, char **ret_why)
{
    char *const words[] = {(char *)"--format=json", (char *)argument};
    g_autofree char *command = g_strconcat(first, " dump", NULL);
    g_autoptr(IoRun) run = run_ceph(question, first, "dump", words, argument ? 2 : 1);
    g_autoptr(JsonNode) node = run->error ? NULL : json_from_string(run->out, NULL);
    if (node && JSON_NODE_HOLDS_OBJECT(node))
        return g_steal_pointer(&node);
    *ret_why = run->error ? failure(run, command) : g_strdup_printf("the output of ceph %s is not understood", command);
    return NULL;
}

static char *ok_to_stop(const IoCephQuestion *question, const char *kind, const GPtrArray *ids, const char *harm)
{
    if (!ids->len)
        return NULL;
    g_autoptr(IoRun) run = run_ceph(question, kind, "ok-to-stop", (char **)ids->pdata, ids->len);
    g_autoptr(GString) command = g_string_new(NULL);
    g_string_printf(command, "%s ok-to-stop", kind);
    for (guint i = 0; i < ids->len; i++)
        g_string_append_printf(command, " %s", (const char *)ids->pdata[i]);
    if (run->outcome == IO_TOOL_EXITED && (run->exit_code == EBUSY || run->exit_code == EAGAIN))
        return g_strdup_printf("%s (see 'ceph %s')", harm, command->str);
    return run->error ? failure(run, command->str) : NULL;
}

/* ---- noout ---- */

static JsonArray *array_in(JsonNode *node, const char *member)
{
    JsonNode *value = JSON_NODE_HOLDS_OBJECT(node) ? json_object_get_member(json_node_get_object(node), member) : NULL;
    return value && JSON_NODE_HOLDS_ARRAY(value) ? json_node_get_array(value) : NULL;
}

/* @map: of `ceph osd dump`. @state: "up", "noout". */
static gboolean osd_is(JsonNode *map, const char *id, const char *state)
{
    JsonArray *osds = array_in(map, "osds");
    for (guint i = 0; osds && i < json_array_get_length(osds); i++) {
        JsonNode *osd = json_array_get_element(osds, i);
        JsonArray *states = array_in(osd, "state");
        if (!states || json_object_get_int_member_with_default(json_node_get_object(osd), "osd", -1) !=
                           g_ascii_strtoll(id, NULL, 10))
            continue;
        for (guint j = 0; j < json_array_get_length(states); j++)
            if (g_strcmp0(json_array_get_string_element(states, j), state) == 0)
                return TRUE;
    }
    return FALSE;
}

/* Returns: (transfer full) the expiry time, then the ids of the OSDs; empty if there is no such record. */
static char **record_of(JsonNode *records, const char *key)
{
    const char *value = json_object_get_string_member_with_default(json_node_get_object(records), key, "");
    return g_strsplit(value ? value : "", " ", -1);
}

static char *set_noout(const IoCephQuestion *question, JsonNode *records, const GPtrArray *osds)
{
    char *why = NULL;
    g_autoptr(JsonNode) map = query(question, "osd", NULL, &why);
    if (!map)
        return why;
    g_autofree char *key = g_strconcat(KEYS, question->node, NULL);
    g_auto(GStrv) before = record_of(records, key);
    g_autoptr(GPtrArray) ours = g_ptr_array_new();
    for (guint i = 1; *before && before[i]; i++)
        g_ptr_array_add(ours, before[i]);
    for (guint i = 0; i < osds->len; i++)
        if (!osd_is(map, osds->pdata[i], "noout") &&
            !g_ptr_array_find_with_equal_func(ours, osds->pdata[i], g_str_equal, NULL))
            g_ptr_array_add(ours, osds->pdata[i]);
    if (!ours->len)
        return NULL;
    g_autoptr(GString) value = g_string_new(NULL);
    g_string_printf(value, "%" G_GINT64_FORMAT, question->now_s + IO_CEPH_NOOUT_S);
    for (guint i = 0; i < ours->len; i++)
        g_string_append_printf(value, " %s", (const char *)ours->pdata[i]);
    g_autoptr(IoRun) recorded = run_ceph(question, "config-key", "set", (char *const[]){key, value->str}, 2);
    if (recorded->error)
        return failure(recorded, "config-key set");
    g_autoptr(IoRun) set = run_ceph(question, "osd", "add-noout", (char **)ours->pdata, ours->len);
    return set->error ? failure(set, "osd add-noout") : NULL;
}

/* Without the flag, Ceph would at once move the data of an OSD that has been down for long and is still starting. */
static gboolean are_up(const IoCephQuestion *question, char *const *ids)
{
    g_autofree char *why = NULL;
    g_autoptr(JsonNode) map = query(question, "osd", NULL, &why);
    if (!map)
        g_warning("cannot clear noout yet: %s", why);
    for (; map && *ids; ids++)
        if (!osd_is(map, *ids, "up"))
            return FALSE;
    return map != NULL;
}

/* The record goes last, so whatever fails is repeated at the next call. */
static void clear_noout(const IoCephQuestion *question, const char *key, char **ids)
{
    g_autoptr(IoRun) cleared = run_ceph(question, "osd", "rm-noout", ids, g_strv_length(ids));
    g_autoptr(IoRun) removed =
        cleared->error ? NULL : run_ceph(question, "config-key", "rm", (char *const[]){(char *)key}, 1);
    if (removed && !removed->error)
        g_message("cleared noout for the OSDs of %s", key + strlen(KEYS));
    else
        g_warning("cannot clear noout for the OSDs of %s yet: %s", key + strlen(KEYS),
            removed ? removed->error : cleared->error);
}

static void clear_due(const IoCephQuestion *question, JsonNode *records)
{
    g_autoptr(GList) keys = json_object_get_members(json_node_get_object(records));
    for (const GList *key = keys; key; key = key->next) {
        g_auto(GStrv) words = record_of(records, key->data);
        if (!g_str_has_prefix(key->data, KEYS) || g_strv_length(words) < 2)
            continue;
        gboolean own = strcmp((const char *)key->data + strlen(KEYS), question->node) == 0;
        gboolean expired = question->now_s >= g_ascii_strtoll(words[0], NULL, 10);
        if (own && question->reboots && !expired)
            continue;
        if (expired || (own && are_up(question, words + 1)))
            clear_noout(question, key->data, words + 1);
    }
}

char *io_ceph_ask(const IoCephQuestion *question, gboolean *ret_present)
{
    g_autoptr(GPtrArray) osds = g_ptr_array_new_with_free_func(g_free), mons = g_ptr_array_new_with_free_func(g_free);
    gboolean known = find_daemons(question->proc, osds, mons);
    *ret_present = !known || osds->len || mons->len;
    if (!*ret_present)
        return NULL;
    char *why = NULL;
    g_autoptr(JsonNode) records = query(question, "config-key", KEYS, &why);
    if (!records)
        return why;
    clear_due(question, records);
    why = known ? ok_to_stop(question, "osd", osds,
                      "Ceph cannot confirm that all data stays available without this host's OSDs")
                : g_strdup("a Ceph daemon runs without an ID on its command line, so Ceph cannot be asked about it");
    if (!why)
        why = ok_to_stop(question, "mon", mons, "Ceph's monitors would lose quorum without this host");
    return !why && question->reboots && osds->len ? set_noout(question, records, osds) : why;
}
