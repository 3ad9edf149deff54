/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_aim.h"

#include "agent/base/io_xml.h"
#include "agent/core/migration/ha_carry.h"
#include "agent/core/model/ha_mark.h"
#include "agent/core/rules/ha_evacuate.h"
#include "agent/core/rules/ha_host_leaves.h"
#include "resource-agents/common/ra_cib.h"

#include <libxml/xpath.h>
#include <string.h>

void ra_aim_clear(RaAim *aim)
{
    g_clear_pointer(&aim->pin, g_free);
    g_clear_pointer(&aim->move, g_free);
    g_clear_pointer(&aim->against, g_free);
}

/* The value of @attribute of the first element that @format describes; %s are given as XPath strings. (transfer full)
 * nullable */
static char *find(xmlDoc *cib, const char *attribute, char *path)
{
    char *value = NULL;
    xmlXPathContext *context = xmlXPathNewContext(cib);
    xmlXPathObject *found = context ? xmlXPathEval(BAD_CAST path, context) : NULL;

    if (found && found->nodesetval && found->nodesetval->nodeNr > 0) {
        xmlChar *text = xmlGetProp(found->nodesetval->nodeTab[0], BAD_CAST attribute);
        value = g_strdup((const char *)text);
        xmlFree(text);
    }
    xmlXPathFreeObject(found);
    xmlXPathFreeContext(context);
    g_free(path);
    return value;
}

/* What is left of @path's elements: their ids. */
static void add_ids(xmlDoc *cib, GString *ids, char *path)
{
    xmlXPathContext *context = xmlXPathNewContext(cib);
    xmlXPathObject *found = context ? xmlXPathEval(BAD_CAST path, context) : NULL;

    for (int i = 0; found && found->nodesetval && i < found->nodesetval->nodeNr; i++) {
        xmlChar *id = xmlGetProp(found->nodesetval->nodeTab[i], BAD_CAST "id");
        g_string_append_printf(ids, "%s ", (const char *)id);
        xmlFree(id);
    }
    xmlXPathFreeObject(found);
    xmlXPathFreeContext(context);
    g_free(path);
}

#define PINS "@id='hactl-pin-%s' or @id='" HA_MARK_LOCATION "%s'"
#define BARS "(@score='-INFINITY' or @score='-1000000')"
#define DRAWS "(@score='INFINITY' or @score='+INFINITY' or @score='1000000')"
#define UNAME "expression[@attribute='#uname' and @operation='eq' and @value"

#define NAMED "(@rsc | resource_set/resource_ref/@id)"

/* Constraints on the VM, on a tag that lists it, or on its template, also in a resource set; plain, or with a rule as
 * crm_resource writes one that has a lifetime. */
static void add_constraints(xmlDoc *cib, GString *ids, const char *vm, const char *target)
{
    add_ids(cib, ids,
        g_strdup_printf("/cib/configuration/constraints/rsc_location[not(starts-with(@id, 'hactl-')) and "
                        "(" NAMED "='%s' or " NAMED "=/cib/configuration/tags/tag[obj_ref/@id='%s']/@id or "
                        NAMED "=/cib/configuration/resources/primitive[@id='%s']/@template)]"
                        "[(@node='%s' and " BARS ") or (@node!='%s' and " DRAWS ") or rule[" BARS " and " UNAME
                        "='%s']] or rule[" DRAWS " and " UNAME "!='%s']]]",
            vm, vm, vm, target, target, target, target));
}

static void add_health(xmlDoc *cib, GString *ids, const char *target)
{
    static const char *const places[] = {
        "/cib/configuration/nodes/node[@uname='%s']/instance_attributes/nvpair",
        "/cib/status/node_state[@uname='%s']/transient_attributes//nvpair",
    };

    for (gsize i = 0; i < G_N_ELEMENTS(places); i++) {
        g_auto(GStrv) parts = g_strsplit(places[i], "%s", 2);
        add_ids(cib, ids,
            g_strconcat(parts[0], target, parts[1],
                "[starts-with(@name, '#health') and (@value='red' or @value='-INFINITY')]", NULL));
    }
}

static gboolean is_true(const char *text)
{
    return text &&
           (g_ascii_strcasecmp(text, "on") == 0 || g_ascii_strcasecmp(text, "true") == 0 || strcmp(text, "1") == 0);
}

gboolean ra_aim_urgent(const RaAim *aim)
{
    static const char *const who[] = {"by=" HA_EVACUATE_BY, "by=" HA_HOST_LEAVES_BY, HA_EVACUATE_URGENT, NULL};
    g_auto(GStrv) words = g_strsplit(aim->move ? aim->move : "", " ", -1);

    for (char **word = words; *word; word++)
        if (g_strv_contains(who, *word))
            return TRUE;
    return FALSE;
}

gboolean ra_aim_carries(const RaAim *aim, const char *target)
{
    return g_strcmp0(aim->pin, target) == 0 && ha_carry_asked(aim->move);
}

