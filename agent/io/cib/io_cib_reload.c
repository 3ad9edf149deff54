/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/cib/io_cib_reload.h"

#include <string.h>

#include "agent/io/cib/io_cib_copy.h"
#include "agent/io/cib/io_cib_name.h"
#include "agent/local/io_cib_xml.h"

#define MARK "hactl-reload"

/* ---- one VM ---- */

static const xmlNode *last_record(const xmlNode *state, const char *id)
{
    g_autofree char *record = g_strconcat(id, "_last_0", NULL);
    const xmlNode *history = io_xml_find(io_xml_path(state, "lrm", "lrm_resources", NULL), "lrm_resource", "id", id);
    return io_xml_find(history, "lrm_rsc_op", "id", record);
}

/* The key is ACTION:TRANSITION:EXPECTED:UUID. A result that was expected has no copy among the failures. */
static gboolean expected_nothing(const xmlNode *record)
{
    const char *key = io_xml_attr(record, "transition-key");
    g_auto(GStrv) fields = g_strsplit(key ? key : "", ":", 4);
    return g_strv_length(fields) == 4 && strcmp(fields[2], "7") == 0;
}

/* Without a restart digest the mark itself would restart the VM. The simulation before a write refuses that case. */
static gboolean found_it(const xmlNode *record)
{
    return io_xml_attr_is(record, "operation", "monitor") && io_xml_attr_is(record, "op-status", "0") &&
           (io_xml_attr_is(record, "rc-code", "0") || io_xml_attr_is(record, "rc-code", "190")) &&
           io_xml_attr(record, "op-restart-digest") && expected_nothing(record);
}

static void put_mark(const char *id, const xmlNode *record, IoCibReload *reload)
{
    g_autofree char *node = io_xml_quote(reload->node), *resource = io_xml_quote(id);
    g_autofree char *name = io_xml_quote(io_xml_attr(record, "id"));
    g_autofree char *key = io_xml_quote(io_xml_attr(record, "transition-key"));
    reload->path = g_strdup_printf("/cib/status/node_state[@uname=%s]/lrm/lrm_resources/lrm_resource[@id=%s]"
                                   "/lrm_rsc_op[@id=%s and @transition-key=%s and @op-restart-digest]",
        node, resource, name, key);
    reload->mark = g_markup_printf_escaped("<lrm_rsc_op id='%s' op-digest='" MARK "'/>", io_xml_attr(record, "id"));
}

/* Returns: FALSE if no probe on the node of @state is the VM's latest action. */
static gboolean read_probe(
    const xmlNode *state, const HaConfig *config, const HaConfigVm *vm, const char *id, IoCibReload *reload)
{
    const xmlNode *record = last_record(state, id);
    const char *name = io_xml_attr(state, "uname");
    const HaConfigNode *node = name && found_it(record) ? ha_config_find_node(config, name) : NULL;
    if (!node || node->state != HA_NODE_ONLINE)
        return FALSE;
    reload->node = name;
    if (!vm->managed || node->maintenance || config->disarmed) {
        reload->state = IO_CIB_RELOAD_UNMANAGED;
    } else if (io_xml_attr_is(record, "op-digest", MARK)) {
        reload->state = IO_CIB_RELOAD_AWAITED;
    } else {
        reload->state = IO_CIB_RELOAD_DUE;
        put_mark(id, record, reload);
    }
    return TRUE;
}

/* A probe that is on its way still has the old parameters, and so has a history that the DC is about to write. */
static gboolean is_unrecorded(const xmlNode *status, const HaConfigVm *vm, const char *id, const char *runs_on)
{
    gboolean active = FALSE;
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        active |= place->active && strcmp(place->node, runs_on) == 0;
    }
    const xmlNode *record = last_record(io_xml_find(status, "node_state", "uname", runs_on), id);
    return !active || io_xml_attr_is(record, "op-status", "-1");
}

void io_cib_reload_read(
    const xmlNode *cib, const HaConfig *config, const char *id, const char *runs_on, IoCibReload *ret_reload)
{
    const xmlNode *primitive = io_xml_find(io_xml_path(cib, "configuration", "resources", NULL), "primitive", "id", id);
    const HaConfigVm *vm = primitive ? ha_config_find_vm(config, io_cib_name_of(primitive)) : NULL;
    const xmlNode *status = io_xml_child(cib, "status");
    *ret_reload = (IoCibReload){.state = IO_CIB_RELOAD_READY};
    if (!vm || !vm->wanted_running)
        return;
    for (const xmlNode *state = io_xml_child(status, "node_state"); state; state = io_xml_next(state, "node_state"))
        if (read_probe(state, config, vm, id, ret_reload))
            return;
    if (runs_on && vm->managed && is_unrecorded(status, vm, id, runs_on))
        ret_reload->state = IO_CIB_RELOAD_AWAITED;
}

void io_cib_reload_clear(IoCibReload *reload)
{
    g_clear_pointer(&reload->path, g_free);
    g_clear_pointer(&reload->mark, g_free);
}

char *io_cib_reload_refusal(const char *name)
{
    return g_strdup_printf("changing %s now could restart it: Pacemaker has yet to confirm its current configuration, "
                           "and is electing a DC or busy with other actions; try again when 'crm_resource --wait' "
                           "returns",
        name);
}

/* ---- a write ---- */

static char *parameters_of(const xmlNode *primitive)
{
    GString *text = g_string_new(NULL);
    const xmlNode *set = io_xml_child(primitive, "instance_attributes");
    for (; set; set = io_xml_next(set, "instance_attributes"))
        for (const xmlNode *pair = io_xml_child(set, "nvpair"); pair; pair = io_xml_next(pair, "nvpair")) {
            const char *name = io_xml_attr(pair, "name"), *value = io_xml_attr(pair, "value");
            g_string_append_printf(text, "%s=%s\n", name ? name : "", value ? value : "");
        }
    return g_string_free(text, FALSE);
}

GPtrArray *io_cib_reload_changed(const IoCibWrite *write, const xmlNode *cib)
{
    GPtrArray *ids = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(xmlDoc) preview = xmlCopyDoc(cib->doc, 1);
    io_cib_write_preview(write, preview);
    g_autoptr(GHashTable) after = io_xml_index(io_xml_path(io_xml_root(preview), "configuration", "resources", NULL));
    const xmlNode *vm = io_xml_child(io_xml_path(cib, "configuration", "resources", NULL), "primitive");
    for (; vm; vm = io_xml_next(vm, "primitive")) {
        const char *id = io_xml_attr(vm, "id");
        const xmlNode *changed = id && io_cib_copy_is_vm(vm) ? g_hash_table_lookup(after, id) : NULL;
        g_autofree char *old = parameters_of(vm), *new = parameters_of(changed);
        if (changed && strcmp(old, new) != 0)
            g_ptr_array_add(ids, g_strdup(id));
    }
    return ids;
}
