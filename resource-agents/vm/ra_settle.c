/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/vm/ra_settle.h"

#include "agent/migrate/mig_mend.h"
#include "agent/migrate/mig_qemu.h"
#include "agent/migrate/mig_run.h"
#include "agent/migrate/mig_sentry.h"
#include "agent/migrate/mig_settle.h"
#include "agent/migrate/mig_side.h"
#include "resource-agents/common/ra_cib.h"
#include "resource-agents/common/ra_gate.h"
#include "resource-agents/common/ra_local.h"
#include "resource-agents/common/ra_owner.h"
#include "resource-agents/common/ra_peers.h"
#include "resource-agents/migrate/ra_carry.h"
#include "resource-agents/start/ra_guard.h"
#include "resource-agents/vm/ra_actions.h"
#include "resource-agents/vm/ra_settle_rule.h"

#include <glib/gstdio.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#define LOST " lost" /* after the node's name */
#define ASK_MS 6000
#define CIB_MS 5000
#define GLANCE_MS 3000
#define SETTLE_MS 40000 /* hactld calls again, and may know more then */
#define ATTEND_STEP_MS 250

/* ---- the mark ---- */

static void write_mark(const RaEnv *env, const char *node, gboolean lost)
{
    g_autofree char *path = ra_env_file(env, ST_MOVES), *dir = g_path_get_dirname(path);
    g_autofree char *text = g_strconcat(node, lost ? LOST : "", "\n", NULL);
    g_autoptr(GError) error = NULL;

    g_mkdir_with_parents(dir, 0700);
    if (!g_file_set_contents(path, text, -1, &error))
        g_printerr(
            "%s: %s; if the migration is interrupted, its target host will be unknown\n", env->vm, error->message);
}

static RaSettleTarget read_mark(const RaEnv *env)
{
    g_autofree char *path = ra_env_file(env, ST_MOVES), *text = NULL;
    RaSettleTarget target = {0};

    if (!g_file_get_contents(path, &text, NULL, NULL) || *g_strstrip(text) == '\0')
        return target;
    target.lost = g_str_has_suffix(text, LOST);
    target.node = g_strndup(text, strcspn(text, " "));
    return target;
}

void ra_settle_done(const RaEnv *env)
{
    g_autofree char *path = ra_env_file(env, ST_MOVES);

    g_unlink(path);
}

static int enter(const RaEnv *env, gint64 until_us)
{
    g_autofree char *path = ra_env_file(env, ST_SETTLE), *dir = g_path_get_dirname(path),
                    *id = g_path_get_basename(path);

    return ra_gate_enter(dir, id, until_us, NULL);
}

int ra_settle_leave(const RaEnv *env, const char *node, gint64 until_us)
{
    int gate = enter(env, until_us);

    write_mark(env, node, FALSE);
    return gate;
}

char *ra_settle_held(const RaEnv *env)
{
    RaSettleTarget target = read_mark(env);
    MigQemu qemu = {.fd = -1};
    gboolean held = target.node && mig_qemu_open(&qemu, NULL, env->vm, NULL) && mig_qemu_is_stopped(&qemu);

    mig_qemu_clear(&qemu);
    if (!held)
        g_clear_pointer(&target.node, g_free);
    return target.node;
}

char *ra_settle_reason(const char *node)
{
    return g_strdup_printf("VM kept paused: it may be running on %s (libvirt not responding); run 'systemctl restart "
                           "libvirtd' there (or virtqemud)",
        node);
}

/* ---- the others ---- */

typedef struct {
    const RaEnv *env;
    const char *uuid;
    RaSettleTarget target;
    gint64 until_us;
} Others;

gboolean ra_settle_is_fenced(const char *node)
{
    xmlDoc *cib = ra_cib_read_fenced(CIB_MS);
    gboolean fenced = cib && ra_cib_is_fenced(cib, node);

    if (cib)
        xmlFreeDoc(cib);
    return fenced;
}

/* No member knows of it: the host itself has the say. */
static MigSide ask_abroad(const Others *others)
{
    g_autoptr(MigHost) host = mig_host_open(others->target.node, GLANCE_MS, NULL);
    MigLook look = {0};

    return host && mig_host_look(host, others->env->vm, &look, GLANCE_MS, NULL) ? mig_side_of(&look, others->uuid)
                                                                                : MIG_SIDE_UNKNOWN;
}

