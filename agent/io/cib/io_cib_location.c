/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_location.h"

#include <regex.h>
#include <string.h>

#include "agent/core/model/ha_config.h"
#include "agent/io/cib/io_cib_pairs.h"
#include "agent/io/cib/io_cib_rule.h"
#include "agent/local/io_cib_xml.h"

#define PIN_PREFIX "hactl-pin-"

typedef struct {
    const xmlNode *cib, *location;
    GHashTable *vms;  /* resource's id -> HaConfigVm */
    GPtrArray *meant; /* HaConfigVm*, borrowed: whom the constraint names */
} Location;

/* ---- whom it names ---- */

static void add_vm(const Location *it, const char *id)
{
    HaConfigVm *vm = id ? g_hash_table_lookup(it->vms, id) : NULL;
    if (vm)
        g_ptr_array_add(it->meant, vm);
}

/* A constraint on a template or a tag holds for each of its VMs. */
static void add_named(const Location *it, const char *id)
{
    const xmlNode *configuration = io_xml_child(it->cib, "configuration");
    if (!id || g_hash_table_contains(it->vms, id)) {
        add_vm(it, id);
        return;
    }
    const xmlNode *tag = io_xml_find(io_xml_child(configuration, "tags"), "tag", "id", id);
    for (const xmlNode *ref = io_xml_child(tag, "obj_ref"); ref; ref = io_xml_next(ref, "obj_ref"))
        add_vm(it, io_xml_attr(ref, "id"));
    const xmlNode *primitive = io_xml_child(io_xml_child(configuration, "resources"), "primitive");
    for (; primitive; primitive = io_xml_next(primitive, "primitive"))
        if (io_xml_attr_is(primitive, "template", id))
            add_vm(it, io_xml_attr(primitive, "id"));
}

static void add_matching(const Location *it, const char *pattern)
{
    regex_t regex;
    gboolean inverted = *pattern == '!';
    if (regcomp(&regex, pattern + inverted, REG_EXTENDED | REG_NOSUB) != 0)
        return; /* Pacemaker passes it over as well */
    const xmlNode *resource = io_xml_child(io_xml_path(it->cib, "configuration", "resources", NULL), NULL);
    for (; resource; resource = io_xml_next(resource, NULL)) {
        const char *id = io_xml_attr(resource, "id");
        if (id && (regexec(&regex, id, 0, NULL, 0) == 0) != inverted)
            add_vm(it, id);
    }
    regfree(&regex);
}

static void find_meant(const Location *it)
{
    const char *pattern = io_xml_attr(it->location, "rsc-pattern");
    add_named(it, io_xml_attr(it->location, "rsc"));
    if (pattern)
        add_matching(it, pattern);
}

static void add_set(const Location *it, const xmlNode *set)
{
    for (const xmlNode *ref = io_xml_child(set, "resource_ref"); ref; ref = io_xml_next(ref, "resource_ref"))
        add_named(it, io_xml_attr(ref, "id"));
}

/* ---- what it says ---- */

static gboolean is_known(const GPtrArray *ties, const char *node, IoCibRuleTime time)
{
    for (guint i = 0; i < ties->len; i++) {
        const HaConfigTie *tie = ties->pdata[i];
        if (strcmp(tie->node, node) == 0 && tie->from_s == time.from_s && tie->until_s == time.until_s)
            return TRUE;
    }
    return FALSE;
}

static void tie_all(const Location *it, const char *node, const char *score_text, IoCibRuleTime time)
{
    gint score = io_xml_score(score_text);
    const char *id = io_xml_attr(it->location, "id");
    gboolean finite = ABS(score) < IO_CIB_INFINITY;
    if (!score || (finite && id && g_str_has_prefix(id, "hactl-")))
        return;
    for (guint i = 0; i < it->meant->len; i++) {
        const HaConfigVm *vm = it->meant->pdata[i];
        GPtrArray *ties = finite ? vm->scored : score < 0 ? vm->banned : vm->tied;
        if (!finite && is_known(ties, node, time))
            continue;
        HaConfigTie *tie = ha_config_tie_new(node, id);
        tie->score = finite ? score : 0;
        tie->from_s = time.from_s;
        tie->until_s = time.until_s;
        g_ptr_array_add(ties, tie);
    }
}

static void ask_rule(const Location *it, const xmlNode *rule)
{
    const xmlNode *node = io_xml_child(io_xml_path(it->cib, "configuration", "nodes", NULL), "node");
    for (; node; node = io_xml_next(node, "node")) {
        const char *id = io_xml_attr(node, "id"), *name = io_xml_attr(node, "uname");
        const xmlNode *state = io_xml_find(io_xml_child(it->cib, "status"), "node_state", "id", id);
        IoCibRuleTime time = {0};
        if (id && name && io_cib_rule_ask(rule, node, state, &time) == IO_CIB_RULE_YES)
            tie_all(it, name, io_xml_attr(rule, "score"), time);
    }
}

