/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A core that loses a host, and the events that it reports. */
#pragma once

#include "agent/core/ha_core_private.h"
#include "agent/core/util/ha_sorted.h"
#include "tests/unit/support/core_fixture.h"

/* Three cores would see the same: this one is node1, which leads when @term stands in the CIB. node3 runs vm1, vm2. */
typedef struct {
    HaCore *core;
    HaView *world;     /* nodes and VMs, changed by the test, handed over by look() */
    GPtrArray *spoken; /* HaNote* */
    guint members;
    gint64 now_ms;
    gint64 clock_set_s; /* by how much the host's clock has been set */
} Scene;

static inline void step(Scene *scene, HaEvent event)
{
    g_autoptr(GPtrArray) effects = g_ptr_array_new_with_free_func((GDestroyNotify)ha_effect_free);
    event.now_ms = scene->now_ms;
    event.now_s = 1000 + scene->clock_set_s + scene->now_ms / 1000;
    event.now_part_ms = scene->now_ms % 1000;
    ha_core_step(scene->core, &event, effects);
    for (guint i = 0; i < effects->len; i++) {
        const HaEffect *effect = effects->pdata[i];
        if (effect->kind == HA_EFFECT_NOTE &&
            (ha_note_is_failover(effect->note->kind) || effect->note->kind == HA_NOTE_VM_STATE))
            g_ptr_array_add(scene->spoken, ha_note_copy(effect->note));
    }
}

static inline void members(Scene *scene, guint mask)
{
    GPtrArray *list = g_ptr_array_new_with_free_func((GDestroyNotify)ha_member_free);
    scene->members = mask;
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *name = g_strdup_printf("node%u", i);
        if (mask & (1u << i))
            g_ptr_array_add(list, ha_member_new(i, name, i));
    }
    step(scene, (HaEvent){.kind = HA_EVENT_MEMBERS, .members = list, .quorate = TRUE});
}

