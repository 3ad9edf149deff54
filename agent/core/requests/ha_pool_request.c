/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_pool_request.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/storage/ha_pool_users.h"
#include "agent/core/util/ha_sorted.h"

static void write_pool(HaCore *core, const HaRequest *request, const HaPoolSpec *pool, gboolean add, GPtrArray *effects)
{
    const char *done = add ? "added" : "removed";
    g_autofree char *value = add ? ha_pool_spec_format(pool) : NULL;
    g_autofree char *what = ha_pool_spec_describe(pool);
    g_autofree char *subject = g_strconcat("pools.", pool->name, NULL);
    GPtrArray *changes = ha_change_list_new();
    HaChange *change = ha_change_new(add ? HA_CHANGE_PROPERTY_SET : HA_CHANGE_PROPERTY_DROP, NULL, NULL, value);
    change->name = g_strconcat(HA_POOL_PROPERTY, pool->name, NULL);
    g_ptr_array_add(changes, change);

    GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    HaNote *note = ha_note_new(HA_NOTE_POOL);
    note->text = g_strdup_printf("%s (%s) was %s by %s", pool->name, what, done, request->by ? request->by : "admin");
    ha_note_changed(note, subject, g_strdup(done));
    g_ptr_array_add(notes, note);
    ha_write(core, effects, changes, FALSE, notes, request->id, g_strdup_printf("pool %s %s", pool->name, done));
}

void ha_pool_request_add(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    const HaPoolSpec *pool = request->pool;
    g_autoptr(GPtrArray) pools = ha_pool_specs_read(core->view->config);
    const HaPoolSpec *old = ha_sorted_find(pools, pool->name);
    if (old && ha_record_equal(&ha_pool_spec_record, old, pool)) { /* a request that was repeated */
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "pool %s added", pool->name);
        return;
    }
    g_autofree char *refusal = ha_pool_spec_fault(pool, TRUE);
    if (!refusal)
        refusal = ha_pool_spec_conflict(pool, pools);
    if (refusal)
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", refusal);
    else
        write_pool(core, request, pool, TRUE, effects);
}

static const HaConfigVm *without_definition(const HaView *view)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (vm->definition && !ha_view_needs(view, vm->definition))
            return vm;
    }
    return NULL;
}

void ha_pool_request_remove(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    g_autoptr(GPtrArray) pools = ha_pool_specs_read(core->view->config);
    const HaPoolSpec *pool = ha_sorted_find(pools, request->pool->name);
    if (!pool) {
        ha_answer(core, effects, request->id, HA_ANSWER_UNKNOWN,
            "no pool named %s; run 'hactl pool list' to see the pools", request->pool->name);
        return;
    }
    g_autoptr(GPtrArray) users = ha_pool_users(core->view, pool);
    char **vms = (char **)users->pdata;
    g_autofree char *refusal =
        users->len ? ha_pool_users_refusal(vms, users->len, ha_pool_users_use(core->view, pool, vms[0])) : NULL;
    const HaConfigVm *unknown = without_definition(core->view);
    if (refusal)
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", refusal);
    else if (unknown)
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "the definition of %s is missing, so it is not known whether that VM uses the pool; run 'hactl status' to "
            "see "
            "how to restore the definition",
            unknown->name);
    else
        write_pool(core, request, pool, FALSE, effects);
}

void ha_pool_request_record(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    HaNote *note = ha_note_new(HA_NOTE_POOL);
    note->text =
        g_strdup_printf("%s: %s by %s", request->pool->name, request->why, request->by ? request->by : "admin");
    ha_speak(core, effects, note);
    ha_answer(core, effects, request->id, HA_ANSWER_OK, "recorded");
}
