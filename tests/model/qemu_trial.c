/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/model/qemu_trial.h"

#include "agent/core/settings/ha_policy.h"
#include "resource-agents/migrate/ra_deadline.h"

static MigLimits limits_of(const char *policy, gboolean *ret_throttles)
{
    RaEnv env = {.conf_downtime_ms = MIG_DOWNTIME_START_MS};
    const char *builtin = ha_policy_builtin(policy);
    g_autofree char *move =
        g_strconcat("node2 ", builtin ? builtin : policy, NULL); /* the policy follows other words */

    ra_env_outrank(&env, move);
    MigLimits limits = ra_deadline_limits(&env, HA_POLICY_DEADLINE_MAX_S * (guint64)1000);

    limits.postcopy = ha_ladder_has_postcopy(env.ladder);
    limits.brief = MIG_BRIEF_WHILE_SHRINKING; /* as for a guest under KVM */
    *ret_throttles = env.auto_converge;
    return limits;
}

/* Returns: FALSE: the policy aborts. */
static gboolean apply(const QemuOps *ops, gpointer data, MigPolicy *policy, MigAction action)
{
    switch (action.kind) {
    case MIG_ACTION_GO_ON:
        return TRUE;
    case MIG_ACTION_SET_DOWNTIME:
        ops->permit(data, action.downtime_ms);
        return TRUE;
    case MIG_ACTION_POSTCOPY:
        if (!ops->start_postcopy(data))
            mig_policy_refuse_postcopy(policy);
        return TRUE;
    case MIG_ACTION_ABORT_LATE:
    case MIG_ACTION_ABORT_STALLED:
    case MIG_ACTION_ABORT_BUDGET:
        return FALSE;
    }
    g_assert_not_reached();
}

QemuOutcome qemu_trial_run(const QemuOps *ops, gpointer data, const char *policy)
{
    gboolean throttles = FALSE, goes_on = TRUE;
    MigLimits limits = limits_of(policy, &throttles);
    MigPolicy state;
    MigSample now = {0};

    mig_policy_init(&state, &limits);
    ops->permit(data, mig_policy_first_ms(&limits));
    ops->begin(data, throttles);
    for (guint64 at_ms = MIG_WATCH_STEP_MS; goes_on && ops->sample(data, at_ms, &now); at_ms += MIG_WATCH_STEP_MS)
        goes_on = apply(ops, data, &state, mig_policy_step(&state, &now, at_ms));
    QemuEnd completed = state.step == MIG_STEP_POSTCOPY ? QEMU_END_POSTCOPY : QEMU_END_PRECOPY;

    return (QemuOutcome){
        .end = goes_on ? completed : QEMU_END_ABORTED,
        .took_ms = now.elapsed_ms,
        .downtime_ms = goes_on ? now.downtime_ms : 0,
        .sent_bytes = now.processed_bytes,
        .deadline_ms = mig_policy_deadline_ms(&state),
        .syncs = now.iteration,
        .passes = now.iteration - state.timed_syncs,
    };
}

const char *qemu_trial_word(QemuEnd end)
{
    static const char *const words[] = {
        [QEMU_END_PRECOPY] = "pre-copy", [QEMU_END_POSTCOPY] = "post-copy", [QEMU_END_ABORTED] = "aborted"};

    return words[end];
}
