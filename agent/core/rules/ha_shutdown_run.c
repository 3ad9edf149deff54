/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/rules/ha_shutdown_run.h"

#include <string.h>

#include "agent/core/ha_core_private.h"
#include "agent/core/model/ha_option.h"
#include "agent/core/plan/ha_power_off.h"
#include "agent/core/plan/ha_power_on.h"
#include "agent/core/rules/ha_rule.h"
#include "agent/core/storage/ha_pool_users.h"

#define LOOK_MS 1000

/* A new leader begins each wait anew. */
typedef struct {
    char *name;
    gint64 until_s; /* of the record that the rest is about */
    HaShutdownPhase phase;
    gint64 phase_ms, guests_end_ms; /* monotonic */
    gint64 canceled_ms;             /* when migrations were last canceled */
    HaPowerOnWait wait;
    gint64 wait_ms; /* since when the next step has waited for that */
    char *told;     /* nullable: the last event about the progress */
} Seen;

static void seen_clear(void *seen)
{
    g_free(((Seen *)seen)->told);
}

static const HaRecallKind SEEN = {HA_RECALL_CLUSTER, sizeof(Seen), seen_clear};

typedef struct {
    char *name;
    gint64 until_s; /* of the shutdown in which an event said that it was powered off */
} Forced;
static const HaRecallKind FORCED = {HA_RECALL_VMS, sizeof(Forced), NULL};

typedef struct {
    HaCore *core;
    const HaView *view;
    GPtrArray *effects;
    HaShutdown *shutdown;
    Seen *seen;
} Pass;

/* ---- changes and events ---- */

HaChange *ha_shutdown_run_property(const char *name, const char *value)
{
    HaChange *change = ha_change_new(value ? HA_CHANGE_PROPERTY_SET : HA_CHANGE_PROPERTY_DROP, NULL, NULL, value);
    change->name = g_strdup(name);
    return change;
}

HaChange *ha_shutdown_run_save(const HaShutdown *shutdown)
{
    g_autofree char *text = shutdown ? ha_shutdown_format(shutdown) : NULL;
    return ha_shutdown_run_property(HA_SHUTDOWN_PROPERTY, text);
}

GPtrArray *ha_shutdown_run_notes(char *text)
{
    GPtrArray *notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    HaNote *note = ha_note_new(HA_NOTE_SHUTDOWN);
    note->text = text;
    g_ptr_array_add(notes, note);
    return notes;
}

/* Writes the record too. @changes, @text: (transfer full), nullable. */
static void save(const Pass *pass, GPtrArray *changes, char *text)
{
    changes = changes ? changes : ha_change_list_new();
    g_ptr_array_add(changes, ha_shutdown_run_save(pass->shutdown));
    ha_write(pass->core, pass->effects, changes, FALSE, text ? ha_shutdown_run_notes(text) : NULL, 0, NULL);
}

/* @text: (transfer full). */
static void tell_once(const Pass *pass, char *text)
{
    if (g_strcmp0(text, pass->seen->told) != 0) {
        HaNote *note = ha_note_new(HA_NOTE_SHUTDOWN);
        note->text = g_strdup(text);
        ha_speak(pass->core, pass->effects, note);
    }
    g_free(pass->seen->told);
    pass->seen->told = text;
}

/* ---- who takes part ---- */

gboolean ha_shutdown_run_enlist(HaShutdown *shutdown, const HaView *view)
{
    gboolean any = FALSE;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        const char *known = ha_shutdown_boot(shutdown, node->node), *boot = ha_shutdown_reported_boot(view, node->node);
        if (boot ? g_strcmp0(known, boot) == 0 : known || node->state == HA_NODE_OFFLINE)
            continue;
        ha_shutdown_set_boot(shutdown, node->node, boot ? boot : HA_SHUTDOWN_NO_BOOT);
        any = TRUE;
    }
    return any;
}

