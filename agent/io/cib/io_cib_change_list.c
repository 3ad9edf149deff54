/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_change_list.h"

#include "agent/io/cib/io_cib_copy.h"
#include "agent/local/io_cib_xml.h"

gboolean io_cib_change_list_has(const GPtrArray *changes, HaChangeKind kind)
{
    for (guint i = 0; i < changes->len; i++)
        if (((const HaChange *)changes->pdata[i])->kind == kind)
            return TRUE;
    return FALSE;
}

static gboolean is_pin(const HaChange *change)
{
    return change->kind == HA_CHANGE_PIN_SET || change->kind == HA_CHANGE_PIN_CLEAR;
}

/* Pacemaker may have begun to migrate one of these VMs since the cache was read (an admin's standby, another tool's
 * constraint): a pin that is set or cleared then changes the target in flight, and costs a reboot. A pin on that very
 * target keeps it (ha_foreign_move.h). */
static void add_migration(GString *any, const HaChange *change)
{
    g_autofree char *vm = io_xml_quote(change->vm);
    g_autofree char *target = change->kind == HA_CHANGE_PIN_SET ? io_xml_quote(change->node) : NULL;
    g_string_append_printf(any, "%s../@id=%s", any->len ? " or " : "", vm);
    if (target)
        g_string_append_printf(any, " and not(@migrate_target=%s)", target);
}

/* As io_cib_decode.c reads it: since 2.1.7 in_ccm and crmd are times, 0 for away. */
static void add_away(GString *whole, const char *node)
{
    g_autofree char *name = io_xml_quote(node);
    g_string_append_printf(whole,
        "[not(status/node_state[@uname=%s and @join='member' and @expected='member' and @in_ccm!='false' and "
        "@in_ccm!='0' and @crmd!='offline' and @crmd!='0'])]",
        name);
}

#define IS_STANDBY                                                                                                     \
    "@name='standby' and contains(' true on yes y 1 ', concat(' ', translate(@value, 'TRUEONYS', 'trueonys'), ' '))"

/* Any of these makes Pacemaker migrate the VM from @node, and it records that only after it has begun. */
static void add_may_stay(GString *whole, const char *vm, const char *node)
{
    g_autofree char *id = io_xml_quote(vm), *name = io_xml_quote(node);
    g_autofree char *transient =
        g_strdup_printf("status/node_state[@uname=%s]/transient_attributes/instance_attributes/nvpair", name);
    g_string_append_printf(whole, "[not(%s[" IS_STANDBY " or @name='shutdown' and @value!='0'])]", transient);
    g_string_append_printf(whole,
        "[%s[@name='standby'] or not(configuration/nodes/node[@uname=%s]/instance_attributes/nvpair[" IS_STANDBY "])]",
        transient, name);
    g_string_append_printf(whole,
        "[not(configuration/constraints/rsc_location[@rsc=%s and @node=%s][@score='-INFINITY' or @score<=-1000000])]",
        id, name);
}

/* Pacemaker may have recovered a VM on @node since the leader found it empty. Standby could stop that VM. */
static void add_empty(GString *whole, const char *node)
{
    g_autofree char *name = io_xml_quote(node);
    g_string_append_printf(whole,
        "[not(status/node_state[@uname=%s and @join='member']/lrm/lrm_resources/"
        "lrm_resource[@provider='hactl' and @type='vm']/lrm_rsc_op[@operation='start'][@op-status='-1' or "
        "(@rc-code='0' and not(@call-id < ../lrm_rsc_op[@operation!='monitor' or @rc-code!='0']/@call-id))])]",
        name);
}

char *io_cib_change_list_at_rest(const GPtrArray *changes, const char *condition)
{
    GString *whole = g_string_new(condition);
    g_autoptr(GString) any = g_string_new(NULL);
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (is_pin(change))
            add_migration(any, change);
        if (change->kind == HA_CHANGE_PIN_CLEAR && change->node)
            add_away(whole, change->node);
        if (change->kind == HA_CHANGE_PIN_CLEAR && change->name)
            add_may_stay(whole, change->vm, change->name);
        if (change->kind == HA_CHANGE_STANDBY_SET)
            add_empty(whole, change->node);
    }
    /* One pass over the history for all VMs: each path of a removal repeats the condition. */
    if (any->len)
        g_string_append_printf(whole,
            "[not(status/node_state/lrm/lrm_resources/lrm_resource/lrm_rsc_op[@op-status='-1']"
            "[@operation='migrate_to'][%s])]",
            any->str);
    return g_string_free(whole, FALSE);
}

