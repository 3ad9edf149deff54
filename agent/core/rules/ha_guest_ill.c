/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_guest_ill.h"

#include <string.h>

#include "agent/core/ha_core_private.h"
#include "agent/core/ha_move.h"
#include "agent/core/plan/ha_park.h"
#include "agent/core/rules/ha_restart.h"
#include "agent/core/rules/ha_rule.h"
#include "agent/core/util/ha_probe.h"
#include "agent/core/util/ha_sorted.h"

#define REST_S 60 /* between two restarts, of whichever VM */

typedef struct {
    char *name;
    HaGuestState told;
    char *excused; /* nullable: why it is left alone, as it was told */
} Told;

static void clear(void *data)
{
    g_free(((Told *)data)->excused);
}

static const HaRecallKind TOLD = {HA_RECALL_VMS, sizeof(Told), clear};

/* ---- what its host says ---- */

/* Returns: borrowed; NULL when it does not run, or nobody looks at its guest. */
static const HaReportVm *told_of(const HaView *view, const HaConfigVm *vm, const char **ret_node)
{
    const HaGroup *group = ha_config_group_of(view->config, vm);
    HaWhere where = ha_view_where(view, vm->name);
    gboolean there = where.state == HA_VM_RUNNING || where.state == HA_VM_CRASHED;
    if (!group || !group->health->len || !there || where.copies > 1 || !where.report)
        return NULL;
    *ret_node = where.node;
    return where.report->guest == HA_GUEST_UNKNOWN ? NULL : where.report;
}

/* ---- whose fault it is ---- */

/* None of the guests there that are looked at over the network answers, and there are several. */
static gboolean network_is_ill(const HaView *view, const char *node)
{
    guint ill = 0, well = 0;
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const HaGroup *group = ha_config_group_of(view->config, vm);
        const char *at = NULL;
        const HaReportVm *told = told_of(view, vm, &at);
        gboolean looked = FALSE;
        for (guint j = 0; told && j < group->health->len; j++)
            looked |= ha_probe_is_network(group->health->pdata[j]);
        if (!looked || strcmp(at, node) != 0)
            continue;
        ill += told->guest != HA_GUEST_WELL && (told->guest_misses & HA_GUEST_MISSES_NETWORK);
        well += told->guest == HA_GUEST_WELL;
    }
    return ill > 1 && !well;
}

static const char *missing_bridge(const HaNeeds *needs, const HaReport *report)
{
    for (guint i = 0; needs && i < needs->bridges->len; i++)
        if (!ha_report_has_bridge(report, needs->bridges->pdata[i]))
            return needs->bridges->pdata[i];
    return NULL;
}

static const char *ill_storage(const HaNeeds *needs, const HaReport *report)
{
    for (guint i = 0; needs && i < needs->storage->len; i++) {
        const HaReportStorage *storage = ha_report_find_storage(report, needs->storage->pdata[i]);
        if (storage && (!storage->ok || storage->slow))
            return storage->key;
    }
    return NULL;
}

char *ha_guest_ill_excuse(const HaView *view, const HaConfigVm *vm, const char *node)
{
    const HaReport *report = ha_view_report(view, node);
    const HaNeeds *needs = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
    if (!report || report->libvirt != HA_LIBVIRT_OK)
        return g_strdup_printf("%s is not reporting", node);
    if (ha_plan_movable(view, vm->name, NULL) == HA_BLOCK_BUSY)
        return g_strdup("a libvirt job (backup or disk copy) is in progress");
    const char *storage = ill_storage(needs, report), *bridge = missing_bridge(needs, report);
    if (storage)
        return g_strdup_printf("%s has a problem with storage %s", node, storage);
    if (bridge)
        return g_strdup_printf("%s has no bridge %s", node, bridge);
    const HaReportVm *told = ha_report_find_vm(report, vm->name);
    if (told && (told->guest_misses & HA_GUEST_MISSES_NETWORK) && network_is_ill(view, node))
        return g_strdup_printf("no guest on %s is responding over the network", node);
    return NULL;
}

/* ---- how often ---- */

guint ha_guest_ill_count(const HaConfigVm *vm, gint64 now_s, guint32 window_s)
{
    g_auto(GStrv) words = g_strsplit(vm->unwell ? vm->unwell : "", " ", -1);
    guint n = 0;
    for (char **word = words; *word; word++)
        n += g_ascii_strtoll(*word, NULL, 10) > now_s - (gint64)window_s;
    return n;
}

/* With this one; those that no window reaches any more are dropped. */
static char *counted(const HaConfigVm *vm, gint64 now_s)
{
    g_auto(GStrv) words = g_strsplit(vm->unwell ? vm->unwell : "", " ", -1);
    GString *text = g_string_new(NULL);
    for (char **word = words; *word; word++)
        if (g_ascii_strtoll(*word, NULL, 10) > now_s - (gint64)HA_HEALTH_WINDOW_MAX_S)
            g_string_append_printf(text, "%s ", *word);
    g_string_append_printf(text, "%" G_GINT64_FORMAT, now_s);
    return g_string_free(text, FALSE);
}

/* ---- what the leader tells ---- */

static const HaNote *last_note(const HaCore *core, const char *vm)
{
    const GPtrArray *notes = ha_memory_notes(core->memory);
    for (guint i = notes->len; i-- > 0;) {
        const HaNote *note = notes->pdata[i];
        if (note->kind == HA_NOTE_GUEST && g_strcmp0(note->vm, vm) == 0)
            return note;
    }
    return NULL;
}

