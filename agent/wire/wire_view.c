/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_control.h"

#include <stdlib.h>
#include <string.h>

#include "agent/core/model/ha_failback.h"
#include "agent/core/model/ha_override.h"
#include "agent/core/model/ha_rules.h"
#include "agent/core/storage/ha_vm_hold.h"
#include "agent/core/rules/ha_start_failed.h"
#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_local.h"
#include "agent/core/ha_fence.h"
#include "agent/core/ha_gap.h"
#include "agent/core/rules/ha_unmet.h"
#include "agent/core/storage/ha_beat.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/core/model/ha_halt.h"
#include "agent/core/fencing/ha_layout.h"
#include "agent/core/storage/ha_pool_users.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/settings/ha_setting.h"
#include "agent/core/fencing/ha_power.h"
#include "agent/core/plan/ha_coupling.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/fencing/ha_votes.h"
#include "agent/core/plan/ha_bar.h"
#include "agent/core/plan/ha_draw.h"
#include "agent/core/plan/ha_plan_override.h"
#include "agent/core/rules/ha_move_problems.h"
#include "agent/core/plan/ha_park.h"
#include "agent/wire/wire_alert.h"
#include "agent/wire/wire_block.h"
#include "agent/wire/wire_job.h"
#include "agent/wire/wire_rule.h"
#include "agent/wire/wire_task.h"
#include "agent/wire/wire_text.h"
#include "agent/wire/wire_result.h"
#include "agent/wire/wire_manifest.h"
#include "agent/wire/wire_note.h"
#include "agent/wire/wire_report.h"
#include "agent/core/rules/ha_shutdown_run.h"

#define WIRE_VIEW_NOTES 8u
#define WIRE_VIEW_CONCERNS 1024u

typedef struct {
    WireArena *arena;
    const HaCore *core;
    const HaView *view;
    const char *leader; /* nullable */
    GPtrArray *nodes;   /* char*, borrowed, ascending, no doubles */
    GPtrArray *vms;     /* the same */
    guint *n_vms;       /* running on nodes[i] */
    gint64 now_ms;
} Builder;

/* ---- which nodes, which VMs ---- */

static void sort_unique(GPtrArray *names)
{
    ha_strings_sort(names);
    guint n = 0;
    for (guint i = 0; i < names->len; i++)
        if (n == 0 || strcmp(names->pdata[n - 1], names->pdata[i]) != 0)
            names->pdata[n++] = names->pdata[i];
    g_ptr_array_set_size(names, (gint)n);
}

static void list_nodes(Builder *b)
{
    const HaConfig *config = b->view->config;
    b->nodes = g_ptr_array_new();
    for (guint i = 0; config != NULL && i < config->nodes->len; i++)
        g_ptr_array_add(b->nodes, ((const HaConfigNode *)config->nodes->pdata[i])->node);
    for (guint i = 0; i < b->view->members->len; i++) {
        const HaMember *member = b->view->members->pdata[i];
        if (member->node != NULL)
            g_ptr_array_add(b->nodes, member->node);
    }
    sort_unique(b->nodes);
}

static void list_vms(Builder *b)
{
    const HaConfig *config = b->view->config;
    b->vms = g_ptr_array_new();
    for (guint i = 0; config != NULL && i < config->vms->len; i++)
        g_ptr_array_add(b->vms, ((const HaConfigVm *)config->vms->pdata[i])->name);
    for (guint i = 0; i < b->nodes->len; i++) {
        const HaReport *report = ha_view_report(b->view, b->nodes->pdata[i]);
        for (guint j = 0; report != NULL && j < report->vms->len; j++)
            g_ptr_array_add(b->vms, ((const HaReportVm *)report->vms->pdata[j])->name);
    }
    sort_unique(b->vms);
}

/* ---- one VM ---- */

static void put_barred(Builder *b, const HaConfigVm *vm, Hactl__ViewVm *message)
{
    message->barred = wire_arena_pointers(b->arena, vm->places->len);
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (place->start_refusal != NULL || ha_bar_failure(vm, place->node, NULL) != HA_BLOCK_NONE)
            message->barred[message->n_barred++] = place->node;
    }
}

