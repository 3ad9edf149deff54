/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/daemon/hd_former.h"

#include "agent/daemon/hd_firmware.h"
#include "agent/image/io_former.h"
#include "agent/io/storage/io_former_copy.h"

#define CHECK_MS 10000

struct HdFormer {
    gint64 next_ms;
};

void hd_former_record(HdDaemon *daemon, const char *uuid, const char *const *entries)
{
    g_autofree char *before = io_former_read(uuid), *after = io_former_apply(before, entries);
    g_autofree char *key = io_former_key(uuid), *hash = NULL;
    g_autoptr(GError) error = NULL;

    if (g_str_equal(before, after))
        return;
    g_autoptr(GBytes) content = io_former_copy_pack(after, &hash, &error);
    if (content)
        hd_firmware_put(daemon, key, hash, content);
    else
        g_warning("cannot record the former disks of VM %s: %s", uuid, error->message);
}

/* A VM starts from a former disk if the entry is void, as after its successor was deleted. Such an entry would count
 * again if the successor's name were reused. */
static void forget_used(HdDaemon *daemon, const HaView *view, const HaReportVm *vm)
{
    const HaConfigVm *known = vm->definition ? ha_config_find_vm(view->config, vm->name) : NULL;
    gboolean as_defined = known && g_strcmp0(known->definition, vm->definition) == 0 && vm->disks->len == 0;
    const HaNeeds *needs = as_defined ? ha_view_needs(view, vm->definition) : NULL;

    for (guint i = 0; needs && i < needs->disks->len; i++) {
        g_autofree char *entry = io_former_entry(needs->disks->pdata[i], NULL);
        if (io_former_has(needs->uuid, needs->disks->pdata[i]))
            hd_former_record(daemon, needs->uuid, (const char *const[]){entry, NULL});
    }
}

static void tick(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    gboolean due = view->config && daemon->quorate && hd_is_due(&daemon->own.former->next_ms, CHECK_MS);
    const HaReport *own = due ? ha_view_report(view, daemon->self) : NULL;

    for (guint i = 0; own && i < own->vms->len; i++)
        forget_used(daemon, view, own->vms->pdata[i]);
}

const HdPart hd_part_former = {.size = sizeof(struct HdFormer), .tick = tick};