static void say(HaCore *core, const char *vm, const char *node, HaGuestState state, char *text, GPtrArray *effects)
{
    HaNote *note = ha_note_new(HA_NOTE_GUEST);
    note->vm = g_strdup(vm);
    note->node = g_strdup(node);
    note->text = text;
    note->value = state;
    ha_speak(core, effects, note);
}

/* An earlier leader may have told it; that a guest is well is worth a word only after it was not. */
static void tell_state(
    HaCore *core, const HaConfigVm *vm, const HaReportVm *told, const char *node, Told *mark, GPtrArray *effects)
{
    const HaNote *last = last_note(core, vm->name);
    HaGuestState before = last ? (HaGuestState)last->value : HA_GUEST_WELL;
    if (told->guest == mark->told)
        return;
    mark->told = told->guest;
    g_clear_pointer(&mark->excused, g_free);
    if (told->guest == before)
        return;
    const char *why = told->guest_why ? told->guest_why : "no reason given";
    say(core, vm->name, node, told->guest,
        told->guest == HA_GUEST_WELL ? g_strdup("is responding")
        : told->guest == HA_GUEST_SILENT
            ? g_strdup_printf("has not responded since it started, so no action is taken: %s", why)
            : g_strdup_printf("has stopped responding: %s%s%s", why, told->guest_kept ? "; " : "",
                  told->guest_kept ? told->guest_kept : ""),
        effects);
}

static void watch(HaCore *core, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    for (guint i = 0; effects && config && i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        const char *node = NULL;
        const HaReportVm *told = told_of(core->view, vm, &node);
        if (told)
            tell_state(core, vm, told, node, ha_recall_of(core->recall, &TOLD, vm->name), effects);
    }
}

/* ---- the restart ---- */

/* Returns: (transfer full) why it is left alone; NULL: it is restarted. */
static char *spared(const HaView *view, const HaConfigVm *vm, const char *node, gboolean force)
{
    const HaGroup *group = ha_config_group_of(view->config, vm);
    char *excuse = ha_guest_ill_excuse(view, vm, node);
    guint n = ha_guest_ill_count(vm, view->now_s, group->health_window_s);
    if (excuse)
        return excuse;
    if (ha_view_where(view, vm->name).report->guest_misses & HA_GUEST_MISSES_BUT_WORKS)
        return g_strdup(
            "its guest agent has stopped but it is still writing to its disks, as during a shutdown or an update");
    if (n >= group->health_restarts)
        return g_strdup_printf("it was already restarted %u time%s within %u %s, which is its group's limit", n,
            n == 1 ? "" : "s", group->health_window_s / (group->health_window_s % 3600 ? 60 : 3600),
            group->health_window_s % 3600 ? "min" : "h");
    return ha_restart_refusal(view, vm, force);
}

/* What is being done with it ends soon; then it is looked at again. */
static gboolean is_busy(const HaView *view, const HaConfigVm *vm)
{
    return ha_move_state(view, vm) != HA_MOVE_NONE || ha_config_vm_acts(vm) || vm->off.since_s || vm->parked;
}

static gboolean may_restart(const HaView *view, const HaConfigVm *vm, const char **ret_node)
{
    const HaReportVm *told = told_of(view, vm, ret_node);
    return told && told->guest == HA_GUEST_ILL && !is_busy(view, vm) &&
           ha_config_group_of(view->config, vm)->on_unhealthy == HA_UNHEALTHY_RESTART;
}

/* What made many guests fall silent at once is no guest's own fault, and shows within that time. */
static gboolean another_rests(const HaView *view)
{
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        if (ha_park_restarts(vm) || ha_guest_ill_count(vm, view->now_s, REST_S))
            return TRUE;
    }
    return FALSE;
}

static void leave_alone(HaCore *core, const HaConfigVm *vm, const char *node, const char *why, GPtrArray *effects)
{
    Told *mark = ha_recall_of(core->recall, &TOLD, vm->name);
    if (mark->excused) /* once; the words may change with the minutes */
        return;
    mark->excused = g_strdup(why);
    say(core, vm->name, node, HA_GUEST_ILL, g_strdup_printf("will not be restarted: %s", why), effects);
}

static void restart_one(HaCore *core, GPtrArray *effects)
{
    const HaView *view = core->view;
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const char *node = NULL;
        if (!may_restart(view, vm, &node))
            continue;
        const HaReportVm *told = ha_view_where(view, vm->name).report;
        /* A guest with any sign of life may still shut down by itself. */
        gboolean force =
            told->guest_misses != HA_GUEST_MISSES_NETWORK && !(told->guest_misses & HA_GUEST_MISSES_BUT_LIVES);
        g_autofree char *why_not = spared(view, vm, node, force);
        if (why_not) {
            leave_alone(core, vm, node, why_not, effects);
            continue;
        }
        if (another_rests(view))
            return;
        GPtrArray *changes = ha_change_list_new();
        g_autofree char *times = counted(vm, view->now_s);
        g_ptr_array_add(changes, ha_change_new(HA_CHANGE_UNWELL_SET, vm->name, NULL, times));
        ha_restart_write(core, vm, HA_GUEST_ILL_BY, force, told->guest_why, changes, 0, effects);
        return;
    }
}

static gboolean wants(const HaCore *core, const HaConfigVm *vm)
{
    const char *node = NULL;
    return may_restart(core->view, vm, &node);
}

const HaRule ha_rule_guest_ill = {.observe = watch, .act = restart_one, .wants = wants};