/* All of them: another host's failure is another answer. */
static void put_failure_key(Builder *b, const HaConfigVm *vm, Hactl__ViewVm *message)
{
    g_autoptr(GString) keys = g_string_new(NULL);
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (place->failure_key != NULL)
            g_string_append_printf(keys, "%s ", place->failure_key);
    }
    if (keys->len)
        message->failure_key = wire_arena_prose(b->arena, wire_arena_keep(b->arena, g_strdup(keys->str)));
}

static void put_unmet(Builder *b, const HaConfigVm *vm, Hactl__ViewVm *message)
{
    HaUnmet unmet = ha_unmet_of(b->view, vm);
    if (unmet.why == NULL)
        return;
    message->unmet = wire_arena_prose(b->arena, wire_arena_keep(b->arena, unmet.why));
    message->unmet_remedy = wire_arena_prose(b->arena, wire_arena_keep(b->arena, unmet.remedy));
    WIRE_SET(message, unmet_halted, unmet.halted);
}

static void put_config_vm(Builder *b, const HaConfigVm *vm, Hactl__ViewVm *message)
{
    const HaNeeds *needs = vm->definition != NULL ? ha_view_needs(b->view, vm->definition) : NULL;
    message->uuid = needs != NULL ? needs->uuid : NULL;
    message->group = vm->group;
    message->definition = vm->definition;
    message->home = vm->home;
    if (vm->placed)
        message->placed = (char *)ha_failback_placed(b->view->config, vm, ha_view_where(b->view, vm->name).node);
    if (ha_park_restarts(vm))
        WIRE_SET(message, restarting, TRUE);
    else if (ha_shutdown_parked(vm))
        WIRE_SET(message, shutdown, TRUE);
    else
        message->parked = vm->parked != NULL ? vm->parked : vm->off.with;
    if (vm->off.since_s) {
        WIRE_SET(message, off_since_s, vm->off.since_s);
        WIRE_SET(message, off_until_s, vm->off.until_s);
    }
    WIRE_SET(message, wanted_running, vm->wanted_running);
    put_barred(b, vm, message);
    if (ha_vm_hold_unsettled(vm))
        WIRE_SET(message, unsettled, TRUE);
    for (guint i = 0; i < vm->places->len && message->failure == NULL; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (place->pending == HA_OP_STOP && place->active)
            WIRE_SET(message, stopping, TRUE);
        if (place->failed || place->failed_migrate_to)
            message->failure = wire_arena_prose(b->arena, place->exit_reason);
    }
    if (message->failure == NULL)
        message->failure = wire_arena_prose(b->arena, ha_start_failed_reason(b->view, vm));
    put_failure_key(b, vm, message);
    put_unmet(b, vm, message);
}

/* What stands in its way may be a command's leftover rather than a want of room. */
static void put_way_out(Builder *b, const HaConfigVm *vm, Hactl__ViewVm *message)
{
    gboolean nowhere = message->block == HA_BLOCK_NO_TARGET;
    char *way_out = nowhere || message->block == HA_BLOCK_TOGETHER ? ha_plan_override_way_out(b->view, vm->name) : NULL;
    if (way_out == NULL && nowhere)
        way_out = ha_bar_way_out(b->view, vm);
    if (message->block == HA_BLOCK_ORDERED)
        way_out = ha_coupling_way_out(b->view, vm);
    if (message->block == HA_BLOCK_NODE_MAINTENANCE) /* the client would not know which host is meant */
        g_free(ha_block_words(HA_BLOCK_NODE_MAINTENANCE, NULL, vm->name, message->node, &way_out));
    if (way_out != NULL)
        message->way_out = wire_arena_prose(b->arena, wire_arena_keep(b->arena, way_out));
}

static void put_where(Builder *b, const HaWhere *where, Hactl__ViewVm *message)
{
    message->state = where->state;
    message->node = (char *)where->node;
    WIRE_SET(message, copies, where->copies);
    if (where->report == NULL)
        return;
    HaReportVm shown = *where->report;
    if (where->state != HA_VM_RUNNING && where->state != HA_VM_CRASHED) /* a guest that panicked may be left crashed */
        shown.guest = HA_GUEST_UNKNOWN;
    wire_record_put_into(b->arena, &wire_vm_in_view, &shown, message);
    message->uuid = shown.uuid != NULL ? shown.uuid : message->uuid;
    message->running_definition = shown.definition;
    if (where->state == HA_VM_MIGRATING)
        message->migration = wire_record_put(b->arena, &wire_migration, &where->report->migration);
}

