/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_pools.h"

#include "agent/core/model/ha_pool_device.h"
#include "agent/core/model/ha_pool_fault.h"
#include "agent/core/settings/ha_rbd.h"
#include "agent/core/storage/ha_pool_known.h"
#include "agent/core/util/ha_sorted.h"

static gboolean occupies(const HaReportVm *vm)
{
    return vm->state != HA_VM_ABSENT && vm->state != HA_VM_INCOMING && vm->state != HA_VM_UNKNOWN;
}

GHashTable *ha_pools_used(const HaView *view, const HaReport *report)
{
    GHashTable *keys = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < report->vms->len; i++) {
        const HaReportVm *vm = report->vms->pdata[i];
        const HaConfigVm *known = view->config ? ha_config_find_vm(view->config, vm->name) : NULL;
        const char *definition = vm->definition ? vm->definition : known ? known->definition : NULL;
        const HaNeeds *needs = definition ? ha_view_needs(view, definition) : NULL;
        for (guint j = 0; needs && occupies(vm) && j < needs->storage->len; j++)
            g_hash_table_add(keys, needs->storage->pdata[j]);
    }
    return keys;
}

/* The first start of a VM waits for this: one host that has looked before the others does not tell what is right. */
static gboolean all_have_looked(const HaView *view, const char *key)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        if (report && !ha_report_find_storage(report, key))
            return FALSE;
    }
    return TRUE;
}

typedef struct {
    const HaView *view;
    const char *before; /* the lines of the key at hand */
    GString *text;
} Memory;

static void add_device(const Memory *memory, const HaReportStorage *own, const HaDevice *device, const GPtrArray *said)
{
    const HaReportStorage *right = ha_pool_device_right(said);
    gboolean certain = right && (right->device->used || right->device->memory == HA_DEVICE_RIGHT);
    g_autoptr(HaDevice) before = NULL;
    if (!device) {
        gsize len = memory->text->len;
        ha_pool_known_keep(memory->text, memory->before, own->key);
        if (certain && memory->text->len == len)
            ha_device_remember(memory->text, own->key, &(HaDevice){0}, FALSE, right->device);
        return;
    }
    HaDeviceMemory known = ha_device_recall(memory->before, own->key, device, &before);
    if (known == HA_DEVICE_NEW && !certain && !all_have_looked(memory->view, own->key))
        return;
    ha_device_remember(memory->text, own->key, device, own->fault == HA_POOL_FOREIGN, right ? right->device : before);
}

/* Where hosts disagree, and none is outnumbered, what was known stays. */
static void add_directory(const Memory *memory, const char *key, const GPtrArray *said)
{
    const HaReportStorage *right = ha_pool_fault_right(said);
    if (right)
        ha_pool_known_add(memory->text, right);
    else
        ha_pool_known_keep(memory->text, memory->before, key);
}

char *ha_pools_text(const HaView *view, const GPtrArray *keys, const char *before, HaPoolsOwn own, gpointer data)
{
    const HaReport *report = view->self ? ha_view_report(view, view->self) : NULL;
    if (!view->quorate || !view->config || !report)
        return NULL;
    g_autoptr(GHashTable) index = ha_pool_known_index(before ? before : "");
    Memory memory = {view, NULL, g_string_new(NULL)};
    for (guint i = 0; i < keys->len; i++) {
        const char *key = keys->pdata[i];
        const HaReportStorage *storage = ha_report_find_storage(report, key);
        g_autoptr(GPtrArray) said = ha_view_storage(view, key);
        memory.before = ha_pool_known_lines(index, key);
        if (storage && g_str_has_prefix(key, "block:"))
            add_device(&memory, storage, own(key, data), said);
        else if (storage && storage->total_bytes && !ha_rbd_is_url(key))
            add_directory(&memory, key, said);
        else /* what this host can't look at now is known all the same */
            ha_pool_known_keep(memory.text, memory.before, key);
    }
    return g_string_free(memory.text, FALSE);
}
