/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_mover.h"

#include "agent/state/st_file.h"
#include "agent/state/st_mover.h"

#include <signal.h>

RaMover ra_mover_find(const RaEnv *env)
{
    g_autofree char *dir = ra_env_path(env, ST_MOVERS);
    gboolean lives = st_mover_pid(dir, env->vm) != 0; /* first: it writes its last phase before it ends */
    g_auto(StMover) mover = st_mover_read(dir, env->vm);

    if (mover.phase != HA_MARK_COPYING && mover.phase != HA_MARK_LEFT)
        return RA_MOVER_NONE;
    return lives ? RA_MOVER_WORKS : RA_MOVER_DIED;
}

gboolean ra_mover_await(const RaEnv *env, const char *spared, gint64 until_us, const gint *stop)
{
    g_autofree char *dir = ra_env_path(env, ST_MOVERS);

    do {
        pid_t pid = st_mover_pid(dir, env->vm);
        g_auto(StMover) mover = st_mover_read(dir, env->vm);
        if (!pid || mover.phase > HA_MARK_COPYING)
            return TRUE;
        if (g_strcmp0(mover.to, spared) != 0)
            kill(pid, SIGINT);
    } while (!(stop && g_atomic_int_get(stop)) && ra_env_wait(until_us));
    return FALSE;
}

void ra_mover_stopped(const RaEnv *env)
{
    g_autofree char *dir = ra_env_path(env, ST_MOVERS);
    g_auto(StMover) mover = st_mover_read(dir, env->vm);
    g_autoptr(GError) error = NULL;

    mover.phase = HA_MARK_DONE;
    if (mover.id && ra_mover_find(env) == RA_MOVER_DIED && !st_mover_write(dir, &mover, &error))
        g_printerr("%s: %s\n", env->vm, error->message);
}
