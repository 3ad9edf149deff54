/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/vm/ra_actions.h"

#include "agent/migrate/mig_error.h"
#include "resource-agents/common/ra_checkpoints.h"
#include "resource-agents/common/ra_firmware.h"
#include "resource-agents/common/ra_gate.h"
#include "resource-agents/common/ra_hang.h"
#include "resource-agents/common/ra_local.h"
#include "resource-agents/common/ra_mover.h"
#include "resource-agents/common/ra_off.h"
#include "resource-agents/common/ra_proc.h"
#include "resource-agents/common/ra_state.h"
#include "resource-agents/migrate/ra_anchor.h"
#include "resource-agents/migrate/ra_carry.h"
#include "resource-agents/vm/ra_settle.h"

#include <libvirt/libvirt.h>
#include <unistd.h>

/*
 * The operation's time, from its end:
 *
 *   begin ........ graceful .........| destroy .......| kill ......| end
 *                                    end - force      end - kill
 *
 * Pacemaker's timeout is a SIGKILL for us and, after a failed stop, a fencing for the host and every VM on it. So the
 * guest's own time ends early enough for two harder ways, the second of which needs no libvirt.
 */
#define FORCE_MAX_MS 20000
#define KILL_MS 30000 /* SIGKILL follows SIGTERM after two thirds of it */
#define MOVER_MS 5000
#define LAST_LOOK_MS 500
#define ASK_EVERY_MS 5000
#define ASK_MAX_MS 8000
#define AGENTS_MAX 6         /* of libvirtd's 20 workers */
#define AGENT_HOLDS_MS 62000 /* libvirt gives an agent up after 60 s */

typedef struct {
    const RaEnv *env;
    char *uuid; /* NULL when the definition is not here */
    gint64 force_us;
    gint64 kill_us;
    gint64 end_us;
    MigHost *host; /* NULL: to be connected anew */
    int agent_slot; /* held while a guest agent may keep a worker of libvirtd's; -1: none */
    gint64 agent_until_us;
    gboolean asks_only;
} Stop;

/* Before QEMU is ended by force. */
static void drop_unsent(const Stop *stop)
{
    RaQemu qemu = ra_env_qemu(stop->env, stop->uuid);

    if (!ra_qemu_drop_unsent(&qemu))
        g_printerr("%s: cannot set QEMU's network connections to be reset when it exits\n", stop->env->vm);
}

/* The last word: there is no domain, so no thread of its process may be left either. */
static RaExit confirm_gone(const Stop *stop)
{
    RaQemu qemu = ra_env_qemu(stop->env, stop->uuid);
    pid_t pid = 0;
    RaQemuState state = ra_qemu_find(&qemu, &pid);

    if (state == RA_QEMU_ALIVE && !ra_hang_is_due(stop->env)) {
        drop_unsent(stop);
        ra_proc_kill(qemu.proc_dir, qemu.vm, qemu.uuid, MIN(stop->end_us, g_get_monotonic_time() + KILL_MS * 1000));
    }
    while (ra_qemu_find(&qemu, &pid) != RA_QEMU_GONE && !ra_hang_is_due(stop->env) &&
           g_get_monotonic_time() < stop->end_us - LAST_LOOK_MS * 1000)
        g_usleep(RA_STEP_MS * 1000);
    if (ra_hang_is_due(stop->env))
        return ra_hang_stop(stop->env, stop->uuid);
    if (ra_qemu_await(&qemu, stop->end_us, &pid) == RA_QEMU_GONE)
        return ra_hang_outlast(stop->env, stop->end_us);
    ra_exit_reason("QEMU process %d cannot be killed and may still write to the VM's disks; check the storage", (int)pid);
    return RA_ERR_GENERIC;
}

