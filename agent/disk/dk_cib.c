/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_cib.h"

#include "agent/core/storage/ha_disk_host.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/disk/dk_copy.h"
#include "agent/io/cib/io_cib_client.h"
#include "agent/io/cib/io_cib_decode.h"
#include "agent/io/cib/io_cib_forget.h"
#include "agent/io/cib/io_cib_reload.h"
#include "agent/local/io_cib_xml.h"
#include "agent/io/cib/io_simulate.h"
#include "agent/base/io_run.h"

#include <stdlib.h>
#include <string.h>

#define HISTORY                                                                                                        \
    "/cib/status/node_state[@crmd!='offline' and @crmd!='0']/lrm/lrm_resources/lrm_resource[@id='%s']/lrm_rsc_op"
#define TOOL_MS 20000u
#define SETTLE_MS 20000
#define SETTLE_POLL_MS 500
#define NO_SUCH_OBJECT 105 /* Pacemaker's CRM_EX_NOSUCH: it did respond */

void dk_next_clear(DkNext *next)
{
    g_clear_pointer(&next->definition, g_free);
    g_clear_pointer(&next->nvpair, g_free);
    g_clear_pointer(&next->disk_host, g_free);
    g_clear_pointer(&next->same_run, g_free);
}

gboolean dk_cib_parse(const char *xml, DkNext *ret_next, GError **error)
{
    g_autoptr(xmlDoc) doc = io_xml_parse_whole(xml);
    const xmlNode *primitive = io_xml_root(doc);
    IoXmlValue definition = {0};

    io_xml_value_from(primitive, "instance_attributes", "definition", &definition);
    if (!definition.value || !io_xml_attr(definition.nvpair, "id")) {
        g_set_error(error, DK_COPY_ERROR, 0, "Pacemaker's configuration has no definition of the VM");
        return FALSE;
    }
    ret_next->definition = g_strdup(definition.value);
    ret_next->nvpair = g_strdup(io_xml_attr(definition.nvpair, "id"));
    ret_next->disk_host = g_strdup(io_xml_value(primitive, "meta_attributes", HA_DISK_HOST_META));
    ret_next->stopped = g_strcmp0(io_xml_value(primitive, "meta_attributes", "target-role"), "Stopped") == 0;
    return TRUE;
}

static char *run_with(const char *const *argv, const char *input, GError **error)
{
    g_autoptr(IoRun) tool = io_run(argv, input, TOOL_MS);

    if (tool->error) {
        gboolean no_match = tool->outcome == IO_TOOL_EXITED && tool->exit_code == NO_SUCH_OBJECT;
        g_set_error(error, DK_COPY_ERROR, no_match ? DK_COPY_ERROR_UNKNOWN : DK_COPY_ERROR_FAILED, "%s; %s",
            tool->error,
            no_match ? "check whether the VM was started, changed or removed" : "is Pacemaker running here?");
        return NULL;
    }
    return g_strdup(tool->out);
}

static char *run(const char *const *argv, GError **error)
{
    return run_with(argv, NULL, error);
}

static gboolean is_quorate(GError **error)
{
    static const char *const argv[] = {"crm_node", "--quorum", NULL};
    g_autofree char *out = run(argv, error);

    if (out && atoi(out) == 1)
        return TRUE;
    if (out)
        g_set_error(
            error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "this host's partition of the cluster does not have quorum");
    return FALSE;
}

/* Of the whole cluster, not this host's copy: one that was lost comes back with that of before. */
gboolean dk_cib_read(const char *vm, DkNext *ret_next, GError **error)
{
    g_autofree char *id = ha_vm_name_id(vm), *path = g_strdup_printf("//resources//primitive[@id='%s']", id);
    const char *argv[] = {"cibadmin", "--query", "--xpath", path, NULL};
    g_autofree char *xml = is_quorate(error) ? run(argv, error) : NULL;

    return xml && dk_cib_parse(xml, ret_next, error);
}

