/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/start/ra_guard.h"

#include "agent/base/io_run.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/migrate/mig_host.h"
#include "agent/migrate/mig_side.h"
#include "resource-agents/common/ra_cib.h"
#include "resource-agents/common/ra_guard_rule.h"
#include "resource-agents/common/ra_peers.h"
#include "resource-agents/common/ra_reach.h"
#include "resource-agents/common/ra_state.h"
#include "resource-agents/common/ra_witness.h"
#include "resource-agents/start/ra_share.h"

#define AGAIN_MS 500

/** One question to one host; belongs to its thread, then to the queue. */
typedef struct {
    GAsyncQueue *answers; /* NULL: nobody waits for it */
    guint index; /* in the peers */
    char *dir;   /* where answers are shared */
    char *node;
    char *uri;
    char *vm;
    char *uuid;
    GPtrArray *disks; /* char*: that the VM alone writes to */
    gint64 since_us; /* monotonic: no older answer will do */
    gint reach_ms;
    gint libvirt_ms;
    gboolean looked; /* at the VM itself: then answer says what was seen */
    RaGuardAnswer answer;
} Question;

static void question_free(Question *question)
{
    g_clear_pointer(&question->answers, g_async_queue_unref);
    g_free(question->dir);
    g_free(question->node);
    g_free(question->uri);
    g_free(question->vm);
    g_free(question->uuid);
    g_ptr_array_unref(question->disks);
    g_free(question);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC(Question, question_free)

/* ---- in a thread ---------------------------------------------------------------------------------------------- */

/* Most often the same machine, defined twice by hand from an XML without a uuid. */
static RaGuardAnswer ask_namesake(const Question *question, MigHost *host, gint64 end_us)
{
    g_autofree char *xml = mig_host_xml(host, question->vm, ra_env_left_ms(end_us), NULL);
    g_autoptr(GPtrArray) its = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *name = xml ? io_definition_disks_of(xml, its) : NULL;

    if (name == NULL)
        return RA_GUARD_SILENT;
    return ha_disk_common(its, question->disks, NULL) ? RA_GUARD_TWIN : RA_GUARD_ABSENT;
}

static RaGuardAnswer answer_of(const MigLook *look)
{
    switch (mig_side_of(look, NULL)) {
    case MIG_SIDE_ABSENT:
        return RA_GUARD_ABSENT;
    case MIG_SIDE_ARRIVING:
    case MIG_SIDE_LEFT:
        return RA_GUARD_ARRIVING;
    case MIG_SIDE_RUNNING:
    case MIG_SIDE_LEAVING:
    case MIG_SIDE_HELD:
    case MIG_SIDE_SPLIT:
    case MIG_SIDE_RETURNED:
        return RA_GUARD_HAS_IT;
    case MIG_SIDE_STRANGER: /* not without a uuid to compare */
    case MIG_SIDE_UNKNOWN:  /* not of a look that succeeded */
    case MIG_SIDE_LOST:
        break;
    }
    g_assert_not_reached();
}

static void look(Question *question, MigHost *host, gint64 end_us)
{
    MigLook look = {0};
    gboolean seen = mig_host_look(host, question->vm, &look, ra_env_left_ms(end_us), NULL);

    question->looked = TRUE;
    question->answer = seen ? answer_of(&look) : RA_GUARD_SILENT;
    if (question->answer != RA_GUARD_ABSENT && seen && !ra_state_is_ours(&look, question->uuid))
        question->answer = ask_namesake(question, host, end_us);
}

static RaShare *ask_libvirt(Question *question)
{
    gint64 end_us = g_get_monotonic_time() + (gint64)question->libvirt_ms * 1000;
    g_autoptr(MigHost) host = mig_host_open(question->uri, question->libvirt_ms, NULL);
    g_autoptr(GPtrArray) names = host ? mig_host_names(host, ra_env_left_ms(end_us), NULL) : NULL;

    if (names == NULL)
        return ra_share_new(RA_GUARD_SILENT);
    RaShare *share = ra_share_new(RA_GUARD_ABSENT);
    g_ptr_array_extend_and_steal(share->names, g_steal_pointer(&names));
    if (ra_share_has(share, question->vm))
        look(question, host, end_us);
    return share;
}

static RaShare *ask_host(gpointer data)
{
    Question *question = data;

    switch (ra_reach(question->uri, question->reach_ms)) {
    case RA_REACH_OPEN:
        return ask_libvirt(question);
    case RA_REACH_REFUSED:
        return ra_share_new(RA_GUARD_SILENT);
    case RA_REACH_NOBODY:
        return ra_share_new(RA_GUARD_UNREACHABLE);
    }
    g_assert_not_reached();
}

/* A name alone says neither whose domain it is nor what becomes of it: where another start's list has it, this one
 * looks for itself. */
static void answer(Question *question)
{
    g_autoptr(RaShare) share = ra_share_get(
        question->dir, question->node, question->since_us, question->reach_ms, RA_GUARD_SHARE_MS, ask_host, question);

    if (share->answer == RA_GUARD_ABSENT && ra_share_has(share, question->vm) && !question->looked) {
        g_autoptr(RaShare) own = ask_host(question);
        if (!question->looked)
            question->answer = own->answer;
    } else if (!question->looked) {
        question->answer = share->answer;
    }
}

static gpointer ask(gpointer data)
{
    Question *question = data;
    g_autoptr(GAsyncQueue) answers = g_async_queue_ref(question->answers); /* the question is not ours once pushed */

    answer(question);
    g_async_queue_push(answers, question);
    return NULL;
}

static gpointer ask_ahead(gpointer data)
{
    g_autoptr(Question) question = data;

    answer(question);
    return NULL;
}

/* ---- in the agent's ------------------------------------------------------------------------------------------- */

/* What every host is asked. */
typedef struct {
    const RaEnv *env;
    const char *uuid;
    GPtrArray *disks;
    gint libvirt_ms; /* for an answer */
} Wanted;

static void begin(const Wanted *wanted, gint64 since_us, GPtrArray *peers, guint index, GAsyncQueue *answers)
{
    const RaEnv *env = wanted->env;
    RaGuardPeer *peer = g_ptr_array_index(peers, index);
    Question *question = g_new0(Question, 1);

    question->answers = answers ? g_async_queue_ref(answers) : NULL;
    question->index = index;
    question->dir = ra_env_path(env, ST_GUARD);
    question->node = g_strdup(peer->node);
    question->uri = ra_env_target_uri(env, peer->node);
    question->vm = g_strdup(env->vm);
    question->uuid = g_strdup(wanted->uuid);
    question->disks = g_ptr_array_ref(wanted->disks);
    question->since_us = since_us;
    question->libvirt_ms = wanted->libvirt_ms;
    question->reach_ms = peer->member ? RA_GUARD_MEMBER_MS : RA_GUARD_LOST_MS;
    g_thread_unref(g_thread_new("guard", answers ? ask : ask_ahead, question));
}

/* Ask those that have not said no. A thread that hangs in a name lookup is left behind: the agent ends by _exit. */
static void ask_all(const Wanted *wanted, gint64 since_us, GPtrArray *peers, gint64 until_us)
{
    gint64 longest_ms = RA_GUARD_SHARE_MS + RA_GUARD_MEMBER_MS + wanted->libvirt_ms;
    gint64 end_us = MIN(g_get_monotonic_time() + longest_ms * 1000, until_us);
    g_autoptr(GAsyncQueue) answers = g_async_queue_new();
    guint asked = 0;

    for (guint i = 0; i < peers->len; i++) {
        RaGuardPeer *peer = g_ptr_array_index(peers, i);
        if (peer->answer == RA_GUARD_ABSENT)
            continue;
        peer->answer = RA_GUARD_SILENT; /* until it answers */
        begin(wanted, since_us, peers, i, answers);
        asked++;
    }
    for (guint i = 0; i < asked; i++) {
        g_autoptr(Question) question = g_async_queue_timeout_pop(answers, (guint64)ra_env_left_ms(end_us) * 1000);

        if (question == NULL)
            return;
        ((RaGuardPeer *)g_ptr_array_index(peers, question->index))->answer = question->answer;
    }
}

/* Where the history can't be read, it may hold anything. Returns: whether it was read. */
static gboolean read_record(const RaEnv *env, GPtrArray *peers)
{
    xmlDoc *cib = ra_cib_read_history(env->resource, ra_env_patience_ms(env));
    g_auto(HaMark) mark = ra_cib_mark(cib, env->resource);

    for (guint i = 0; i < peers->len; i++) {
        RaGuardPeer *peer = g_ptr_array_index(peers, i);
        peer->migration_on_record = cib == NULL || ra_cib_has_migration(cib, env->resource, peer->node);
        peer->marked = cib == NULL || (g_strcmp0(mark.to, peer->node) == 0 && !ra_cib_is_void(cib, mark.to, mark.id));
        peer->unprobed = cib == NULL || ra_cib_is_unprobed(cib, env->resource, peer->node);
    }
    if (cib == NULL)
        return FALSE;
    xmlFreeDoc(cib);
    return TRUE;
}

static gboolean is_silent_member(const RaGuardPeer *peer)
{
    return peer->member && (peer->answer == RA_GUARD_SILENT || peer->answer == RA_GUARD_UNREACHABLE);
}

static void take_testimony(const RaEnv *env, RaGuardPeer *peer, IoRun *run)
{
    io_run_wait(run);
    if (run->error)
        g_printerr("%s: %s\n", env->vm, run->error);
    else if (g_str_equal(run->out, RA_WITNESS_ABSENT "\n"))
        peer->answer = RA_GUARD_ABSENT;
    else if (g_str_equal(run->out, RA_WITNESS_PRESENT "\n"))
        peer->has_process = TRUE;
}

/* ask_all, and then the witnesses of the members whose libvirt is silent. */
static void ask_with_witnesses(const Wanted *wanted, gint64 since_us, GPtrArray *peers, gint64 until_us)
{
    const RaEnv *env = wanted->env;
    g_autoptr(GPtrArray) silent = g_ptr_array_new(), runs = g_ptr_array_new_with_free_func((GDestroyNotify)io_run_free);

    ask_all(wanted, since_us, peers, until_us);
    guint timeout_ms = MIN((guint)ra_env_left_ms(until_us), 2 * RA_WITNESS_MS);
    for (guint i = 0; timeout_ms > 0 && i < peers->len; i++) {
        RaGuardPeer *peer = peers->pdata[i];
        const char *argv[] = {RA_WITNESS_PROGRAM, "ask", peer->node, env->vm, wanted->uuid ? wanted->uuid : "", NULL};
        if (!is_silent_member(peer))
            continue;
        g_ptr_array_add(silent, peer);
        g_ptr_array_add(runs, io_run_start(argv, NULL, timeout_ms));
    }
    for (guint i = 0; i < runs->len; i++)
        take_testimony(env, silent->pdata[i], runs->pdata[i]);
}

static char *reason_for(const RaGuardPeer *peer, gboolean record_known)
{
    if (record_known || peer->has_process || !is_silent_member(peer))
        return ra_guard_reason(peer);
    return g_strdup_printf("the VM may be running on %s: libvirt is not responding, and cibadmin failed or timed out; start libvirt on %s",
        peer->node, peer->node);
}

void ra_guard_prepare(const RaEnv *env)
{
    g_autoptr(GPtrArray) lost = ra_peers_read_lost(env);
    g_autoptr(GPtrArray) no_disks = g_ptr_array_new();
    Wanted wanted = {env, NULL, no_disks, RA_GUARD_LIBVIRT_MS};

    for (guint i = 0; i < lost->len; i++)
        begin(&wanted, env->begin_us, lost, i, NULL);
}

void ra_guard_ask(const RaEnv *env, const char *uuid, GPtrArray *peers, gint64 until_us)
{
    g_autoptr(GPtrArray) no_disks = g_ptr_array_new();
    Wanted wanted = {env, uuid, no_disks, RA_GUARD_LIBVIRT_MS};

    ask_all(&wanted, g_get_monotonic_time(), peers, until_us);
}

RaGuardAnswer ra_guard_ask_one(const RaEnv *env, const char *uuid, const char *node, gint64 until_us)
{
    g_autoptr(GPtrArray) peers = ra_peers_read(env, NULL), one = g_ptr_array_new();
    const RaGuardPeer *peer = ra_peers_find(peers, node);

    if (peer == NULL)
        return peers ? RA_GUARD_ABSENT : RA_GUARD_SILENT;
    g_ptr_array_add(one, (gpointer)peer);
    ra_guard_ask(env, uuid, one, until_us);
    gboolean silent = peer->answer == RA_GUARD_SILENT || peer->answer == RA_GUARD_UNREACHABLE;
    return silent && peer->fenced && !peer->resetting ? RA_GUARD_ABSENT : peer->answer;
}

gboolean ra_guard(const RaEnv *env, const char *uuid, const char *xml, gint64 until_us, char **ret_why)
{
    gint64 patient_us = MIN(g_get_monotonic_time() + RA_GUARD_PATIENCE_MS * 1000, until_us);
    g_autoptr(GError) error = NULL;
    g_autoptr(GPtrArray) peers = ra_peers_read(env, &error);
    g_autoptr(GPtrArray) disks = g_ptr_array_new_with_free_func(g_free);
    Wanted wanted = {env, uuid, disks, RA_GUARD_LIBVIRT_MS};
    const RaGuardPeer *peer = NULL;
    gboolean recorded = FALSE, record_known = FALSE, asked_patiently = FALSE;

    g_free(io_definition_disks_of(xml, disks));
    if (peers == NULL) {
        *ret_why = g_strdup_printf("cannot list the other hosts, which may be running the VM: %s", error->message);
        return FALSE;
    }
    ask_with_witnesses(&wanted, MAX(env->begin_us, g_get_monotonic_time() - RA_GUARD_AGE_MS * 1000), peers, until_us);
    for (;;) {
        gint64 now_us = g_get_monotonic_time();

        switch (ra_guard_judge(peers, now_us >= patient_us, now_us + AGAIN_MS * 1000 >= until_us, recorded, &peer)) {
        case RA_GUARD_START:
            return TRUE;
        case RA_GUARD_REFUSE:
            if (!is_silent_member(peer) || peer->has_process || asked_patiently ||
                ra_env_left_ms(until_us) <= AGAIN_MS) {
                *ret_why = reason_for(peer, record_known);
                return FALSE;
            }
            asked_patiently = TRUE; /* a libvirtd that is only slow gets the rest of the time */
            wanted.libvirt_ms = ra_env_left_ms(until_us);
            ask_with_witnesses(&wanted, now_us, peers, until_us);
            ra_peers_refresh(env, peers);
            break;
        case RA_GUARD_RECORD:
            record_known = read_record(env, peers);
            recorded = TRUE;
            break;
        case RA_GUARD_AGAIN:
            g_usleep(AGAIN_MS * 1000);
            ra_peers_refresh(env, peers);
            ask_with_witnesses(&wanted, g_get_monotonic_time(), peers, until_us);
            break;
        }
    }
}