static gboolean takes_part(const Pass *pass, const char *node)
{
    const char *boot = ha_shutdown_reported_boot(pass->view, node);
    return boot && g_strcmp0(boot, ha_shutdown_boot(pass->shutdown, node)) == 0;
}

/* Every member has booted since. Clocks are not asked: they may be wrong after a power failure. */
static gboolean is_power_back(const Pass *pass)
{
    for (guint i = 0; i < pass->view->members->len; i++) {
        const char *node = ((const HaMember *)pass->view->members->pdata[i])->node;
        if (!node || !ha_view_report(pass->view, node) || takes_part(pass, node))
            return FALSE;
    }
    return TRUE;
}

/* ---- stopping ---- */

/* @with_names: of the VMs that still run, else of the whole step. Returns: (transfer full); NULL: no VM runs. */
static char *stopping_text(const HaView *view, const HaShutdown *shutdown, gboolean with_names)
{
    g_autoptr(HaShutdownPlan) plan = ha_shutdown_plan_of(view);
    const GPtrArray *steps = ha_shutdown_plan_steps(plan, shutdown->until_s - shutdown->since_s);
    g_autoptr(GPtrArray) running = g_ptr_array_new();
    for (guint i = 0; i < steps->len; i++) {
        const HaShutdownStep *step = steps->pdata[i];
        for (guint j = 0; j < step->vms->len; j++)
            if (ha_power_off_running_on(view, step->vms->pdata[j]))
                g_ptr_array_add(running, step->vms->pdata[j]);
        if (!running->len)
            continue;
        g_autofree char *names = ha_note_join(with_names ? running : step->vms);
        return g_strdup_printf("stopping tier %u (step %u of %u): %s", step->tier, i + 1, steps->len, names);
    }
    return NULL;
}

static void cancel_migrations(const Pass *pass)
{
    const HaView *view = pass->view;
    if (pass->seen->canceled_ms && view->now_ms - pass->seen->canceled_ms < HA_REPEAT_MS)
        return;
    for (guint i = 0; i < view->config->vms->len; i++) {
        const HaConfigVm *vm = view->config->vms->pdata[i];
        const char *source = ha_view_where(view, vm->name).leaving;
        if (!source)
            continue;
        HaEffect *effect = ha_emit(pass->core, pass->effects, HA_EFFECT_CANCEL, 0);
        effect->vm = g_strdup(vm->name);
        effect->node = g_strdup(source);
        pass->seen->canceled_ms = view->now_ms;
        if (vm->pin)
            ha_moves_cancel(pass->core, vm->name, pass->shutdown->by ? pass->shutdown->by : "admin");
    }
}

static void tell_forced(const Pass *pass, const HaReport *report)
{
    for (guint i = 0; report && i < report->ends->len; i++) {
        const HaReportEnd *end = report->ends->pdata[i];
        const HaConfigVm *vm = ha_config_find_vm(pass->view->config, end->name);
        Forced *mark = vm && ha_shutdown_parked(vm) ? ha_recall_of(pass->core->recall, &FORCED, vm->name) : NULL;
        gboolean since = report->time_s - end->time_s <= pass->view->now_s - pass->shutdown->since_s;
        if (!mark || mark->until_s == pass->shutdown->until_s || end->how != HA_END_SWITCHED_OFF || !since)
            continue;
        mark->until_s = pass->shutdown->until_s;
        HaNote *note = ha_note_new(HA_NOTE_SHUTDOWN);
        note->vm = g_strdup(vm->name);
        note->text = g_strdup_printf("%s did not shut down in time and was powered off", vm->name);
        ha_speak(pass->core, pass->effects, note);
    }
}

/* @unmounted: HaPoolSpec*: those whose clones do not run on the host. */
static gboolean is_sound(const HaReport *report, const GPtrArray *unmounted)
{
    for (guint i = 0; report && i < report->storage->len; i++) {
        const HaReportStorage *pool = report->storage->pdata[i];
        if (!pool->ok && !ha_needs_is_hosts(pool->key) && !ha_pool_users_needs_clone(unmounted, pool->key))
            return FALSE;
    }
    return report && report->libvirt == HA_LIBVIRT_OK;
}

