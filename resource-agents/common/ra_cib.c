/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_cib.h"

#include "agent/base/io_run.h"
#include "agent/core/model/ha_group.h"
#include "agent/local/io_cib_xml.h"

#include <libxml/xpath.h>
#include <string.h>

#define TIMED_OUT 124 /* cibadmin's exit code */
#define AUTOMATIC_WAIT_S 60 /* for a negative stonith-watchdog-timeout, which only the lost host could resolve */

/* @how, @what: --scope or --xpath and its value. @ret_late: nullable. */
static xmlDoc *query(const char *how, const char *what, gint64 timeout_ms, gboolean *ret_late)
{
    const char *argv[] = {"cibadmin", "--query", "--local", how, what, NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, (guint)CLAMP(timeout_ms, 1000, G_MAXINT));

    if (ret_late)
        *ret_late = run->outcome == IO_TOOL_TIMED_OUT || run->exit_code == TIMED_OUT;
    return run->error ? NULL : io_xml_parse_whole(run->out);
}

/* The answer has copies of the elements without their parents. */
static const struct {
    const char *element, *parents;
} homes[] = {
    {"crm_config", "configuration"},
    {"node", "configuration/nodes"},
    {"primitive", "configuration/resources"},
    {"template", "configuration/resources"},
    {"rsc_location", "configuration/constraints"},
    {"tag", "configuration/tags"},
    {"node_state", "status"},
    {"transient_attributes", "status/node_state"},
    {"lrm_resource", "status/node_state/lrm/lrm_resources"},
};

static void put_home(xmlDoc *cib, xmlNode *element)
{
    for (gsize i = 0; i < G_N_ELEMENTS(homes); i++) {
        if (!io_xml_is(element, homes[i].element))
            continue;
        g_auto(GStrv) names = g_strsplit(homes[i].parents, "/", -1);
        xmlNode *parent = xmlDocGetRootElement(cib);
        for (char **name = names; *name; name++) {
            xmlNode *child = io_xml_child(parent, *name);
            parent = child ? child : xmlNewChild(parent, NULL, BAD_CAST * name, NULL);
        }
        xmlAddChild(parent, xmlDocCopyNode(element, cib, 1));
    }
}

xmlDoc *ra_cib_read(const char *path, gint64 timeout_ms)
{
    /* With a part that every CIB has, so that an error never means "none of these". */
    g_autofree char *wanted = g_strconcat("/cib/configuration/crm_config | ", path, NULL);
    g_autoptr(xmlDoc) found = query("--xpath", wanted, timeout_ms, NULL);
    xmlNode *root = io_xml_root(found);

    if (root == NULL)
        return NULL;
    xmlDoc *cib = xmlNewDoc(BAD_CAST "1.0");
    xmlDocSetRootElement(cib, xmlNewNode(NULL, BAD_CAST "cib"));
    xmlNode *element = io_xml_is(root, "xpath-query") ? io_xml_child(root, NULL) : root;
    for (; element; element = io_xml_next(element, NULL))
        put_home(cib, element);
    return cib;
}

xmlDoc *ra_cib_read_nodes(gint64 timeout_ms)
{
    return query("--scope", "nodes", timeout_ms, NULL);
}

/* A node stands for each host that is expected to be a member, since its node_state has all its history. */
xmlDoc *ra_cib_read_fenced(gint64 timeout_ms)
{
    return ra_cib_read("/cib/status/node_state[not(lrm)] | "
                       "/cib/configuration/nodes/node[@id=/cib/status/node_state[@expected='member']/@id]",
        timeout_ms);
}

char *ra_cib_history_path(const char *resource)
{
    g_autofree char *id = io_xml_quote(resource);

    return g_strdup_printf("/cib/status/node_state/lrm/lrm_resources/lrm_resource[@id=%s]", id);
}

xmlDoc *ra_cib_read_history(const char *vm, gint64 timeout_ms)
{
    g_autofree char *history = ra_cib_history_path(vm), *primitive = ra_cib_primitive_path(vm);
    g_autofree char *path = g_strjoin(" | ", history, primitive,
        "/cib/configuration/nodes/node[instance_attributes/nvpair/@name='" RA_CIB_VOID "']"
        "[@id=/cib/status/node_state[@expected='down']/@id]",
        NULL);

    return ra_cib_read(path, timeout_ms);
}

const char *ra_cib_meta_in(xmlDoc *cib, const char *resource, const char *name)
{
    const xmlNode *resources = io_xml_path(io_xml_root(cib), "configuration", "resources", NULL);

    return io_xml_value(io_xml_find(resources, "primitive", "id", resource), "meta_attributes", name);
}

HaMark ra_cib_mark(xmlDoc *cib, const char *resource)
{
    return ha_mark_parse(ra_cib_meta_in(cib, resource, HA_MARK_META));
}

gboolean ra_cib_is_void(xmlDoc *cib, const char *node, gint64 id)
{
    const xmlNode *nodes = io_xml_path(io_xml_root(cib), "configuration", "nodes", NULL);
    const char *value = io_xml_value(io_xml_find(nodes, "node", "uname", node), "instance_attributes", RA_CIB_VOID);
    g_auto(GStrv) ids = g_strsplit(value ? value : "", " ", -1);
    g_autofree char *wanted = g_strdup_printf("%" G_GINT64_FORMAT, id);

    return g_strv_contains((const char *const *)ids, wanted);
}

/* "//primitive" would have the CIB manager walk through all of every VM, and through the status section. */
char *ra_cib_primitive_path(const char *resource)
{
    g_autofree char *id = io_xml_quote(resource);

    return g_strdup_printf("(/cib/configuration/resources/primitive[@id=%s] | "
                           "/cib/configuration/resources/*[not(self::primitive)]//primitive[@id=%s])",
        id, id);
}

