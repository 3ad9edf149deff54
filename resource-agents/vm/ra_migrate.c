/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/vm/ra_actions.h"

#include "agent/migrate/mig_run.h"
#include "agent/migrate/mig_side.h"
#include "resource-agents/common/ra_after.h"
#include "resource-agents/common/ra_checkpoints.h"
#include "resource-agents/common/ra_hook.h"
#include "resource-agents/common/ra_local.h"
#include "resource-agents/common/ra_lock.h"
#include "resource-agents/common/ra_mover.h"
#include "resource-agents/common/ra_networks.h"
#include "resource-agents/common/ra_owner.h"
#include "resource-agents/common/ra_patience.h"
#include "resource-agents/common/ra_state.h"
#include "resource-agents/migrate/ra_aim.h"
#include "resource-agents/migrate/ra_anchor.h"
#include "resource-agents/migrate/ra_carry.h"
#include "resource-agents/migrate/ra_deadline.h"
#include "resource-agents/migrate/ra_progress.h"
#include "resource-agents/migrate/ra_rate.h"
#include "resource-agents/migrate/ra_refused.h"
#include "resource-agents/migrate/ra_route.h"
#include "resource-agents/migrate/ra_transfer.h"
#include "resource-agents/migrate/ra_turn.h"
#include "resource-agents/vm/ra_migrate.h"
#include "resource-agents/vm/ra_settle.h"

#include <signal.h>
#include <string.h>
#include <unistd.h>

/*
 * The operation's time, from its end:
 *
 *   begin ...... migrate ......| abort, wait for its end, ask both hosts |.....| end (SIGKILL)
 *                              deadline                          answer_us
 *
 * A migration that outlives us would go on unwatched, so the abort comes well before.
 */
#define ABORT_MAX_MS 15000
#define ANSWER_MAX_MS 5000
#define AIM_MIN_MS 3000
#define AIM_MAX_MS 30000
#define SETTLE_MAX_MS 10000
#define HOOKS_SHARE 4 /* before a move all hooks together have this part of its time */

static gint stop_asked;

static void on_term(int signal_number)
{
    (void)signal_number;
    g_atomic_int_set(&stop_asked, 1);
}

void ra_migrate_catch_signals(void)
{
    struct sigaction action = {.sa_handler = on_term, .sa_flags = SA_RESTART};

    sigemptyset(&action.sa_mask);
    sigaction(SIGTERM, &action, NULL);
    sigaction(SIGINT, &action, NULL);
    sigaddset(&action.sa_mask, SIGINT); /* hactl, whose child we may be, has it blocked */
    sigprocmask(SIG_UNBLOCK, &action.sa_mask, NULL);
}

static gboolean is_cancelled(const RaEnv *env)
{
    g_autofree char *path = ra_env_file(env, ST_CANCEL);

    return g_file_test(path, G_FILE_TEST_EXISTS);
}

static void on_progress(const MigSample *sample, gpointer progress)
{
    ra_progress_sample(progress, sample, g_get_monotonic_time());
}

static MigWish wish_for(const RaEnv *env)
{
    MigWish wish;

    mig_wish_init(&wish);
    wish.transport = env->transport;
    wish.yields = !env->insists;
    wish.bandwidth_mibps = env->bandwidth_mibps;
    wish.throttle = env->auto_converge;
    wish.postcopy = ha_ladder_has_postcopy(env->ladder);
    wish.encrypt = env->encrypt;
    return wish;
}

static gboolean is_target_lost(gpointer data)
{
    const RaEnv *env = data;

    return ra_settle_is_fenced(env->migrate_target);
}

static MigRequest request_for(const RaEnv *env, const char *uuid, const char *target_uri, RaProgress *progress)
{
    gint64 total_ms = ra_env_left_ms(env->end_us);
    gint64 abort_ms = MIN(ABORT_MAX_MS, total_ms / 3);
    gint64 answer_ms = MIN(ANSWER_MAX_MS, total_ms / 10);

    return (MigRequest){
        .vm = env->vm,
        .uuid = uuid,
        .local_uri = env->libvirt_uri,
        .target_uri = target_uri,
        .wish = wish_for(env),
        .limits = ra_deadline_limits(env, (guint64)MAX(total_ms - abort_ms, 1)),
        .end_us = env->end_us - answer_ms * 1000,
        .stop = &stop_asked,
        .progress = on_progress,
        .progress_data = progress,
        .is_lost = is_target_lost,
        .lost_data = (gpointer)env,
    };
}