/* Without libvirt there is no graceful way; leaving the VM here would cost the whole host. */
static RaExit stop_blind(const Stop *stop, const char *why)
{
    RaQemu qemu = ra_env_qemu(stop->env, stop->uuid);
    pid_t pid = 0;

    if (ra_qemu_find(&qemu, &pid) != RA_QEMU_UNKNOWN)
        return confirm_gone(stop);
    ra_exit_reason("%s, and the state of the QEMU process is unknown", why);
    return RA_ERR_GENERIC;
}

/* A guest that cannot run cannot shut down. */
static gboolean can_shut_down(const MigLook *look)
{
    return look->state == VIR_DOMAIN_RUNNING || look->state == VIR_DOMAIN_BLOCKED ||
           look->state == VIR_DOMAIN_SHUTDOWN || look->state == VIR_DOMAIN_PMSUSPENDED;
}

static gboolean is_gone(const Stop *stop, const MigLook *look)
{
    return ra_state_judge(look, NULL) == RA_STATE_NOT_RUNNING || !ra_state_is_ours(look, stop->uuid);
}

/* ---- looks: a libvirt that is slow, or restarted, is asked again; it is given up when the guest's time is over ---- */

static gboolean look(Stop *stop, gboolean with_job, gint64 until_us, MigLook *ret_look, GError **error)
{
    for (;;) {
        g_autoptr(GError) failure = NULL;
        gint timeout_ms = MIN(ra_env_left_ms(until_us), MIG_HOST_CALL_MS);

        if (stop->host == NULL)
            stop->host = ra_local_open(stop->env, until_us, &failure);
        if (stop->host && (with_job ? mig_host_look : mig_host_glance)(
                              stop->host, stop->env->vm, ret_look, timeout_ms, &failure))
            return TRUE;
        if (g_get_monotonic_time() + RA_STEP_MS * 1000 >= until_us || ra_hang_is_due(stop->env)) {
            g_propagate_error(error, g_steal_pointer(&failure));
            return FALSE;
        }
        g_clear_pointer(&stop->host, mig_host_close);
        with_job = FALSE; /* the domain's job may be what it waited for */
        g_usleep(RA_STEP_MS * 1000);
    }
}

/* ---- the guest is asked ---- */

/*
 * A guest agent's answer may keep one of libvirtd's workers (20 by default) for a minute: until the guest is off, or
 * the agent is given up. So only a few are asked at once on a host, each once in that time; the others get the power
 * button. Returns: FALSE when the power button is to be pressed.
 */
static gboolean may_ask_agent(Stop *stop)
{
    g_autofree char *dir = ra_env_path(stop->env, ST_SHUTDOWN);

    if (g_get_monotonic_time() < stop->agent_until_us)
        return FALSE;
    for (guint i = 0; stop->agent_slot < 0 && i < AGENTS_MAX; i++) {
        g_autofree char *name = g_strdup_printf("agent-%u", i);

        stop->agent_slot = ra_gate_enter(dir, name, 0, NULL);
    }
    return stop->agent_slot >= 0;
}

static void leave_slot(Stop *stop)
{
    if (stop->agent_slot >= 0)
        close(stop->agent_slot);
    stop->agent_slot = -1;
}

/* Over a connection of its own, since a guest's agent that hangs takes the call with it. */
static void ask_guest(Stop *stop, gboolean acpi_only)
{
    gint timeout_ms = MIN(ra_env_left_ms(stop->force_us), ASK_MAX_MS);
    g_autoptr(GError) error = NULL;
    g_autoptr(MigHost) host = mig_host_open(stop->env->libvirt_uri, timeout_ms, NULL);
    gboolean by_agent = host && !acpi_only && may_ask_agent(stop);

    if (host)
        mig_host_shutdown(host, stop->env->vm, !by_agent, timeout_ms, &error);
    if (by_agent && g_error_matches(error, MIG_ERROR, MIG_ERROR_TIMEOUT))
        stop->agent_until_us = g_get_monotonic_time() + AGENT_HOLDS_MS * (gint64)1000;
    else if (g_get_monotonic_time() >= stop->agent_until_us)
        leave_slot(stop);
}

