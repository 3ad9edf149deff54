/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_change.h"

#include <string.h>

#include "agent/core/model/ha_discovery.h"
#include "agent/core/model/ha_failback.h"
#include "agent/core/storage/ha_disk_host.h"
#include "agent/io/cib/io_cib_fence.h"
#include "agent/io/cib/io_cib_build.h"
#include "agent/io/cib/io_cib_change_group.h"
#include "agent/io/cib/io_cib_change_list.h"
#include "agent/io/cib/io_cib_change_node.h"
#include "agent/io/cib/io_cib_change_status.h"
#include "agent/io/cib/io_cib_clone.h"
#include "agent/io/cib/io_cib_copy.h"
#include "agent/io/cib/io_cib_defaults.h"
#include "agent/io/cib/io_cib_disarm.h"
#include "agent/io/cib/io_cib_discovery.h"
#include "agent/io/cib/io_cib_foreign.h"
#include "agent/io/cib/io_cib_forget.h"
#include "agent/io/cib/io_cib_group.h"
#include "agent/io/cib/io_cib_mark.h"
#include "agent/io/cib/io_cib_name.h"
#include "agent/io/cib/io_cib_policy.h"
#include "agent/io/cib/io_cib_rename.h"
#include "agent/local/io_cib_xml.h"

G_DEFINE_QUARK(io - cib - change - error - quark, io_cib_change_error)

#define TERM_NVPAIR "configuration/crm_config/cluster_property_set/nvpair[@id='hactl-term'"

/* ---- the term ---- */

static const char *term_text(const xmlNode *cib)
{
    const xmlNode *set = io_xml_child(io_xml_path(cib, "configuration", "crm_config", NULL), "cluster_property_set");
    for (; set; set = io_xml_next(set, "cluster_property_set")) {
        const char *text = io_xml_attr(io_xml_find(set, "nvpair", "id", "hactl-term"), "value");
        if (text)
            return text;
    }
    return NULL;
}

/* XPath of <cib> while @term holds; NULL when the cached CIB shows already that it doesn't. The cache may lag behind a
 * term that has only just been taken: then the cluster decides. */
static char *term_condition(const xmlNode *cib, guint64 term, GError **error)
{
    const char *text = term_text(cib);
    guint64 held = text ? g_ascii_strtoull(text, NULL, 10) : 0;
    if (held > term) {
        g_set_error(error, IO_CIB_CHANGE_ERROR, IO_CIB_CHANGE_LOST,
            "the CIB has the later term %s, not %" G_GUINT64_FORMAT ": another leader was elected", text, term);
        return NULL;
    }
    if (term == 0)
        return g_strdup("/cib[not(" TERM_NVPAIR "])]");
    return g_strdup_printf("/cib[" TERM_NVPAIR " and starts-with(@value, '%" G_GUINT64_FORMAT ":')]]", term);
}

/* ---- VMs' name-value sets ---- */

/* The VM's primitive to merge into, if there is such a VM (or this very list adds it). */
static xmlNode *vm_element(const IoCibBuild *build, const char *vm, GError **error)
{
    if (io_cib_build_vm(build, vm) || io_cib_build_wanted(build, "primitive", vm))
        return io_cib_build_resource(build, "primitive", vm);
    g_set_error(error, IO_CIB_CHANGE_ERROR, IO_CIB_CHANGE_IMPOSSIBLE,
        "VM %s is no longer in the cluster's configuration; check whether it was removed in the meantime", vm);
    return NULL;
}

static gboolean set_vm_meta(
    const IoCibBuild *build, const char *vm, const char *kind, const char *name, const char *value, GError **error)
{
    xmlNode *primitive = vm_element(build, vm, error);
    if (!primitive)
        return FALSE;
    g_autofree char *set_id = g_strconcat("hactl-meta-", vm, NULL);
    g_autofree char *nvpair_id = g_strconcat("hactl-", kind, "-", vm, NULL);
    io_cib_build_attribute(io_cib_build_vm(build, vm), primitive, "meta_attributes", set_id, nvpair_id, name, value);
    return TRUE;
}

static void remove_vm_meta(const IoCibBuild *build, const char *vm, const char *name)
{
    g_autofree char *id = io_xml_quote(vm);
    io_cib_build_remove(build, "resources/primitive[@id=%s]/meta_attributes/nvpair[@name='%s']", id, name);
}

