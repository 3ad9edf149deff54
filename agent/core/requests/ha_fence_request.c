/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An admin's wishes about fencing: devices added and removed, and the word that a node is off. */
#include "agent/core/ha_core_private.h"
#include "agent/core/ground/ha_ground_bmc.h"
#include "agent/core/model/ha_halt.h"

#define CONFIRM_TIMEOUT_MS 30000u

static const char *by_of(const HaRequest *request)
{
    return request->by ? request->by : "an administrator";
}

static GPtrArray *note_list(const char *node, char *text)
{
    GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    HaNote *note = ha_note_new(HA_NOTE_FENCING);
    note->node = g_strdup(node);
    note->text = text;
    g_ptr_array_add(notes, note);
    return notes;
}

static char *resource_id(const HaFenceSpec *spec)
{
    return g_strconcat(HA_FENCE_PREFIX, spec->name, NULL);
}

/* ---- add ---- */

static const char *unknown_host(const HaConfig *config, const HaFenceSpec *spec)
{
    for (guint i = 0; i < spec->hosts->len; i++)
        if (!ha_config_find_node(config, spec->hosts->pdata[i]))
            return spec->hosts->pdata[i];
    return NULL;
}

static char *parameter(const HaFenceSpec *spec, const char *name, const char *older)
{
    char *value = NULL;
    for (guint i = 0; i < spec->parameters->len && !value; i++) {
        const HaFenceParameter *one = spec->parameters->pdata[i];
        value = g_str_equal(one->name, name) || g_str_equal(one->name, older) ? one->value : NULL;
    }
    return value;
}

/* It answers, and switches the wrong host. Returns: (transfer full), nullable. */
static char *shared_warning(const HaConfig *config, const char *id, const HaFenceSpec *spec)
{
    const HaFenceAccess access = {.address = parameter(spec, "ip", "ipaddr"),
        .port = parameter(spec, "ipport", "ipport"),
        .system = parameter(spec, "systems_uri", "systems-uri"),
        .redfish = g_strcmp0(spec->agent, "fence_redfish") == 0};
    const HaFenceDevice *other = ha_ground_bmc_other(config, id, &access, spec->hosts);
    return other ? g_strdup_printf(
                       "the new device has the same address as %s (%s), which fences another host, so the wrong host "
                       "could be powered off; remove the incorrect device (for the new one, run "
                       "'hactl fence remove %s') and add it again with the right address",
                       other->name, access.address, spec->name)
                 : NULL;
}

static void do_add(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    const HaFenceSpec *spec = request->fence;
    g_autofree char *id = resource_id(spec);
    const char *stranger = unknown_host(core->view->config, spec);
    if (ha_fence_find(core->view->config, id)) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "fence device %s already exists; run 'hactl fence remove %s' first, or choose another name",
            spec->name, spec->name);
    } else if (ha_fence_agent_needs_keys(spec->agent)) { /* an older hactl on another host does not refuse it */
        g_autofree char *why = ha_fence_unfencing_refusal(spec->agent);
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", why);
    } else if (stranger) {
        ha_answer(core, effects, request->id, HA_ANSWER_UNKNOWN, "no host named %s; run 'hactl node list' to see the hosts", stranger);
    } else {
        GPtrArray *changes = ha_change_list_new();
        HaChange *change = ha_change_new(HA_CHANGE_FENCE_ADD, NULL, NULL, NULL);
        change->fence = ha_fence_spec_copy(spec);
        g_ptr_array_add(changes, change);
        ha_write_warn(core, shared_warning(core->view->config, id, spec));
        ha_write(core, effects, changes, FALSE,
            note_list(NULL, g_strdup_printf("device %s added by %s", id, by_of(request))), request->id,
            g_strdup_printf("fence device %s added", spec->name));
    }
}

/* ---- remove ---- */

/* Devices of other tools keep their names, and are theirs to remove. */
static const HaFenceDevice *own_device(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    const char *name = request->fence->name;
    const HaFenceDevice *own = ha_fence_find_typed(config, name);
    if (!own)
        ha_answer(
            core, effects, request->id, HA_ANSWER_UNKNOWN, "no fence device named %s; run 'hactl fence list' to see the devices", name);
    else if (!g_str_has_prefix(own->name, HA_FENCE_PREFIX))
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "fence device %s was not created by hactl; remove it with the tool that created it, for example 'pcs stonith delete %s'",
            name, name);
    return own && g_str_has_prefix(own->name, HA_FENCE_PREFIX) ? own : NULL;
}

