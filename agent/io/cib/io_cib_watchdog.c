/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_watchdog.h"

#include "agent/core/fencing/ha_power.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/io/cib/io_cib_decode.h"
#include "agent/io/cib/io_cib_fence.h"
#include "agent/local/io_cib_xml.h"

#include <gio/gio.h>

#define OWN "hactl-watchdog-"
#define WAIT_ID OWN "wait"
#define BMC_ID OWN "bmc-"
#define COMBINED "hactl-combined" /* a device's meta attribute: the ids of all that fence together, with commas */
#define LEVEL_MAX 9
#define TIE_DELAY "5s" /* longer than sbd needs to read a message */

/* ---- elements ---- */

typedef gboolean (*Matches)(const xmlNode *node, const char *text);

/* Returns: the element after @node in document order; NULL at the end of @root. */
static xmlNode *next_in(const xmlNode *root, const xmlNode *node, gboolean descend)
{
    xmlNode *next = descend ? io_xml_child(node, NULL) : NULL;
    for (; !next && node != root; node = node->parent)
        next = io_xml_next(node, NULL);
    return next;
}

static xmlNode *find(const xmlNode *cib, Matches matches, const char *text)
{
    const xmlNode *root = io_xml_child(cib, "configuration");
    xmlNode *node = io_xml_child(root, NULL);
    while (node && !matches(node, text))
        node = next_in(root, node, TRUE);
    return node;
}

static void remove_all(xmlNode *cib, Matches matches, const char *text)
{
    const xmlNode *root = io_xml_child(cib, "configuration");
    for (xmlNode *node = io_xml_child(root, NULL); node;) {
        xmlNode *gone = matches(node, text) ? node : NULL;
        node = next_in(root, node, !gone);
        xmlUnlinkNode(gone);
        xmlFreeNode(gone);
    }
}

static gboolean has_id(const xmlNode *node, const char *id)
{
    return io_xml_attr_is(node, "id", id);
}

static gboolean has_prefix(const xmlNode *node, const char *prefix)
{
    const char *id = io_xml_attr(node, "id");
    return id && g_str_has_prefix(id, prefix);
}

static gboolean is_property(const xmlNode *node, const char *name)
{
    return io_xml_is(node->parent, "cluster_property_set") && io_xml_attr_is(node, "name", name);
}

static xmlNode *add(xmlNode *parent, const char *tag, const char *id)
{
    xmlNode *node = xmlNewChild(parent, NULL, BAD_CAST tag, NULL);
    if (id)
        xmlSetProp(node, BAD_CAST "id", BAD_CAST id);
    return node;
}

static void set_value(xmlNode *nvpair, const char *name, const char *value)
{
    xmlSetProp(nvpair, BAD_CAST "name", BAD_CAST name);
    xmlSetProp(nvpair, BAD_CAST "value", BAD_CAST value);
}

static void set_seconds(xmlNode *nvpair, const char *name, guint32 seconds)
{
    g_autofree char *value = g_strdup_printf("%us", seconds);
    set_value(nvpair, name, value);
}

/* ---- properties and the disk's device ---- */

static void set_property(xmlNode *cib, const char *id, const char *old_name, guint32 seconds)
{
    xmlNode *properties = io_xml_path(cib, "configuration", "crm_config", NULL);
    const char *name = io_xml_property_name(properties, old_name);
    g_autofree char *kept = g_strdup(name);
    xmlNode *set = io_xml_find(properties, "cluster_property_set", "id", "cib-bootstrap-options");
    if (!set)
        set = add(properties, "cluster_property_set", "cib-bootstrap-options");
    xmlNode *nvpair = io_xml_find(set, "nvpair", "name", kept);
    set_seconds(nvpair ? nvpair : add(set, "nvpair", id), kept, seconds);
}