/* ---- the whole ---- */

/* Of a VM's roles only one runs. */
static gboolean is_of_running(const xmlNode *location)
{
    const char *role = io_xml_attr(location, "role");
    return !role || g_ascii_strcasecmp(role, "Started") == 0;
}

static gboolean is_id(const char *id, const char *prefix, const char *rsc)
{
    return g_str_has_prefix(id, prefix) && strcmp(id + strlen(prefix), rsc) == 0;
}

/* A mark's constraint acts like a pin if somebody has deleted the rest of the mark. */
static gboolean take_pin(const Location *it)
{
    const char *id = io_xml_attr(it->location, "id"), *rsc = io_xml_attr(it->location, "rsc");
    HaConfigVm *vm = rsc ? g_hash_table_lookup(it->vms, rsc) : NULL;
    if (!vm || !id || !(is_id(id, PIN_PREFIX, rsc) || is_id(id, HA_MARK_LOCATION, rsc)))
        return FALSE;
    if (vm->mark.id)
        return TRUE;
    g_free(vm->pin);
    vm->pin = g_strdup(io_xml_attr(it->location, "node"));
    return TRUE;
}

/* @set: nullable; its role and score replace those of the constraint. */
static void tie_meant(const Location *it, const xmlNode *set)
{
    const char *node = io_xml_attr(it->location, "node");
    const xmlNode *rule = io_xml_child(it->location, "rule");
    if (!is_of_running(io_xml_attr(set, "role") ? set : it->location))
        return;
    if (node)
        tie_all(it, node, io_xml_attr(io_xml_attr(set, "score") ? set : it->location, "score"), (IoCibRuleTime){0});
    for (; rule; rule = io_xml_next(rule, "rule"))
        if (is_of_running(rule))
            ask_rule(it, rule);
}

static void decode(const Location *it)
{
    const char *id = io_xml_attr(it->location, "id");
    const xmlNode *set = io_xml_child(it->location, "resource_set");
    if (take_pin(it) || (io_xml_child(it->location, "rule") && id && g_str_has_prefix(id, "hactl-")))
        return;
    find_meant(it);
    if (!set)
        tie_meant(it, NULL);
    for (; set; set = io_xml_next(set, "resource_set")) {
        g_ptr_array_set_size(it->meant, 0);
        add_set(it, io_cib_pairs_set(set));
        tie_meant(it, io_cib_pairs_set(set));
    }
}

/* @element: the constraint, or one of its sets that has a score or kind of its own. */
static gboolean is_mandatory(const xmlNode *constraint, const xmlNode *element)
{
    const char *score = io_xml_attr(element, "score"), *kind = io_xml_attr(element, "kind");
    if (element != constraint && !score && !kind)
        return FALSE;
    if (io_xml_is(constraint, "rsc_colocation"))
        return !score || ABS(io_xml_score(score)) >= IO_CIB_INFINITY;
    return io_xml_is(constraint, "rsc_order") &&
           (kind ? g_str_equal(kind, "Mandatory") : !score || io_xml_score(score));
}

static void decode_coupling(const Location *it)
{
    static const char *const ends[] = {"rsc", "with-rsc", "first", "then"};
    const char *id = io_xml_attr(it->location, "id");
    const xmlNode *set = io_xml_child(it->location, "resource_set");
    if (!id || g_str_has_prefix(id, "hactl-"))
        return;
    gboolean mandatory = is_mandatory(it->location, it->location);
    for (gsize i = 0; mandatory && i < G_N_ELEMENTS(ends); i++)
        add_named(it, io_xml_attr(it->location, ends[i]));
    for (; set; set = io_xml_next(set, "resource_set"))
        if (mandatory || is_mandatory(it->location, io_cib_pairs_set(set)))
            add_set(it, io_cib_pairs_set(set));
    for (guint i = 0; i < it->meant->len; i++)
        ((HaConfigVm *)it->meant->pdata[i])->coupled = TRUE;
}

void io_cib_location_decode(const xmlNode *cib, GHashTable *vms)
{
    const xmlNode *location = io_xml_child(io_xml_path(cib, "configuration", "constraints", NULL), NULL);
    for (; location; location = io_xml_next(location, NULL)) {
        g_autoptr(GPtrArray) meant = g_ptr_array_new();
        (io_xml_is(location, "rsc_location") ? decode : decode_coupling)(&(Location){cib, location, vms, meant});
    }
}
