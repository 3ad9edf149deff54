/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_fence_device.h"

#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_types.h"

static const HaField access_fields[] = {
    {HA_AT(HaFenceAccess, address), HA_FIELD_TEXT},
    {HA_AT(HaFenceAccess, port), HA_FIELD_TEXT},
    {HA_AT(HaFenceAccess, user), HA_FIELD_TEXT},
    {HA_AT(HaFenceAccess, password), HA_FIELD_TEXT},
    {HA_AT(HaFenceAccess, script), HA_FIELD_TEXT},
    {HA_AT(HaFenceAccess, cipher), HA_FIELD_TEXT},
    {HA_AT(HaFenceAccess, system), HA_FIELD_TEXT},
    {HA_AT(HaFenceAccess, redfish), HA_FIELD_YES_NO},
    {HA_AT(HaFenceAccess, insecure), HA_FIELD_YES_NO},
    {NULL},
};
static const HaRecord access_record = {access_fields, sizeof(HaFenceAccess), (GDestroyNotify)ha_fence_access_free};

HaFenceAccess *ha_fence_access_copy(const HaFenceAccess *access)
{
    return ha_record_copy(&access_record, access);
}

void ha_fence_access_free(HaFenceAccess *access)
{
    ha_record_free(&access_record, access);
}

gboolean ha_fence_access_equal(const HaFenceAccess *a, const HaFenceAccess *b)
{
    return a && b ? ha_record_equal(&access_record, a, b) : a == b;
}

static const HaField fence_device_fields[] = {
    {HA_AT(HaFenceDevice, name), HA_FIELD_NAME},
    {HA_AT(HaFenceDevice, agent), HA_FIELD_LABEL, HA_FIELD_EXACT},
    {HA_AT(HaFenceDevice, hosts), HA_FIELD_NODE, .list = HA_FIELD_UNLIMITED},
    {HA_AT(HaFenceDevice, asks), HA_FIELD_YES_NO},
    {HA_AT(HaFenceDevice, banned), HA_FIELD_NODE, .list = HA_FIELD_UNLIMITED},
    {HA_AT(HaFenceDevice, state), HA_FIELD_WORD, .end = HA_FENCE_STATES},
    {HA_AT(HaFenceDevice, node), HA_FIELD_NODE},
    {HA_AT(HaFenceDevice, reason), HA_FIELD_TEXT},
    {HA_AT(HaFenceDevice, since_s), HA_FIELD_NUMBER},
    {HA_AT(HaFenceDevice, access), HA_FIELD_RECORD, HA_FIELD_CUSTOM, .record = &access_record},
    {NULL},
};
const HaRecord ha_fence_device_record = {fence_device_fields, sizeof(HaFenceDevice)};

HaFenceDevice *ha_fence_device_new(const char *name)
{
    HaFenceDevice *device = ha_record_new(&ha_fence_device_record);
    device->name = g_strdup(name);
    return device;
}

void ha_fence_device_free(HaFenceDevice *device)
{
    ha_record_free(&ha_fence_device_record, device);
}

static const HaField fence_result_fields[] = {
    {HA_AT(HaFenceResult, device), HA_FIELD_NAME},
    {HA_AT(HaFenceResult, node), HA_FIELD_NODE},
    {HA_AT(HaFenceResult, key), HA_FIELD_TEXT},
    {HA_AT(HaFenceResult, outcome), HA_FIELD_WORD, .end = HA_FENCE_OUTCOMES},
    {HA_AT(HaFenceResult, reason), HA_FIELD_TEXT},
    {NULL},
};
const HaRecord ha_fence_result_record = {fence_result_fields, sizeof(HaFenceResult)};

HaFenceResult *ha_fence_result_new(
    const char *device, const char *node, const char *key, HaFenceOutcome outcome, const char *reason)
{
    HaFenceResult *result = g_new0(HaFenceResult, 1);
    *result = (HaFenceResult){.device = g_strdup(device),
        .node = g_strdup(node),
        .key = g_strdup(key),
        .outcome = outcome,
        .reason = g_strdup(reason)};
    return result;
}