/* The CIB holds the options that were typed for this move: without its answer they would be ignored. */
static void ask_aim(const RaEnv *env, RaAimQuestion *question)
{
    ra_aim_ask(question, env->resource, env->migrate_target, CLAMP(ra_env_left_ms(env->end_us) / 10, AIM_MIN_MS, AIM_MAX_MS));
}

/* Success only if the cluster still wants the VM there: ra_aim.h says why. */
static RaExit check_aim(const RaEnv *env, RaAim *before, RaAimQuestion *question, gboolean begun)
{
    const RaAim *now = ra_aim_answer(question);

    if (!begun) /* it was there before we asked: what speaks against the target came while it moved */
        g_clear_pointer(&before->against, g_free);
    const char *changed = question->known ? ra_aim_changed(before, now, env->migrate_target) : NULL;
    if (changed == NULL && ra_lock_is_watched(env)) /* without a leader, the VM would stay blocked */
        changed = ra_aim_elsewhere(now, env->migrate_target);
    if (changed == NULL)
        return RA_OK;
    ra_exit_reason("%s; the VM keeps running on %s", changed, env->migrate_target);
    return RA_ERR_GENERIC;
}

/* Before it began: the VM is not touched. */
static RaExit refuse_cancelled(RaProgress *progress)
{
    const MigSample nothing = {0};

    ra_exit_reason("cancelled");
    ra_progress_send(progress, "failed", &nothing, "cancelled");
    return RA_ERR_GENERIC;
}

/* ---- an admin's programs -------------------------------------------------------------------------------------- */

static gboolean is_unwanted(gconstpointer env)
{
    return g_atomic_int_get(&stop_asked) || is_cancelled(env);
}

static RaHook hook_for(const RaEnv *env, const char *uuid, gboolean urgent)
{
    return (RaHook){
        .dir = env->hooks_dir,
        .vm = env->vm,
        .uuid = uuid,
        .from = env->node ? env->node : "",
        .to = env->migrate_target,
        .side = "source",
        .urgent = urgent || ra_hook_host_is_urgent(env->run_dir),
        .each_ms = (gint)env->hook_ms,
    };
}

/* One that is on its way, or has arrived, is asked for no more: migrate_to may be run again. */
static gboolean is_still_here(const RaEnv *env, const char *uuid, GError **error)
{
    g_autoptr(MigHost) host = ra_patience_open(env, env->libvirt_uri, error);
    MigLook look = {0};

    return host && mig_host_look(host, env->vm, &look, MIG_HOST_CALL_MS, error) &&
           mig_side_of(&look, uuid) == MIG_SIDE_RUNNING;
}

/* Returns: (transfer full) why the move may not begin; NULL: it may. @ret_remark: (transfer full) what was passed over.
 * @ret_unasked: (transfer full) libvirt's error, if it kept the hooks from running: no new migration may begin then. */
static char *ask_hooks(const RaEnv *env, RaHook *hook, guint *ret_run, char **ret_remark, char **ret_unasked)
{
    g_autoptr(GError) error = NULL;

    if (!ra_hook_any(env->hooks_dir))
        return NULL;
    if (!is_still_here(env, hook->uuid, &error)) {
        *ret_unasked = error ? g_strdup(error->message) : NULL;
        return NULL;
    }
    hook->until_us = g_get_monotonic_time() + (gint64)ra_env_left_ms(env->end_us) * 1000 / HOOKS_SHARE;
    hook->stopped = is_unwanted;
    hook->data = env;
    char *against = ra_hook_before(hook, ret_run);
    hook->stopped = NULL;
    if (against == NULL || !hook->urgent)
        return against;
    *ret_remark = g_strdup_printf("%s; the migration continued because the source host was shutting down or failing", against);
    g_free(against);
    return NULL;
}

static const char *result_word(const MigReport *result)
{
    switch (result->outcome) {
    case MIG_OUTCOME_ON_TARGET:
        return "moved";
    case MIG_OUTCOME_ON_SOURCE:
        return "stayed";
    case MIG_OUTCOME_NOWHERE:
    case MIG_OUTCOME_BOTH:
    case MIG_OUTCOME_SPLIT:
    case MIG_OUTCOME_UNCLEAR:
        break;
    }
    return "unclear";
}

