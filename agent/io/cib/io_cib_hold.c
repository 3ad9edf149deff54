/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A write that changes the parameters of running VMs waits until that cannot restart them (io_cib_reload.h). */
#include "agent/io/cib/io_cib_private.h"

#include "agent/io/cib/io_cib_decode.h"
#include "agent/io/cib/io_cib_name.h"
#include "agent/io/cib/io_cib_reload.h"

/* The leader has one write at a time, so it is refused after this, and repeated later (ha_held.h). */
#define HOLD_MS 2000
#define POLL_MS 100

struct IoCibHold {
    GPtrArray *ids;      /* char*: the VMs whose parameters change */
    GHashTable *runs_on; /* id -> host, as far as the leader knows it */
    gboolean urgent;     /* the VM already writes to the new disks, so the write must not be refused */
    gint64 until_us;     /* 0: it has not waited yet */
    GPtrArray *marks;    /* char*: path, XML, path, ...: yet to be sent in this round */
    guint timer;
};

IoCibHold *io_cib_hold_new(const IoCibWrite *write, const xmlNode *cib, const GPtrArray *changes)
{
    IoCibHold *hold = g_new0(IoCibHold, 1);
    hold->ids = io_cib_reload_changed(write, cib);
    hold->runs_on = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    hold->marks = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < changes->len; i++) {
        const HaChange *change = changes->pdata[i];
        if (change->kind != HA_CHANGE_VM_DEFINE)
            continue;
        g_hash_table_insert(hold->runs_on, io_cib_name_id(cib, change->vm), g_strdup(change->node));
        hold->urgent |= change->running;
    }
    return hold;
}

void io_cib_hold_free(IoCibHold *hold)
{
    if (!hold)
        return;
    g_clear_handle_id(&hold->timer, g_source_remove);
    g_ptr_array_unref(hold->ids);
    g_hash_table_unref(hold->runs_on);
    g_ptr_array_unref(hold->marks);
    g_free(hold);
}

static gboolean on_poll(gpointer data)
{
    IoCibRequest *request = data;
    request->hold->timer = 0;
    io_cib_request_step(request);
    return G_SOURCE_REMOVE;
}

void io_cib_hold_send(IoCibRequest *request)
{
    IoCibHold *hold = request->hold;
    request->marking = hold->marks->len > 0 && g_get_monotonic_time() < hold->until_us;
    if (!request->marking) {
        hold->timer = g_timeout_add(POLL_MS, on_poll, request);
        return;
    }
    g_autofree char *path = g_ptr_array_steal_index(hold->marks, 0), *mark = g_ptr_array_steal_index(hold->marks, 0);
    io_cib_send_mark(request, path, mark);
}

/* For a write that cannot wait for the reload. The host's controller forgets the old parameters at once, also while
 * there is no DC, and the next probe records the new ones. */
static char **probe_command(const char *id, const char *node)
{
    const char *argv[] = {"crm_resource", "--refresh", "--resource", id, "--node", node, NULL};
    return g_strdupv((char **)argv);
}

/* @probes: GStrv, appended to for each VM that still has the record of a probe. Returns: borrowed; the id of a VM that
 * has to be waited for, or NULL. */
static const char *look(IoCibHold *hold, const xmlNode *cib, GPtrArray *probes)
{
    const char *awaited = NULL;
    HaConfig *config = io_cib_decode(cib, NULL);
    g_ptr_array_set_size(hold->marks, 0);
    for (guint i = 0; config && i < hold->ids->len; i++) {
        const char *id = hold->ids->pdata[i];
        g_auto(IoCibReload) reload = {0};
        io_cib_reload_read(cib, config, id, g_hash_table_lookup(hold->runs_on, id), &reload);
        if (reload.node)
            g_ptr_array_add(probes, probe_command(id, reload.node));
        switch (reload.state) {
        case IO_CIB_RELOAD_READY:
        case IO_CIB_RELOAD_UNMANAGED:
            break;
        case IO_CIB_RELOAD_DUE:
            g_ptr_array_add(hold->marks, g_steal_pointer(&reload.path));
            g_ptr_array_add(hold->marks, g_steal_pointer(&reload.mark));
            awaited = id;
            break;
        case IO_CIB_RELOAD_AWAITED:
            awaited = id;
            break;
        }
    }
    ha_config_free(config);
    return awaited;
}

gboolean io_cib_hold_takes(IoCibRequest *request)
{
    IoCibHold *hold = request->hold;
    if (!hold || hold->ids->len == 0)
        return FALSE;
    const xmlNode *cib = xmlDocGetRootElement(request->cib->doc);
    g_autoptr(GPtrArray) probes = g_ptr_array_new_with_free_func((GDestroyNotify)g_strfreev);
    const char *awaited = look(hold, cib, probes);
    if (awaited && !hold->until_us)
        hold->until_us = g_get_monotonic_time() + HOLD_MS * G_TIME_SPAN_MILLISECOND;
    if (awaited && g_get_monotonic_time() < hold->until_us) {
        io_cib_hold_send(request);
        return TRUE;
    }
    if (awaited && !hold->urgent) {
        g_autofree char *name = io_cib_name_list(cib, awaited), *text = io_cib_reload_refusal(name);
        io_cib_request_finish(request, HA_DONE_REFUSED, text);
        return TRUE;
    }
    if (!request->check_pins) { /* after the simulation, which takes time, it is looked at once more */
        g_ptr_array_extend_and_steal(request->write->tools, g_steal_pointer(&probes));
        g_clear_pointer(&request->hold, io_cib_hold_free);
    }
    return FALSE;
}