static void raise_fencing_timeout(xmlNode *cib, guint32 seconds)
{
    const char *timeout = io_xml_property(io_xml_path(cib, "configuration", "crm_config", NULL), "stonith-timeout");
    if ((timeout ? io_xml_seconds(timeout) : HA_FENCE_TIMEOUT_S) < (gint64)seconds)
        set_property(cib, OWN "fencing-timeout", "stonith-timeout", seconds);
}

/* Hosts without a BMC could run VMs only with fencing off. */
static void switch_fencing_on(xmlNode *cib)
{
    const xmlNode *properties = io_xml_path(cib, "configuration", "crm_config", NULL);
    xmlNode *nvpair = find(cib, is_property, io_xml_property_name(properties, "stonith-enabled"));
    if (nvpair && !io_xml_true(io_xml_attr(nvpair, "value")))
        xmlSetProp(nvpair, BAD_CAST "value", BAD_CAST "true");
}

/* A host that returns during the wait hears that it was fenced. By default only its cluster services would stop then,
 * and its VMs would run on until sbd notices. */
static void reset_when_fenced(xmlNode *cib)
{
    if (!find(cib, is_property, "fence-reaction") && !find(cib, is_property, "fencing-reaction"))
        set_value(add(find(cib, has_id, WAIT_ID)->parent, "nvpair", OWN "reaction"), "fence-reaction", "panic");
}

static void clear_wait(xmlNode *cib)
{
    remove_all(cib, has_id, OWN "reaction");
    remove_all(cib, is_property, "stonith-watchdog-timeout");
    remove_all(cib, is_property, "fencing-watchdog-timeout");
}

/* Without a list of hosts, the device fences those that have a slot on the disk. A host gets one when its sbd starts.
 */
static void write_device(xmlNode *cib, const IoCibWatchdog *wanted)
{
    g_autoptr(HaFenceSpec) spec = ha_fence_spec_new("sbd", HA_SBD_AGENT);
    g_autofree char *disks = g_strdelimit(g_strdup(wanted->disk), ";", ',');
    g_autofree char *timeout = g_strdup_printf("%u", wanted->times.fencing_s);
    g_autofree char *delay = wanted->delayed ? g_strconcat(wanted->delayed, ":" TIE_DELAY, NULL) : NULL;
    ha_fence_spec_put(spec, "devices", disks);
    ha_fence_spec_put(spec, "power_timeout", timeout);
    ha_fence_spec_put(spec, "pcmk_reboot_timeout", timeout);
    ha_fence_spec_put(spec, "pcmk_off_timeout", timeout);
    if (delay)
        ha_fence_spec_put(spec, "pcmk_delay_base", delay);
    io_cib_fence_write(io_xml_child(cib, "configuration"), spec);
}

/* ---- levels ---- */

static void limit_device(xmlNode *primitive, guint32 timeout_s)
{
    static const char *const actions[] = {"reboot", "off"};
    xmlNode *set = io_xml_child(primitive, "instance_attributes");
    for (guint i = 0; set && i < G_N_ELEMENTS(actions); i++) {
        g_autofree char *name = g_strdup_printf("pcmk_%s_timeout", actions[i]);
        g_autofree char *id = g_strdup_printf(BMC_ID "%s-%s", actions[i], io_xml_attr(primitive, "id"));
        xmlNode *own = io_xml_find(set, "nvpair", "id", id);
        if (own || !io_xml_value(primitive, "instance_attributes", name))
            set_seconds(own ? own : add(set, "nvpair", id), name, timeout_s);
    }
}

/* A PDU is as silent as a BMC when the whole rack is dark. */
static gboolean limit_devices(xmlNode *cib, guint32 timeout_s, GError **error)
{
    g_autoptr(HaConfig) config = io_cib_decode(cib, error);
    if (!timeout_s)
        timeout_s = io_cib_watchdog_bmc_timeout(cib);
    for (guint i = 0; config && i < config->fences->len; i++) {
        const HaFenceDevice *device = config->fences->pdata[i];
        if (!ha_power_is_sbd(device))
            limit_device(find(cib, has_id, device->name), timeout_s ? timeout_s : HA_SBD_BMC_TIMEOUT_S);
    }
    return config != NULL;
}