/* Could Pacemaker stop its resources without fencing a host, and without waiting for a guest or for storage? */
static gboolean can_end_cleanly(const Pass *pass)
{
    const HaView *view = pass->view;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaConfigNode *node = view->config->nodes->pdata[i];
        g_autoptr(GPtrArray) unmounted = node->standby ? ha_pool_specs_read(view->config) : ha_pool_specs_new();
        if (ha_shutdown_boot(pass->shutdown, node->node) &&
            (node->state != HA_NODE_ONLINE || !is_sound(ha_view_report(view, node->node), unmounted)))
            return FALSE;
    }
    return TRUE;
}

/*
 * Where it is safe, maintenance mode ends, so that Pacemaker also stops what else it manages, such as a cluster file
 * system. startup-fencing=false then protects the slower hosts at the next boot. No VM can start while it is set.
 */
static void power_off(const Pass *pass, gboolean guests_off)
{
    const HaConfig *config = pass->view->config;
    HaShutdown *shutdown = pass->shutdown;
    GPtrArray *changes = ha_change_list_new();
    if (shutdown->maintenance && guests_off && !config->disarmed && can_end_cleanly(pass)) {
        shutdown->maintenance = FALSE;
        g_ptr_array_add(changes, ha_shutdown_run_property("maintenance-mode", NULL));
        const char *fencing = ha_config_find_setting(config->properties, "startup-fencing");
        if (!fencing || ha_option_read(HA_OPTION_MAINTENANCE_MODE, fencing)) { /* both are Pacemaker's booleans */
            shutdown->unfenced = TRUE;
            g_ptr_array_add(changes, ha_shutdown_run_property("startup-fencing", "false"));
        }
    }
    shutdown->phase = HA_SHUTDOWN_OFF;
    save(pass, changes,
        g_strdup_printf(
            "%s, and the hosts are powering off", guests_off ? "all VMs are off" : "the guests' time is over"));
}

static gboolean pacemaker_acts(const HaConfig *config)
{
    for (guint i = 0; i < config->vms->len; i++)
        if (ha_config_vm_acts(config->vms->pdata[i]))
            return TRUE;
    return FALSE;
}

static void stop(const Pass *pass)
{
    const HaConfig *config = pass->view->config;
    cancel_migrations(pass);
    for (guint i = 0; i < config->nodes->len; i++)
        tell_forced(pass, ha_view_report(pass->view, ((const HaConfigNode *)config->nodes->pdata[i])->node));
    char *text = stopping_text(pass->view, pass->shutdown, FALSE);
    gboolean guests_off = !text && (!can_end_cleanly(pass) || !pacemaker_acts(config));
    if (text)
        tell_once(pass, text);
    if (ha_shutdown_run_enlist(pass->shutdown, pass->view))
        save(pass, NULL, NULL);
    else if (guests_off || pass->view->now_ms >= pass->seen->guests_end_ms + HA_POWER_OFF_STEP_GRACE_MS)
        power_off(pass, guests_off);
}

/* ---- power is back, or the shutdown was canceled ---- */

/* Pacemaker would stop these as soon as it manages VMs again. Returns: TRUE if there were any. */
static gboolean keep_running(const Pass *pass)
{
    const HaConfig *config = pass->view->config;
    g_autoptr(GPtrArray) changes = ha_change_list_new();
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        HaWhere where = ha_view_where(pass->view, vm->name);
        const char *at = where.node ? where.node : where.incoming;
        const HaConfigNode *node = at ? ha_config_find_node(config, at) : NULL;
        if (ha_shutdown_parked(vm) && node && node->state == HA_NODE_ONLINE)
            g_ptr_array_add(changes, ha_change_new(HA_CHANGE_UNPARK, vm->name, NULL, NULL));
    }
    if (!changes->len)
        return FALSE;
    ha_write(pass->core, pass->effects, g_steal_pointer(&changes), FALSE, NULL, 0, NULL);
    return TRUE;
}