static MigSide ask_others(gpointer data)
{
    Others *others = data;

    if (others->env->seen_on)
        return MIG_SIDE_RUNNING;
    if (others->target.node && strstr(others->target.node, "://"))
        return ask_abroad(others);
    g_autoptr(GPtrArray) peers = ra_peers_read(others->env, NULL);
    if (peers == NULL)
        return MIG_SIDE_UNKNOWN;
    ra_guard_ask(others->env, others->uuid, peers, MIN(others->until_us, g_get_monotonic_time() + ASK_MS * 1000));
    const RaGuardPeer *peer = ra_settle_target(peers, &others->target);
    gboolean lost = peer && !peer->member;
    if (lost && !others->target.lost) {
        others->target.lost = TRUE;
        write_mark(others->env, others->target.node, TRUE);
    }
    return ra_settle_others(peers, &others->target, lost && ra_settle_is_fenced(others->target.node));
}

/* ---- settle ---- */

typedef enum {
    DOUBT_NONE,
    DOUBT_LATER, /* nobody can say */
    DOUBT_LEAVES,
    DOUBT_OPEN, /* one half of a post-copy migration is here */
    DOUBT_NOW
} Doubt;

static Doubt doubt_of(MigSide side)
{
    switch (side) {
    case MIG_SIDE_RETURNED:
    case MIG_SIDE_LEFT:
        return DOUBT_NOW;
    case MIG_SIDE_LEAVING:
        return DOUBT_LEAVES;
    case MIG_SIDE_UNKNOWN:
    case MIG_SIDE_ARRIVING:
        return DOUBT_LATER;
    case MIG_SIDE_SPLIT:
        return DOUBT_OPEN;
    case MIG_SIDE_ABSENT:
    case MIG_SIDE_RUNNING:
    case MIG_SIDE_HELD:
    case MIG_SIDE_STRANGER:
    case MIG_SIDE_LOST:
        return DOUBT_NONE;
    }
    g_assert_not_reached();
}

/* libvirt can't look into a process that is stopped; nobody but a settlement, or the sentry before it, stops one. */
static Doubt look_here(const RaEnv *env, const char *uuid)
{
    g_autofree char *held = ra_settle_held(env);
    MigLook look = {0};

    if (held)
        return DOUBT_NOW;
    g_autoptr(MigHost) host = mig_host_open(env->libvirt_uri, GLANCE_MS, NULL);
    if (host == NULL || !mig_host_look(host, env->vm, &look, GLANCE_MS, NULL))
        return DOUBT_LATER;
    return doubt_of(mig_side_of_source(&look, uuid));
}

static gboolean is_clear(MigOutcome outcome)
{
    switch (outcome) {
    case MIG_OUTCOME_ON_TARGET:
    case MIG_OUTCOME_ON_SOURCE:
    case MIG_OUTCOME_NOWHERE:
        return TRUE;
    case MIG_OUTCOME_BOTH:
    case MIG_OUTCOME_SPLIT:
    case MIG_OUTCOME_UNCLEAR:
        return FALSE;
    }
    g_assert_not_reached();
}

static gboolean settle(const RaEnv *env, const char *uuid, gint64 until_us)
{
    Others others = {env, uuid, read_mark(env), until_us};
    gboolean switched = FALSE;
    MigSettle both = {
        .vm = env->vm,
        .uuid = uuid,
        .local_uri = env->libvirt_uri,
        .ask_others = ask_others,
        .data = &others,
        .gentle = others.target.node == NULL,
        .end_us = until_us,
        .switched = &switched,
    };
    MigOutcome outcome = mig_settle(&both);

    if (!is_clear(outcome))
        ra_exit_reason("%s", mig_outcome_text(outcome));
    else
        g_printerr("%s: migration outcome resolved: %s\n", env->vm, mig_outcome_text(outcome));
    if (outcome == MIG_OUTCOME_ON_TARGET)
        ra_owner_mend_after_end(env);
    g_free(ra_carry_end(env, outcome, switched));
    g_free(others.target.node);
    return is_clear(outcome);
}

/* The half that the guest left; its agent has ended before it could see to it. */
static gboolean mend(const RaEnv *env, const char *uuid, gint64 until_us)
{
    RaSettleTarget target = read_mark(env);
    g_autofree char *node = target.node, *uri = node ? ra_env_target_uri(env, node) : NULL;
    g_autofree char *stream_uri = uri ? mig_run_stream_uri(uri) : NULL;
    MigWish wish;

    if (uri == NULL)
        return FALSE;
    mig_wish_init(&wish);
    wish.postcopy = TRUE;
    wish.encrypt = env->encrypt;
    wish.stream_uri = stream_uri;
    Others others = {env, uuid, {target.node, target.lost}, until_us};
    MigMend open = {env->vm, uuid, env->libvirt_uri, uri, &wish, until_us, ask_others, &others};
    return mig_mend(&open);
}