/* ---- the changes, one function a kind ---- */

/* A set of its own with the highest score outranks whatever an admin wrote on the VM or in its template. */
static void forbid_live(xmlNode *primitive, const char *vm)
{
    g_autofree char *set_id = g_strconcat("hactl-restart-", vm, NULL);
    g_autofree char *nvpair_id = g_strconcat("hactl-live-", vm, NULL);
    xmlNode *set = io_cib_build_child(primitive, "meta_attributes", set_id);
    io_cib_build_prop(set, "score", "INFINITY");
    io_cib_build_nvpair(set, nvpair_id, "allow-migrate", "false");
}

static gboolean is_live_forbidden(const IoCibBuild *build, const char *vm)
{
    g_autofree char *set_id = g_strconcat("hactl-restart-", vm, NULL);
    return io_xml_find(io_cib_build_vm(build, vm), "meta_attributes", "id", set_id) != NULL;
}

static void allow_live(const IoCibBuild *build, const char *vm)
{
    g_autofree char *id = io_xml_quote(vm);
    g_autofree char *name = g_strconcat("hactl-restart-", vm, NULL);
    g_autofree char *set_id = io_xml_quote(name);
    io_cib_build_remove(build, "resources/primitive[@id=%s]/meta_attributes[@id=%s]", id, set_id);
}

/* A move leaves no trace in the history, and none of an earlier one misleads it. */
static void forget_moves(const IoCibBuild *build, const char *vm)
{
    g_autoptr(GPtrArray) paths = g_ptr_array_new_with_free_func(g_free);
    io_cib_forget_paths(build->cib, vm, paths);
    for (guint i = 0; i < paths->len; i++)
        g_ptr_array_add(build->removals, g_strconcat(build->condition, "/", (char *)paths->pdata[i], NULL));
}

static void put_pin(const IoCibBuild *build, const HaChange *change)
{
    g_autofree char *id = g_strconcat("hactl-pin-", change->vm, NULL);
    xmlNode *pin = io_cib_build_child(io_cib_build_section(build, "constraints"), "rsc_location", id);
    io_cib_build_prop(pin, "rsc", change->vm);
    io_cib_build_prop(pin, "node", change->node);
    io_cib_build_prop(pin, "score", "INFINITY");
    io_cib_mark_clear(build, change->vm);
}

static gboolean pin_set(const IoCibBuild *build, const HaChange *change, GError **error)
{
    xmlNode *primitive = vm_element(build, change->vm, error);
    if (!primitive)
        return FALSE;
    if (change->name)
        io_cib_mark_set(build, primitive, change);
    else
        put_pin(build, change);
    if (change->mode == HA_MOVE_RESTART)
        forbid_live(primitive, change->vm);
    else if (is_live_forbidden(build, change->vm)) /* a removal is an operation more for every host */
        allow_live(build, change->vm);
    forget_moves(build, change->vm);
    return !change->value || set_vm_meta(build, change->vm, "move", "hactl-move", change->value, error);
}

static gboolean pin_clear(const IoCibBuild *build, const HaChange *change, GError **error)
{
    g_autofree char *name = g_strconcat("hactl-pin-", change->vm, NULL);
    g_autofree char *id = io_xml_quote(name);
    gboolean marked = io_cib_mark_clear(build, change->vm);
    if (!marked)
        io_cib_build_remove(build, "constraints/rsc_location[@id=%s]", id);
    remove_vm_meta(build, change->vm, "hactl-move");
    if (!marked)
        allow_live(build, change->vm);
    forget_moves(build, change->vm);
    g_ptr_array_add(build->write->undisturbed, g_strdup(change->vm));
    return TRUE;
}

static gboolean home_set(const IoCibBuild *build, const HaChange *change, GError **error)
{
    return set_vm_meta(build, change->vm, "home", "hactl-home", change->node, error);
}

static gboolean home_clear(const IoCibBuild *build, const HaChange *change, GError **error)
{
    remove_vm_meta(build, change->vm, "hactl-home");
    return TRUE;
}