char *dk_cib_same_run(const char *vm, GError **error)
{
    g_autofree char *id = ha_vm_name_id(vm);
    g_autofree char *path = g_strdup_printf(HISTORY "[@operation!='monitor']", id);
    const char *argv[] = {"cibadmin", "--query", "--xpath", path, NULL};
    g_autoptr(GError) why = NULL;
    g_autofree char *xml = run(argv, &why);

    if (why && why->code != DK_COPY_ERROR_UNKNOWN) {
        g_propagate_error(error, g_steal_pointer(&why));
        return NULL;
    }
    g_autoptr(xmlDoc) doc = xml ? io_xml_parse_whole(xml) : NULL;
    const xmlNode *root = io_xml_root(doc), *first = io_xml_child(root, "lrm_rsc_op"); /* a single match is the root */
    GString *condition = g_string_new(NULL);
    g_string_append_printf(condition, "[not(%s", path);
    for (const xmlNode *op = first ? first : root; op; op = io_xml_next(op, "lrm_rsc_op"))
        if (io_xml_attr(op, "transition-key"))
            g_string_append_printf(condition, "[@transition-key!='%s']", io_xml_attr(op, "transition-key"));
    return g_string_free(g_string_append(condition, ")]"), FALSE);
}

/* With these in its history, Pacemaker restarts a VM whose definition changes: a probe that has found it, and a probe
 * or migration that is pending or has failed. They can appear at any time after dk_cib_is_quiet. */
static char *quiet_condition(const char *id)
{
    return g_strdup_printf("[not(/cib/" IO_CIB_FORGET_PROBES "[../@id='%s'])]"
                           "[not(" HISTORY "[@id='%s_last_0'][starts-with(@operation, 'migrate_') and @rc-code!='0' or "
                           "@operation='monitor' and @op-status='-1'])]",
        id, id, id);
}

char *dk_cib_condition(const char *vm, const DkNext *next)
{
    g_autofree char *id = ha_vm_name_id(vm), *quiet = quiet_condition(id);

    return g_strdup_printf("//resources//primitive[@id='%s']%s%s/instance_attributes/nvpair[@id='%s' and @value='%s']",
        id, next->same_run ? next->same_run : "",
        next->stopped ? "[meta_attributes/nvpair[@name='target-role' and @value='Stopped']]" : quiet, next->nvpair,
        next->definition);
}

char *dk_cib_preview(const char *cib, const DkNext *next)
{
    g_autoptr(GString) text = g_string_new(cib);
    g_autofree char *other = g_strnfill(strlen(next->definition), '0');

    g_string_replace(text, next->definition, other, 0);
    return g_strdup(text->str);
}

static gboolean forget_probes(GError **error)
{
    g_autoptr(GError) cause = NULL;

    if (io_cib_client_remove("/cib/" IO_CIB_FORGET_PROBES, &cause))
        return TRUE;
    g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "%s; is Pacemaker running here?", cause->message);
    return FALSE;
}

static void read_reload(const xmlNode *cib, const char *id, IoCibReload *reload)
{
    HaConfig *config = io_cib_decode(cib, NULL);

    if (config)
        io_cib_reload_read(cib, config, id, NULL, reload);
    ha_config_free(config);
}

/* Does one thing about what is in the way. @ret_settled: nothing is. */
static gboolean settle(const xmlNode *cib, const char *id, gboolean *ret_settled, GError **error)
{
    g_auto(IoCibReload) reload = {0};
    g_autoptr(GError) cause = NULL;
    gboolean probed = io_cib_forget_has_probes(cib);

    read_reload(cib, id, &reload);
    *ret_settled = reload.state == IO_CIB_RELOAD_READY && !probed && !io_cib_forget_is_busy(cib, id);
    if (reload.state == IO_CIB_RELOAD_UNMANAGED) {
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_REFUSED,
            "Pacemaker does not manage the VM at the moment, and could restart it afterwards for the new disk; end "
            "the maintenance or run 'hactl arm' first");
        return FALSE;
    }
    if (reload.state == IO_CIB_RELOAD_DUE && !io_cib_client_modify(reload.path, reload.mark, &cause)) {
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "%s; is Pacemaker running here?", cause->message);
        return FALSE;
    }
    return !probed || forget_probes(error);
}