static inline void reports(Scene *scene)
{
    for (guint i = 1; i <= 3; i++) {
        g_autofree char *name = g_strdup_printf("node%u", i);
        if (!(scene->members & (1u << i)))
            continue;
        HaReport *report = ha_report_new(name, i);
        report->libvirt = HA_LIBVIRT_OK;
        report->mem_total_bytes = 16ull << 30;
        g_ptr_array_add(report->bridges, g_strdup("br0"));
        step(scene, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
    }
}

/* Pacemaker's picture as the world has it; the term is node1's when @leads. */
static inline void look(Scene *scene, gboolean leads)
{
    HaConfig *config = ha_config_new(), *from = scene->world->config;
    config->epoch = ++from->epoch;
    config->quorate = config->fencing = TRUE;
    config->dc = g_strdup("node1");
    config->term = 1;
    config->term_owner = g_strdup(leads ? "node1" : "node2");
    for (guint i = 0; i < from->nodes->len; i++) {
        const HaConfigNode *node = from->nodes->pdata[i];
        HaConfigNode *copy = ha_config_node_new(node->node);
        copy->node_id = node->node_id;
        copy->state = node->state;
        copy->down = node->down;
        g_ptr_array_add(config->nodes, copy);
    }
    for (guint i = 0; i < from->vms->len; i++) {
        const HaConfigVm *vm = from->vms->pdata[i];
        HaConfigVm *copy = ha_config_vm_new(vm->name);
        copy->mem_mib = vm->mem_mib;
        copy->definition = g_strdup(vm->definition);
        copy->wanted_running = vm->wanted_running;
        copy->managed = vm->managed;
        copy->pin = g_strdup(vm->pin);
        for (guint j = 0; j < vm->places->len; j++) {
            const HaConfigPlace *place = vm->places->pdata[j];
            HaConfigPlace *same = ha_config_place_new(place->node);
            same->active = place->active;
            same->start_refusal = g_strdup(place->start_refusal);
            same->pending = place->pending;
            g_ptr_array_add(copy->places, same);
        }
        g_ptr_array_add(config->vms, copy);
    }
    ha_config_sort(config);
    step(scene, (HaEvent){.kind = HA_EVENT_CONFIG, .config = config});
}

/* As if the group had heard of it. */
static inline void take_term(Scene *scene)
{
    HaNote *note = ha_note_new(HA_NOTE_LEADER);
    note->id = (1ull << 32) + 1;
    scene->core->my_term = 1;
    scene->core->note_counter = 1;
    step(scene, (HaEvent){.kind = HA_EVENT_NOTE, .note = note});
}

static inline Scene scene_new(void)
{
    HaSettings settings;
    ha_settings_init(&settings);
    Scene scene = {.core = ha_core_new(&settings, "node1", 1), .world = fixture_new(3), .now_ms = 100000};
    scene.spoken = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    fixture_add(scene.world, "vm1", "node3", 512);
    fixture_add(scene.world, "vm2", "node3", 512);
    members(&scene, 0xe);
    look(&scene, FALSE);
    reports(&scene);
    take_term(&scene);
    return scene;
}

static inline void scene_free(Scene *scene)
{
    ha_core_free(scene->core);
    ha_view_free(scene->world);
    g_ptr_array_unref(scene->spoken);
}

static inline void node_is(Scene *scene, const char *node, HaNodeState state)
{
    fixture_node(scene->world, node)->state = state;
}

static inline void place_is(Scene *scene, const char *vm, const char *node, gboolean active)
{
    fixture_place(scene->world, vm, node)->active = active;
}

/* Pacemaker has started @vm on @node, and that host reports it. */
static inline void runs_on(Scene *scene, const char *vm, const char *node)
{
    HaReport *report = ha_report_new(node, fixture_node(scene->world, node)->node_id);
    report->libvirt = HA_LIBVIRT_OK;
    report->mem_total_bytes = 16ull << 30;
    g_ptr_array_add(report->bridges, g_strdup("br0"));
    place_is(scene, vm, node, TRUE);
    for (guint i = 0; i < scene->world->config->vms->len; i++) {
        const HaConfigVm *one = scene->world->config->vms->pdata[i];
        const HaConfigPlace *place = ha_sorted_find(one->places, node);
        if (!place || !place->active)
            continue;
        HaReportVm *told = ha_report_vm_new(one->name);
        told->state = HA_VM_RUNNING;
        g_ptr_array_add(report->vms, told);
    }
    step(scene, (HaEvent){.kind = HA_EVENT_REPORT, .report = report});
}

/* Fenced: Pacemaker forgets its history. */
static inline void fenced(Scene *scene)
{
    node_is(scene, "node3", HA_NODE_OFFLINE);
    for (guint i = 0; i < scene->world->config->vms->len; i++) {
        HaConfigVm *vm = scene->world->config->vms->pdata[i];
        for (guint j = vm->places->len; j-- > 0;)
            if (g_strcmp0(((HaConfigPlace *)vm->places->pdata[j])->node, "node3") == 0)
                g_ptr_array_remove_index(vm->places, j);
    }
}

static inline const HaNote *said(const Scene *scene, HaNoteKind kind, const char *vm)
{
    for (guint i = 0; i < scene->spoken->len; i++) {
        const HaNote *note = scene->spoken->pdata[i];
        if (note->kind == kind && (!vm || g_strcmp0(note->vm, vm) == 0))
            return note;
    }
    return NULL;
}

static inline const HaFailover *newest(const Scene *scene)
{
    const GPtrArray *list = ha_failovers_list(ha_core_failovers(scene->core));
    return list->len ? list->pdata[list->len - 1] : NULL;
}

/* From the loss to the fencing: last heard at 100.0 s, declared at 101.5, unclean at 101.8, fenced at 104.0. */
static inline void lose_node3(Scene *scene, gboolean leads)
{
    scene->now_ms += 1500;
    members(scene, 0x6);
    scene->now_ms += 300;
    node_is(scene, "node3", HA_NODE_UNCLEAN);
    look(scene, leads);
    scene->now_ms += 2200;
    fenced(scene);
    look(scene, leads);
}
