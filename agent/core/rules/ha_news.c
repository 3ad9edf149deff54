/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What changed since the last step, noticed by every core and spoken of once, by the leader. */
#include "agent/core/rules/ha_start_failed.h"
#include "agent/core/ha_core_private.h"
#include "agent/core/model/ha_halt.h"
#include "agent/core/storage/ha_hang.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/core/rules/ha_pool_news.h"
#include "agent/core/rules/ha_rule.h"

/* As last spoken of. */
typedef struct {
    char *name;
    HaVmState vm_state;
    gint64 copies_since_ms; /* reported running on several hosts, since; 0 not */
    gboolean alarmed;
    gboolean start_failed;
    char *hangs_on; /* the node where its disk I/O hangs; NULL: it does not */
} VmNews;

static void vm_news_clear(void *thing)
{
    g_free(((VmNews *)thing)->hangs_on);
}

static const HaRecallKind VMS = {HA_RECALL_VMS, sizeof(VmNews), vm_news_clear};

typedef struct {
    char *node;
    gboolean seen;
    HaNodeState node_state;
    gboolean no_pacemaker; /* it is still a member, and node_state is still online */
    HaFenceGap fence_gap;
} NodeNews;
static const HaRecallKind NODES = {HA_RECALL_NODES, sizeof(NodeNews), NULL};

typedef struct {
    char *name;
    gboolean can_fence; /* the cluster had a fence device, or did without, when last looked at */
} ClusterNews;
static const HaRecallKind CLUSTER = {HA_RECALL_CLUSTER, sizeof(ClusterNews), NULL};

static void say(HaCore *core, GPtrArray *effects, HaNoteKind kind, const char *vm, const char *node, char *text)
{
    if (!effects) {
        g_free(text);
        return;
    }
    HaNote *note = ha_note_new(kind);
    note->vm = g_strdup(vm);
    note->node = g_strdup(node);
    note->text = text;
    ha_speak(core, effects, note);
}

/* A state an admin wants to hear of: it stands for itself, it is no step of a move. */
static gboolean worth_saying(HaVmState state)
{
    return state == HA_VM_PAUSED || state == HA_VM_IO_ERROR || state == HA_VM_CRASHED || state == HA_VM_POSTCOPY_BROKEN;
}

/* Said once: until it runs, or is no longer wanted. Pacemaker may try one host after the other meanwhile. */
static void watch_start(HaCore *core, const HaConfigVm *vm, const HaWhere *where, VmNews *mark, GPtrArray *effects)
{
    g_autofree char *reason = ha_bar_shown(ha_start_failed_reason(core->view, vm));
    if (reason && !mark->start_failed)
        say(core, effects, HA_NOTE_VM_STATE, vm->name, NULL, g_strdup_printf("cannot start: %s", reason));
    if (reason)
        mark->start_failed = TRUE;
    else if (where->state == HA_VM_RUNNING || !vm->wanted_running)
        mark->start_failed = FALSE;
}

/* Of a VM that is restarted elsewhere, the events of that move tell the rest. */
static void watch_hang(HaCore *core, const HaConfigVm *vm, const HaWhere *where, VmNews *mark, GPtrArray *effects)
{
    const HaReportStorage *pool = ha_hang_pool(core->view, vm->name, where->node);
    gboolean stays = mark->hangs_on && g_strcmp0(mark->hangs_on, where->node) == 0;
    if (stays && (pool || !where->report))
        return;
    if (pool)
        say(core, effects, HA_NOTE_VM_STATE, vm->name, where->node,
            g_strdup_printf("disk I/O is hanging: %s has lost access to pool %s", where->node, pool->key));
    else if (stays && where->state == HA_VM_RUNNING && !ha_config_vm_acts(vm))
        say(core, effects, HA_NOTE_VM_STATE, vm->name, where->node, g_strdup("disk I/O is no longer hanging"));
    g_free(mark->hangs_on);
    mark->hangs_on = pool ? g_strdup(where->node) : NULL;
}