static void put_move(Builder *b, const HaMoveStatus *move, const HaWhere *where, Hactl__ViewVm *message)
{
    WIRE_SET(message, move, move->state);
    WIRE_SET(message, block, move->block);
    wire_block_split(&message->base);
    message->move_to = (char *)(move->to != NULL ? move->to : where->incoming);
    if (move->state != HA_MOVE_NONE) {
        message->move_from = (char *)move->from;
        WIRE_SET(message, move_reason, move->reason);
        WIRE_SET(message, move_mode, move->mode);
    }
    if (move->wait != HA_WAIT_NONE)
        WIRE_SET(message, move_wait, move->wait);
    WIRE_SET(message, attempts, move->attempts);
    WIRE_SET(message, retry_in_ms, move->retry_in_ms);
    message->last_error = wire_arena_prose(b->arena, move->last_error);
}

/* What a drain's options are needed for. */
static void put_drain_needs(const Builder *b, const HaConfigVm *vm, Hactl__ViewVm *message)
{
    const HaNeeds *needs = vm->definition != NULL ? ha_view_needs(b->view, vm->definition) : NULL;
    if (ha_ground_local_disk(b->view, vm) != NULL)
        WIRE_SET(message, move_local_disk, TRUE);
    if (needs != NULL && needs->host_device != NULL)
        WIRE_SET(message, move_host_device, TRUE);
}

static int compare_to_name(gconstpointer name, gconstpointer element)
{
    return strcmp(name, *(const char *const *)element);
}

/* The counter of a node; NULL when it is not listed. */
static guint *node_count(Builder *b, const char *node)
{
    gpointer *first = b->nodes->pdata, *found = NULL;
    if (node != NULL && b->nodes->len > 0)
        found = bsearch(node, first, b->nodes->len, sizeof *first, compare_to_name);
    return found == NULL ? NULL : &b->n_vms[found - first];
}

static guint32 vcpus_of(const HaConfigVm *known, const HaReportVm *report)
{
    if (known != NULL && known->vcpus > 0)
        return known->vcpus;
    return report != NULL ? report->vcpus : 0;
}

static void put_vm(Builder *b, const char *name, Hactl__ViewVm *message)
{
    const HaConfigVm *known = ha_config_find_vm(b->view->config, name);
    HaWhere where = ha_view_where(b->view, name);
    HaMoveStatus move = ha_core_move(b->core, name);
    hactl__view_vm__init(message);
    message->name = (char *)name;
    WIRE_SET(message, managed, known != NULL);
    WIRE_SET(message, mem_mib, ha_view_vm_mem_mib(b->view, name));
    WIRE_SET(message, vcpus, vcpus_of(known, where.report));
    if (known != NULL)
        put_config_vm(b, known, message);
    put_where(b, &where, message);
    put_move(b, &move, &where, message);
    if (move.evacuated)
        message->move_alert = wire_arena_prose(b->arena, wire_arena_keep(b->arena, ha_core_move_alert(b->core, name, &move)));
    if (ha_failback_moves(known))
        WIRE_SET(message, move_failback, TRUE);
    if (known != NULL)
        put_way_out(b, known, message);
    if (known != NULL && known->pin != NULL && ha_draw_from(b->view, known, known->pin).node != NULL)
        WIRE_SET(message, move_contested, TRUE);
    if (known != NULL && move.state != HA_MOVE_NONE && move.reason == HA_REASON_DRAIN)
        put_drain_needs(b, known, message);

    guint *on = where.state == HA_VM_UNKNOWN ? NULL : node_count(b, where.node);
    if (on != NULL)
        (*on)++;
}

static int compare_vm_to_name(gconstpointer name, gconstpointer element)
{
    return strcmp(name, (*(Hactl__ViewVm *const *)element)->name);
}

/* @uses: outlives the message. */
static void put_shared_disks(const GPtrArray *uses, Hactl__View *message)
{
    for (guint i = 0; i < uses->len; i++) {
        const HaDiskUse *use = uses->pdata[i];
        Hactl__ViewVm **vm = use->other != NULL ? bsearch(use->vm, message->vms, message->n_vms, sizeof *message->vms,
                                                      compare_vm_to_name)
                                                : NULL;
        if (vm != NULL) {
            (*vm)->shared_disk = (char *)use->disk;
            (*vm)->shared_with = (char *)use->other;
            (*vm)->shared_as = (char *)use->other_disk;
        }
    }
}