/*
 * A VM runs before Pacemaker has recorded its start, and a pending start has no digest of the reloadable parameters.
 * Neither has a probe (io_cib_reload.h). Returns: (transfer full) the CIB when it has none of them.
 */
static char *query_settled(const char *vm, GError **error)
{
    static const char *const query[] = {"cibadmin", "--query", NULL};
    g_autofree char *id = ha_vm_name_id(vm);
    gint64 until_us = g_get_monotonic_time() + SETTLE_MS * G_TIME_SPAN_MILLISECOND;

    do {
        g_autofree char *cib = run(query, error);
        g_autoptr(xmlDoc) doc = cib ? io_xml_parse_whole(cib) : NULL;
        const xmlNode *root = io_xml_root(doc);
        gboolean settled = TRUE;
        if (root && !settle(root, id, &settled, error))
            return NULL;
        if (settled)
            return g_steal_pointer(&cib);
        g_usleep(SETTLE_POLL_MS * G_TIME_SPAN_MILLISECOND);
    } while (g_get_monotonic_time() < until_us);
    g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_REFUSED,
        "Pacemaker is still starting, stopping or migrating the VM, or is electing a DC or busy with other actions; "
        "try again when 'crm_resource --wait' returns");
    return NULL;
}

gboolean dk_cib_is_quiet(const char *vm, const DkNext *next, GError **error)
{
    static const char *const simulate[] = {"crm_simulate", "--xml-pipe", "--run", "--output-as=xml", NULL};
    g_autofree char *id = ha_vm_name_id(vm), *typed = ha_vm_name_typed(vm);
    g_autofree char *cib = query_settled(vm, error);
    g_autofree char *preview = cib ? dk_cib_preview(cib, next) : NULL;
    g_autofree char *answer = preview ? run_with(simulate, preview, error) : NULL;
    g_autoptr(GPtrArray) vms = g_ptr_array_new();

    g_ptr_array_add(vms, id);
    g_autofree char *touched = answer ? io_simulate_read(answer, vms, error) : NULL;
    if (touched && *touched)
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_REFUSED,
            "Pacemaker would restart the VM when its definition is updated for the new disk; first migrate the VM with "
            "'hactl migrate %s', or restart it with 'hactl vm restart %s'",
            typed, typed);
    return touched && !*touched;
}

gboolean dk_cib_define(const char *vm, const DkNext *next, const char *hash, GError **error)
{
    g_autofree char *path = dk_cib_condition(vm, next);
    g_autofree char *nvpair =
        g_markup_printf_escaped("<nvpair id='%s' name='definition' value='%s'/>", next->nvpair, hash);
    const char *argv[] = {"cibadmin", "--modify", "--sync-call", "--xpath", path, "--xml-text", nvpair, NULL};
    g_autofree char *out = run(argv, error);

    if (out == NULL && !next->stopped)
        (void)forget_probes(NULL); /* for the caller's next attempt */
    /* If this host has just been cut off, the write succeeds for it alone, once corosync has noticed that. */
    return out != NULL && is_quorate(error);
}

gboolean dk_cib_set_disk_host(const char *vm, const char *record, GError **error)
{
    g_autofree char *id = ha_vm_name_id(vm);
    const char *argv[] = {"crm_resource", "--resource", id, "--meta", "--set-parameter", HA_DISK_HOST_META,
        "--parameter-value", record, NULL};
    g_autofree char *out = run(argv, error);

    return out != NULL;
}