gboolean ra_settle_now(const RaEnv *env, gint64 until_us)
{
    g_autofree char *uuid = ra_local_uuid(env);
    int gate = enter(env, 0);
    gboolean clear = FALSE;

    if (gate < 0)
        return FALSE; /* it migrates, or another one settles it */
    switch (look_here(env, uuid)) {
    case DOUBT_NONE:
        clear = TRUE;
        break;
    case DOUBT_LATER:
    case DOUBT_LEAVES:
        break;
    case DOUBT_OPEN:
        clear = mend(env, uuid, until_us);
        break;
    case DOUBT_NOW:
        clear = settle(env, uuid, until_us);
        break;
    }
    if (clear)
        ra_settle_done(env);
    close(gate);
    return clear;
}

gboolean ra_settle_is_marked(const RaEnv *env)
{
    g_autofree char *path = ra_env_file(env, ST_MOVES);

    return g_file_test(path, G_FILE_TEST_EXISTS);
}

void ra_settle_ended(const RaEnv *env, MigOutcome outcome, gboolean switched)
{
    if (switched || (outcome != MIG_OUTCOME_NOWHERE && outcome != MIG_OUTCOME_ON_SOURCE))
        return;
    g_autofree char *path = ra_env_file(env, ST_ENDED), *dir = g_path_get_dirname(path);
    g_autofree char *text = g_strdup_printf("%" G_GINT64_FORMAT "\n", g_get_real_time() / G_USEC_PER_SEC);
    g_autoptr(GError) error = NULL;

    g_mkdir_with_parents(dir, 0700); /* if that fails, the write says why */
    if (!st_file_write(path, text, &error))
        g_printerr("%s: %s\n", env->vm, error->message);
}

void ra_settle_end(const RaEnv *env)
{
    MigQemu qemu = {.fd = -1};

    if (mig_qemu_open(&qemu, NULL, env->vm, NULL) && mig_qemu_send(&qemu, SIGKILL))
        mig_qemu_await_end(&qemu, ra_env_left_ms(env->end_us) / 4);
    mig_qemu_clear(&qemu);
    ra_owner_mend_after_end(env);
    ra_settle_done(env);
}

/* ---- an admin's own migration ---- */

static void await_end(const RaEnv *env, const char *uuid, const MigSentry *sentry)
{
    while (g_get_monotonic_time() < env->end_us && !g_atomic_int_get(mig_sentry_held(sentry)) &&
           look_here(env, uuid) == DOUBT_LEAVES)
        g_usleep(ATTEND_STEP_MS * 1000);
}

/* An agent that was killed may have left a downtime limit so low that the migration would never end. */
static void let_it_end(const RaEnv *env)
{
    g_autoptr(MigHost) host = mig_host_open(env->libvirt_uri, GLANCE_MS, NULL);

    if (host)
        mig_host_permit_downtime(host, env->vm, MIG_DOWNTIME_START_MS, GLANCE_MS, NULL);
}

/* It is left to itself, with somebody beside it who holds the VM in time. */
static void attend(const RaEnv *env)
{
    g_autofree char *uuid = ra_local_uuid(env);
    RaSettleTarget target = read_mark(env);
    g_autofree char *node = target.node, *uri = node ? ra_env_target_uri(env, node) : NULL;
    MigSentryPost post = {.vm = env->vm, .uuid = uuid, .local_uri = env->libvirt_uri, .target_uri = uri};
    int gate = node && !target.lost ? enter(env, 0) : -1;

    if (gate < 0)
        return;
    mig_sentry_prepare();
    if (look_here(env, uuid) == DOUBT_LEAVES) {
        g_autoptr(MigSentry) sentry = mig_sentry_new(&post);
        let_it_end(env);
        await_end(env, uuid, sentry);
    }
    close(gate);
}

RaExit ra_settle(const RaEnv *env)
{
    attend(env);
    return ra_settle_now(env, g_get_monotonic_time() + SETTLE_MS * 1000) ? RA_OK : RA_ERR_GENERIC;
}
