/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_deadline - how long a migration may take.
 *
 * migrate_to has a timeout of a day for every VM, so that a guest of any size fits. What ends a migration is therefore
 * the agent's own deadline (mig_policy.h). Pacemaker fences no host while the action runs: the leader cancels
 * migrations when a host is lost, and where no leader does that, a long migration gives way by itself.
 */
#pragma once

#include "agent/migrate/mig_watch.h"
#include "resource-agents/common/ra_env.h"

/** ra_deadline_limits - those of @env's policy. @operation_ms: > 0; what the operation's timeout leaves. */
MigLimits ra_deadline_limits(const RaEnv *env, guint64 operation_ms);

/** ra_deadline_cut - Returns: (transfer full) that the operation's timeout is shorter than the policy's deadline_s, as
 * a remark for the history; NULL: it is not. */
char *ra_deadline_cut(const RaEnv *env);

typedef struct {
    const RaEnv *env;
    MigVetoFn other; /* nullable: is asked first */
    gpointer other_data;
    MigVetoFn instead; /* nullable: of ra_deadline_gives_way, where no fencing waits for the migration */
    gpointer instead_data;
    /* The rest begins as 0. */
    gint64 looked_us; /* when the lost hosts were last counted */
    guint lost;       /* so many were lost before the migration */
} RaDeadlineWatch;

/**
 * ra_deadline_gives_way - has the action lasted MIG_DEADLINE_MIN_MS, and was a host lost meanwhile? Asks corosync once
 * after some seconds, and from that time on every few seconds.
 * @now_us: monotonic.
 */
gboolean ra_deadline_gives_way(RaDeadlineWatch *watch, gint64 now_us);

/** ra_deadline_veto - a MigVetoFn. @data: an RaDeadlineWatch. */
char *ra_deadline_veto(gpointer data);