/* Pacemaker waits for us: half of what is left is theirs. */
static char *tell_hooks(const RaEnv *env, RaHook *hook, guint run, const char *result, const char *reason)
{
    hook->until_us = g_get_monotonic_time() + (gint64)ra_env_left_ms(env->end_us) * 1000 / 2;
    return run ? ra_hook_after(hook, run, result, reason) : NULL;
}

/* A hook refused, or somebody changed their mind while it was asked: the VM is not touched. */
static RaExit refuse_hooked(const RaEnv *env, RaHook *hook, guint run, const char *against, RaProgress *progress)
{
    const MigSample nothing = {0};

    if (is_unwanted(env)) {
        g_free(tell_hooks(env, hook, run, "stayed", "cancelled"));
        return refuse_cancelled(progress);
    }
    ra_exit_reason("%s", against);
    ra_progress_send(progress, "failed", &nothing, against);
    g_free(tell_hooks(env, hook, run, "stayed", against));
    return RA_ERR_GENERIC;
}

/* One migration, and which way it went. */
typedef struct {
    RaOrder *order; /* NULL: Pacemaker or hactl waits for it */
    MigReport result;
    char *target_uri, *path; /* path nullable: the address for the guest's memory, where it is another */
    char *old_images;        /* nullable */
    char *cut_deadline;      /* nullable: ra_deadline_cut */
} RaRun;