/* The guest was asked before, by hactld: its time is not counted anew. Without a mark it stays on, if it is hactld that
 * asks. */
static gboolean has_time(Stop *stop)
{
    gint64 until_us = ra_off_until_us(stop->env);

    if (until_us || stop->asks_only)
        return g_get_monotonic_time() < MIN(until_us, stop->force_us);
    return g_get_monotonic_time() < stop->force_us;
}

/* Each round asks again: a guest may be booting, its agent hung, its first key press lost. Alternates agent and ACPI.
 */
static gboolean shut_down(Stop *stop, MigLook *now, GError **error)
{
    gint64 next_ask_us = 0;
    gboolean acpi_only = FALSE;

    while (!is_gone(stop, now) && can_shut_down(now) && has_time(stop) && !ra_hang_is_due(stop->env)) {
        if (g_get_monotonic_time() >= next_ask_us) {
            ask_guest(stop, acpi_only);
            acpi_only = !acpi_only;
            next_ask_us = g_get_monotonic_time() + ASK_EVERY_MS * 1000;
        }
        g_usleep(RA_STEP_MS * 1000);
        if (!look(stop, FALSE, stop->force_us, now, error))
            return FALSE;
    }
    return TRUE;
}

static gboolean destroy(Stop *stop, MigLook *now, GError **error)
{
    if (!is_gone(stop, now))
        drop_unsent(stop);
    while (!is_gone(stop, now) && g_get_monotonic_time() < stop->kill_us && !ra_hang_is_due(stop->env)) {
        g_autoptr(GError) refused = NULL;
        HaHangMark hang;

        /* While the storage hangs, libvirt's attempts would outlast the VM's delay. */
        if (ra_hang_read(stop->env, &hang) ||
            !mig_host_destroy(stop->host, stop->env->vm, ra_env_left_ms(stop->kill_us), &refused))
            g_usleep(RA_STEP_MS * 1000); /* its process may be ending by itself */
        if (!look(stop, FALSE, stop->kill_us, now, error))
            return FALSE;
    }
    return TRUE;
}

/* ---- migrations ---- */

/* A VM on its way out is caught first: destroyed in between, it might be running on the target already. */
static gboolean abort_migration(Stop *stop, MigLook *now, GError **error)
{
    while (now->present && now->job == MIG_JOB_OUTGOING && ra_state_judge(now, NULL) != RA_STATE_SPLIT &&
           g_get_monotonic_time() < stop->force_us && !ra_hang_is_due(stop->env)) {
        mig_host_abort_job(stop->host, stop->env->vm, MIG_HOST_CALL_MS, NULL);
        g_usleep(RA_STEP_MS * 1000);
        if (!look(stop, TRUE, stop->force_us, now, error))
            return FALSE;
    }
    return TRUE;
}

/* A post-copy migration, an admin's own, can't be ended, only waited for. A stop that fails has the host fenced, and
 * that ends both halves. */
static gboolean outlast_split(Stop *stop, MigLook *now, GError **error)
{
    while (ra_state_judge(now, NULL) == RA_STATE_SPLIT && ra_env_wait(stop->kill_us)) {
        if (!look(stop, FALSE, stop->kill_us, now, error))
            return FALSE;
    }
    return TRUE;
}

/* ---- the stop ---- */

static RaExit stop_present(Stop *stop, MigLook *now)
{
    g_autoptr(GError) error = NULL;
    const char *note = NULL;

    if (!abort_migration(stop, now, &error) || !outlast_split(stop, now, &error))
        return stop_blind(stop, error->message);
    if (is_gone(stop, now))
        return confirm_gone(stop);
    if (ra_state_judge(now, &note) == RA_STATE_SPLIT) {
        ra_exit_reason("%s", note);
        return RA_ERR_GENERIC;
    }
    if (now->state == VIR_DOMAIN_RUNNING && now->job == MIG_JOB_NONE)
        ra_carry_stops(stop->env);
    ra_checkpoints_settle(stop->env);
    if (!shut_down(stop, now, &error) || !destroy(stop, now, &error))
        return stop_blind(stop, error->message);
    return confirm_gone(stop);
}

