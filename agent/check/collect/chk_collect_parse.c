/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What tools and files say, read into the facts. */
#include <string.h>

#include "agent/base/io_run.h"
#include "agent/check/collect/chk_collect.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/io/cib/io_cib_decode.h"
#include "agent/local/io_cib_xml.h"
#include "agent/definition/io_definition.h"
#include "agent/io/cib/io_fence_history.h"
#include "agent/definition/io_definition_judge.h"
#include "agent/mount/io_device.h"
#include "agent/mount/io_mount.h"
#include "agent/mount/io_mount_trust.h"

#define STAT_MS 10000u

/* ---- corosync ---- */

/* "totem.token (u32) = 3000" */
static gboolean split_cmap(char *line, char **ret_key, char **ret_value)
{
    char *type = strstr(line, " ("), *equals = type ? strstr(type, ") = ") : NULL;
    if (!equals)
        return FALSE;
    *type = '\0';
    *ret_key = line;
    *ret_value = g_strchomp(equals + strlen(") = "));
    return TRUE;
}

static const char *node_named(const ChkFacts *facts, guint64 id)
{
    for (guint i = 0; i < HA_NODES_MAX; i++) {
        g_autofree char *id_key = g_strdup_printf("nodelist.node.%u.nodeid", i);
        g_autofree char *name_key = g_strdup_printf("nodelist.node.%u.name", i);
        if (chk_item_get(facts->cmap, id_key) && chk_item_number(facts->cmap, id_key) == id)
            return chk_item_get(facts->cmap, name_key);
    }
    return NULL;
}

void chk_collect_cmap(const char *text, ChkFacts *facts)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    for (guint i = 0; lines[i]; i++) {
        char *key, *value;
        if (split_cmap(lines[i], &key, &value))
            chk_item_put(facts->cmap, key, value);
    }
    const char *name = node_named(facts, chk_item_number(facts->cmap, "runtime.votequorum.this_node_id"));
    if (!name)
        return;
    g_free(facts->node);
    facts->node = g_strdup(name);
}

/* A link to a host that is off is down for that reason. */
static gboolean is_member(const ChkFacts *facts, guint64 id)
{
    g_autofree char *key = g_strdup_printf("runtime.members.%" G_GUINT64_FORMAT ".status", id);
    return g_strcmp0(chk_item_get(facts->cmap, key), "joined") == 0;
}

gboolean chk_collect_is_member(const ChkFacts *facts, const char *node)
{
    for (guint i = 0; i < HA_NODES_MAX; i++) {
        g_autofree char *id_key = g_strdup_printf("nodelist.node.%u.nodeid", i);
        g_autofree char *name_key = g_strdup_printf("nodelist.node.%u.name", i);
        if (g_strcmp0(chk_item_get(facts->cmap, name_key), node) == 0)
            return is_member(facts, chk_item_number(facts->cmap, id_key));
    }
    return FALSE;
}

const char *chk_collect_address(const ChkFacts *facts, const char *node)
{
    for (guint i = 0; i < HA_NODES_MAX; i++) {
        g_autofree char *address_key = g_strdup_printf("nodelist.node.%u.ring0_addr", i);
        g_autofree char *name_key = g_strdup_printf("nodelist.node.%u.name", i);
        const char *address = chk_item_get(facts->cmap, address_key);
        if (address && g_strcmp0(chk_item_get(facts->cmap, name_key), node) == 0)
            return address;
    }
    return node;
}

void chk_collect_links(const char *text, ChkFacts *facts)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    for (guint i = 0; lines[i]; i++) {
        char *key, *value, *end;
        if (!split_cmap(lines[i], &key, &value) || !g_str_has_prefix(key, "stats.knet.node") ||
            !g_str_has_suffix(key, ".connected"))
            continue;
        guint64 id = g_ascii_strtoull(key + strlen("stats.knet.node"), &end, 10);
        if (!g_str_has_prefix(end, ".link") || !is_member(facts, id))
            continue;
        const char *node = node_named(facts, id);
        g_autofree char *name =
            g_strdup_printf("%s, link %u", node ? node : "?", (guint)g_ascii_strtoull(end + strlen(".link"), NULL, 10));
        chk_probe_put(facts->links, name, strcmp(value, "1") == 0 ? CHK_GOOD : CHK_BAD, NULL);
    }
}