/* @existing: nullable: the VM as it is. */
static void set_size(const xmlNode *existing, xmlNode *primitive, const HaChange *change)
{
    const struct {
        const char *name;
        guint64 value;
    } table[] = {{"memory", change->mem_mib}, {"vcpu", change->vcpus}};
    g_autofree char *set_id = g_strconcat("hactl-size-", change->vm, NULL);
    for (gsize i = 0; i < G_N_ELEMENTS(table); i++) {
        g_autofree char *id = g_strdup_printf("hactl-%s-%s", table[i].name, change->vm);
        g_autofree char *value = g_strdup_printf("%" G_GUINT64_FORMAT, table[i].value);
        io_cib_build_attribute(existing, primitive, "utilization", set_id, id, table[i].name, value);
    }
}

static gboolean vm_add(const IoCibBuild *build, const HaChange *change, GError **error)
{
    const char *vm = change->vm, *foreign = io_cib_foreign_domain(build->cib, change->name ? change->name : vm);
    if (foreign) {
        g_set_error(error, IO_CIB_CHANGE_ERROR, IO_CIB_CHANGE_IMPOSSIBLE,
            "Pacemaker already runs the domain as the ocf:heartbeat:VirtualDomain resource %s; run 'hactl "
            "import-virtualdomain %s' to import it without stopping it",
            foreign, foreign);
        return FALSE;
    }
    if (io_cib_build_vm(build, vm)) {
        g_set_error(error, IO_CIB_CHANGE_ERROR, IO_CIB_CHANGE_IMPOSSIBLE,
            "the cluster already has a resource named %s; remove that resource first, or give the VM another name", vm);
        return FALSE;
    }
    const char *group = change->group ? change->group : HA_GROUP_DEFAULT;
    g_autofree char *params_id = g_strconcat("hactl-params-", vm, NULL);
    g_autofree char *definition_id = g_strconcat("hactl-definition-", vm, NULL);
    g_autofree char *name_id = g_strconcat("hactl-name-", vm, NULL);
    if (!io_cib_change_group_need(build, group, error))
        return FALSE;
    xmlNode *primitive = io_cib_build_resource(build, "primitive", vm);
    if (!io_cib_change_group_join(build, primitive, group, error))
        return FALSE;
    xmlNode *params = io_cib_build_child(primitive, "instance_attributes", params_id);
    io_cib_build_nvpair(params, definition_id, "definition", change->value);
    if (change->name)
        io_cib_build_nvpair(params, name_id, "name", change->name);
    set_size(NULL, primitive, change);
    return set_vm_meta(build, vm, "role", "target-role", change->running ? "Started" : "Stopped", error);
}

/* The parameter is reloadable: Pacemaker tells the running VM's agent, and restarts nothing. */
static gboolean vm_define(const IoCibBuild *build, const HaChange *change, GError **error)
{
    xmlNode *primitive = vm_element(build, change->vm, error);
    if (!primitive)
        return FALSE;
    const xmlNode *existing = io_cib_build_vm(build, change->vm);
    g_autofree char *params_id = g_strconcat("hactl-params-", change->vm, NULL);
    g_autofree char *definition_id = g_strconcat("hactl-definition-", change->vm, NULL);
    io_cib_build_attribute(
        existing, primitive, "instance_attributes", params_id, definition_id, "definition", change->value);
    set_size(existing, primitive, change);
    return TRUE;
}

static gboolean vm_remove(const IoCibBuild *build, const HaChange *change, GError **error)
{
    if (!io_cib_foreign_free(build->cib, change->vm, error))
        return FALSE;
    g_autofree char *vm = io_xml_quote(change->vm);
    io_cib_build_remove(build,
        "constraints/*[starts-with(@id, 'hactl-') and (@rsc=%s or @with-rsc=%s or @first=%s or @then=%s)]", vm, vm, vm,
        vm);
    io_cib_build_remove(build, "resources/primitive[@id=%s]", vm);
    io_cib_change_status_drop_failures(build, change->vm);
    return TRUE;
}

static gboolean role_set(const IoCibBuild *build, const HaChange *change, GError **error)
{
    remove_vm_meta(build, change->vm, "hactl-parked");
    remove_vm_meta(build, change->vm, "hactl-off");
    return set_vm_meta(build, change->vm, "role", "target-role", change->running ? "Started" : "Stopped", error);
}

