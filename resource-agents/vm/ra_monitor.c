/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/vm/ra_actions.h"

#include "agent/core/model/ha_group.h"
#include "agent/core/model/ha_guest_watch.h"
#include "agent/probe/io_stale.h"
#include "resource-agents/common/ra_checkpoints.h"
#include "resource-agents/common/ra_cib.h"
#include "resource-agents/common/ra_hang.h"
#include "resource-agents/common/ra_local.h"
#include "resource-agents/common/ra_mover.h"
#include "resource-agents/common/ra_off.h"
#include "resource-agents/common/ra_owner.h"
#include "resource-agents/common/ra_state.h"
#include "resource-agents/migrate/ra_anchor.h"
#include "resource-agents/migrate/ra_carry.h"
#include "resource-agents/vm/ra_settle.h"

#include <libvirt/libvirt.h>

#define OPEN_MS 4000
#define ORPHAN_GRACE_MS 2000
#define SETTLE_MS 5000
#define EXIT_MS 10000
#define STALE_MS 5000

static void remember(const RaEnv *env, const char *uuid)
{
    RaQemu qemu = ra_env_qemu(env, uuid);

    ra_qemu_remember(&qemu);
}

/* After a recurring monitor it is the stop that waits for the last thread. A guest that hactld has asked to shut down
 * is expected to exit. */
static RaQemuState find_qemu(const RaEnv *env, const char *uuid, pid_t *ret_pid)
{
    RaQemu qemu = ra_env_qemu(env, uuid);
    gint64 now_us = g_get_monotonic_time();

    if (env->probe)
        return ra_qemu_await(&qemu, MIN(now_us + EXIT_MS * 1000, now_us + (env->end_us - now_us) / 2), ret_pid);
    RaQemuState state = ra_qemu_find(&qemu, ret_pid);
    return state == RA_QEMU_EXITING && ra_off_until_us(env) ? RA_QEMU_GONE : state;
}

/* A failure has Pacemaker stop the VM here before it starts it anywhere; "not running" from a probe would not. */
static RaExit judge_exiting(pid_t pid)
{
    ra_exit_reason("QEMU process %d is exiting and may still write to the VM's disks", (int)pid);
    return RA_ERR_GENERIC;
}

/* libvirt does not answer. Nothing automatic stops a running VM, least of all a restart of libvirt. */
static RaExit judge_blind(const RaEnv *env, const char *uuid, const char *why)
{
    pid_t pid = 0;

    switch (find_qemu(env, uuid, &pid)) {
    case RA_QEMU_ALIVE:
        ra_exit_reason("%s; QEMU process %d is still running", why, (int)pid);
        remember(env, uuid);
        return RA_OK;
    case RA_QEMU_EXITING:
        return judge_exiting(pid);
    case RA_QEMU_GONE:
        return RA_NOT_RUNNING;
    case RA_QEMU_UNKNOWN:
        ra_exit_reason("%s, and the state of the QEMU process is unknown", why);
        return RA_ERR_GENERIC;
    }
    g_assert_not_reached();
}

/* libvirt has no such domain. A QEMU that is still ending is given a moment; one that stays is lost to libvirt. */
static RaExit judge_absent(const RaEnv *env, const char *uuid)
{
    gint64 until_us = MIN(env->end_us, g_get_monotonic_time() + ORPHAN_GRACE_MS * 1000);
    RaQemuState state;
    pid_t pid = 0;

    while ((state = find_qemu(env, uuid, &pid)) == RA_QEMU_ALIVE) {
        remember(env, uuid);
        if (!ra_env_wait(until_us)) {
            ra_exit_reason("libvirt does not know the VM, but its QEMU process %d is still running", (int)pid);
            return RA_ERR_GENERIC;
        }
    }
    return state == RA_QEMU_EXITING ? judge_exiting(pid) : RA_NOT_RUNNING;
}

/* hactld says so, or has until a moment ago. */
static gboolean is_ward(const RaEnv *env)
{
    g_autofree char *text = ra_env_text(env, ST_PANICS);

    return text && ha_guest_watch_is_ward(text, g_get_monotonic_time() / 1000, env->vm);
}

static gboolean may_restart(const RaEnv *env)
{
    HaOnStorageLoss policy = HA_STORAGE_RESTART;
    g_autofree char *word = NULL;

    if (!ra_cib_group_meta(env->resource, "hactl-on-storage-loss", ra_env_left_ms(env->end_us) / 4, &word))
        return FALSE;
    ha_on_storage_loss_parse(word, &policy);
    return policy != HA_STORAGE_WAIT;
}

/* Where the storage is back the guest goes on; where it is not, QEMU pauses it again, and no harm is done. But a
 * descriptor that has become unusable stays so. The leader's rule for lost storage does not see that: the pool works.
 */
static RaExit resume_or_fail(const RaEnv *env, MigHost *host, const char *uuid)
{
    gint64 until_us = g_get_monotonic_time() + MIN(STALE_MS, ra_env_left_ms(env->end_us) / 4) * (gint64)1000;
    pid_t pid = 0;
    g_autofree char *stale = find_qemu(env, uuid, &pid) == RA_QEMU_ALIVE ? io_stale_find(pid, until_us) : NULL;

    if (!stale) {
        mig_host_resume(host, env->vm, MIG_HOST_CALL_MS, NULL);
        return RA_OK;
    }
    ra_exit_reason("QEMU can no longer use its image, as after a lost NFS lock: %s", stale);
    return may_restart(env) ? RA_ERR_GENERIC : RA_OK;
}