static void put_vms(Builder *b, Hactl__View *message)
{
    Hactl__ViewVm *structs = wire_arena_array(b->arena, b->vms->len, sizeof *structs);
    message->n_vms = b->vms->len;
    message->vms = wire_arena_pointers(b->arena, b->vms->len);
    for (guint i = 0; i < b->vms->len; i++) {
        put_vm(b, b->vms->pdata[i], &structs[i]);
        message->vms[i] = &structs[i];
    }
}

/* ---- one node ---- */

static void put_wish(const HaWish *wish, const char *why, Hactl__ViewNode *message)
{
    if (wish->kind == HA_WISH_NONE || wish->hold != HA_HOLD_NONE)
        return;
    message->drain_by = wish->by;
    WIRE_SET(message, drain_since_s, wish->since_s);
    message->drain_why = (char *)why;
    if (wish->restart)
        WIRE_SET(message, drain_restart, TRUE);
    if (wish->copies)
        WIRE_SET(message, drain_copy_storage, TRUE);
    if (wish->restarts != NULL) {
        message->drain_restart_vms = (char **)wish->restarts->pdata;
        message->n_drain_restart_vms = wish->restarts->len;
    }
}

static void put_config_node(Builder *b, const HaConfigNode *node, Hactl__ViewNode *message)
{
    WIRE_SET(message, node_id, node->node_id);
    message->state = node->state;
    WIRE_SET(message, standby, node->standby);
    WIRE_SET(message, maintenance, node->maintenance);
    WIRE_SET(message, is_dc, node->is_dc);
    WIRE_SET(message, heard, node->heard);
    if (node->unjoined)
        WIRE_SET(message, unjoined, TRUE);
    if (node->pending)
        WIRE_SET(message, pending, TRUE);
    if (ha_fence_is_unseen(b->view, node))
        WIRE_SET(message, unseen, TRUE);
    message->site = node->site != NULL ? wire_arena_prose(b->arena, node->site) : NULL;
    HaOverride override = ha_override_of(b->view->config, node->node);
    if (override == HA_OVERRIDE_DRAIN || override == HA_OVERRIDE_UPDATE)
        WIRE_SET(message, drain_suspends_rules, TRUE);
    put_wish(ha_node_wish(node), wire_arena_prose(b->arena, ha_node_wish(node)->why), message);
}

static Hactl__Fact **put_facts(Builder *b, const HaReport *report, const char *id, gsize *ret_n)
{
    guint first = 0;
    *ret_n = ha_facts_of(report->facts, id, &first);
    return *ret_n ? wire_record_put_all(b->arena, &wire_fact, report->facts->pdata + first, *ret_n) : NULL;
}

/* "web1, web2 and 3 more". Returns: (transfer full) nullable; "" if a hard only_on keeps them all off @node. */
static char *who_needs(const HaView *view, const char *node, const char *key)
{
    const guint named = 3;
    guint n = 0, excluded = 0;
    g_autoptr(GString) names = g_string_new(NULL);
    for (guint i = 0; view->config && i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaNeeds *needs = vm->definition != NULL ? ha_view_needs(view, vm->definition) : NULL;
        if (needs == NULL || !ha_strings_find(needs->storage, key))
            continue;
        if (ha_rules_ban(view->config, vm, node))
            excluded++;
        else if (++n <= named)
            g_string_append_printf(names, "%s%s", n > 1 ? ", " : "", vm->name);
    }
    if (n > named)
        g_string_append_printf(names, " and %u more", n - named);
    return n + excluded > 0 ? g_strdup(names->str) : NULL;
}

static void put_needed_by(Builder *b, const Hactl__Report *report)
{
    for (gsize i = 0; i < report->n_storage; i++)
        if (!report->storage[i]->ok && ha_needs_is_hosts(report->storage[i]->key))
            report->storage[i]->needed_by = wire_arena_prose(
                b->arena, wire_arena_keep(b->arena, who_needs(b->view, report->node, report->storage[i]->key)));
}

