/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/manifest/mf_read.h"

#include <string.h>

#include "agent/core/util/ha_probe.h"
#include "agent/core/util/ha_nearest.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/manifest/mf_cause.h"
#include "agent/manifest/mf_check.h"
#include "agent/manifest/mf_document.h"
#include "agent/core/util/ha_field_typed.h"
#include "agent/core/util/ha_site_name.h"

typedef struct {
    MfText *text;
    MfProblems *problems;
} Reader;

/* Takes one entry of a mapping. @what: for the problems: "group db", "the manifest". */
typedef void (*TakeEntry)(Reader *reader, const char *what, const MfNode *key, const MfNode *value, gpointer object);

static void source_free(gpointer data)
{
    MfSource *source = data;
    g_free(source->vm);
    g_free(source->path);
    g_free(source->inline_xml);
    g_free(source);
}

static void place_free(gpointer data)
{
    MfPlace *place = data;
    g_free(place->subject);
    g_free(place);
}

static MfText *text_new(void)
{
    MfText *text = g_new0(MfText, 1);
    text->manifest = ha_manifest_new();
    text->sources = g_ptr_array_new_with_free_func(source_free);
    text->places = g_ptr_array_new_with_free_func(place_free);
    return text;
}

void mf_text_free(MfText *text)
{
    if (!text)
        return;
    ha_manifest_free(text->manifest);
    g_ptr_array_unref(text->sources);
    g_ptr_array_unref(text->places);
    g_free(text);
}

MfMark mf_text_place(const MfText *text, const char *subject)
{
    const MfPlace *place = ha_sorted_find(text->places, subject);
    return place ? place->mark : (MfMark){0};
}

#define WRONG(reader, node, ...) mf_problems_add((reader)->problems, (node)->mark, __VA_ARGS__)

/* ---- scalars ---- */

/* Returns: NULL and a problem when @value is a list or a mapping, or nothing was written. */
static const char *scalar(Reader *reader, const char *what, const MfNode *value, const char *expected)
{
    if (value->kind == MF_SCALAR && !mf_node_is_null(value))
        return value->text;
    WRONG(reader, value, "%s is %s; expected %s", what, value->kind == MF_SCALAR ? "empty" : mf_kind_text(value->kind),
        expected);
    return NULL;
}

/* A number, a word, or yes or no. */
static gboolean take_typed(Reader *reader, const char *what, const MfNode *value, const HaField *field, gpointer object)
{
    g_autofree char *expected = ha_field_typed_form(field);
    const char *text = scalar(reader, what, value, expected);
    if (!text || ha_field_typed_set(field, object, text))
        return text != NULL;
    g_auto(GStrv) words = ha_field_words(field);
    g_autofree char *lower = g_ascii_strdown(text, -1);
    const char *near = ha_nearest(lower, (const char *const *)words);
    if (near)
        WRONG(reader, value, "%s is \"%s\"; did you mean %s? Expected %s", what, text, near, expected);
    else
        WRONG(reader, value, "%s is \"%s\"; expected %s", what, text, expected);
    return FALSE;
}

/* Returns: borrowed, NULL and a problem when it is no name. */
static const char *name(Reader *reader, const char *what, const MfNode *value, gboolean (*check)(const char *name))
{
    const char *text = scalar(reader, what, value, "a name");
    if (text)
        ha_field_typed_fold(check, value->text);
    if (!text || check(text))
        return text;
    if (check == ha_site_name_valid)
        WRONG(reader, value, "%s is \"%s\", which is not a valid site name; use " HA_SITE_NAME_FORM, what, text);
    else if (check == ha_vm_name_check)
        WRONG(reader, value, "%s is \"%s\", which is not a valid VM name; run 'hactl vm list' to see the names", what, text);
    else if (check == ha_probe_check)
        WRONG(reader, value, "%s is \"%s\"; expected agent, panic, tcp:PORT or http:PORT/PATH", what, text);
    else
        WRONG(reader, value,
        "%s is \"%s\", which is not a valid name; a name must start with a letter and contain only letters, digits, "
        "\"_\", \".\" and \"-\"",
        what, text);
    return NULL;
}