static void wait_for_hosts(const Pass *pass)
{
    HaShutdown *shutdown = pass->shutdown;
    g_autofree char *missing = ha_power_on_missing(pass->view, shutdown);
    if (missing && !shutdown->impatient && pass->view->now_ms - pass->seen->phase_ms < HA_POWER_ON_PATIENCE_MS)
        return;
    if (keep_running(pass)) /* in a write of its own, since removals precede the other changes of a write */
        return;
    GPtrArray *changes = ha_change_list_new();
    if (shutdown->maintenance)
        g_ptr_array_add(changes, ha_shutdown_run_property("maintenance-mode", NULL));
    if (shutdown->unfenced)
        g_ptr_array_add(changes, ha_shutdown_run_property("startup-fencing", NULL));
    shutdown->maintenance = shutdown->unfenced = shutdown->impatient = FALSE;
    shutdown->phase = HA_SHUTDOWN_STARTING;
    save(pass, changes,
        missing ? g_strdup_printf("no longer waiting for %s, and fencing is active again", missing)
                : g_strdup("all hosts are online, and fencing is active again"));
}

static gboolean is_over(const Pass *pass, HaPowerOnWait wait)
{
    gint64 waited_ms = pass->view->now_ms - pass->seen->wait_ms;
    return wait == HA_POWER_ON_READY || (wait == HA_POWER_ON_UNEVEN && waited_ms >= HA_POWER_ON_UNEVEN_MS) ||
           (wait == HA_POWER_ON_IDLE && waited_ms >= HA_POWER_ON_IDLE_MS);
}

static void unpark(const Pass *pass, const HaPowerOn *next)
{
    GPtrArray *changes = ha_change_list_new();
    g_autofree char *names = ha_note_join(next->vms);
    for (guint i = 0; i < next->vms->len; i++)
        g_ptr_array_add(changes, ha_change_new(HA_CHANGE_UNPARK, next->vms->pdata[i], NULL, NULL));
    pass->seen->wait = HA_POWER_ON_READY;
    ha_write(pass->core, pass->effects, changes, FALSE,
        ha_shutdown_run_notes(g_strdup_printf("starting tier %u: %s", next->tier, names)), 0, NULL);
}

static void start(const Pass *pass)
{
    g_autoptr(HaPowerOn) next = ha_power_on_next(pass->view, pass->shutdown->impatient);
    if (next->wait != pass->seen->wait)
        pass->seen->wait_ms = pass->view->now_ms;
    pass->seen->wait = next->wait;
    gint64 waited_ms = pass->view->now_ms - pass->seen->wait_ms;
    if (next->wait == HA_POWER_ON_READY && !next->vms->len) {
        GPtrArray *changes = ha_change_list_new();
        g_ptr_array_add(changes, ha_shutdown_run_save(NULL));
        ha_write(pass->core, pass->effects, changes, FALSE,
            ha_shutdown_run_notes(g_strdup("finished: no VM is left to start")), 0, NULL);
    } else if (is_over(pass, next->wait)) {
        unpark(pass, next);
    } else if (next->wait == HA_POWER_ON_STORAGE && !pass->shutdown->impatient &&
               waited_ms >= HA_POWER_ON_PATIENCE_MS) {
        pass->shutdown->impatient = TRUE;
        save(pass, NULL, g_strdup("storage is still missing, so the VMs that do not need it start first"));
    } else if (next->wait == HA_POWER_ON_STORAGE && waited_ms >= HA_STABLE_MS) {
        tell_once(pass, g_strdup("waiting for storage; run 'hactl status' for details"));
    }
}

/* ---- the rule ---- */