static void put_node_report(Builder *b, const char *name, Hactl__ViewNode *message)
{
    const HaReport *fresh = ha_view_report(b->view, name);
    const HaViewReport *last = ha_view_last_report(b->view, name);
    WIRE_SET(message, agent, fresh != NULL);
    if (last != NULL)
        WIRE_SET(message, report_age_ms, b->now_ms - last->at_ms);
    if (fresh != NULL)
        WIRE_SET(message, clock_skew_s, last->skew_s);
    if (fresh == NULL)
        return;
    if (ha_gap_is_open(fresh))
        WIRE_SET(message, awaits_pacemaker, TRUE);
    if (b->view->config == NULL && !ha_gap_is_stopped(fresh)) /* the host's own word is all there is */
        message->state = HA_NODE_ONLINE;
    message->layout = put_facts(b, fresh, HA_LAYOUT, &message->n_layout);
    message->sbd = put_facts(b, fresh, HA_SBD_FACT, &message->n_sbd);
    WIRE_SET(message, runs_tasks, ha_facts_find(fresh->facts, WIRE_TASK_FACT, "") != NULL);
    const HaFact *shutdown = ha_facts_find(fresh->facts, HA_SHUTDOWN_FACT, "");
    WIRE_SET(message, shuts_down, shutdown != NULL);
    WIRE_SET(message, shuts_down_alone, shutdown && shutdown->value);
    const HaFact *uuid = ha_facts_find(fresh->facts, HA_GROUND_UUID, "");
    message->host_uuid = uuid ? wire_arena_prose(b->arena, uuid->text) : NULL;
    if (!message->has_node_id)
        WIRE_SET(message, node_id, fresh->node_id);
    HaReport host = *fresh; /* without the lists that hactl does not read here */
    host.vms = host.cpus = host.cpu_lacks = host.facts = host.beats = host.ends = host.transfers = NULL;
    message->report = wire_record_put(b->arena, &wire_report, &host);
    put_needed_by(b, message->report);
}

static void put_member(const Builder *b, const char *name, Hactl__ViewNode *message)
{
    for (guint i = 0; i < b->view->members->len; i++) {
        const HaMember *member = b->view->members->pdata[i];
        if (member->joined && g_strcmp0(member->node, name) == 0)
            WIRE_SET(message, joined, member->joined);
    }
}

static void put_beat(const Builder *b, const char *name, Hactl__ViewNode *message)
{
    HaBeatVerdict verdict = ha_beat_judge(b->view, name);
    if (verdict.sign == HA_BEAT_UNKNOWN)
        return;
    WIRE_SET(message, beat, verdict.sign);
    message->beat_place = (char *)verdict.place;
    WIRE_SET(message, beat_since_ms, verdict.since_ms);
}

static void put_node(Builder *b, guint at, Hactl__ViewNode *message)
{
    const char *name = b->nodes->pdata[at];
    const HaConfigNode *known = b->view->config != NULL ? ha_config_find_node(b->view->config, name) : NULL;
    guint64 capacity_mib = 0, used_mib = 0;
    hactl__view_node__init(message);
    message->node = (char *)name;
    message->state = HA_NODE_OFFLINE;
    if (known != NULL) {
        put_config_node(b, known, message);
        WIRE_SET(message, fence_gap, ha_fence_gap_of(b->view->config, name));
        HaPower power = ha_power_recovery(b->view, name);
        WIRE_SET(message, power, power.way);
        WIRE_SET(message, power_s, power.recovery_s);
        wire_alert_put_node(b->arena, b->core, known, message);
    }
    put_member(b, name, message);
    put_beat(b, name, message);
    put_node_report(b, name, message);
    ha_view_node_mem(b->view, name, &capacity_mib, &used_mib);
    WIRE_SET(message, mem_capacity_mib, capacity_mib);
    WIRE_SET(message, mem_used_mib, used_mib);
    WIRE_SET(message, drain, ha_core_drain(b->core, name));
    WIRE_SET(message, is_leader, g_strcmp0(b->leader, name) == 0);
    WIRE_SET(message, n_vms, b->n_vms[at]);
}