static xmlNode *add_level(xmlNode *topology, gint64 index, const char *devices, const char *name)
{
    g_autofree char *id = g_strdup_printf(OWN "level-%s-%d", name, (int)index);
    g_autofree char *number = g_strdup_printf("%d", (int)index);
    g_strcanon(id, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "_-.", '_');
    xmlNode *level = add(topology, "fencing-level", id);
    xmlSetProp(level, BAD_CAST "index", BAD_CAST number);
    xmlSetProp(level, BAD_CAST "devices", BAD_CAST devices);
    return level;
}

static const char *const target_keys[] = {"target", "target-pattern", "target-attribute", "target-value"};

static gboolean same_target(const xmlNode *a, const xmlNode *b)
{
    for (guint i = 0; i < G_N_ELEMENTS(target_keys); i++)
        if (g_strcmp0(io_xml_attr(a, target_keys[i]), io_xml_attr(b, target_keys[i])) != 0)
            return FALSE;
    return TRUE;
}

static gboolean is_last(const xmlNode *level)
{
    for (const xmlNode *other = io_xml_child(level->parent, NULL); other; other = io_xml_next(other, NULL))
        if (same_target(level, other) && io_xml_attr_int(other, "index", 0) > io_xml_attr_int(level, "index", 0))
            return FALSE;
    return TRUE;
}

/* The devices of all levels that have the target of @level. Returns: (transfer container) HaFenceDevice*. */
static GPtrArray *devices_of(const xmlNode *level, const HaConfig *config)
{
    GPtrArray *devices = g_ptr_array_new();
    for (const xmlNode *other = io_xml_child(level->parent, NULL); other; other = io_xml_next(other, NULL)) {
        const char *list = same_target(level, other) ? io_xml_attr(other, "devices") : NULL;
        g_auto(GStrv) names = g_strsplit_set(list ? list : "", ", ", -1);
        for (guint i = 0; names[i]; i++)
            if (ha_sorted_find(config->fences, names[i]))
                g_ptr_array_add(devices, (gpointer)ha_sorted_find(config->fences, names[i]));
    }
    return devices;
}

/* Pacemaker before 2.1.8 allows a fencing 1.2 times the timeouts of the levels' devices, and nothing for the watchdog's
 * wait, so it would give up after a silent BMC. A level that begins with a device that does not exist is skipped at
 * once, but the devices behind that one are counted. Returns: (transfer full) such a level's devices; NULL. */
static char *padding_of(const GPtrArray *devices, const HaConfig *config)
{
    if (devices->len == 0)
        return NULL;
    GString *list = g_string_new(IO_CIB_WATCHDOG_SKIP);
    for (guint times = ha_power_padding(config, devices); times > 0; times--)
        for (guint i = 0; i < devices->len; i++)
            g_string_append_printf(list, ",%s", ((const HaFenceDevice *)devices->pdata[i])->name);
    return g_string_free(list, FALSE);
}

static gboolean no_free_level(const char *target, GError **error)
{
    g_set_error(error, G_IO_ERROR, G_IO_ERROR_NO_SPACE,
        "%s has no free fencing level for the watchdog, because Pacemaker allows only %d; remove one of its levels or "
        "devices",
        target, LEVEL_MAX);
    return FALSE;
}

/* With the same kind of target: Pacemaker ignores the levels of a pattern for a host that has levels of its own. */
static gboolean append_level(const xmlNode *level, gint64 step, const char *devices, GError **error)
{
    const char *target = io_xml_attr(level, "target"), *name = target ? target : io_xml_attr(level, "id");
    gint64 index = io_xml_attr_int(level, "index", 0) + step;
    if (index > LEVEL_MAX)
        return no_free_level(name, error);
    xmlNode *own = add_level(level->parent, index, devices, name);
    for (guint i = 0; i < G_N_ELEMENTS(target_keys); i++)
        if (io_xml_attr(level, target_keys[i]))
            xmlSetProp(own, BAD_CAST target_keys[i], BAD_CAST io_xml_attr(level, target_keys[i]));
    return TRUE;
}

