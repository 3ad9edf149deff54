/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_hang.h"

#include "resource-agents/common/ra_proc.h"

#define STEP_MS 100

gboolean ra_hang_read(const RaEnv *env, HaHangMark *ret_mark)
{
    g_autofree char *path = ra_env_file(env, ST_HUNG), *text = NULL;

    return g_file_get_contents(path, &text, NULL, NULL) &&
           ha_hang_mark_parse(text, g_get_monotonic_time() / 1000, ret_mark);
}

gboolean ra_hang_is_due(const RaEnv *env)
{
    HaHangMark mark;

    return ra_hang_read(env, &mark) && g_get_monotonic_time() / 1000 >= mark.due_ms;
}

static RaExit fail_for_kernel(void)
{
    ra_exit_reason(
        "the VM's storage is hung, and this host's kernel may still send its pending writes; the host must be fenced");
    return RA_ERR_GENERIC;
}

RaExit ra_hang_stop(const RaEnv *env, const char *uuid)
{
    gint64 until_us = MIN(g_get_monotonic_time() + RA_HANG_KILL_MS * (gint64)1000, env->end_us);
    RaQemu qemu = ra_env_qemu(env, uuid);
    HaHangMark mark;
    gboolean outlives_qemu = ra_hang_read(env, &mark) && mark.outlives_qemu;
    gboolean dropped = ra_qemu_drop_unsent(&qemu);
    RaQemuState state;
    pid_t pid = 0;

    ra_proc_kill_now(qemu.proc_dir, qemu.vm, qemu.uuid);
    if (outlives_qemu || !dropped)
        return fail_for_kernel();
    while ((state = ra_qemu_await(&qemu, until_us, &pid)) == RA_QEMU_ALIVE && g_get_monotonic_time() < until_us)
        g_usleep(STEP_MS * (gulong)1000);
    if (state == RA_QEMU_GONE)
        return RA_OK;
    ra_exit_reason("the VM's storage is hung, and QEMU process %d cannot be killed; the host must be fenced", (int)pid);
    return RA_ERR_GENERIC;
}

RaExit ra_hang_outlast(const RaEnv *env, gint64 until_us)
{
    HaHangMark mark;

    while (ra_hang_read(env, &mark) && mark.outlives_qemu) {
        if (g_get_monotonic_time() >= MIN(until_us, mark.due_ms * 1000))
            return fail_for_kernel();
        g_usleep(STEP_MS * (gulong)1000);
    }
    return RA_OK;
}