char *ra_cib_meta(const char *resource, const char *name, gint64 timeout_ms, gboolean *ret_late)
{
    g_autofree char *primitive = ra_cib_primitive_path(resource);
    g_autofree char *path = g_strdup_printf("%s/meta_attributes/nvpair[@name='%s']", primitive, name);
    xmlDoc *found = query("--xpath", path, timeout_ms, ret_late);
    char *value = found ? g_strdup(io_xml_attr(xmlDocGetRootElement(found), "value")) : NULL;

    if (found)
        xmlFreeDoc(found);
    return value;
}

gboolean ra_cib_group_meta(const char *resource, const char *name, gint64 timeout_ms, char **ret_value)
{
    g_autofree char *primitive = ra_cib_primitive_path(resource), *id = io_xml_quote(resource);
    g_autofree char *tag =
        g_strdup_printf("/cib/configuration/tags/tag[starts-with(@id, 'hactl-vms-') and obj_ref/@id=%s]/@id", id);
    g_autofree char *path = g_strdup_printf(
        "/cib/configuration/resources/template[@id=concat('hactl-group-', substring-after(%s, 'hactl-vms-')) or "
        "not(%s) and (@id=%s/@template or @id='hactl-group-" HA_GROUP_DEFAULT "' and not(%s/@template))]",
        tag, tag, primitive, primitive);
    g_autoptr(xmlDoc) cib = ra_cib_read(path, timeout_ms);
    const xmlNode *template = io_xml_path(io_xml_root(cib), "configuration", "resources", "template", NULL);

    *ret_value = g_strdup(io_xml_value(template, "meta_attributes", name));
    return cib != NULL;
}

xmlDoc *ra_cib_read_primitive(const char *resource, gint64 timeout_ms)
{
    g_autofree char *path = ra_cib_primitive_path(resource);

    return ra_cib_read(path, timeout_ms);
}

/* What can't be asked for counts as found. */
static gboolean finds(xmlDoc *cib, const char *path)
{
    xmlXPathContext *context = xmlXPathNewContext(cib);
    xmlXPathObject *found = context ? xmlXPathEval(BAD_CAST path, context) : NULL;
    gboolean has = found == NULL || (found->nodesetval && found->nodesetval->nodeNr > 0);

    xmlXPathFreeObject(found);
    xmlXPathFreeContext(context);
    return has;
}

gboolean ra_cib_has_migration(xmlDoc *cib, const char *vm, const char *node)
{
    g_autofree char *path =
        g_strdup_printf("/cib/status/node_state//lrm_resource[@id='%s']/lrm_rsc_op[(@operation='migrate_to' or "
                        "@operation='migrate_from') and (@migrate_source='%s' or @migrate_target='%s')]",
            vm, node, node);

    return strpbrk(vm, "'\"") || strpbrk(node, "'\"") || finds(cib, path);
}

gboolean ra_cib_is_unprobed(xmlDoc *cib, const char *vm, const char *node)
{
    g_autofree char *path = g_strdup_printf(
        "/cib[not(status/node_state//lrm_resource[@id='%s']/" RA_CIB_STOPPED "[@on_node='%s'])]", vm, node);

    return strpbrk(vm, "'\"") || strpbrk(node, "'\"") || finds(cib, path);
}

static const char *property(xmlDoc *cib, const char *name)
{
    return io_xml_property(io_xml_path(xmlDocGetRootElement(cib), "configuration", "crm_config", NULL), name);
}

gint64 ra_cib_watchdog_wait_s(xmlDoc *cib)
{
    const char *wait = property(cib, "stonith-watchdog-timeout");

    return wait && *wait == '-' ? AUTOMATIC_WAIT_S : io_xml_seconds(wait);
}

gboolean ra_cib_is_unclean(xmlDoc *cib, const char *node)
{
    const char *fencing = cib ? property(cib, "stonith-enabled") : NULL;
    g_autofree char *path = g_strdup_printf("/cib/configuration/nodes/node[@uname='%s']", node);

    return !cib || strpbrk(node, "'\"") || ((!fencing || io_xml_true(fencing)) && finds(cib, path));
}

static gboolean ignores_quorum(xmlDoc *cib)
{
    const char *policy = property(cib, "no-quorum-policy");

    return policy && g_ascii_strcasecmp(policy, "ignore") == 0;
}

/* Two questions, since one that fails counts as found. */
gboolean ra_cib_is_fenced(xmlDoc *cib, const char *node)
{
    g_autofree char *down = g_strdup_printf("/cib/status/node_state[@uname='%s' and @expected='down']", node);
    g_autofree char *known = g_strdup_printf("/cib/status/node_state[@uname='%s']/lrm", node);

    return !strpbrk(node, "'\"") && finds(cib, down) && !finds(cib, known);
}

gboolean ra_cib_may_live(xmlDoc *cib, const char *node)
{
    return !cib || (!ignores_quorum(cib) && !ra_cib_is_fenced(cib, node));
}

guint64 ra_cib_node_memory(xmlDoc *nodes, const char *node)
{
    g_autofree char *path =
        g_strdup_printf("string(/nodes/node[@uname='%s']/utilization/nvpair[@name='memory']/@value)", node);
    guint64 mib = 0;

    if (strpbrk(node, "'\""))
        return 0;
    xmlXPathContext *context = xmlXPathNewContext(nodes);
    xmlXPathObject *found = context ? xmlXPathEval(BAD_CAST path, context) : NULL;
    if (found && found->stringval)
        g_ascii_string_to_unsigned((const char *)found->stringval, 10, 0, G_MAXUINT32, &mib, NULL);
    xmlXPathFreeObject(found);
    xmlXPathFreeContext(context);
    return mib;
}