static void take_names(Reader *reader, const char *what, const MfNode *value, gboolean (*check)(const char *name),
    guint max, GPtrArray *names)
{
    if (value->kind == MF_SCALAR && !mf_node_is_null(value)) { /* a list of one, written without its brackets */
        const char *only = name(reader, what, value, check);
        if (only)
            g_ptr_array_add(names, g_strdup(only));
        return;
    }
    if (value->kind != MF_LIST) {
        WRONG(reader, value, "%s is %s; expected a list such as [NAME, NAME]", what,
            mf_node_is_null(value) ? "empty" : mf_kind_text(value->kind));
        return;
    }
    if (value->items->len > max)
        WRONG(reader, value, "%s has %u entries; the maximum is %u", what, value->items->len, max);
    for (guint i = 0; i < MIN(value->items->len, max); i++) {
        const MfNode *item = value->items->pdata[i];
        const char *one = name(reader, what, item, check);
        if (one && ha_strings_find(names, one))
            WRONG(reader, item, "%s lists %s twice; remove the duplicate", what, one);
        else if (one)
            g_ptr_array_add(names, g_strdup(one));
        ha_strings_sort(names);
    }
}

static void set_text(char **member, const char *text)
{
    g_free(*member);
    *member = g_strdup(text);
}

/* ---- mappings ---- */

static void wrong_key(Reader *reader, const char *what, const MfNode *key, const char *const *known)
{
    const char *near = ha_nearest(key->text, known);
    g_autofree char *all = g_strjoinv(", ", (char **)known), *cause = mf_cause_unspaced(key->text);
    if (cause)
        WRONG(reader, key, "%s: unknown key \"%s\": %s", what, key->text, cause);
    else if (near)
        WRONG(reader, key, "%s: unknown key \"%s\"; did you mean %s?", what, key->text, near);
    else
        WRONG(reader, key, "%s: unknown key \"%s\"; valid keys are %s", what, key->text, all);
}

/* Every entry once, whose key is a scalar. An empty value is an empty mapping. */
static void take_map(Reader *reader, const char *what, const MfNode *map, TakeEntry take, gpointer object)
{
    if (mf_node_is_null(map))
        return;
    if (map->kind != MF_MAP) {
        g_autofree char *cause = map->kind == MF_SCALAR && map->plain ? mf_cause_unspaced(map->text) : NULL;
        WRONG(reader, map, "%s is %s%s%s", what, mf_kind_text(map->kind), cause ? ": " : "; ",
            cause ? cause : "expected a mapping (KEY: VALUE)");
        return;
    }
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal); /* only looked up */
    for (guint i = 0; i + 1 < map->items->len; i += 2) {
        const MfNode *key = map->items->pdata[i];
        if (key->kind != MF_SCALAR) {
            WRONG(reader, key, "%s: a key is %s; expected a name", what, mf_kind_text(key->kind));
            continue;
        }
        const MfNode *first = g_hash_table_lookup(seen, key->text);
        if (first)
            WRONG(reader, key, "%s has the key \"%s\" twice, first on line %u; remove the duplicate", what, key->text,
                first->mark.line);
        else
            take(reader, what, key, map->items->pdata[i + 1], object);
        g_hash_table_insert(seen, key->text, (gpointer)(first ? first : key));
    }
}

static void take_field(Reader *reader, const char *what, const HaField *field, const MfNode *value, gpointer object)
{
    g_autofree char *where = g_strdup_printf("%s: %s", what, field->key);
    const char *text;
    if (field->list)
        take_names(reader, where, value, ha_field_check(field), field->list, *HA_FIELD_AT(GPtrArray *, object, field));
    else if (ha_field_is_number(field))
        take_typed(reader, where, value, field, object);
    else if ((text = name(reader, where, value, ha_field_check(field))))
        set_text(HA_FIELD_AT(char *, object, field), text);
}

static void take_field_of(
    Reader *reader, const char *what, const HaField *fields, const MfNode *key, const MfNode *value, gpointer object)
{
    g_autoptr(GPtrArray) known = g_ptr_array_new();
    for (const HaField *field = fields; field->key; field++) {
        if (strcmp(field->key, key->text) == 0) {
            take_field(reader, what, field, value, object);
            return;
        }
        g_ptr_array_add(known, (gpointer)field->key);
    }
    g_ptr_array_add(known, NULL);
    wrong_key(reader, what, key, (const char *const *)known->pdata);
}