/* Pacemaker waits for the watchdog only if that is the last level, and only if it gets there within stonith-timeout. */
static gboolean end_levels(xmlNode *cib, const xmlNode *level, const HaConfig *config, const char *last, GError **error)
{
    g_autoptr(GPtrArray) devices = devices_of(level, config);
    if (!g_str_equal(last, HA_SBD_WATCHDOG_ID))
        return g_ptr_array_find(devices, ha_sorted_find(config->fences, last), NULL) ||
               append_level(level, 1, last, error);
    g_autofree char *padding = padding_of(devices, config);
    guint32 sum_s = 0;
    for (guint i = 0; i < devices->len; i++)
        sum_s += ha_power_device_s(config, devices->pdata[i]);
    raise_fencing_timeout(cib, sum_s);
    return (!padding || append_level(level, 1, padding, error)) && append_level(level, padding ? 2 : 1, last, error);
}

/* @id: NULL for any device. */
static gboolean is_combination(const xmlNode *node, const char *id)
{
    const char *list = io_xml_attr_is(node, "name", COMBINED) ? io_xml_attr(node, "value") : NULL;
    g_auto(GStrv) ids = list ? g_strsplit(list, ",", -1) : NULL;
    return ids && (!id || g_strv_contains((const char *const *)ids, id));
}

/* A combined device that was removed stays in the level, which then fails: the host may still have that power feed.
 * @devices: those of the host. Returns: (transfer full). */
static char *level_of(const xmlNode *cib, const HaConfig *config, GPtrArray *devices, const HaFenceDevice *device)
{
    const xmlNode *combination = find(cib, is_combination, device->name);
    g_auto(GStrv) ids = g_strsplit(combination ? io_xml_attr(combination, "value") : device->name, ",", -1);
    GString *level = g_string_new(NULL);
    for (char **id = ids; *id; id++) {
        const HaFenceDevice *other = ha_sorted_find(config->fences, *id);
        if (!other || g_ptr_array_find(devices, other, NULL))
            g_string_append_printf(level, "%s%s", level->len ? "," : "", *id);
    }
    return g_string_free(level, FALSE);
}

/* Unless it is combined, each device has a level to itself, because any one of them was enough before. */
static void write_host(const xmlNode *cib, xmlNode *topology, const HaConfig *config, const char *node)
{
    g_autoptr(GPtrArray) devices = ha_power_devices(config, node), levels = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < devices->len; i++) {
        g_autofree char *level = level_of(cib, config, devices, devices->pdata[i]);
        if (ha_strings_find(levels, level))
            continue;
        xmlSetProp(add_level(topology, levels->len + 1, level, node), BAD_CAST "target", BAD_CAST node);
        g_ptr_array_add(levels, g_steal_pointer(&level));
    }
}

static void drop_empty_topology(xmlNode *cib)
{
    xmlNode *topology = io_xml_path(cib, "configuration", "fencing-topology", NULL);
    if (topology && !io_xml_child(topology, NULL)) {
        xmlUnlinkNode(topology);
        xmlFreeNode(topology);
    }
}

/* @last: NULL without watchdog fencing. */
static gboolean write_levels(xmlNode *cib, const char *last, guint32 bmc_timeout_s, GError **error)
{
    xmlNode *configuration = io_xml_child(cib, "configuration");
    remove_all(cib, has_prefix, OWN "level-");
    g_autoptr(HaConfig) config = !last || limit_devices(cib, bmc_timeout_s, error) ? io_cib_decode(cib, error) : NULL;
    if (!config)
        return FALSE;
    xmlNode *topology = io_xml_child(configuration, "fencing-topology");
    if (!topology)
        topology = add(configuration, "fencing-topology", NULL);
    gboolean needed = last || find(cib, is_combination, NULL);
    for (guint i = 0; needed && i < config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)config->nodes->pdata[i])->node;
        g_autoptr(GPtrArray) levels = ha_fence_levels_of(config->fence_levels, node);
        if (levels->len == 0)
            write_host(cib, topology, config, node);
    }
    g_autoptr(GPtrArray) ends = g_ptr_array_new();
    for (xmlNode *level = io_xml_child(topology, NULL); level; level = io_xml_next(level, NULL))
        if (last && is_last(level))
            g_ptr_array_add(ends, level);
    for (guint i = 0; i < ends->len; i++)
        if (!end_levels(cib, ends->pdata[i], config, last, error))
            return FALSE;
    drop_empty_topology(cib);
    return TRUE;
}