static void put_nodes(Builder *b, Hactl__View *message)
{
    Hactl__ViewNode *structs = wire_arena_array(b->arena, b->nodes->len, sizeof *structs);
    message->n_nodes = b->nodes->len;
    message->nodes = wire_arena_pointers(b->arena, b->nodes->len);
    for (guint i = 0; i < b->nodes->len; i++) {
        put_node(b, i, &structs[i]);
        message->nodes[i] = &structs[i];
    }
}

/* ---- the whole ---- */

static void put_halt(const HaConfig *config, Hactl__View *message)
{
    const char *remedy = NULL;
    HaHalt halt = ha_halt_of(config);
    if (halt == HA_HALT_NONE)
        return;
    message->halt = (char *)ha_halt_text(halt, &remedy);
    message->halt_remedy = (char *)remedy;
}

/* An admin's text, which may have come past hactl. */
static void put_disarm(const Builder *b, const HaConfig *config, Hactl__View *message)
{
    if (!config->disarmed)
        return;
    message->disarm = wire_arena_array(b->arena, 1, sizeof *message->disarm);
    hactl__disarm__init(message->disarm);
    WIRE_SET(message->disarm, since_s, config->disarm.since_s);
    WIRE_SET(message->disarm, until_s, config->disarm.until_s);
    message->disarm->by = wire_arena_label(b->arena, config->disarm.by, WIRE_LABEL_MAX);
    message->disarm->why = wire_arena_label(b->arena, config->disarm.why, WIRE_LABEL_MAX);
}

static void put_settings(const Builder *b, const HaConfig *config, Hactl__View *message)
{
    Hactl__FenceParameter *structs = wire_arena_array(b->arena, config->properties->len, sizeof *structs);
    message->settings = wire_arena_pointers(b->arena, config->properties->len);
    for (guint i = 0; i < config->properties->len; i++) {
        const HaConfigSetting *property = config->properties->pdata[i];
        if (!ha_setting_is_covered(property))
            continue;
        hactl__fence_parameter__init(&structs[i]);
        structs[i].name = property->name;
        structs[i].value = property->value;
        message->settings[message->n_settings++] = &structs[i];
    }
    WIRE_SET(message, lists_settings, TRUE);
}

static void put_cluster(const Builder *b, gint64 now_s, Hactl__View *message)
{
    const HaConfig *config = b->view->config;
    HaLimits limits = ha_core_limits(b->core);
    message->self = b->view->self;
    message->version = (char *)HACTL_VERSION;
    message->leader = (char *)b->leader;
    WIRE_SET(message, time_s, now_s);
    WIRE_SET(message, quorate, b->view->quorate);
    WIRE_SET(message, pacemaker, config != NULL);
    message->awaited = wire_arena_prose(b->arena, b->view->awaited);
    WIRE_SET(message, moves_per_node, limits.moves_per_node);
    WIRE_SET(message, moves_by_hactl, limits.queue);
    WIRE_SET(message, moves_per_cluster, limits.moves_per_cluster);
    HaVotes votes;
    if (ha_votes_of(b->view, b->view->self, &votes)) {
        WIRE_SET(message, votes_needed, votes.needed);
        WIRE_SET(message, votes_device, votes.device);
    }
    if (config == NULL)
        return;
    WIRE_SET(message, counts_memory, ha_option_of(config, HA_OPTION_PLACEMENT_STRATEGY) != 0);
    WIRE_SET(message, term, config->term);
    WIRE_SET(message, fencing, config->fencing);
    WIRE_SET(message, maintenance, config->maintenance);
    WIRE_SET(message, allow_unfenced, config->allow_unfenced);
    WIRE_SET(message, fencing_renamed, config->fencing_renamed);
    put_halt(config, message);
    put_settings(b, config, message);
    message->update = (char *)ha_config_find_setting(config->properties, HA_UPDATE_PROPERTY);
    put_disarm(b, config, message);
    const char *shutdown = wire_arena_keep(b->arena, ha_shutdown_run_sentence(b->view));
    message->shutdown = (char *)ha_config_find_setting(config->properties, HA_SHUTDOWN_PROPERTY);
    message->shutdown_text = shutdown ? wire_arena_prose(b->arena, shutdown) : NULL;
    message->n_fences = config->fences->len;
    message->fences = wire_record_put_all(b->arena, &wire_fence_device, config->fences->pdata, message->n_fences);
    message->n_fence_results = config->fence_results->len;
    message->fence_results =
        wire_record_put_all(b->arena, &wire_fence_result, config->fence_results->pdata, message->n_fence_results);
    message->n_groups = config->groups->len;
    message->groups = wire_record_put_all(b->arena, &wire_group, config->groups->pdata, message->n_groups);
    wire_rule_put_view(b->arena, b->view, message);
}