/* ---- what is named: policies, groups, VMs ---- */

/* @subject: (transfer full). */
static void add_place(Reader *reader, char *subject, const MfNode *key)
{
    MfPlace *place = g_new0(MfPlace, 1);
    place->subject = subject;
    place->mark = key->mark;
    g_ptr_array_add(reader->text->places, place);
}

static gboolean check_name(Reader *reader, const char *section, const MfNode *key)
{
    if (ha_name_check(key->text))
        return TRUE;
    WRONG(reader, key,
        "%s: \"%s\" is not a valid name; a name must start with a letter and contain only letters, digits, \"_\", \".\" and \"-\"",
        section, key->text);
    return FALSE;
}

static gboolean check_vm_name(Reader *reader, const char *section, const MfNode *key)
{
    if (ha_vm_name_check(key->text))
        return TRUE;
    WRONG(reader, key,
        "%s: \"%s\" is not a valid VM name; use 1 to %u bytes of text without \"/\" or control characters", section,
        key->text, HA_VM_NAME_MAX);
    return FALSE;
}

static gboolean note_place(Reader *reader, const char *section, const MfNode *key, guint n, guint max)
{
    if (n >= max) {
        WRONG(reader, key, "%s: more than %u entries; split the file", section, max);
        return FALSE;
    }
    add_place(reader, g_strconcat(section, ".", key->text, NULL), key);
    return TRUE;
}

static void take_policy_entry(Reader *reader, const char *what, const MfNode *key, const MfNode *value, gpointer policy)
{
    take_field_of(reader, what, ha_policy_fields, key, value, policy);
}

static void take_policy(Reader *reader, const char *section, const MfNode *key, const MfNode *value, gpointer data)
{
    GPtrArray *policies = reader->text->manifest->policies;
    g_autofree char *what = g_strconcat("migration policy ", key->text, NULL);
    if (!check_name(reader, section, key) || !note_place(reader, section, key, policies->len, HA_POLICIES_MAX))
        return;
    HaPolicy *policy = ha_policy_new(key->text);
    g_ptr_array_add(policies, policy);
    take_map(reader, what, value, take_policy_entry, policy);
    if (policy->downtime_ms && policy->downtime_max_ms && policy->downtime_ms > policy->downtime_max_ms)
        WRONG(reader, key,
            "%s: downtime_ms %u is greater than downtime_max_ms %u; lower downtime_ms, or raise downtime_max_ms", what,
            policy->downtime_ms, policy->downtime_max_ms);
}

static void take_group_entry(Reader *reader, const char *what, const MfNode *key, const MfNode *value, gpointer group)
{
    take_field_of(reader, what, ha_group_fields, key, value, group);
}

static void take_group(Reader *reader, const char *section, const MfNode *key, const MfNode *value, gpointer data)
{
    GPtrArray *groups = reader->text->manifest->groups;
    g_autofree char *what = g_strconcat("group ", key->text, NULL);
    if (!check_name(reader, section, key) || !note_place(reader, section, key, groups->len, HA_GROUPS_MAX))
        return;
    HaGroup *group = ha_group_new(key->text);
    g_ptr_array_add(groups, group);
    take_map(reader, what, value, take_group_entry, group);
    if (group->ready == HA_READY_TCP && group->ready_port == 0)
        WRONG(reader, key, "%s: ready is tcp, but no port is set; add ready_port", what);
    if (group->ready != HA_READY_TCP && group->ready_port != 0)
        WRONG(reader, key, "%s: ready_port is set, but ready is %s; set \"ready: tcp\", or remove ready_port", what,
            ha_ready_word(group->ready));
}

static void take_rule_entry(Reader *reader, const char *what, const MfNode *key, const MfNode *value, gpointer rule)
{
    take_field_of(reader, what, ha_placement_fields, key, value, rule);
}

