/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/plan/ha_capacity.h"

#include <string.h>

#include "agent/core/plan/ha_bar.h"

/* FNV-1a, 64 bits. */
static void mix(guint64 *hash, gconstpointer data, gsize len)
{
    const guint8 *bytes = data;
    for (gsize i = 0; i < len; i++)
        *hash = (*hash ^ bytes[i]) * G_GUINT64_CONSTANT(1099511628211);
}

static void mix_number(guint64 *hash, guint64 number)
{
    mix(hash, &number, sizeof number);
}

static void mix_text(guint64 *hash, const char *text)
{
    mix(hash, text ? text : "", (text ? strlen(text) : 0) + 1);
}

/* What ha_ground_forbids goes by. */
static void mix_ground(guint64 *hash, const HaReport *report)
{
    mix_number(hash, report->full != NULL);
    for (guint i = 0; i < report->facts->len; i++) {
        const HaFact *fact = report->facts->pdata[i];
        mix_text(hash, fact->id);
        mix_text(hash, fact->subject);
        mix_text(hash, fact->text);
        mix_number(hash, (guint64)fact->value);
    }
}

static void mix_report(guint64 *hash, const HaReport *report)
{
    mix_number(hash, report ? report->libvirt : HA_VM_STATES);
    if (report)
        mix_ground(hash, report);
    for (guint i = 0; report && i < report->storage->len; i++) {
        const HaReportStorage *storage = report->storage->pdata[i];
        mix_number(hash, ha_report_storage_problem(storage) == NULL);
        if (g_str_has_prefix(storage->key, HA_NEEDS_HUGE_PAGES))
            mix_number(hash, storage->total_bytes);
    }
    for (guint i = 0; report && i < report->bridges->len; i++)
        mix(hash, report->bridges->pdata[i], strlen(report->bridges->pdata[i]));
    for (guint i = 0; report && i < report->vms->len; i++) {
        const HaReportVm *vm = report->vms->pdata[i];
        mix(hash, vm->name, strlen(vm->name));
        mix_number(hash, vm->state);
        mix_number(hash, vm->mem_bytes);
    }
    mix_number(hash, report ? report->mem_total_bytes - report->mem_reserve_bytes : 0);
}

/* The configuration (with pins, bans, groups, standby) by its epoch, its status by each VM's history. */
guint64 ha_capacity_fingerprint(const HaView *view, guint lose)
{
    guint64 hash = G_GUINT64_CONSTANT(14695981039346656037);
    const HaConfig *config = view->config;
    mix_number(&hash, lose);
    mix_number(&hash, config->admin_epoch);
    mix_number(&hash, config->epoch);
    mix_number(&hash, view->needs->len);
    for (guint i = 0; i < config->nodes->len; i++) {
        const HaConfigNode *node = config->nodes->pdata[i];
        mix_number(&hash, node->state);
        mix_number(&hash, node->standby | node->maintenance << 1);
        mix_number(&hash, node->grade); /* it changes with time, as does the wish that follows */
        mix_number(&hash, ha_node_wish(node)->kind);
        mix_report(&hash, ha_view_report(view, node->node));
    }
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        for (guint j = 0; j < vm->places->len; j++) {
            const HaConfigPlace *place = vm->places->pdata[j];
            mix_number(&hash, place->active | (ha_bar_failure(vm, place->node, NULL) != HA_BLOCK_NONE) << 1);
        }
        for (guint j = 0; j < vm->scored->len; j++)
            mix_number(&hash, ha_config_tie_holds(vm->scored->pdata[j], view->now_s));
        for (guint j = 0; j < vm->banned->len; j++) { /* it may end by itself */
            const HaConfigTie *ban = vm->banned->pdata[j];
            mix_number(&hash, ha_config_find_tie(vm->banned, ban->node, view->now_s) != NULL);
        }
    }
    return hash;
}
