/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hd_weight - give the VMs that run on this host the CPU weight of their tier (ha_weight.h), and report it. This
 * follows a start or a migration instead of being part of it, so neither can fail or wait because of it. */
#include "agent/daemon/hd_daemon.h"

#include "agent/base/io_task.h"
#include "agent/core/model/ha_weight.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/io/host/io_scope.h"

#define RETRY_MS 30000
#define OVERDUE_MS 180000U /* more than io_scope_set_weight() can take */

/* The latest attempt to set a VM's weight. */
typedef struct {
    char *vm;
    int id; /* libvirt's */
    guint32 wanted, weight;
    IoScopeOutcome outcome;
    GError *error; /* nullable */
    gint64 ended_ms;
} Attempt;

typedef struct HdWeight {
    GPtrArray *attempts; /* Attempt*, ascending VM; only of VMs on this host */
    IoTask *task;        /* nullable */
    gint64 paused_until_ms;
    gboolean told_ineffective, told_no_scope;
} HdWeight;

static void attempt_free(gpointer data)
{
    Attempt *attempt = data;
    g_free(attempt->vm);
    g_clear_error(&attempt->error);
    g_free(attempt);
}

static gboolean has_succeeded(const Attempt *attempt)
{
    return attempt->outcome == IO_SCOPE_DONE || attempt->outcome == IO_SCOPE_INEFFECTIVE;
}

static gpointer work(gpointer input)
{
    Attempt *attempt = input;
    attempt->outcome =
        io_scope_set_weight(attempt->vm, attempt->id, attempt->wanted, &attempt->weight, &attempt->error);
    return attempt;
}

static void log_once(HdWeight *own, const Attempt *attempt)
{
    const Attempt *last = ha_sorted_find(own->attempts, attempt->vm);
    if (attempt->outcome == IO_SCOPE_FAILED && (!last || last->outcome != IO_SCOPE_FAILED))
        g_warning("cannot set the CPU weight of %s: %s; retrying every %d s", attempt->vm, attempt->error->message,
            RETRY_MS / 1000);
    if (attempt->wanted && attempt->outcome == IO_SCOPE_INEFFECTIVE && !own->told_ineffective) {
        own->told_ineffective = TRUE;
        g_warning("the VMs' CPU weights have no effect: this host has no cgroup CPU controller");
    }
    if (attempt->wanted && attempt->outcome == IO_SCOPE_NONE && !own->told_no_scope) {
        own->told_no_scope = TRUE;
        g_warning("cannot set the CPU weight of %s: it has no systemd scope; check that systemd-machined is installed",
            attempt->vm);
    }
}

static void tick(HdDaemon *daemon);

static void on_done(gpointer result, gpointer data)
{
    HdDaemon *daemon = data;
    HdWeight *own = daemon->own.weight;
    Attempt *attempt = result;
    own->task = NULL;
    attempt->ended_ms = hd_now_ms();
    log_once(own, attempt);
    ha_sorted_put(own->attempts, attempt);
    tick(daemon);
}

static void on_overdue(gpointer data G_GNUC_UNUSED)
{
    g_message("setting a VM's CPU weight has not finished after %u s", OVERDUE_MS / 1000);
}

static void on_returned(gpointer data)
{
    ((HdDaemon *)data)->own.weight->task = NULL;
}

static void begin(HdDaemon *daemon, const char *vm, int id, guint32 wanted)
{
    static const IoTaskHandler handler = {on_done, on_overdue, on_returned};
    HdWeight *own = daemon->own.weight;
    g_autoptr(GError) error = NULL;
    Attempt *attempt = g_new(Attempt, 1);
    *attempt = (Attempt){.vm = g_strdup(vm), .id = id, .wanted = wanted};
    own->task = io_task_run("cpu-weight", work, attempt, NULL, attempt_free, OVERDUE_MS, &handler, daemon, &error);
    if (own->task)
        return;
    g_warning("cannot set the CPU weight of %s: %s", vm, error->message);
    own->paused_until_ms = hd_now_ms() + RETRY_MS;
    attempt_free(attempt);
}

/* libvirt can give a later start the same id, once it has been restarted. */
static void forget_ended(HdDaemon *daemon)
{
    GPtrArray *attempts = daemon->own.weight->attempts;
    for (guint i = attempts->len; i-- > 0;) {
        const Attempt *attempt = attempts->pdata[i];
        int id = 0;
        guint32 shares = 0;
        if (!io_libvirt_shares(daemon->libvirt, attempt->vm, &id, &shares) || id != attempt->id)
            g_ptr_array_remove_index(attempts, i);
    }
}

static gboolean is_due(const Attempt *last, guint32 wanted)
{
    return !last || last->wanted != wanted || (!has_succeeded(last) && hd_now_ms() - last->ended_ms >= RETRY_MS);
}

/* One VM at a time; on_done() goes on with the next. */
static void tick(HdDaemon *daemon)
{
    HdWeight *own = daemon->own.weight;
    const HaView *view = ha_core_view(daemon->core);
    const HaReport *report = ha_view_report(view, daemon->self);
    forget_ended(daemon);
    if (own->task || !view->config || !report || hd_now_ms() < own->paused_until_ms)
        return;
    gboolean used = ha_weight_is_used(view->config);
    for (guint i = 0; i < report->vms->len; i++) {
        const HaReportVm *domain = report->vms->pdata[i];
        const HaConfigVm *vm = ha_config_find_vm(view->config, domain->name);
        const Attempt *last = ha_sorted_find(own->attempts, domain->name);
        guint32 wanted = vm && used ? ha_weight_of_vm(view->config, vm) : 0, shares = 0;
        int id = 0;
        gboolean has_scope = domain->state == HA_VM_RUNNING || domain->state == HA_VM_MIGRATING;
        if ((vm || last) && has_scope && is_due(last, wanted) &&
            io_libvirt_shares(daemon->libvirt, domain->name, &id, &shares) && shares == 0) {
            begin(daemon, domain->name, id, wanted);
            return;
        }
    }
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    const HaConfig *config = ha_core_view(daemon->core)->config;
    for (guint i = 0; i < report->vms->len; i++) {
        HaReportVm *vm = report->vms->pdata[i];
        const Attempt *last = ha_sorted_find(daemon->own.weight->attempts, vm->name);
        int id = 0;
        guint32 shares = 0;
        if (!io_libvirt_shares(daemon->libvirt, vm->name, &id, &shares))
            continue;
        if (shares) {
            vm->cpu_weight_state = HA_WEIGHT_DEFINITION;
            vm->cpu_weight = shares;
        } else if (last && last->id == id && has_succeeded(last) && (!config || ha_config_find_vm(config, vm->name))) {
            HaWeightState set = last->outcome == IO_SCOPE_DONE ? HA_WEIGHT_TIER : HA_WEIGHT_INEFFECTIVE;
            vm->cpu_weight_state = last->wanted ? set : HA_WEIGHT_DEFAULT;
            vm->cpu_weight = last->weight ? last->weight : HA_WEIGHT_NORMAL;
        }
    }
}

static void start(HdDaemon *daemon)
{
    daemon->own.weight->attempts = g_ptr_array_new_with_free_func(attempt_free);
}

static void stop(HdDaemon *daemon)
{
    io_task_drop(daemon->own.weight->task);
    g_ptr_array_unref(daemon->own.weight->attempts);
}

const HdPart hd_part_weight = {
    .size = sizeof(HdWeight), .start = start, .stop = stop, .tick = tick, .fill_report = fill_report};