static void take_rule(Reader *reader, const char *section, const MfNode *key, const MfNode *value, gpointer data)
{
    GPtrArray *rules = reader->text->manifest->rules;
    g_autofree char *what = g_strconcat("rule ", key->text, NULL);
    guint before = reader->problems->n;
    if (!check_name(reader, section, key) || !note_place(reader, section, key, rules->len, HA_PLACEMENTS_MAX))
        return;
    HaPlacement *rule = ha_placement_new(key->text, HA_PLACEMENT_KINDS);
    g_ptr_array_add(rules, rule);
    take_map(reader, what, value, take_rule_entry, rule);
    g_autofree char *flaw = reader->problems->n == before ? ha_placement_flaw(rule) : NULL;
    if (flaw)
        WRONG(reader, key, "%s: %s", what, flaw);
}

static void take_grading_entry(
    Reader *reader, const char *what, const MfNode *key, const MfNode *value, gpointer grading)
{
    take_field_of(reader, what, ha_grading_fields, key, value, grading);
}

static void take_grading(Reader *reader, const char *section, const MfNode *key, const MfNode *value, gpointer data)
{
    GPtrArray *gradings = reader->text->manifest->health;
    g_auto(GStrv) parts = ha_grading_parts();
    g_autofree char *what = g_strconcat("health of ", key->text, NULL);
    if (!g_strv_contains((const char *const *)parts, key->text)) {
        wrong_key(reader, section, key, (const char *const *)parts);
        return;
    }
    add_place(reader, g_strconcat(section, ".", key->text, NULL), key);
    HaGrading *grading = ha_grading_new(key->text);
    g_ptr_array_add(gradings, grading);
    take_map(reader, what, value, take_grading_entry, grading);
}

typedef struct {
    HaManifestVm *vm;
    const char *source_key; /* of the key that gave its definition; NULL none yet */
} VmEntry;

static void take_source(Reader *reader, const char *what, const MfNode *key, const MfNode *value, VmEntry *entry)
{
    if (entry->source_key) {
        WRONG(reader, key, "%s has both %s and %s; a VM has only one definition, so remove one of them", what, entry->source_key,
            key->text);
        return;
    }
    entry->source_key = key->text;
    g_autofree char *where = g_strdup_printf("%s: %s", what, key->text);
    const char *text = scalar(reader, where, value,
        strcmp(key->text, "xml") == 0          ? "the path of a file with the VM's libvirt XML"
        : strcmp(key->text, "definition") == 0 ? "the VM's libvirt XML as a block (\"definition: |\")"
                                               : "the SHA-256 checksum of a definition stored in the cluster");
    if (!text)
        return;
    if (strcmp(key->text, "sha256") == 0) {
        if (ha_hash_check(text))
            entry->vm->hash = g_strdup(text);
        else
            WRONG(reader, value, "%s is not a valid SHA-256 checksum; expected 64 lowercase hexadecimal digits", where);
        return;
    }
    MfSource *source = g_new0(MfSource, 1);
    source->vm = g_strdup(entry->vm->name);
    source->mark = value->mark;
    *(strcmp(key->text, "xml") == 0 ? &source->path : &source->inline_xml) = g_strdup(text);
    g_ptr_array_add(reader->text->sources, source);
}

static void take_vm_entry(Reader *reader, const char *what, const MfNode *key, const MfNode *value, gpointer data)
{
    static const char *const known[] = {"group", "running", "xml", "definition", "sha256", NULL};
    static const HaField running_field = {"running", .size = sizeof(gboolean), .type = HA_FIELD_YES_NO};
    VmEntry *entry = data;
    g_autofree char *where = g_strdup_printf("%s: %s", what, key->text);
    gboolean running;
    if (strcmp(key->text, "group") == 0) {
        const char *group = name(reader, where, value, ha_name_check);
        if (group)
            set_text(&entry->vm->group, group);
    } else if (strcmp(key->text, "running") == 0) {
        if (take_typed(reader, where, value, &running_field, &running))
            entry->vm->role = running ? HA_ROLE_RUNNING : HA_ROLE_STOPPED;
    } else if (g_strv_contains(known, key->text)) {
        take_source(reader, what, key, value, entry);
    } else {
        wrong_key(reader, what, key, known);
    }
}