static RaExit stop_known(Stop *stop)
{
    g_autoptr(GError) error = NULL;
    MigLook now = {0};

    if (!look(stop, TRUE, stop->force_us, &now, &error))
        return stop_blind(stop, error->message);
    if (now.present && !ra_state_is_ours(&now, stop->uuid)) {
        ra_exit_reason("domain %s on this host is a different VM (UUID %s) and was not stopped", stop->env->vm, now.uuid);
        return RA_OK;
    }
    return is_gone(stop, &now) ? confirm_gone(stop) : stop_present(stop, &now);
}

RaExit ra_stop(const RaEnv *env)
{
    gint64 now_us = g_get_monotonic_time();
    gint64 force_us = MIN(FORCE_MAX_MS * 1000, (env->end_us - now_us) / 2);
    g_autofree char *uuid = ra_local_uuid(env);
    Stop stop = {
        .env = env,
        .agent_slot = -1,
        .uuid = uuid,
        .force_us = env->end_us - force_us,
        .kill_us = env->end_us - force_us / 2,
        .end_us = env->end_us - force_us / 10,
    };
    RaQemu qemu = ra_env_qemu(env, uuid);

    if (ra_anchor_spares(env)) {
        ra_exit_reason("hactl is migrating the VM to this host, so the incoming domain was not stopped");
        return RA_OK;
    }
    ra_qemu_remember(&qemu);
    if (!ra_hang_is_due(env)) /* if it goes on, stop_present deals with its migration */
        ra_mover_await(env, NULL, MIN(now_us + MOVER_MS * 1000, stop.force_us), NULL);
    /* A copy that may be the older one: its guest's own shutdown would write over what the other has written. */
    if (ra_settle_is_marked(env) && !ra_settle_now(env, now_us + (env->end_us - now_us) / 4)) {
        g_autofree char *held = ra_settle_held(env);
        if (held)
            ra_settle_end(env);
    }
    RaExit code = ra_hang_is_due(env) ? ra_hang_stop(env, uuid) : stop_known(&stop);

    g_clear_pointer(&stop.host, mig_host_close);
    leave_slot(&stop);
    if (code != RA_OK)
        return code;
    ra_off_end(env);
    ra_mover_stopped(env);
    ra_firmware_settle(env, stop.end_us);
    return RA_OK;
}

gboolean ra_stop_is_done(const RaEnv *env)
{
    return !ra_settle_is_marked(env) && ra_off_until_us(env) == 0 && ra_firmware_is_settled(env);
}

RaExit ra_shutdown(const RaEnv *env)
{
    g_autofree char *uuid = ra_local_uuid(env);
    g_autofree char *path = ra_env_file(env, ST_ASKING), *dir = g_path_get_dirname(path), *id = g_path_get_basename(path);
    g_autoptr(GError) error = NULL;
    MigLook now = {0};
    Stop stop = {.env = env, .uuid = uuid, .force_us = env->end_us, .agent_slot = -1, .asks_only = TRUE};
    int gate = ra_gate_enter(dir, id, 0, NULL);

    if (gate < 0)
        return RA_OK; /* another one does */
    RaQemu qemu = ra_env_qemu(env, uuid);
    ra_qemu_remember(&qemu);
    gboolean ok = look(&stop, TRUE, stop.force_us, &now, &error) &&
                  (now.job == MIG_JOB_OUTGOING || !ra_state_is_ours(&now, uuid) || shut_down(&stop, &now, &error));
    if (!ok)
        ra_exit_reason("%s", error->message);
    g_clear_pointer(&stop.host, mig_host_close);
    leave_slot(&stop);
    close(gate);
    return ok ? RA_OK : RA_ERR_GENERIC;
}
