/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/vm/ra_adopt.h"

#include "agent/base/io_xml.h"
#include "resource-agents/common/ra_checkpoints.h"
#include "resource-agents/common/ra_cib.h"
#include "resource-agents/common/ra_hook.h"
#include "resource-agents/common/ra_local.h"
#include "resource-agents/common/ra_off.h"
#include "resource-agents/common/ra_peers.h"
#include "resource-agents/common/ra_proc.h"
#include "resource-agents/common/ra_state.h"
#include "resource-agents/migrate/ra_carry.h"
#include "resource-agents/start/ra_guard.h"
#include "resource-agents/vm/ra_actions.h"

#include <libvirt/libvirt.h>

#define ANSWER_MAX_MS 5000
#define SILENCE_US ((gint64)10 * G_USEC_PER_SEC) /* for libvirt; Pacemaker recovers nothing meanwhile */
#define FINISH_US ((gint64)3 * G_USEC_PER_SEC)   /* for a migration that has received everything */
#define NEWS_US ((gint64)2 * G_USEC_PER_SEC)     /* for the leader to hear that a guest has ended */
#define WRITE_US ((gint64)8 * G_USEC_PER_SEC)    /* for it to write that the VM stays off */

typedef enum { ARRIVAL_DONE, ARRIVAL_NOT_YET, ARRIVAL_WRONG } Arrival;

static Arrival judge_arrival(const MigLook *look, const char *uuid)
{
    if (look->present && uuid && g_ascii_strcasecmp(uuid, look->uuid) != 0)
        return ARRIVAL_WRONG;
    switch (ra_state_judge(look, NULL)) {
    case RA_STATE_RUNNING:
    case RA_STATE_IO_ERROR: /* it is here; what becomes of it is the monitor's business */
    case RA_STATE_SPLIT:
        return ARRIVAL_DONE;
    case RA_STATE_ARRIVING:
    case RA_STATE_NOT_RUNNING:
    case RA_STATE_PANICKED:
    case RA_STATE_FAILED:
        return ARRIVAL_NOT_YET;
    }
    g_assert_not_reached();
}

/* A failed migrate_from makes Pacemaker restart a guest that runs, so libvirt gets all the time there is. */
static gboolean look_until(const RaEnv *env, MigHost **host, gint64 until_us, MigLook *ret_look, GError **error)
{
    const MigPatience patience = {.until_us = until_us};

    for (;;) {
        g_autoptr(GError) why = NULL;

        if (*host == NULL)
            *host = mig_host_open(env->libvirt_uri, ra_env_left_ms(until_us), &why);
        if (*host) {
            mig_host_set_patience(*host, &patience);
            if (mig_host_look(*host, env->vm, ret_look, MIN(ra_env_left_ms(env->end_us), MIG_HOST_CALL_MS), &why))
                return TRUE;
        }
        g_clear_pointer(host, mig_host_close);
        if (!ra_env_wait(until_us - RA_STEP_MS * (gint64)1000)) {
            g_propagate_error(error, g_steal_pointer(&why));
            return FALSE;
        }
    }
}

static gboolean has_ended(const RaEnv *env, const char *uuid)
{
    RaQemu qemu = ra_env_qemu(env, uuid);
    pid_t pid = 0;

    return ra_qemu_find(&qemu, &pid) == RA_QEMU_GONE;
}

/* migrate_to has seen the guest run here, so a VM without a QEMU process has ended since, and will not come. */
static RaExit await_arrival(const RaEnv *env, const char *uuid, gint64 until_us)
{
    g_autoptr(MigHost) host = NULL;
    gint64 gone_until_us = 0;

    for (;;) {
        g_autoptr(GError) error = NULL;
        MigLook look = {0};

        if (!look_until(env, &host, until_us, &look, &error)) {
            ra_exit_reason("%s", error->message);
            return RA_ERR_GENERIC;
        }
        switch (judge_arrival(&look, uuid)) {
        case ARRIVAL_DONE:
            if (look.state == VIR_DOMAIN_RUNNING && ra_state_judge(&look, NULL) == RA_STATE_RUNNING)
                ra_checkpoints_restore(env, host);
            return RA_OK;
        case ARRIVAL_WRONG:
            ra_exit_reason("domain %s on this host is a different VM (UUID %s)", env->vm, look.uuid);
            return RA_ERR_GENERIC;
        case ARRIVAL_NOT_YET:
            break;
        }
        gboolean ended = ra_state_judge(&look, NULL) == RA_STATE_NOT_RUNNING && has_ended(env, uuid);
        if (ended && ra_off_until_us(env)) /* as for the monitor: hactl will tell Pacemaker to stop the VM */
            return RA_OK;
        if (!ended || !gone_until_us)
            gone_until_us = ended ? MIN(until_us, g_get_monotonic_time() + NEWS_US) : 0;
        if (!ra_env_wait(ended ? gone_until_us : until_us)) {
            ra_exit_reason("the VM is not running on this host after its migration from %s",
                env->migrate_source ? env->migrate_source : "the source host");
            return RA_ERR_GENERIC;
        }
    }
}

/* The guest runs already, and Pacemaker must not take it for failed: hooks have half of what is left at most, and no
 * say. */
static void tell_arrival(const RaEnv *env, const char *uuid, const char *from, gint64 until_us)
{
    const RaHook hook = {
        .dir = env->hooks_dir,
        .vm = env->vm,
        .uuid = uuid,
        .from = from ? from : "",
        .to = env->node ? env->node : "",
        .side = "target",
        .each_ms = (gint)env->hook_ms,
        .until_us = g_get_monotonic_time() + (until_us - g_get_monotonic_time()) / 2,
    };

    g_free(ra_hook_after(&hook, G_MAXUINT, "moved", NULL));
}

