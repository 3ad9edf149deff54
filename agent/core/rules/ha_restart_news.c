/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reports the restarts that no other event explains (docs/internals/decisions.md).
 *
 * The rules that know why a VM went down can miss it: the cluster had no leader just then, or the VM was on a host that
 * Pacemaker did not know of. Every core therefore follows where each VM runs and which events name it, so that a new
 * leader knows what its predecessor has left unreported.
 */
#include "agent/core/ha_core_private.h"
#include "agent/core/rules/ha_all_off.h"
#include "agent/core/rules/ha_rule.h"

#define PATIENCE_MS 15000   /* for the event of a failover or a move, which says more */
#define ANNOUNCED_MS 30000  /* an event explains no restart if the VM runs on undisturbed for so long */
#define FORGOTTEN_MS 600000 /* a leader of an earlier version never reports the restart */
#define SAME_BOOT_S 5       /* a boot time is calculated back from now, and clocks are set */

typedef struct {
    char *name;
    char *node;               /* nullable: where it last ran */
    gint64 node_boot_s;       /* that host's boot time; 0 unknown */
    gboolean runs;            /* it ran there in the last step */
    gboolean gone;            /* that host has reported since that it does not have the VM */
    char *starts_on;          /* nullable: Pacemaker has begun a start on this host, which did not have the VM */
    gint64 explained_ms;      /* when an event explained the next boot; 0 none */
    gint64 booted_ms;         /* when a boot was seen that no event has explained yet; 0 none */
    gint64 moved_ms;          /* when it was last seen in a move */
    char *booted_on, *ran_on; /* of that boot */
} Run;

static void run_clear(void *thing)
{
    Run *run = thing;
    g_free(run->node);
    g_free(run->starts_on);
    g_free(run->booted_on);
    g_free(run->ran_on);
}

static const HaRecallKind RUNS = {HA_RECALL_VMS, sizeof(Run), run_clear};

typedef struct {
    char *name;
    guint64 note; /* id of the newest one that was read */
} Read;
static const HaRecallKind READ = {HA_RECALL_CLUSTER, sizeof(Read), NULL};

/* @text: nullable. */
static void set_text(char **field, const char *text)
{
    if (g_strcmp0(*field, text) == 0)
        return;
    g_free(*field);
    *field = g_strdup(text);
}

/* ---- boots ---- */

static gint64 boot_s(const HaView *view, const char *node)
{
    const HaReport *report = ha_view_report(view, node);
    const HaFact *booted = report ? ha_facts_find(report->facts, HA_BOOTED, "") : NULL;
    return booted ? booted->value : 0;
}

static gboolean lacks(const HaView *view, const char *node, const char *vm)
{
    const HaReport *report = ha_view_report(view, node);
    const HaReportVm *told = report ? ha_report_find_vm(report, vm) : NULL;
    return report && report->libvirt == HA_LIBVIRT_OK && (!told || told->state == HA_VM_ABSENT);
}

/* An earlier hactld does not report how a domain came to run. A start on the target of a mark may adopt a migration. */
static void watch_down(const HaView *view, const HaConfigVm *vm, Run *run)
{
    run->gone |= run->node && lacks(view, run->node, vm->name);
    for (guint i = 0; i < vm->places->len; i++) {
        const HaConfigPlace *place = vm->places->pdata[i];
        if (place->pending == HA_OP_START && g_strcmp0(place->node, vm->mark.to) != 0 &&
            lacks(view, place->node, vm->name))
            set_text(&run->starts_on, place->node);
    }
}

static gboolean has_booted(const HaView *view, const Run *run, const HaWhere *where)
{
    if (!run->node || where->report->origin == HA_ORIGIN_MIGRATED)
        return FALSE;
    if (g_strcmp0(run->starts_on, where->node) == 0)
        return TRUE;
    if (!g_str_equal(run->node, where->node))
        return where->report->origin == HA_ORIGIN_BOOTED;
    /* The boot time also changes when the host's clock is set, but the VM is then in all of its reports. */
    gint64 now_boot_s = boot_s(view, where->node);
    return run->gone ||
           (!run->runs && run->node_boot_s && now_boot_s && ABS(now_boot_s - run->node_boot_s) > SAME_BOOT_S);
}

static void take_boot(const HaView *view, Run *run, const char *node)
{
    if (!run->explained_ms) {
        run->booted_ms = view->now_ms;
        set_text(&run->ran_on, run->node);
        set_text(&run->booted_on, node);
    }
    run->explained_ms = 0;
}