/* ---- the CIB ---- */

static gboolean is_password(const char *name)
{
    return (strstr(name, "passw") || strcmp(name, "token") == 0 || strcmp(name, "community") == 0) &&
           !g_str_has_suffix(name, "_script");
}

/* In a process of its own, because the file may be on storage that hangs. */
static void add_secret(const char *path, ChkFacts *facts)
{
    g_autoptr(IoRun) run = io_run((const char *const[]){"stat", "-L", "-c", "%a %u", "--", path, NULL}, NULL, STAT_MS);
    char *uid = NULL;
    guint32 mode = (guint32)g_ascii_strtoull(run->error ? "0 0" : run->out, &uid, 8);
    ChkSecret *secret = chk_secret_add(facts, path, !run->error, mode, (guint32)g_ascii_strtoull(uid, NULL, 10));
    secret->hangs = run->outcome == IO_TOOL_TIMED_OUT;
}

/* "cat FILE...": hactl's own way of a password script. Any other program is its admin's. */
static void add_script(const char *command, ChkFacts *facts)
{
    g_auto(GStrv) words = NULL;
    if (!g_shell_parse_argv(command, NULL, &words, NULL) || strcmp(words[0], "cat") != 0)
        return;
    for (guint i = 1; words[i]; i++)
        add_secret(words[i], facts);
}

/* "5s", or for each of its hosts: "node1:0;node2:5s". */
static gboolean waits(const char *delay)
{
    g_auto(GStrv) parts = g_strsplit(delay, ";", -1);
    gboolean found = FALSE;
    for (guint i = 0; parts[i] && !found; i++) {
        const char *colon = strrchr(parts[i], ':');
        found = g_ascii_strtoull(colon ? colon + 1 : parts[i], NULL, 10) > 0;
    }
    return found;
}

static void take_parameter(const xmlNode *primitive, const xmlNode *nvpair, ChkFacts *facts)
{
    const char *name = io_xml_attr(nvpair, "name"), *value = io_xml_attr(nvpair, "value");
    const char *agent = io_xml_attr(primitive, "type");
    if (!name || !value)
        return;
    g_autofree char *what = g_strdup_printf("%s %s", io_xml_attr(primitive, "id"), name);
    if (g_str_has_prefix(name, "pcmk_delay_") && waits(value))
        chk_item_put(facts->fence_delays, what, value);
    if (g_str_has_suffix(name, "_script") && strstr(name, "passw"))
        add_script(value, facts);
    if (!is_password(name) || g_str_has_prefix(value, "lrm://")) /* the latter is one of Pacemaker's own secrets */
        return;
    g_autofree char *script = g_strconcat(name, "_script", NULL);
    chk_item_put(facts->clear_passwords, what, agent && g_str_has_prefix(agent, "fence_") ? script : NULL);
}

static void take_primitive(const xmlNode *primitive, ChkFacts *facts)
{
    const char *id = io_xml_attr(primitive, "id");
    if (id && io_xml_attr_is(primitive, "type", "VirtualDomain"))
        g_ptr_array_add(facts->foreign, g_strdup(id));
    if (!id || !io_xml_attr_is(primitive, "class", "stonith"))
        return;
    const xmlNode *set = io_xml_child(primitive, "instance_attributes");
    for (; set; set = io_xml_next(set, "instance_attributes")) {
        const xmlNode *nvpair = io_xml_child(set, "nvpair");
        for (; nvpair; nvpair = io_xml_next(nvpair, "nvpair"))
            take_parameter(primitive, nvpair, facts);
    }
}

static void take_resources(const xmlNode *parent, ChkFacts *facts)
{
    for (const xmlNode *child = io_xml_child(parent, NULL); child; child = io_xml_next(child, NULL)) {
        if (strcmp((const char *)child->name, "primitive") == 0)
            take_primitive(child, facts);
        else if (strcmp((const char *)child->name, "group") == 0 || strcmp((const char *)child->name, "clone") == 0)
            take_resources(child, facts);
    }
}