static void take_vm(Reader *reader, const char *section, const MfNode *key, const MfNode *value, gpointer data)
{
    GPtrArray *vms = reader->text->manifest->vms;
    g_autofree char *what = g_strconcat("VM ", key->text, NULL);
    if (!check_vm_name(reader, section, key) || !note_place(reader, section, key, vms->len, HA_VMS_MAX))
        return;
    VmEntry entry = {.vm = ha_manifest_vm_new(key->text)};
    g_ptr_array_add(vms, entry.vm);
    take_map(reader, what, value, take_vm_entry, &entry);
}

/* ---- what hosts call networks ---- */

static void take_network(Reader *reader, const char *what, const MfNode *key, const MfNode *value, gpointer networks)
{
    g_autofree char *name = g_strconcat(what, ": ", key->text, NULL);
    const char *there = scalar(reader, name, value, "the name of the bridge or network on that host");
    if (there && !ha_networks_add(networks, key->text, there))
        WRONG(reader, key,
            "%s is \"%s\"; both the key and the value must be names of bridges or libvirt networks, without spaces, \"/\" or \"=\"",
            name, there);
}

static void take_networks(Reader *reader, const char *section, const MfNode *key, const MfNode *value, gpointer data)
{
    GPtrArray *all = reader->text->manifest->networks;
    g_autofree char *what = g_strconcat("networks of ", key->text, NULL);
    if (!ha_node_name_check(key->text)) {
        WRONG(reader, key, "%s: \"%s\" is not a valid host name; run 'hactl node list' to see the names", section, key->text);
        return;
    }
    if (!note_place(reader, section, key, all->len, HA_NODES_MAX))
        return;
    HaNetworks *networks = ha_networks_new(key->text);
    g_ptr_array_add(all, networks);
    take_map(reader, what, value, take_network, networks);
}

/* ---- hosts ---- */

static void take_host_entry(Reader *reader, const char *what, const MfNode *key, const MfNode *value, gpointer data)
{
    static const char *const known[] = {"site", NULL};
    HaManifestHost *host = data;
    g_autofree char *where = g_strdup_printf("%s: %s", what, key->text);
    if (!g_strv_contains(known, key->text))
        wrong_key(reader, what, key, known);
    else if (!mf_node_is_null(value) && (value->kind != MF_SCALAR || *value->text))
        set_text(&host->site, name(reader, where, value, ha_site_name_valid));
}

static void take_host(Reader *reader, const char *section, const MfNode *key, const MfNode *value, gpointer data)
{
    HaManifest *manifest = reader->text->manifest;
    g_autofree char *what = g_strconcat("host ", key->text, NULL);
    if (!ha_node_name_check(key->text))
        WRONG(reader, key, "%s: \"%s\" is not a valid host name; run 'hactl node list' to see the names", section, key->text);
    else if (note_place(reader, section, key, manifest->hosts->len, HA_NODES_MAX))
        take_map(reader, what, value, take_host_entry, ha_manifest_add_host(manifest, key->text, NULL));
}

/* ---- named pools ---- */

typedef struct {
    HaPoolKind kind;
    guint n_kinds;
    const char *where, *path, *options; /* nullable; borrowed from the document */
} PoolEntry;

static void take_pool_entry(Reader *reader, const char *what, const MfNode *key, const MfNode *value, gpointer data)
{
    static const char *const known[] = {"nfs", "lvm", "rbd", "dir", "clone", "path", "options", NULL};
    PoolEntry *entry = data;
    g_autofree char *where = g_strdup_printf("%s: %s", what, key->text);
    if (ha_pool_kind_find(key->text, &entry->kind)) {
        entry->n_kinds++;
        entry->where = scalar(reader, where, value, "the storage, as 'hactl pool add' takes it");
    } else if (strcmp(key->text, "path") == 0) {
        entry->path = scalar(reader, where, value, "the mount point");
    } else if (strcmp(key->text, "options") == 0) {
        entry->options = scalar(reader, where, value, "mount options, separated by commas");
    } else {
        wrong_key(reader, what, key, known);
    }
}