static void watch_running(const HaView *view, const HaConfigVm *vm, Run *run, const HaWhere *where)
{
    if (has_booted(view, run, where))
        take_boot(view, run, where->node);
    else if (!run->node)
        run->explained_ms = 0;
    else if (run->explained_ms && (vm->pin || vm->off.since_s || ha_config_vm_acts(vm)))
        run->explained_ms = view->now_ms;
    else if (view->now_ms - run->explained_ms >= ANNOUNCED_MS)
        run->explained_ms = 0;
    set_text(&run->node, where->node);
    set_text(&run->starts_on, NULL);
    run->node_boot_s = boot_s(view, where->node);
    run->gone = FALSE;
}

static void watch_vm(const HaView *view, const HaConfigVm *vm, Run *run)
{
    HaWhere where = ha_view_where(view, vm->name);
    /* A constraint can make Pacemaker migrate a VM in the second in which it has booted. */
    gboolean leaves_anew = where.report && where.state == HA_VM_MIGRATING && has_booted(view, run, &where);
    gboolean runs = (where.report && where.state == HA_VM_RUNNING) || leaves_anew;
    if (vm->pin)
        run->moved_ms = view->now_ms;
    if (!vm->managed || (!vm->wanted_running && !runs)) /* its next boot is a start that somebody has asked for */
        set_text(&run->node, NULL);
    else if (runs && where.copies == 1)
        watch_running(view, vm, run, &where);
    else if (!run->node && where.node && !where.report) /* on a host whose hactld is away */
        set_text(&run->node, where.node);
    else if (!runs)
        watch_down(view, vm, run);
    run->runs = runs;
}

/* ---- events ---- */

static gboolean explains_restart(const HaNote *note)
{
    if (note->kind == HA_NOTE_MOVE_BEGUN || note->kind == HA_NOTE_MOVE_LANDED)
        return note->mode == HA_MOVE_RESTART || note->reason == HA_REASON_STORAGE;
    return note->kind == HA_NOTE_MOVE_LOST || note->kind == HA_NOTE_VM_STATE || note->kind == HA_NOTE_VM_RECOVERED ||
           note->kind == HA_NOTE_VM_UNPLACED || note->kind == HA_NOTE_VM_PARKED || note->kind == HA_NOTE_VM_UNPARKED ||
           note->kind == HA_NOTE_GUEST;
}

/* A recovery or a completed move on the host where the VM was last seen is about that run, and not about the next. */
static void take_note(const HaView *view, Run *run, const HaNote *note)
{
    gboolean past = (note->kind == HA_NOTE_VM_RECOVERED || note->kind == HA_NOTE_MOVE_LANDED) &&
                    g_strcmp0(note->to, run->node) == 0;
    if (!run->booted_ms && !past)
        run->explained_ms = view->now_ms;
    run->booted_ms = 0;
}

static void read_notes(HaCore *core)
{
    const GPtrArray *notes = ha_memory_notes(core->memory);
    Read *read = ha_recall_own(core->recall, &READ);
    guint first = notes->len;
    while (first && ((const HaNote *)notes->pdata[first - 1])->id > read->note)
        first--;
    for (guint i = first; i < notes->len; i++) {
        const HaNote *note = notes->pdata[i];
        read->note = note->id;
        if (note->vm && explains_restart(note) && ha_config_find_vm(core->view->config, note->vm))
            take_note(core->view, ha_recall_of(core->recall, &RUNS, note->vm), note);
    }
}

static void say(HaCore *core, const Run *run, GPtrArray *effects)
{
    HaNote *note = ha_note_new(HA_NOTE_VM_STATE);
    note->vm = g_strdup(run->name);
    note->node = g_strdup(run->booted_on);
    note->at_ms = core->view->now_unix_ms - (core->view->now_ms - run->booted_ms);
    note->text = g_strdup_printf("the VM went down and was restarted; it was last seen running on %s", run->ran_on);
    ha_speak(core, effects, note);
}

/* The next read_notes() takes in the event that is raised here, as it does on the other cores. */
static void say_overdue(HaCore *core, Run *run, GPtrArray *effects)
{
    gint64 due_ms = MAX(run->booted_ms, run->moved_ms) + PATIENCE_MS;
    if (core->view->now_ms - due_ms >= FORGOTTEN_MS)
        run->booted_ms = 0;
    else if (effects && core->view->now_ms >= due_ms)
        say(core, run, effects);
    else if (effects)
        ha_wake_at(core, due_ms);
}

static void ha_restart_news_watch(HaCore *core, GPtrArray *effects)
{
    const HaConfig *config = core->view->config;
    if (!config)
        return;
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        watch_vm(core->view, vm, ha_recall_of(core->recall, &RUNS, vm->name));
    }
    read_notes(core);
    const GPtrArray *runs = ha_recall_all(core->recall, &RUNS);
    for (guint i = 0; i < runs->len; i++)
        if (((const Run *)runs->pdata[i])->booted_ms)
            say_overdue(core, runs->pdata[i], effects);
}

const HaRule ha_rule_restart_news = {.observe = ha_restart_news_watch};