static Seen *see(HaCore *core, const HaShutdown *shutdown)
{
    Seen *seen = ha_recall_own(core->recall, &SEEN);
    gint64 within_s = shutdown->until_s - shutdown->since_s;
    if (seen->until_s != shutdown->until_s)
        seen->guests_end_ms =
            ha_power_off_end_ms(core->view, shutdown) - (within_s - ha_shutdown_guests_s(within_s)) * 1000;
    if (seen->until_s != shutdown->until_s || seen->phase != shutdown->phase) {
        seen->phase_ms = core->view->now_ms;
        seen->wait = HA_POWER_ON_READY;
        g_clear_pointer(&seen->told, g_free);
    }
    seen->until_s = shutdown->until_s;
    seen->phase = shutdown->phase;
    return seen;
}

/* Somebody has deleted the record. The VMs that it stopped are still to be started. */
static HaShutdown *left_over(const HaConfig *config)
{
    for (guint i = 0; i < config->vms->len; i++) {
        if (!ha_shutdown_parked(config->vms->pdata[i]))
            continue;
        HaShutdown *shutdown = ha_shutdown_new();
        shutdown->phase = HA_SHUTDOWN_STARTING;
        return shutdown;
    }
    return NULL;
}

static void act(HaCore *core, GPtrArray *effects)
{
    g_autoptr(HaShutdown) shutdown = ha_shutdown_of(core->view->config);
    if (!shutdown)
        shutdown = left_over(core->view->config);
    if (!shutdown)
        return;
    const Pass pass = {core, core->view, effects, shutdown, see(core, shutdown)};
    ha_wake_at(core, core->view->now_ms + LOOK_MS);
    if (shutdown->phase <= HA_SHUTDOWN_OFF && is_power_back(&pass)) {
        shutdown->phase = HA_SHUTDOWN_WAITING;
        save(&pass, NULL, g_strdup("power is back"));
    } else if (shutdown->phase == HA_SHUTDOWN_STOPPING) {
        stop(&pass);
    } else if (shutdown->phase == HA_SHUTDOWN_WAITING) {
        wait_for_hosts(&pass);
    } else if (shutdown->phase == HA_SHUTDOWN_STARTING && !core->in_flight) {
        start(&pass);
    }
}

const HaRule ha_rule_shutdown = {.act = act, .acts_disarmed = TRUE, .acts_in_shutdown = TRUE};

/* ---- for status and explain ---- */

static char *waiting_sentence(const HaView *view, const HaShutdown *shutdown)
{
    g_autofree char *missing = ha_power_on_missing(view, shutdown);
    if (!missing)
        return g_strdup("the cluster is starting again after 'hactl shutdown'");
    return g_strdup_printf("the cluster is starting again after 'hactl shutdown', and waits up to %d minutes for %s; "
                           "power on the missing hosts, or run 'hactl shutdown --resume' to fence them and go on",
        HA_POWER_ON_PATIENCE_MS / 60000, missing);
}

char *ha_shutdown_run_sentence(const HaView *view)
{
    g_autoptr(HaShutdown) shutdown = ha_shutdown_of(view->config);
    if (!shutdown)
        return NULL;
    if (shutdown->phase == HA_SHUTDOWN_STOPPING) {
        g_autofree char *text = stopping_text(view, shutdown, TRUE);
        return g_strdup_printf("the cluster is shutting down, %s; run 'hactl shutdown --cancel' to keep it running",
            text ? text : "and all VMs are off");
    }
    if (shutdown->phase == HA_SHUTDOWN_OFF)
        return g_strdup("the cluster has been shut down, and its VMs start when a majority of the hosts has booted "
                        "again; if a host failed to power off, reboot it");
    if (shutdown->phase == HA_SHUTDOWN_WAITING)
        return waiting_sentence(view, shutdown);
    g_autoptr(HaPowerOn) next = ha_power_on_next(view, shutdown->impatient);
    return g_strdup_printf(
        "the VMs are being started after 'hactl shutdown'%s%s", next->why ? ": " : "", next->why ? next->why : "");
}