/* Returns: (transfer full) what the cluster loses with its last device; NULL when there is another. */
static char *last_warning(const HaConfig *config, const HaFenceDevice *device)
{
    const char *remedy = NULL;
    if (ha_halt_without(config, device->name) != HA_HALT_NO_DEVICE)
        return NULL;
    const char *text = ha_halt_text(HA_HALT_NO_DEVICE, &remedy);
    return g_strdup_printf("this was the last fence device: %s; %s", text, remedy);
}

static void do_remove(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    const HaFenceDevice *device = own_device(core, request, effects);
    const char *node = device ? ha_fence_needed_by(core->view->config, device) : NULL;
    if (!device)
        return;
    g_autofree char *last = last_warning(core->view->config, device);
    if (node && !request->force) {
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "without %s, no device could fence %s%s; add another fence device for that host first, or use --force", device->name, node,
            last ? ", and Pacemaker would not start, stop or migrate any VM" : "");
        return;
    }
    g_free(core->write_warning);
    core->write_warning = g_steal_pointer(&last);
    GPtrArray *changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_FENCE_REMOVE, NULL, NULL, device->name));
    ha_write(core, effects, changes, FALSE,
        note_list(NULL, g_strdup_printf("device %s removed by %s", device->name, by_of(request))), request->id,
        g_strdup_printf("fence device %s removed", request->fence->name));
}

/* ---- confirm ---- */

/* What becomes of @node's VMs now that Pacemaker takes it to be off. Returns: (transfer full). */
static char *prospect(const HaConfig *config, const char *node)
{
    const char *remedy = NULL;
    HaHalt halt = ha_halt_of(config);
    if (halt != HA_HALT_NONE) {
        const char *text = ha_halt_text(halt, &remedy);
        return g_strdup_printf("its VMs cannot be restarted yet: %s; %s", text, remedy);
    }
    for (guint i = 0; i < config->nodes->len; i++) {
        const HaConfigNode *other = config->nodes->pdata[i];
        if (other->state == HA_NODE_UNCLEAN && g_strcmp0(other->node, node) != 0)
            return g_strdup_printf("its VMs will be restarted once %s is also fenced or confirmed to be off", other->node);
    }
    return g_strdup("its VMs will be restarted on other hosts as capacity allows");
}

static void do_confirm(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    g_autofree char *refusal = ha_fence_confirm_refusal(core->view, request->node, request->force);
    if (refusal || core->confirm_effect) {
        ha_answer(core, effects, request->id,
            ha_config_find_node(core->view->config, request->node) ? HA_ANSWER_REFUSED : HA_ANSWER_UNKNOWN, "%s",
            refusal ? refusal : "another confirmation is in progress; try again in a few seconds");
        return;
    }
    HaEffect *effect = ha_emit(core, effects, HA_EFFECT_CONFIRM, CONFIRM_TIMEOUT_MS);
    effect->node = g_strdup(request->node);
    core->confirm_effect = effect->id;
    core->confirm_request = request->id;
    g_free(core->confirm_node);
    g_free(core->confirm_by);
    core->confirm_node = g_strdup(request->node);
    core->confirm_by = g_strdup(by_of(request));
}

void ha_fence_confirm_done(HaCore *core, const HaEvent *event, GPtrArray *effects)
{
    core->confirm_effect = 0;
    if (event->outcome != HA_DONE_OK) {
        g_autofree char *why = ha_outcome_text(event->outcome, event->text);
        ha_answer(core, effects, core->confirm_request, HA_ANSWER_FAILED, "%s", why);
        return;
    }
    HaNote *note = ha_note_new(HA_NOTE_FENCING);
    note->node = g_strdup(core->confirm_node);
    g_autofree char *next = prospect(core->view->config, core->confirm_node);
    note->text = g_strdup_printf("confirmed to be off by %s: %s", core->confirm_by, next);
    ha_speak(core, effects, note);
    ha_answer(core, effects, core->confirm_request, HA_ANSWER_OK,
        "%s is now considered powered off, and %s; run 'hactl failover show %s' to see the progress",
        core->confirm_node, next, core->confirm_node);
}

/* ---- test ---- */

static void note_test(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    HaNote *note = ha_note_new(HA_NOTE_FENCING);
    note->node = g_strdup(request->node);
    note->text = g_strdup_printf("test requested by %s: the host is being power-cycled", by_of(request));
    ha_speak(core, effects, note);
    ha_answer(core, effects, request->id, HA_ANSWER_OK, "recorded");
}

void ha_fence_request_do(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    if (request->kind == HA_REQUEST_FENCE_ADD)
        do_add(core, request, effects);
    else if (request->kind == HA_REQUEST_FENCE_REMOVE)
        do_remove(core, request, effects);
    else if (request->kind == HA_REQUEST_FENCE_TEST)
        note_test(core, request, effects);
    else
        do_confirm(core, request, effects);
}
