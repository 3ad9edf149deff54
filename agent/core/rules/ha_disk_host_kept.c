/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The host that runs a VM has its current local disks: record that, so that no other host starts it from a file of the
 * same name (ha_disk_host.h). */
#include "agent/core/ha_core_private.h"

#include <string.h>

#include "agent/core/ground/ha_ground_local.h"
#include "agent/core/ha_move.h"
#include "agent/core/rules/ha_rule.h"
#include "agent/core/storage/ha_disk_host.h"

/* Returns: (transfer full); NULL: the record is right, or nobody can tell now. */
static HaChange *change_for(const HaView *view, const HaConfigVm *vm)
{
    HaWhere where = ha_view_where(view, vm->name);
    if (where.state != HA_VM_RUNNING || !where.report || where.copies != 1)
        return NULL;
    const char *images = ha_ground_local_images(view, vm->name);
    if ((!images && !vm->disk_host) || ha_move_state(view, vm) != HA_MOVE_NONE)
        return NULL;
    if (!images) {
        gboolean shared = vm->definition && ha_view_needs(view, vm->definition) && !ha_ground_local_disk(view, vm);
        return shared ? ha_change_new(HA_CHANGE_DISK_HOST_SET, vm->name, NULL, NULL) : NULL;
    }
    g_autofree char *node = ha_disk_host_node(vm->disk_host);
    if (g_strcmp0(node, where.node) == 0 && strcmp(ha_disk_host_images(vm->disk_host), images) == 0)
        return NULL;
    g_autofree char *record = ha_disk_host_format(where.node, view->now_s, images);
    return ha_change_new(HA_CHANGE_DISK_HOST_SET, vm->name, NULL, record);
}

static void keep(HaCore *core, GPtrArray *effects)
{
    const HaView *view = core->view;
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    for (guint i = 0; i < view->config->vms->len; i++) {
        HaChange *change = change_for(view, view->config->vms->pdata[i]);
        if (change)
            g_ptr_array_add(changes, change);
    }
    if (changes->len)
        ha_write(core, effects, g_steal_pointer(&changes), FALSE, NULL, 0, NULL);
}

const HaRule ha_rule_disk_host_kept = {.act = keep};