static gboolean concerns_groups(const HaChange *change)
{
    HaChangeKind kind = change->kind;
    return kind == HA_CHANGE_GROUP_SET || kind == HA_CHANGE_VM_GROUP_SET || kind == HA_CHANGE_POLICY_COPY ||
           ha_change_is_placement(change) || kind == HA_CHANGE_SITE_SET; /* their rules may name sites */
}

static gboolean has_utilization(const xmlNode *vm, const char *name, guint64 value)
{
    const char *text = io_xml_value(vm, "utilization", name);
    return text && g_ascii_strtoull(text, NULL, 10) == value;
}

/* Larger VMs and other rules may push off any VM that was there before. A definition of the same size affects only its
 * own VM, and must not wait for the rest of the cluster: it may be the one that follows a snapshot. */
static gboolean may_disturb(const HaChange *change, GHashTable *resources)
{
    if (change->kind != HA_CHANGE_VM_DEFINE)
        return concerns_groups(change);
    const xmlNode *vm = g_hash_table_lookup(resources, change->vm);
    return !has_utilization(vm, "memory", change->mem_mib) || !has_utilization(vm, "vcpu", change->vcpus);
}

static gboolean is_asked_for(const HaChange *change)
{
    return change->kind == HA_CHANGE_ROLE_SET || change->kind == HA_CHANGE_VM_REMOVE;
}

/* VMs that an admin has started, stopped or removed by these very changes are not disturbed. */
void io_cib_change_list_neighbours(const GPtrArray *changes, const xmlNode *cib, GPtrArray *names)
{
    if (!io_cib_change_list_reloads(changes))
        return;
    gboolean disturbs = FALSE;
    const xmlNode *resources = io_xml_path(cib, "configuration", "resources", NULL);
    g_autoptr(GHashTable) index = io_xml_index(resources);
    g_autoptr(GHashTable) asked = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) defined = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        disturbs |= may_disturb(change, index);
        if (is_asked_for(change))
            g_hash_table_add(asked, change->vm);
        if (change->kind == HA_CHANGE_VM_DEFINE)
            g_hash_table_add(defined, change->vm);
    }
    for (const xmlNode *vm = io_xml_child(resources, "primitive"); vm; vm = io_xml_next(vm, "primitive")) {
        const char *id = io_xml_attr(vm, "id");
        if (id && (disturbs || g_hash_table_contains(defined, id)) && io_cib_copy_is_vm(vm) &&
            !g_hash_table_contains(asked, id))
            g_ptr_array_add(names, g_strdup(id));
    }
}

/* Changes that were made while the cluster was disarmed are acted on when it is armed. */
gboolean io_cib_change_list_reloads(const GPtrArray *changes)
{
    for (guint i = 0; i < changes->len; i++) {
        HaChangeKind kind = ((const HaChange *)changes->pdata[i])->kind;
        if (kind == HA_CHANGE_VM_DEFINE || kind == HA_CHANGE_DISARM_CLEAR || concerns_groups(changes->pdata[i]))
            return TRUE;
    }
    return FALSE;
}

gboolean io_cib_change_list_at_once(const GPtrArray *changes)
{
    gboolean groups = FALSE;
    /* A patch of the nodes section causes an election, after which a new definition can restart its VM. */
    if (io_cib_change_list_has(changes, HA_CHANGE_SITE_SET) && io_cib_change_list_has(changes, HA_CHANGE_VM_DEFINE))
        return FALSE;
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (is_pin(change))
            return FALSE;
        groups |= concerns_groups(change);
    }
    return groups;
}

gboolean io_cib_change_list_unpins(const GPtrArray *changes)
{
    for (guint i = 0; i < changes->len; i++) {
        HaChangeKind kind = ((const HaChange *)changes->pdata[i])->kind;
        if (kind != HA_CHANGE_PIN_CLEAR && kind != HA_CHANGE_HOME_CLEAR && kind != HA_CHANGE_STANDBY_SET)
            return FALSE;
    }
    return io_cib_change_list_has(changes, HA_CHANGE_PIN_CLEAR);
}