/* ---- all of it ---- */

guint32 io_cib_watchdog_bmc_timeout(const xmlNode *cib)
{
    return (guint32)MAX(io_xml_seconds(io_xml_attr(find(cib, has_prefix, BMC_ID), "value")), 0);
}

gboolean io_cib_watchdog_set(xmlNode *cib, const IoCibWatchdog *wanted, GError **error)
{
    switch_fencing_on(cib);
    raise_fencing_timeout(cib, wanted->times.fencing_s);
    clear_wait(cib);
    remove_all(cib, has_id, IO_CIB_WATCHDOG_DEVICE);
    if (wanted->disk)
        write_device(cib, wanted);
    else
        set_property(cib, WAIT_ID, "stonith-watchdog-timeout", wanted->times.wait_s);
    if (!wanted->disk)
        reset_when_fenced(cib);
    return write_levels(cib, wanted->disk ? IO_CIB_WATCHDOG_DEVICE : HA_SBD_WATCHDOG_ID, wanted->bmc_timeout_s, error);
}

gboolean io_cib_watchdog_follow(xmlNode *cib, GError **error)
{
    if (io_xml_attr_is(find(cib, has_id, IO_CIB_WATCHDOG_DEVICE), "type", HA_SBD_AGENT))
        return write_levels(cib, IO_CIB_WATCHDOG_DEVICE, 0, error);
    if (find(cib, has_id, WAIT_ID))
        return write_levels(cib, HA_SBD_WATCHDOG_ID, 0, error);
    return (!find(cib, is_combination, NULL) && !find(cib, has_prefix, OWN "level-")) ||
           write_levels(cib, NULL, 0, error);
}

static gboolean is_combination_set(const xmlNode *node, const char *id)
{
    return has_prefix(node, COMBINED) && is_combination(io_xml_child(node, "nvpair"), id);
}

gboolean io_cib_watchdog_combine(xmlNode *cib, const char *const *ids, gboolean together, GError **error)
{
    g_autofree char *list = g_strjoinv(",", (char **)ids);
    for (const char *const *id = ids; *id; id++) {
        const char *old = io_xml_attr(find(cib, is_combination, *id), "value");
        g_auto(GStrv) partners = g_strsplit(together && old ? old : "", ",", -1);
        for (char **partner = partners; *partner; partner++) {
            if (g_strv_contains(ids, *partner) || !find(cib, has_id, *partner))
                continue;
            g_set_error(error, G_IO_ERROR, G_IO_ERROR_EXISTS, "%s is already combined with %s; name that device too",
                *id, *partner);
            return FALSE;
        }
        remove_all(cib, is_combination_set, *id);
    }
    for (const char *const *id = ids; together && *id; id++) {
        g_autofree char *set_id = g_strconcat(COMBINED "-", *id, NULL), *pair_id = g_strconcat(COMBINED ".", *id, NULL);
        set_value(add(add(find(cib, has_id, *id), "meta_attributes", set_id), "nvpair", pair_id), COMBINED, list);
    }
    return io_cib_watchdog_follow(cib, error);
}

void io_cib_watchdog_clear(xmlNode *cib)
{
    clear_wait(cib);
    remove_all(cib, has_id, IO_CIB_WATCHDOG_DEVICE);
    remove_all(cib, has_prefix, OWN);
    drop_empty_topology(cib);
}