void ha_fence_result_free(HaFenceResult *result)
{
    ha_record_free(&ha_fence_result_record, result);
}

HaFenceLevel *ha_fence_level_new(const char *node, guint32 index)
{
    HaFenceLevel *level = g_new0(HaFenceLevel, 1);
    level->node = g_strdup(node);
    level->index = index;
    level->devices = g_ptr_array_new_with_free_func(g_free);
    return level;
}

GPtrArray *ha_fence_levels_of(const GPtrArray *levels, const char *node)
{
    GPtrArray *own = g_ptr_array_new();
    for (guint i = 0; i < levels->len; i++) {
        HaFenceLevel *level = levels->pdata[i];
        guint at = own->len;
        if (g_strcmp0(level->node, node) != 0)
            continue;
        while (at > 0 && ((const HaFenceLevel *)own->pdata[at - 1])->index > level->index)
            at--;
        g_ptr_array_insert(own, (gint)at, level);
    }
    return own;
}

void ha_fence_level_free(HaFenceLevel *level)
{
    if (!level)
        return;
    g_free(level->node);
    g_ptr_array_unref(level->devices);
    g_free(level);
}

static void parameter_free(HaFenceParameter *parameter)
{
    g_free(parameter->name);
    g_free(parameter->value);
    g_free(parameter);
}

static const HaField parameter_fields[] = {
    {HA_AT(HaFenceParameter, name), HA_FIELD_NAME},
    {HA_AT(HaFenceParameter, value), HA_FIELD_LABEL, HA_FIELD_EXACT, .max = HA_FENCE_VALUE_MAX},
    {NULL},
};
static const HaRecord parameter_record = {parameter_fields, sizeof(HaFenceParameter), (GDestroyNotify)parameter_free};

static const HaField fence_spec_fields[] = {
    {HA_AT(HaFenceSpec, name), HA_FIELD_NAME},
    {HA_AT(HaFenceSpec, agent), HA_FIELD_LABEL, HA_FIELD_EXACT, .max = HA_NAME_MAX},
    {HA_AT(HaFenceSpec, hosts), HA_FIELD_NODE, HA_FIELD_EXACT, .list = HA_NODES_MAX},
    {HA_AT(HaFenceSpec, parameters), HA_FIELD_RECORD, HA_FIELD_EXACT | HA_FIELD_SORTED,
        .list = HA_FENCE_PARAMETERS_MAX, .record = &parameter_record},
    {NULL},
};
const HaRecord ha_fence_spec_record = {fence_spec_fields, sizeof(HaFenceSpec), (GDestroyNotify)ha_fence_spec_free};

HaFenceSpec *ha_fence_spec_new(const char *name, const char *agent)
{
    HaFenceSpec *spec = ha_record_new(&ha_fence_spec_record);
    spec->name = g_strdup(name);
    spec->agent = g_strdup(agent);
    return spec;
}

void ha_fence_spec_put(HaFenceSpec *spec, const char *name, const char *value)
{
    HaFenceParameter *parameter = g_new0(HaFenceParameter, 1);
    parameter->name = g_strdup(name);
    parameter->value = g_strdup(value);
    ha_sorted_put(spec->parameters, parameter);
}

HaFenceSpec *ha_fence_spec_copy(const HaFenceSpec *spec)
{
    return ha_record_copy(&ha_fence_spec_record, spec);
}

void ha_fence_spec_free(HaFenceSpec *spec)
{
    ha_record_free(&ha_fence_spec_record, spec);
}

gboolean ha_fence_agent_needs_keys(const char *agent)
{
    return g_strcmp0(agent, "fence_scsi") == 0 || g_strcmp0(agent, "fence_mpath") == 0;
}

const char *ha_fence_state_word(HaFenceState state)
{
    static const char *const words[HA_FENCE_STATES] = {
        [HA_FENCE_STOPPED] = "stopped",
        [HA_FENCE_STARTED] = "started",
        [HA_FENCE_FAILED] = "failed",
        [HA_FENCE_DISABLED] = "disabled",
    };
    g_assert(state < HA_FENCE_STATES);
    return words[state];
}