gboolean chk_collect_cib(const xmlNode *cib, ChkFacts *facts, GError **error)
{
    facts->config = io_cib_decode(cib, error);
    if (!facts->config)
        return FALSE;
    const xmlNode *constraints = io_xml_path(cib, "configuration", "constraints", NULL);
    for (const xmlNode *child = io_xml_child(constraints, NULL); child; child = io_xml_next(child, NULL))
        if (io_xml_attr(child, "id"))
            chk_item_put(facts->constraints, io_xml_attr(child, "id"), io_xml_attr(child, "rsc"));
    take_resources(io_xml_path(cib, "configuration", "resources", NULL), facts);
    return TRUE;
}

/* ---- Pacemaker's history of fencing ---- */

void chk_collect_history(const char *xml, ChkFacts *facts)
{
    g_autoptr(GPtrArray) events = io_fence_history_read(xml, NULL);
    facts->history_known = events != NULL;
    for (guint i = 0; events && i < events->len; i++) {
        const IoFenceEvent *event = events->pdata[i];
        if (!event->succeeded || event->when_s <= (gint64)chk_item_number(facts->fenced, event->target))
            continue;
        g_autofree char *value = g_strdup_printf("%" G_GINT64_FORMAT, event->when_s);
        chk_item_put(facts->fenced, event->target, value);
    }
}

/* ---- libvirt ---- */

void chk_collect_qemu_conf(const char *text, ChkFacts *facts)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    facts->qemu_conf = TRUE;
    for (guint i = 0; lines[i]; i++) {
        const char *line = g_strstrip(lines[i]);
        const char *open = g_str_has_prefix(line, "lock_manager") ? strchr(line, '"') : NULL;
        const char *close = open ? strchr(open + 1, '"') : NULL;
        if (!close)
            continue;
        g_free(facts->lock_manager);
        facts->lock_manager = g_strndup(open + 1, (gsize)(close - open) - 1);
    }
}

/* What `hactl vm add` warned of when the VM came, or would have: some are older than the warning. */
static void take_warnings(const char *xml, gsize len, ChkDefinition *definition)
{
    static const IoDefinitionHost host = {
        .is_shared = io_mount_is_shared, .is_trusted = io_mount_is_trusted, .lasting = io_device_lasting};
    g_autoptr(IoDefinitionVerdict) verdict = io_definition_judge(xml, len, &host, TRUE);
    for (guint i = 0; i < verdict->findings->len; i++) {
        const HaFinding *finding = verdict->findings->pdata[i];
        if (finding->severity == HA_FINDING_WARNING && strcmp(finding->id, "local-disk") != 0)
            chk_item_put(definition->warnings, finding->text, finding->remedy);
    }
}

static void take_networks(const HaNeeds *needs, ChkDefinition *definition)
{
    for (guint i = 0; i < needs->storage->len; i++) {
        const char *key = needs->storage->pdata[i];
        if (g_str_has_prefix(key, HA_NEEDS_NETWORK))
            g_ptr_array_add(definition->networks, g_strdup(key + strlen(HA_NEEDS_NETWORK)));
    }
}

void chk_collect_definition(const char *vm, const char *xml, gsize len, ChkFacts *facts)
{
    ChkDefinition *definition = chk_definition_add(facts, vm);
    g_autoptr(HaNeeds) needs = io_definition_parse(xml, len, io_mount_is_shared, NULL);
    if (!needs)
        return; /* the store's own check says so when it is needed */
    definition->local_disk = g_strdup(needs->local_disk);
    take_networks(needs, definition);
    take_warnings(xml, len, definition);
    xmlDoc *doc = io_xml_parse(xml, (gssize)len, NULL);
    definition->cpu = g_strdup(io_xml_attr(io_xml_child(io_xml_root(doc), "cpu"), "mode"));
    xmlFreeDoc(doc);
}