static void take_pool(Reader *reader, const char *section, const MfNode *key, const MfNode *value, gpointer data)
{
    GPtrArray *pools = reader->text->manifest->pools;
    g_autofree char *what = g_strconcat("pool ", key->text, NULL), *fault = NULL;
    guint before = reader->problems->n;
    PoolEntry entry = {0};
    if (note_place(reader, section, key, pools->len, HA_POOL_SPECS_MAX))
        take_map(reader, what, value, take_pool_entry, &entry);
    if (reader->problems->n != before)
        return;
    if (entry.n_kinds != 1) {
        WRONG(reader, key, "%s has %s; give it exactly one of nfs, lvm, rbd, dir and clone", what,
            entry.n_kinds ? "several kinds of storage" : "no storage");
        return;
    }
    HaPoolSpec *pool = ha_pool_spec_typed(key->text, entry.kind, entry.where, entry.path, entry.options, &fault);
    if (pool)
        g_ptr_array_add(pools, pool);
    else
        WRONG(reader, key, "%s: %s", what, fault);
}

/* ---- the file ---- */

static void take_revision(Reader *reader, const MfNode *value)
{
    const char *text = scalar(reader, "revision", value, "the value written by 'hactl export'");
    if (text && (strspn(text, "0123456789.") != strlen(text) || !strchr(text, '.') || strlen(text) > 32))
        WRONG(reader, value, "revision is not a value written by 'hactl export'; remove the line");
    else if (text)
        set_text(&reader->text->manifest->revision, text);
}

static void take_section(Reader *reader, const char *what, const MfNode *key, const MfNode *value, gpointer data)
{
    static const char *const known[] = {"version", "migration_policies", "groups", "health", "networks", "hosts", "pools", "vms", "rules", NULL};
    static const HaField version_field = {
        "version", .size = sizeof(guint32), .type = HA_FIELD_NUMBER, .min = MF_VERSION, .max = MF_VERSION};
    guint32 *version = data;
    add_place(reader, g_strdup(key->text), key);
    if (strcmp(key->text, "version") == 0)
        take_typed(reader, "version", value, &version_field, version);
    else if (strcmp(key->text, "revision") == 0)
        take_revision(reader, value);
    else if (strcmp(key->text, "migration_policies") == 0)
        take_map(reader, key->text, value, take_policy, NULL);
    else if (strcmp(key->text, "groups") == 0)
        take_map(reader, key->text, value, take_group, NULL);
    else if (strcmp(key->text, "rules") == 0)
        take_map(reader, key->text, value, take_rule, NULL);
    else if (strcmp(key->text, "health") == 0)
        take_map(reader, key->text, value, take_grading, NULL);
    else if (strcmp(key->text, "networks") == 0)
        take_map(reader, key->text, value, take_networks, NULL);
    else if (strcmp(key->text, "hosts") == 0)
        take_map(reader, key->text, value, take_host, NULL);
    else if (strcmp(key->text, "pools") == 0)
        take_map(reader, key->text, value, take_pool, NULL);
    else if (strcmp(key->text, "vms") == 0)
        take_map(reader, key->text, value, take_vm, NULL);
    else
        wrong_key(reader, what, key, known);
}

static gboolean names_version(const MfNode *root)
{
    for (guint i = 0; root->kind == MF_MAP && i < root->items->len; i += 2) {
        const MfNode *key = root->items->pdata[i];
        if (key->kind == MF_SCALAR && strcmp(key->text, "version") == 0)
            return TRUE;
    }
    return root->kind != MF_MAP; /* that is said by itself */
}

MfText *mf_read(const char *data, gsize len, MfProblems *problems)
{
    guint32 version = 0;
    guint before = problems->n;
    g_autoptr(MfNode) root = mf_document_parse(data, len, problems);
    if (!root)
        return NULL;
    g_autoptr(MfText) text = text_new();
    Reader reader = {text, problems};
    take_map(&reader, "the manifest", root, take_section, &version);
    if (!names_version(root) || mf_node_is_null(root))
        WRONG(&reader, root, "the manifest has no version; begin it with \"version: 1\"");
    ha_manifest_sort(text->manifest);
    ha_sorted_sort(text->sources);
    ha_sorted_sort(text->places);
    mf_check_groups(text, problems);
    return problems->n == before ? g_steal_pointer(&text) : NULL;
}