static RaExit judge_present(const RaEnv *env, MigHost *host, const MigLook *look)
{
    const char *note = NULL;
    RaState state = ra_state_judge(look, &note);
    RaExit code = ra_state_exit(state, env->on_io_error);

    if (state == RA_STATE_PANICKED && is_ward(env)) /* a failure would have Pacemaker start it anew */
        code = RA_OK;

    if (note && (code != RA_NOT_RUNNING || !env->probe))
        ra_exit_reason("%s", note);
    if (state == RA_STATE_RUNNING && look->job == MIG_JOB_NONE && !ra_settle_is_marked(env))
        ra_carry_runs(env);
    if (look->state == VIR_DOMAIN_RUNNING && state == RA_STATE_RUNNING && look->job == MIG_JOB_NONE)
        ra_checkpoints_restore(env, host);
    if (state == RA_STATE_IO_ERROR && !env->probe)
        ra_owner_mend(env);
    if (state == RA_STATE_IO_ERROR && env->on_io_error == RA_IO_RESUME && !env->probe)
        return resume_or_fail(env, host, look->uuid);
    return code;
}

static RaExit look(const RaEnv *env)
{
    g_autofree char *uuid = ra_local_uuid(env);
    HaHangMark hang;

    /* Each call for such a VM may hold one of libvirtd's workers. What becomes of the VM is the leader's decision. */
    if (ra_hang_read(env, &hang)) {
        RaExit code = judge_blind(env, uuid, "the VM's storage is hung");
        return code == RA_NOT_RUNNING && hang.outlives_qemu ? RA_ERR_GENERIC : code;
    }
    g_autoptr(GError) error = NULL;
    MigLook look = {0};
    gint left_ms = ra_env_left_ms(env->end_us);
    g_autoptr(MigHost) host = mig_host_open(env->libvirt_uri, MIN(OPEN_MS, left_ms / 2 + 1), &error);

    if (host == NULL || !mig_host_look(host, env->vm, &look, MIN(OPEN_MS, left_ms / 4 + 1), &error))
        return judge_blind(env, uuid, error->message);
    if (!look.present)
        return judge_absent(env, uuid);
    if (!ra_state_is_ours(&look, uuid)) {
        ra_exit_reason("domain %s on this host is a different VM (UUID %s)", env->vm, look.uuid);
        return RA_NOT_RUNNING;
    }
    RaState state = ra_state_judge(&look, NULL);
    if (state == RA_STATE_NOT_RUNNING) /* a persistent domain stays in libvirt when it is off */
        return judge_absent(env, uuid);
    if (state != RA_STATE_ARRIVING)
        remember(env, uuid);
    /* Whatever stands still at the end of a post-copy, libvirt takes for an admin's pause. */
    if (look.state == VIR_DOMAIN_PAUSED && look.reason == VIR_DOMAIN_PAUSED_USER &&
        mig_host_has_disk_error(host, env->vm, MIN(OPEN_MS, left_ms / 8 + 1)))
        look.reason = VIR_DOMAIN_PAUSED_IOERROR;
    return judge_present(env, host, &look);
}

/* hactld sees to it, too: this is for when it is away. Returns: it stands still here until it is clear. */
static gboolean is_held(const RaEnv *env)
{
    gint64 until_us = g_get_monotonic_time() + MIN(SETTLE_MS, ra_env_left_ms(env->end_us) / 3) * (gint64)1000;
    g_autofree char *node = NULL;

    if (!ra_settle_is_marked(env))
        return FALSE;
    if (!env->probe)
        ra_settle_now(env, until_us);
    node = ra_settle_held(env);
    g_autofree char *reason = node ? ra_settle_reason(node) : NULL;
    if (reason)
        ra_exit_reason("%s", reason);
    return node != NULL;
}

RaExit ra_monitor(const RaEnv *env)
{
    if (is_held(env) || (!env->probe && ra_mover_find(env) == RA_MOVER_WORKS))
        return RA_OK;
    if (env->probe && ra_anchor_hides(env))
        return RA_NOT_RUNNING;
    RaExit code = look(env);
    RaMover mover = code == RA_OK || env->probe ? RA_MOVER_NONE : ra_mover_find(env);

    if (mover == RA_MOVER_WORKS)
        return RA_OK;
    if (mover == RA_MOVER_DIED) { /* after any other failure, Pacemaker would start it here again */
        ra_exit_reason("the VM has left this host, and the process that migrated it has died");
        return RA_ERR_INSTALLED;
    }
    if (code == RA_NOT_RUNNING && env->probe) {
        if (ra_mover_find(env) != RA_MOVER_NONE) /* an admin's or the leader's refresh may precede the mover's */
            ra_anchor_release(env);
        ra_carry_tidy(env);
    }
    /* Pacemaker would count a failure, and start it again. */
    if (code != RA_NOT_RUNNING || env->probe || ra_off_until_us(env) == 0)
        return code;
    ra_exit_reason("the guest has shut down as requested; hactl will tell Pacemaker to stop the VM");
    return RA_OK;
}