static void watch_vm(HaCore *core, const HaConfigVm *vm, GPtrArray *effects)
{
    HaWhere where = ha_view_where(core->view, vm->name);
    VmNews *mark = ha_recall_of(core->recall, &VMS, vm->name);
    gboolean was = worth_saying(mark->vm_state), is = worth_saying(where.state);
    if (where.state != mark->vm_state && (is || (was && where.state == HA_VM_RUNNING)))
        say(core, effects, HA_NOTE_VM_STATE, vm->name, where.node,
            g_strdup_printf("%s -> %s", ha_vm_state_word(mark->vm_state), ha_vm_state_word(where.state)));
    if (is || where.state == HA_VM_RUNNING || where.state == HA_VM_ABSENT)
        mark->vm_state = where.state;

    watch_start(core, vm, &where, mark, effects);
    watch_hang(core, vm, &where, mark, effects);
    if (where.copies <= 1)
        mark->copies_since_ms = 0;
    else if (!mark->copies_since_ms)
        mark->copies_since_ms = core->view->now_ms;
    gboolean alarm = mark->copies_since_ms && core->view->now_ms - mark->copies_since_ms >= HA_COPIES_PATIENCE_MS;
    if (alarm && !mark->alarmed)
        say(core, effects, HA_NOTE_ALARM, vm->name, where.node,
            g_strdup_printf("%s is reported running on %u hosts at once", vm->name, where.copies));
    mark->alarmed = alarm;
}

static void watch_fencing(HaCore *core, const HaConfigNode *node, NodeNews *mark, GPtrArray *effects)
{
    HaFenceGap gap = ha_fence_gap_of(core->view->config, node->node);
    if (mark->seen && gap != mark->fence_gap)
        say(core, effects, HA_NOTE_FENCING, NULL, node->node,
            g_strdup(gap == HA_FENCE_GAP_NONE ? "the host can be fenced again" : ha_fence_gap_text(gap)));
    mark->fence_gap = gap;
}

/* Returns: TRUE while a host that was online lacks only Pacemaker, which is no reason to call it offline. */
static gboolean watch_pacemaker(HaCore *core, const HaConfigNode *node, NodeNews *mark, GPtrArray *effects)
{
    gboolean stopped = node->state == HA_NODE_OFFLINE && (node->stopping || node->adrift) &&
                       ha_view_last_report(core->view, node->node);
    gboolean lacks = mark->seen && mark->node_state == HA_NODE_ONLINE && (node->unjoined || stopped);
    if (lacks && !mark->no_pacemaker && node->pending)
        say(core, effects, HA_NOTE_NODE_STATE, NULL, node->node, g_strdup("Pacemaker has not completed its join"));
    else if (lacks && !mark->no_pacemaker)
        say(core, effects, HA_NOTE_NODE_STATE, NULL, node->node,
            g_strdup_printf("Pacemaker %s, but the host is still a corosync member",
                node->unjoined ? "is not responding" : "was stopped"));
    else if (mark->no_pacemaker && node->state == HA_NODE_ONLINE)
        say(core, effects, HA_NOTE_NODE_STATE, NULL, node->node, g_strdup("Pacemaker is running again"));
    mark->no_pacemaker = lacks;
    return lacks;
}

static void watch_node(HaCore *core, const HaConfigNode *node, GPtrArray *effects)
{
    NodeNews *mark = ha_recall_of(core->recall, &NODES, node->node);
    watch_fencing(core, node, mark, effects);
    ha_pool_news_watch(core, node->node, effects);
    if (watch_pacemaker(core, node, mark, effects))
        return;
    if (mark->seen && mark->node_state != node->state)
        say(core, effects, HA_NOTE_NODE_STATE, NULL, node->node,
            g_strdup_printf("%s -> %s", ha_node_state_word(mark->node_state), ha_node_state_word(node->state)));
    mark->seen = TRUE;
    mark->node_state = node->state;
}

/* The last fence device was taken away: what that means for VMs that run well is not to be seen otherwise. */
static void watch_halt(HaCore *core, GPtrArray *effects)
{
    HaHalt halt = ha_halt_of(core->view->config);
    ClusterNews *mark = ha_recall_own(core->recall, &CLUSTER);
    if (halt == HA_HALT_NO_DEVICE && mark->can_fence)
        say(core, effects, HA_NOTE_FENCING, NULL, NULL, g_strdup(ha_halt_text(halt, NULL)));
    mark->can_fence = halt != HA_HALT_NO_DEVICE;
}

void ha_news_watch(HaCore *core, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    if (!config)
        return;
    watch_halt(core, effects);
    for (guint i = 0; i < config->nodes->len; i++)
        watch_node(core, config->nodes->pdata[i], effects);
    for (guint i = 0; i < config->vms->len; i++)
        watch_vm(core, config->vms->pdata[i], effects);
}

const HaRule ha_rule_news = {.observe = ha_news_watch};
