/* SPDX-License-Identifier: GPL-2.0-or-later */
/* In a large cluster, keep up to date where Pacemaker probes each VM (ha_discovery.h), and keep the defaults
 * that its VMs share. */
#include "agent/core/ha_core_private.h"
#include "agent/core/model/ha_discovery.h"
#include "agent/core/rules/ha_rule.h"

#define AGAIN_MS 5000 /* what happens meanwhile goes into one write */

#define PACED_VMS 200u
#define BATCH_LIMIT "20"
#define CROWDED_VMS 600u
#define CROWDED_LIMIT "10"
#define DELAYED_RECORDS 100u /* VMs times hosts */

typedef struct {
    char *name;
    gint64 next_ms; /* not before */
} Kept;
static const HaRecallKind KEPT = {HA_RECALL_CLUSTER, sizeof(Kept), NULL};
static const HaRecallKind FORGOTTEN = {HA_RECALL_VMS, sizeof(Kept), NULL};

/* The history rule deletes a migration's records once, and not at all if the target fails right after it. */
static void forget_one(HaCore *core, GPtrArray *effects)
{
    const HaView *view = core->view;
    for (guint i = 0; i < view->config->vms->len && !core->tool_effect; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const char *host = ha_discovery_misleads(view, vm);
        Kept *tried = host ? ha_recall_of(core->recall, &FORGOTTEN, vm->name) : NULL;
        if (!tried || view->now_ms < tried->next_ms)
            continue;
        tried->next_ms = view->now_ms + AGAIN_MS;
        ha_tool_run(core, effects, HA_EFFECT_REFRESH, vm->name, host);
    }
}

/* The resource agent can hold Pacemaker back only if few actions are under way at once (ra_pace.h). */
static void limit_batches(const HaConfig *config, GPtrArray *changes)
{
    const char *set = ha_config_find_setting(config->properties, "batch-limit");
    gboolean crowded = config->vms->len > CROWDED_VMS;
    if (config->vms->len <= PACED_VMS || (set && !(crowded && g_str_equal(set, BATCH_LIMIT))))
        return;
    HaChange *change = ha_change_new(HA_CHANGE_PROPERTY_SET, NULL, NULL, crowded ? CROWDED_LIMIT : BATCH_LIMIT);
    change->name = g_strdup("batch-limit");
    g_ptr_array_add(changes, change);
}

/* When a host joins or the DC changes, Pacemaker 3.0.0 aborts the transition once for every record in the operation
 * history. Without a delay, each abort reads the whole CIB, until the controller is killed as unresponsive.
 * Source: abort_transition_graph(). */
static void delay_transitions(const HaConfig *config, GPtrArray *changes)
{
    const char *set = ha_config_find_setting(config->properties, "transition-delay");
    if (config->vms->len * config->nodes->len <= DELAYED_RECORDS || (set && strpbrk(set, "123456789")))
        return;
    HaChange *change = ha_change_new(HA_CHANGE_PROPERTY_SET, NULL, NULL, "10ms");
    change->name = g_strdup("transition-delay");
    g_ptr_array_add(changes, change);
}

/* A cleanup may just have had a VM probed everywhere. */
static void keep(HaCore *core, GPtrArray *effects)
{
    Kept *kept = ha_recall_own(core->recall, &KEPT);
    forget_one(core, effects);
    if (core->tool_effect)
        return;
    if (core->view->now_ms < kept->next_ms) {
        ha_wake_at(core, kept->next_ms);
        return;
    }
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    ha_discovery_keep(core->view, changes);
    limit_batches(core->view->config, changes);
    delay_transitions(core->view->config, changes);
    if (changes->len == 0)
        return;
    kept->next_ms = core->view->now_ms + AGAIN_MS;
    ha_write(core, effects, g_steal_pointer(&changes), FALSE, NULL, 0, NULL);
}

const HaRule ha_rule_discovery_kept = {.act = keep, .acts_disarmed = TRUE};

static const HaRecallKind RESTORED = {HA_RECALL_CLUSTER, sizeof(Kept), NULL};

/* Without the defaults every move is a restart, so this waits for nothing and comes before every pin. */
static void restore_defaults(HaCore *core, GPtrArray *effects)
{
    Kept *restored = ha_recall_own(core->recall, &RESTORED);
    if (!core->view->config->defaults_damaged)
        return;
    if (core->view->now_ms < restored->next_ms) {
        ha_wake_at(core, restored->next_ms);
        return;
    }
    restored->next_ms = core->view->now_ms + AGAIN_MS;
    GPtrArray *changes = ha_change_list_new();
    g_ptr_array_add(changes, ha_change_new(HA_CHANGE_PROBES_LIMIT, NULL, NULL, NULL));
    ha_write(core, effects, changes, FALSE, NULL, 0, NULL);
}

const HaRule ha_rule_defaults_kept = {.act = restore_defaults, .acts_disarmed = TRUE, .acts_in_shutdown = TRUE};