static gboolean park(const IoCibBuild *build, const HaChange *change, GError **error)
{
    remove_vm_meta(build, change->vm, "hactl-off");
    return set_vm_meta(build, change->vm, "role", "target-role", "Stopped", error) &&
           set_vm_meta(build, change->vm, "parked", "hactl-parked", change->node, error);
}

static gboolean unpark(const IoCibBuild *build, const HaChange *change, GError **error)
{
    remove_vm_meta(build, change->vm, "hactl-parked");
    return set_vm_meta(build, change->vm, "role", "target-role", "Started", error);
}

/* A removal is an operation more for every host, so the second host is overwritten instead. */
static gboolean probe_hosts_set(const IoCibBuild *build, const HaChange *change, GError **error)
{
    const char *vm = change->vm, *also = change->value ? change->value : HA_DISCOVERY_NOWHERE;
    if (!change->node) {
        remove_vm_meta(build, vm, IO_CIB_DISCOVERY_ON);
        return TRUE;
    }
    if (!set_vm_meta(build, vm, "probe-on", IO_CIB_DISCOVERY_ON, change->node, error))
        return FALSE;
    if (!change->value && !io_xml_value(io_cib_build_vm(build, vm), "meta_attributes", IO_CIB_DISCOVERY_ALSO))
        return TRUE;
    return set_vm_meta(build, vm, "probe-also", IO_CIB_DISCOVERY_ALSO, also, error);
}

static void property_set(const IoCibBuild *build, const HaChange *change)
{
    const xmlNode *existing = io_xml_path(build->cib, "configuration", "crm_config", NULL);
    g_autofree char *id = g_strconcat("hactl-property-", change->name, NULL);
    io_cib_build_attribute(existing, io_cib_build_section(build, "crm_config"), "cluster_property_set",
        "cib-bootstrap-options", id, change->name, change->value);
}

/* Not from a set with a rule, such as that of `hactl disarm`. */
static void property_drop(const IoCibBuild *build, const HaChange *change)
{
    g_autofree char *name = io_xml_quote(change->name);
    io_cib_build_remove(build, "crm_config/cluster_property_set[not(rule)]/nvpair[@name=%s]", name);
}

static void default_set(const IoCibBuild *build, const HaChange *change)
{
    const xmlNode *existing = io_xml_path(build->cib, "configuration", "rsc_defaults", NULL);
    g_autofree char *id = g_strconcat("hactl-default-", change->name, NULL);
    io_cib_build_attribute(existing, io_cib_build_section(build, "rsc_defaults"), "meta_attributes",
        "hactl-rsc-defaults", id, change->name, change->value);
}

/* ---- fence devices ---- */

static gboolean fence_add(const IoCibBuild *build, const HaChange *change, GError **error)
{
    const HaFenceSpec *spec = change->fence;
    g_autofree char *id = g_strconcat(HA_FENCE_PREFIX, spec->name, NULL);
    if (io_cib_build_vm(build, id)) {
        g_set_error(error, IO_CIB_CHANGE_ERROR, IO_CIB_CHANGE_IMPOSSIBLE,
            "the cluster already has a resource named %s; give the fence device another name", id);
        return FALSE;
    }
    io_cib_fence_write(xmlDocGetRootElement(build->write->doc), spec);
    return TRUE;
}

static gboolean fence_remove(const IoCibBuild *build, const HaChange *change, GError **error)
{
    g_autofree char *id = io_xml_quote(change->value);
    io_cib_build_remove(build, "constraints/rsc_location[@rsc=%s]", id);
    io_cib_build_remove(build, "resources/primitive[@id=%s]", id);
    io_cib_change_status_drop_failures(build, change->value);
    return TRUE;
}

static gboolean vm_group_set(const IoCibBuild *build, const HaChange *change, GError **error)
{
    xmlNode *primitive = vm_element(build, change->vm, error);
    return primitive && io_cib_change_group_need(build, change->group, error) &&
           io_cib_change_group_join(build, primitive, change->group, error);
}