void ra_aim_parse(xmlDoc *cib, const char *vm, const char *target, RaAim *ret_aim)
{
    /* Names of VMs and nodes are XML ids: they hold no quotes. */
    g_autofree char *permanent = find(cib, "value",
        g_strdup_printf(
            "/cib/configuration/nodes/node[@uname='%s']/instance_attributes/nvpair[@name='standby']", target));
    g_autofree char *transient = find(cib, "value",
        g_strdup_printf("/cib/status/node_state[@uname='%s']/transient_attributes//nvpair[@name='standby']", target));
    ret_aim->pin =
        find(cib, "node", g_strdup_printf("/cib/configuration/constraints/rsc_location[" PINS "]", vm, vm));
    ret_aim->move = find(cib, "value",
        g_strdup_printf("/cib/configuration/resources//primitive[@id='%s']/meta_attributes/nvpair[@name='hactl-move']", vm));
    ret_aim->standby = is_true(permanent) || is_true(transient);
    GString *against = g_string_new(NULL);
    add_constraints(cib, against, vm, target);
    add_health(cib, against, target);
    ret_aim->against = g_string_free(against, against->len == 0);
}

#define LOCATIONS "/cib/configuration/constraints/rsc_location"
#define FOREIGN LOCATIONS "[not(starts-with(@id, 'hactl-'))]"

/* All that ra_aim_parse looks at. A tag can list every VM: it is read only if an admin's constraint names it. */
static char *excerpt_path(const char *vm, const char *target)
{
    g_autofree char *primitive = ra_cib_primitive_path(vm);
    g_autofree char *tags = g_strdup_printf("/cib/configuration/tags/tag[obj_ref/@id='%s']", vm);

    return g_strdup_printf("/cib/configuration/nodes/node[@uname='%s'] | "
                           "/cib/status/node_state[@uname='%s']/transient_attributes | %s | %s[@id=" FOREIGN
                           "/@rsc or @id=" FOREIGN "/resource_set/resource_ref/@id] | " LOCATIONS "[" PINS "] | " FOREIGN
                           "[" NAMED "='%s' or " NAMED "=%s/@id or " NAMED "=%s/@template]",
        target, target, primitive, tags, vm, vm, vm, tags, primitive);
}

xmlDoc *ra_aim_read(const char *vm, const char *target, const char *more, gint64 timeout_ms)
{
    g_autofree char *own = excerpt_path(vm, target), *path = g_strjoin(" | ", own, more, NULL);
    xmlDoc *cib = ra_cib_read(path, timeout_ms);
    xmlNode *state = io_xml_path(io_xml_root(cib), "status", "node_state", NULL);

    if (state)
        xmlSetProp(state, BAD_CAST "uname", BAD_CAST target);
    return cib;
}

static gpointer read_aim(gpointer data)
{
    RaAimQuestion *question = data;
    xmlDoc *cib = ra_aim_read(question->vm, question->target, NULL, question->timeout_ms);

    if (cib == NULL)
        return NULL;
    ra_aim_parse(cib, question->vm, question->target, &question->aim);
    question->known = TRUE;
    xmlFreeDoc(cib);
    return NULL;
}

void ra_aim_ask(RaAimQuestion *question, const char *vm, const char *target, gint64 timeout_ms)
{
    *question = (RaAimQuestion){.vm = vm, .target = target, .timeout_ms = timeout_ms};
    if (!strpbrk(vm, "'\"") && !strpbrk(target, "'\""))
        question->thread = g_thread_new("aim", read_aim, question);
}

RaAim *ra_aim_answer(RaAimQuestion *question)
{
    if (question->thread)
        g_thread_join(g_steal_pointer(&question->thread));
    return &question->aim;
}

void ra_aim_question_clear(RaAimQuestion *question)
{
    ra_aim_clear(ra_aim_answer(question));
}

/* Is there one that was not there @before? */
static gboolean any_new(const char *before, const char *now)
{
    g_auto(GStrv) old = g_strsplit(before ? before : "", " ", -1);
    g_auto(GStrv) ids = g_strsplit(now ? now : "", " ", -1);

    for (char **id = ids; *id; id++)
        if (**id && !g_strv_contains((const char *const *)old, *id))
            return TRUE;
    return FALSE;
}

const char *ra_aim_changed(const RaAim *before, const RaAim *now, const char *target)
{
    if (now->standby) /* it may have come after Pacemaker's decision, and before the first query */
        return "the target was put in standby while the VM migrated to it";
    if (before->pin && strcmp(before->pin, target) == 0 && g_strcmp0(now->pin, target) != 0)
        return "the VM's location constraint was removed or changed during the migration";
    if (any_new(before->against, now->against))
        return "a constraint or a health attribute excluded the target host during the migration";
    return NULL;
}

const char *ra_aim_elsewhere(const RaAim *now, const char *target)
{
    return now->pin && strcmp(now->pin, target) != 0 ? "hactl is moving the VM to another host" : NULL;
}
