/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which live moves away from this host would fail: for its resource agent, which Pacemaker calls whoever asked. */
#include "agent/core/migration/ha_refusal.h"
#include "agent/core/plan/ha_place_hangs.h"
#include "agent/core/plan/ha_plan.h"
#include "agent/core/storage/ha_hang.h"
#include "agent/core/storage/ha_vm_hold.h"
#include "agent/core/util/ha_block_words.h"
#include "agent/daemon/hd_daemon.h"

struct HdRefused {
    char *text;     /* nullable: the last list */
    gint64 next_ms; /* not before: the next one */
    guint holds;    /* hash_holds() of the last list */
    guint vms;      /* hash_vms() of the last list */
};

static void look_at(const HdDaemon *daemon, const char *vm, GString *text)
{
    const HaView *view = ha_core_view(daemon->core);
    g_autofree char *held = ha_vm_hold_refusal(view, vm, NULL), *hangs = NULL;
    if (!held && ha_place_hangs(view, ha_config_find_vm(view->config, vm), &hangs) == HA_BLOCK_NOT_RUNNING)
        held = g_steal_pointer(&hangs);
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        if (held) {
            ha_refusal_add(text, vm, node, held);
            continue;
        }
        g_autofree char *detail = NULL, *remedy = NULL;
        HaBlock block = g_str_equal(node, daemon->self) ? HA_BLOCK_NONE : ha_place_check_live(view, vm, node, &detail);
        if (block == HA_BLOCK_NONE || block == HA_BLOCK_UNKNOWN)
            continue;
        g_autofree char *reason = ha_block_words(block, detail, vm, node, &remedy);
        g_autofree char *why = remedy ? g_strdup_printf("%s; %s", reason, remedy) : g_strdup(reason);
        ha_refusal_add(text, vm, node, why);
    }
}

/* Does the list refuse a move that the leader has just planned? Its cause may have gone since the list was written. */
static gboolean refuses_pinned(const HdDaemon *daemon, const HaConfig *config)
{
    for (guint i = 0; daemon->own.refused->text && i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        g_autofree char *why =
            vm->pin ? ha_refusal_find(daemon->own.refused->text, hd_now_ms(), vm->name, vm->pin) : NULL;
        if (why)
            return TRUE;
    }
    return FALSE;
}

/* Each VM that comes or goes changes a host's free memory. */
static guint hash_vms(const HaView *view)
{
    guint sum = 0;
    for (guint i = 0; view->config && i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        sum = sum * 31 + (report ? report->vms->len : 0);
    }
    return sum;
}

static void write_list(HdDaemon *daemon)
{
    const HaView *view = ha_core_view(daemon->core);
    const HaReport *own = ha_view_report(view, daemon->self);
    g_autoptr(GError) error = NULL;
    if (!view->config || !own || (hd_now_ms() < daemon->own.refused->next_ms && !refuses_pinned(daemon, view->config)))
        return;
    daemon->own.refused->next_ms = hd_now_ms() + HA_REFUSAL_EVERY_MS;
    g_autoptr(GString) text = ha_refusal_new(hd_now_ms());
    for (guint i = 0; i < own->vms->len; i++) {
        const char *vm = ((const HaReportVm *)own->vms->pdata[i])->name;
        if (ha_config_find_vm(view->config, vm))
            look_at(daemon, vm, text);
    }
    if (!st_file_write(ST_REFUSED, text->str, &error))
        g_warning("cannot tell the resource agent which migrations would fail: %s", error->message);
    g_free(daemon->own.refused->text);
    daemon->own.refused->text = g_strdup(text->str);
}

static guint hash_holds(const HaView *view)
{
    guint sum = 0;
    for (guint i = 0; view->config && i < view->config->nodes->len; i++) {
        const HaReport *report = ha_view_report(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node);
        for (guint j = 0; report && j < report->facts->len; j++) {
            const HaFact *fact = report->facts->pdata[j];
            gboolean holds = g_str_equal(fact->id, HA_VM_HOLD_FACT) || g_str_equal(fact->id, HA_HANG);
            sum += holds ? g_str_hash(fact->subject) : 0;
        }
    }
    return sum;
}

/* A command relies on its hold as soon as it has been reported. */
static void watch_holds(HdDaemon *daemon)
{
    guint holds = hash_holds(ha_core_view(daemon->core));
    if (holds == daemon->own.refused->holds)
        return;
    daemon->own.refused->holds = holds;
    daemon->own.refused->next_ms = 0;
    write_list(daemon);
}

static void tick(HdDaemon *daemon)
{
    guint vms = hash_vms(ha_core_view(daemon->core));
    if (vms != daemon->own.refused->vms)
        daemon->own.refused->next_ms = 0;
    daemon->own.refused->vms = vms;
    write_list(daemon);
}

static void stop(HdDaemon *daemon)
{
    g_free(daemon->own.refused->text);
}

const HdPart hd_part_refused = {
    .size = sizeof(struct HdRefused),
    .stop = stop,
    .tick = tick,
    .config_changed = write_list,
    .stepped = watch_holds,
};