static gboolean add_change(const IoCibBuild *build, const HaChange *change, GError **error)
{
    switch (change->kind) {
    case HA_CHANGE_PIN_SET:
        return pin_set(build, change, error);
    case HA_CHANGE_PIN_CLEAR:
        return pin_clear(build, change, error);
    case HA_CHANGE_HOME_SET:
        return home_set(build, change, error);
    case HA_CHANGE_HOME_CLEAR:
        return home_clear(build, change, error);
    case HA_CHANGE_WISH_SET:
        return io_cib_change_node_wish_set(build, change, error);
    case HA_CHANGE_WISH_CLEAR:
        return io_cib_change_node_wish_clear(build, change, error);
    case HA_CHANGE_ALERTS_SET:
        return io_cib_change_node_alerts_set(build, change, error);
    case HA_CHANGE_SITE_SET:
        return io_cib_change_node_site_set(build, change, error);
    case HA_CHANGE_STANDBY_SET:
        return io_cib_change_node_standby_set(build, change, error);
    case HA_CHANGE_STANDBY_CLEAR:
        return io_cib_change_node_standby_clear(build, change, error);
    case HA_CHANGE_VM_ADD:
        return vm_add(build, change, error);
    case HA_CHANGE_VM_REMOVE:
        return vm_remove(build, change, error);
    case HA_CHANGE_ROLE_SET:
        return role_set(build, change, error);
    case HA_CHANGE_PROPERTY_SET:
        property_set(build, change);
        return TRUE;
    case HA_CHANGE_DEFAULT_SET:
        default_set(build, change);
        return TRUE;
    case HA_CHANGE_VM_DEFINE:
        return vm_define(build, change, error);
    case HA_CHANGE_FENCE_ADD:
        return fence_add(build, change, error);
    case HA_CHANGE_FENCE_REMOVE:
        return fence_remove(build, change, error);
    case HA_CHANGE_GROUP_SET:
        io_cib_change_group_set(build, change->policy);
        return TRUE;
    case HA_CHANGE_GROUP_DELETE:
        io_cib_change_group_delete(build, change->group);
        return TRUE;
    case HA_CHANGE_VM_GROUP_SET:
        return vm_group_set(build, change, error);
    case HA_CHANGE_PROPERTY_DROP:
        property_drop(build, change);
        return TRUE;
    case HA_CHANGE_PARK:
        return park(build, change, error);
    case HA_CHANGE_UNPARK:
        return unpark(build, change, error);
    case HA_CHANGE_OFF_SET:
        return set_vm_meta(build, change->vm, "off", "hactl-off", change->value, error);
    case HA_CHANGE_OFF_CLEAR:
        remove_vm_meta(build, change->vm, "hactl-off");
        return TRUE;
    case HA_CHANGE_UNWELL_SET:
        return set_vm_meta(build, change->vm, "unwell", "hactl-unwell", change->value, error);
    case HA_CHANGE_DISK_HOST_SET:
        if (!change->value)
            remove_vm_meta(build, change->vm, HA_DISK_HOST_META);
        return !change->value || set_vm_meta(build, change->vm, "disk-host", HA_DISK_HOST_META, change->value, error);
    case HA_CHANGE_PLACED_SET:
        if (!change->value)
            remove_vm_meta(build, change->vm, HA_FAILBACK_PLACED_META);
        return !change->value || set_vm_meta(build, change->vm, "placed", HA_FAILBACK_PLACED_META, change->value, error);
    case HA_CHANGE_DISARM_SET:
        io_cib_disarm_set(build, change->value);
        return TRUE;
    case HA_CHANGE_DISARM_CLEAR:
        io_cib_disarm_clear(build);
        return TRUE;
    case HA_CHANGE_MONITOR_SET:
        io_cib_disarm_monitor_set(build, change->vm, change->running);
        return TRUE;
    case HA_CHANGE_CLONE_ORDER_SET:
        io_cib_clone_order(build, change->vm, change->value);
        return TRUE;
    case HA_CHANGE_CLONE_ORDER_CLEAR:
        io_cib_clone_unorder(build, change->vm, change->value);
        return TRUE;
    case HA_CHANGE_PROBE_HOSTS_SET:
        return probe_hosts_set(build, change, error);
    case HA_CHANGE_PROBES_LIMIT:
        io_cib_discovery_limit(build);
        io_cib_defaults_put(build);
        return TRUE;
    case HA_CHANGE_PROBES_FREE:
        io_cib_discovery_free(build);
        return TRUE;
    case HA_CHANGE_POLICY_COPY:
        io_cib_change_group_supply(build);
        io_cib_defaults_settle(build);
        return TRUE; /* the rest follows, from all of them */
    case HA_CHANGE_VM_RENAME:
        return io_cib_rename(build, change, error);
    case HA_CHANGES:
        break;
    }
    g_assert_not_reached();
}