RaExit ra_migrate_from(const RaEnv *env)
{
    gint64 total_ms = ra_env_left_ms(env->end_us);
    gint64 until_us = env->end_us - MIN(ANSWER_MAX_MS, total_ms / 4) * 1000;
    g_autofree char *uuid = ra_local_uuid(env);
    RaExit code = await_arrival(env, uuid, until_us);

    if (code == RA_OK)
        tell_arrival(env, uuid, env->migrate_source, until_us);
    return code;
}

/* ---- after a mover ---- */

/* Returns: (transfer full) the source of a mark toward this host; NULL if there is none. */
static char *marked_source(const RaEnv *env)
{
    g_autofree char *text = ra_cib_meta(env->resource, HA_MARK_META, ra_env_patience_ms(env), NULL);
    g_auto(HaMark) mark = ha_mark_parse(text);

    return g_strcmp0(mark.to, env->node) == 0 ? g_strdup(mark.from) : NULL;
}

static gboolean is_incomplete(const MigLook *look)
{
    RaState state = ra_state_judge(look, NULL);

    return state == RA_STATE_ARRIVING || state == RA_STATE_SPLIT;
}

/* Returns: whether the rest of the VM will never come. @look is brought up to date. */
static gboolean is_abandoned(const RaEnv *env, const char *uuid, MigHost **host, MigLook *look)
{
    g_autofree char *source = marked_source(env);
    gint64 until_us = g_get_monotonic_time() + (gint64)ra_env_patience_ms(env) * 1000, gone_us = 0;

    while (source && is_incomplete(look)) {
        if (gone_us && g_get_monotonic_time() - gone_us >= FINISH_US)
            return TRUE;
        if (!gone_us && ra_guard_ask_one(env, uuid, source, until_us) == RA_GUARD_ABSENT)
            gone_us = g_get_monotonic_time();
        if (!ra_env_wait(until_us) || !look_until(env, host, until_us, look, NULL))
            break;
    }
    return FALSE;
}

static void discard(const RaEnv *env, const RaQemu *qemu, MigHost *host)
{
    g_autoptr(GError) error = NULL;

    g_printerr("%s: destroying the incomplete domain of a migration whose source was lost\n", env->vm);
    if (!ra_qemu_drop_unsent(qemu))
        g_printerr("%s: cannot set QEMU's network connections to be reset when it exits\n", env->vm);
    ra_proc_kill(qemu->proc_dir, qemu->vm, qemu->uuid, g_get_monotonic_time() + FINISH_US);
    if (!mig_host_destroy(host, env->vm, ra_env_patience_ms(env), &error))
        g_printerr("%s: %s\n", env->vm, error->message);
}

static gboolean is_stopped(const RaEnv *env)
{
    g_autoptr(xmlDoc) cib = ra_cib_read_primitive(env->resource, ra_env_patience_ms(env));
    const char *role = ra_cib_meta_in(cib, env->resource, "target-role");

    return role && g_ascii_strcasecmp(role, "Stopped") == 0;
}

gboolean ra_adopt_stays_off(const RaEnv *env, xmlDoc *cib)
{
    g_auto(HaMark) mark = ra_cib_mark(cib, env->resource);
    gint64 begin_us = g_get_monotonic_time();

    if (!mark.id || g_strcmp0(mark.to, env->node) != 0)
        return FALSE;
    g_autoptr(GPtrArray) lost = ra_peers_read_lost(env);
    gint64 news_us = ra_peers_find(lost, mark.from) ? 0 : NEWS_US; /* a recovery does not wait */
    while (!is_stopped(env))
        if (!ra_env_wait(begin_us + (ra_off_until_us(env) ? WRITE_US : news_us)))
            return FALSE;
    g_printerr("%s: the VM has ended during its migration and is to stay off, so it was not started\n", env->vm);
    return TRUE;
}

/* A failed start is followed by a stop, which would end the guest. */
gboolean ra_adopt(const RaEnv *env)
{
    g_autofree char *uuid = ra_local_uuid(env);
    g_autoptr(MigHost) host = NULL;
    g_autoptr(GError) error = NULL;
    RaQemu qemu = ra_env_qemu(env, uuid);
    MigLook look = {0};
    pid_t pid = 0;

    if (ra_qemu_find(&qemu, &pid) != RA_QEMU_ALIVE)
        return FALSE;
    if (!look_until(env, &host, env->begin_us + MIN(SILENCE_US, (env->end_us - env->begin_us) / 2), &look, &error)) {
        if (ra_qemu_find(&qemu, &pid) != RA_QEMU_ALIVE)
            return FALSE;
        ra_exit_reason("%s; QEMU process %d is running", error->message, (int)pid);
        return TRUE;
    }
    if (!ra_state_is_ours(&look, uuid))
        return FALSE;
    if (is_incomplete(&look) && is_abandoned(env, uuid, &host, &look)) {
        discard(env, &qemu, host);
        return FALSE;
    }
    if (!host || judge_arrival(&look, uuid) != ARRIVAL_DONE)
        return FALSE;
    if (ra_state_judge(&look, NULL) == RA_STATE_RUNNING)
        ra_carry_runs(env);
    if (look.state == VIR_DOMAIN_RUNNING && !is_incomplete(&look))
        ra_checkpoints_restore(env, host);
    g_autofree char *source = ra_hook_any(env->hooks_dir) ? marked_source(env) : NULL;
    if (source)
        tell_arrival(env, uuid, source, env->end_us - ANSWER_MAX_MS * (gint64)1000);
    return TRUE;
}