static void run_clear(RaRun *run)
{
    mig_report_clear(&run->result);
    g_free(run->target_uri);
    g_free(run->path);
    g_free(run->old_images);
    g_free(run->cut_deadline);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(RaRun, run_clear)

/* Returns: (transfer full) why its disks can't go along; NULL: they can, or need not. */
static char *carry_disks(const RaEnv *env, const char *uuid, const char *uri, const char *xml, RaCarry *carry)
{
    g_autoptr(GError) error = NULL;

    if (is_still_here(env, uuid, &error))
        return ra_carry_begin(env, uri, xml, carry);
    return error ? g_strdup(error->message) : NULL;
}

/* @against: nullable: why no new migration may begin. */
static void migrate_now(
    const RaEnv *env, const char *uuid, const RaAim *aim, const char *against, RaProgress *progress, RaRun *ret_run)
{
    g_autoptr(GError) silent = NULL;
    g_autofree char *refused = against ? g_strdup(against) : ra_refused(env, env->migrate_target);
    g_autofree char *renamed = ra_owner_move(env, ra_networks_ask(env, &silent));
    g_autofree char *cancel = ra_env_file(env, ST_CANCEL);
    g_auto(RaTurn) turn = {.fd = -1};
    g_auto(RaRoute) route = {0};
    g_auto(RaRate) rate = {0};
    g_auto(RaCarry) carry = {0};

    if (silent && refused == NULL)
        refused = g_strdup(silent->message);
    ret_run->target_uri = ra_env_target_uri(env, env->migrate_target);
    MigRequest request = request_for(env, uuid, ret_run->target_uri, progress);
    ra_route_find(env, ret_run->target_uri, &route);
    ret_run->path = g_strdup(route.address);
    request.stop_path = cancel;
    request.stream_host = route.address;
    request.wish.certificate_host = env->encrypt && route.address ? route.host : NULL;
    ra_rate_begin(&rate, env->run_dir, env->bandwidth_mibps, route.host_mibps);
    request.wish.bandwidth_mibps = ra_rate_alone(&rate);
    request.speed = ra_rate_speed;
    request.speed_data = &rate;
    if ((env->copies || ra_aim_carries(aim, env->migrate_target)) && refused == NULL)
        refused = carry_disks(env, uuid, ret_run->target_uri, renamed, &carry);
    rate.with_disks = carry.disks != NULL;
    request.against = refused;
    request.wish.target_xml = renamed;
    request.wish.settles = env->abroad;
    ra_carry_wish(&carry, &request.wish);
    RaDeadlineWatch watch = {.env = env, .other = carry.guard ? mig_room_guard_veto : NULL, .other_data = carry.guard};
    if (ret_run->order) {
        watch.instead = ret_run->order->veto;
        watch.instead_data = ret_run->order->veto_data;
    }
    request.veto = ra_deadline_veto;
    request.veto_data = &watch;
    ret_run->cut_deadline = ra_deadline_cut(env);
    /* A guest that has to leave, and may be slowed for it, does not outrun the copy of its disks. */
    request.wish.disks.synchronous = carry.disks && request.wish.throttle && request.limits.last_pause_ms;

    gboolean emulated = ra_local_is_emulated(env);

    if (emulated) {
        ra_turn_begin(&turn, env->run_dir);
        request.take_link = !carry.disks && ra_turn_waits(&turn) ? ra_turn_take : NULL;
        request.end_turn = ra_turn_end;
        request.turn_data = &turn;
    }
    request.limits.brief = emulated ? MIG_BRIEF_AT_FIRST : MIG_BRIEF_WHILE_SHRINKING;
    progress->begun_us = g_get_monotonic_time();
    mig_run(&request, &ret_run->result);
    ra_rate_clear(&rate);
    if (ret_run->result.outcome == MIG_OUTCOME_ON_TARGET && ret_run->result.switched)
        ra_owner_mend_after_end(env);
    ra_settle_ended(env, ret_run->result.outcome, ret_run->result.switched);
    ret_run->old_images = ra_carry_end(env, ret_run->result.outcome, ret_run->result.switched);
}

/* hactld is told at once, and again where a hook had something to say. */
static RaExit conclude(const RaEnv *env, const RaRun *run, RaHook *hook, guint hooks, const char *remark, RaProgress *progress)
{
    const MigReport *result = &run->result;
    g_autoptr(HaTransfer) transfer = ra_transfer_measure(env, hook->uuid, run->target_uri, run->path, result);
    const char *reason = result->outcome == MIG_OUTCOME_ON_TARGET ? NULL
                         : is_cancelled(env)                      ? "cancelled by an administrator or by hactl"
                                                                  : result->reason;

    if (transfer) {
        ra_transfer_remark(transfer, g_strdup(remark));
        ra_transfer_remark(transfer, g_strdup(run->cut_deadline));
        transfer->old_images = g_strdup(run->old_images);
        transfer->setup_ms = progress->prepared_ms ? progress->prepared_ms : transfer->setup_ms;
    }
    ra_progress_end(progress, &result->last, transfer, reason);
    g_autofree char *failed = tell_hooks(env, hook, hooks, result_word(result), reason);
    if (transfer && failed) {
        ra_transfer_remark(transfer, g_steal_pointer(&failed));
        ra_progress_end(progress, &result->last, transfer, reason);
    }
    if (reason == NULL)
        return RA_OK;
    ra_exit_reason("%s", reason);
    return RA_ERR_GENERIC;
}

/* Nobody but the other host can say where it runs, and Pacemaker doesn't know that one. */
static gboolean is_open(const RaEnv *env, const RaRun *run)
{
    MigOutcome outcome = run->result.outcome;

    if (run->order && run->order->against && outcome != MIG_OUTCOME_ON_TARGET) /* of an interrupted migration */
        return TRUE;
    if (run->target_uri == NULL) /* it was refused before it began */
        return FALSE;
    return outcome == MIG_OUTCOME_SPLIT ||
           ((env->abroad || run->order) && outcome != MIG_OUTCOME_ON_SOURCE && outcome != MIG_OUTCOME_ON_TARGET);
}

static RaExit migrate(const RaEnv *env, RaProgress *progress, RaRun *run)
{
    g_auto(RaAimQuestion) before = {0}, after = {0};
    const MigSample nothing = {0};
    g_autofree char *uuid = ra_local_uuid(env), *remark = NULL, *unasked = NULL;
    RaEnv own = *env; /* numbers alone become others */
    guint hooks = 0;

    ra_progress_send(progress, "precheck", &nothing, NULL);
    if (!env->abroad && !run->order)
        ask_aim(env, &before);
    mig_sentry_prepare(); /* libvirt's library sets itself up meanwhile */
    RaAim *aim = run->order ? run->order->aim : ra_aim_answer(&before);
    if (is_cancelled(env)) /* before libvirt had anything to cancel */
        return refuse_cancelled(progress);
    RaHook hook = hook_for(env, uuid, ra_aim_urgent(aim));
    unasked = run->order ? g_strdup(run->order->against) : NULL;
    g_autofree char *against = unasked ? NULL : ask_hooks(env, &hook, &hooks, &remark, &unasked);
    if (against || (hooks && is_cancelled(env)))
        return refuse_hooked(env, &hook, hooks, against, progress);
    ra_checkpoints_settle(env);
    ra_env_outrank(&own, g_strcmp0(aim->pin, env->migrate_target) == 0 ? aim->move : NULL);
    migrate_now(&own, uuid, aim, unasked, progress, run);
    if (before.known && !hooks) /* the VM is looked at meanwhile */
        ask_aim(env, &after);
    RaExit code = conclude(env, run, &hook, hooks, remark, progress);
    if (before.known && hooks && code == RA_OK) /* they may have taken minutes */
        ask_aim(env, &after);
    return code == RA_OK && !run->order ? check_aim(env, aim, &after, run->result.begun) : code;
}

/* Where an earlier migration left it in doubt, that comes first: another one would forget where it went. */
static RaExit migrate_when_settled(const RaEnv *env, RaProgress *progress, RaOrder *order)
{
    const MigSample nothing = {0};
    gint64 until_us = g_get_monotonic_time() + MIN(SETTLE_MAX_MS, ra_env_left_ms(env->end_us) / 4) * (gint64)1000;
    g_autofree char *held = NULL;

    if (ra_settle_is_marked(env))
        ra_settle_now(env, until_us);
    held = ra_settle_held(env);
    if (held) {
        g_autofree char *reason = ra_settle_reason(held);

        ra_exit_reason("%s", reason);
        ra_progress_send(progress, "failed", &nothing, reason);
        return RA_ERR_GENERIC;
    }
    int gate = ra_settle_leave(env, env->migrate_target, until_us);
    g_auto(RaRun) run = {.order = order, .result.outcome = MIG_OUTCOME_ON_SOURCE};
    RaExit code = migrate(env, progress, &run);
    if (order) {
        order->outcome = run.result.outcome;
        order->switched = run.result.switched;
    }
    held = ra_settle_held(env);
    if (held == NULL && !is_open(env, &run))
        ra_settle_done(env);
    gboolean gone = code == RA_OK && run.result.witnessed && ra_stop_is_done(env);
    if (order)
        order->gone = gone;
    else if (gone)
        ra_after_left(env->run_dir, env->resource);
    if (gate >= 0)
        close(gate);
    return code;
}

static RaExit migrate_watched(const RaEnv *env, RaOrder *order)
{
    RaProgress progress;

    ra_migrate_catch_signals();
    ra_progress_open(&progress, env->run_dir, env->vm);
    RaExit code = is_cancelled(env) ? refuse_cancelled(&progress) : migrate_when_settled(env, &progress, order);
    if (order)
        order->failure = g_strdup(progress.failure);
    ra_progress_close(&progress);
    return code;
}

void ra_migrate_order(const RaEnv *env, RaOrder *order)
{
    order->outcome = MIG_OUTCOME_ON_SOURCE;
    migrate_watched(env, order);
}

/* hactl hands it back to Pacemaker on RA_ERR_GENERIC alone: it runs here, and surely not there. */
RaExit ra_send(const RaEnv *env)
{
    g_autofree char *uuid = ra_local_uuid(env);

    if (!env->abroad) {
        ra_exit_reason("OCF_RESKEY_CRM_meta_migrate_target is not a libvirt URI");
        return RA_ERR_ARGS;
    }
    RaExit code = migrate_watched(env, NULL);
    if (code == RA_OK)
        return RA_OK;
    return is_still_here(env, uuid, NULL) && !ra_settle_is_marked(env) ? RA_ERR_GENERIC : RA_ERR_PERM;
}

RaExit ra_migrate_to(const RaEnv *env)
{
    if (env->migrate_target == NULL || strpbrk(env->migrate_target, "/?#@ ")) {
        ra_exit_reason("OCF_RESKEY_CRM_meta_migrate_target is not a valid node name");
        return RA_ERR_ARGS;
    }
    ra_migrate_catch_signals();
    ra_anchor_release(env); /* Pacemaker restarts a VM if it prefers the source between migrate_to and migrate_from */
    if (ra_mover_await(env, env->migrate_target, env->end_us - ANSWER_MAX_MS * 1000, &stop_asked))
        return migrate_watched(env, NULL);
    ra_exit_reason("hactl is still migrating the VM; run 'hactl migrate list' to see the progress");
    return RA_ERR_GENERIC;
}