/* ---- lifecycle ---- */

static IoCibWrite *write_new(const char *condition)
{
    IoCibWrite *write = g_new0(IoCibWrite, 1);
    write->modify_path = g_strconcat(condition, "/configuration", NULL);
    write->doc = xmlNewDoc(BAD_CAST "1.0");
    xmlDocSetRootElement(write->doc, xmlNewNode(NULL, BAD_CAST "configuration"));
    write->undisturbed = g_ptr_array_new_with_free_func(g_free);
    write->tools = g_ptr_array_new_with_free_func((GDestroyNotify)g_strfreev);
    return write;
}

void io_cib_write_free(IoCibWrite *write)
{
    if (!write)
        return;
    g_free(write->remove_path);
    g_free(write->modify_path);
    xmlFreeDoc(write->doc);
    g_ptr_array_unref(write->undisturbed);
    g_ptr_array_unref(write->tools);
    g_free(write);
}

static gboolean add_changes(const IoCibBuild *build, const GPtrArray *changes, GError **error)
{
    for (guint i = 0; i < changes->len; i++) {
        if (!add_change(build, changes->pdata[i], error))
            return FALSE;
    }
    io_cib_policy_put(build, changes);
    return io_cib_change_group_follow(build, changes, error);
}

IoCibWrite *io_cib_write_changes(const xmlNode *cib, guint64 term, const GPtrArray *asked, GError **error)
{
    g_assert(term > 0 && asked->len > 0);
    g_autoptr(GPtrArray) changes = io_cib_name_changes(cib, asked);
    g_autofree char *held = term_condition(cib, term, error);
    if (!held)
        return NULL;
    char *condition = io_cib_change_list_at_rest(changes, held);
    IoCibWrite *write = write_new(condition);
    g_auto(IoCibBuild) build;
    io_cib_build_init(&build, cib, condition, write);
    if (!add_changes(&build, changes, error)) {
        io_cib_write_free(write);
        return NULL;
    }
    io_cib_change_list_neighbours(changes, cib, write->undisturbed);
    if (io_cib_change_list_has(changes, HA_CHANGE_POLICY_COPY))
        io_cib_copy_replace(&build);
    write->unpins = io_cib_change_list_unpins(changes);
    write->at_once = write->whole || (build.removals->len > 0 && io_cib_change_list_at_once(changes));
    write->reloads = io_cib_change_list_reloads(changes);
    if (build.removals->len > 0) {
        g_ptr_array_add(build.removals, NULL);
        write->remove_path = g_strjoinv(" | ", (char **)build.removals->pdata);
    }
    return write;
}

IoCibWrite *io_cib_write_term(const xmlNode *cib, guint64 old_term, const char *self, GError **error)
{
    g_autofree char *condition = term_condition(cib, old_term, error);
    if (!condition)
        return NULL;
    IoCibWrite *write = write_new(condition);
    g_autofree char *value = g_strdup_printf("%" G_GUINT64_FORMAT ":%s", old_term + 1, self);
    xmlNode *properties = io_cib_build_child(xmlDocGetRootElement(write->doc), "crm_config", NULL);
    io_cib_build_nvpair(
        io_cib_build_child(properties, "cluster_property_set", "hactl-options"), "hactl-term", "hactl-term", value);
    return write;
}

IoCibWrite *io_cib_write_forget(const xmlNode *cib, const char *vm, const char **ret_node)
{
    g_autoptr(GPtrArray) paths = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *id = io_cib_name_id(cib, vm);
    const char *node = io_cib_forget_paths(cib, id, paths);
    if (ret_node)
        *ret_node = node;
    IoCibWrite *write = write_new("/cib");
    g_clear_pointer(&write->modify_path, g_free);
    if (paths->len == 0)
        return write;
    g_ptr_array_add(paths, NULL);
    g_autofree char *joined = g_strjoinv(" | /cib/", (char **)paths->pdata);
    write->remove_path = g_strconcat("/cib/", joined, NULL);
    return write;
}