/* @pools: HaPoolSpec*, which the message borrows. */
static void put_pools(const Builder *b, const GPtrArray *pools, Hactl__View *message)
{
    Hactl__ViewPool *structs = wire_arena_array(b->arena, pools->len, sizeof *structs);
    message->n_pools = pools->len;
    message->pools = wire_arena_pointers(b->arena, pools->len);
    for (guint i = 0; i < pools->len; i++) {
        g_autoptr(GPtrArray) users = ha_pool_users(b->view, pools->pdata[i]);
        Hactl__ViewPool *pool = message->pools[i] = &structs[i];
        hactl__view_pool__init(pool);
        pool->spec = wire_record_put(b->arena, &wire_pool_spec, pools->pdata[i]);
        pool->n_vms = users->len;
        pool->vms = wire_arena_pointers(b->arena, users->len);
        for (guint k = 0; k < users->len; k++)
            pool->vms[k] = users->pdata[k];
        if (users->len)
            WIRE_SET(pool, use, ha_pool_users_use(b->view, pools->pdata[i], users->pdata[0]));
    }
}

static void put_notes(Builder *b, Hactl__View *message)
{
    const GPtrArray *notes = ha_core_notes(b->core);
    guint n = MIN(notes->len, WIRE_VIEW_NOTES);
    message->n_notes = n;
    message->notes = n ? wire_record_put_all(b->arena, &wire_note, notes->pdata + notes->len - n, n) : NULL;
}

static void put_capacity(const Builder *b, Hactl__View *message, char *text)
{
    const HaCore *core = b->core;
    const HaCapacity *capacity = ha_core_capacity(core);
    const HaCapacityLoss *worst = capacity != NULL ? ha_capacity_worst(capacity) : NULL;
    if (capacity == NULL)
        return;
    message->capacity = text;
    WIRE_SET(message, capacity_down, worst != NULL ? worst->n_short : 0);
    char *kept = ha_capacity_kept(capacity);
    if (kept != NULL)
        message->capacity_kept = wire_arena_prose(b->arena, wire_arena_keep(b->arena, kept));
}

GBytes *wire_view_build(const HaCore *core, const GPtrArray *jobs, gint64 now_s, gint64 now_ms, gboolean last)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    Builder b = {.arena = arena, .core = core, .view = ha_core_view(core), .leader = ha_core_leader(core), .now_ms = now_ms};
    Hactl__View message = HACTL__VIEW__INIT;
    Hactl__Result result = HACTL__RESULT__INIT;
    list_nodes(&b);
    list_vms(&b);
    b.n_vms = wire_arena_array(arena, b.nodes->len, sizeof *b.n_vms);
    put_cluster(&b, now_s, &message);
    put_vms(&b, &message);
    g_autoptr(GPtrArray) uses = ha_disk_uses(b.view);
    put_shared_disks(uses, &message);
    put_nodes(&b, &message);
    put_notes(&b, &message);
    if (jobs)
        wire_job_put_view(arena, jobs, &message);
    g_autoptr(GPtrArray) pools = b.view->config ? ha_pool_specs_read(b.view->config) : ha_pool_specs_new();
    put_pools(&b, pools, &message);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(b.view);
    ha_move_problems_add(core, concerns);
    message.n_concerns = MIN(concerns->len, WIRE_VIEW_CONCERNS);
    message.concerns = wire_record_put_all(arena, &wire_concern, concerns->pdata, message.n_concerns);
    g_autofree char *sentence = ha_core_capacity(core) != NULL ? ha_capacity_sentence(ha_core_capacity(core)) : NULL;
    g_autofree char *capacity = sentence != NULL ? ha_fence_qualify(b.view->config, sentence) : NULL;
    put_capacity(&b, &message, capacity);
    g_ptr_array_unref(b.nodes);
    g_ptr_array_unref(b.vms);
    result.view = &message;
    return wire_result_pack(&result, last);
}
