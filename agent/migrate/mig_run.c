/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_run.h"

#include "agent/migrate/mig_check.h"
#include "agent/migrate/mig_cores.h"
#include "agent/migrate/mig_error.h"
#include "agent/migrate/mig_link.h"
#include "agent/migrate/mig_mend.h"
#include "agent/migrate/mig_sentry.h"
#include "agent/migrate/mig_settle.h"
#include "agent/migrate/mig_side.h"
#include "agent/migrate/mig_stream.h"
#include "agent/migrate/mig_zstd.h"

#include <libvirt/libvirt.h>
#include <string.h>

#define SETTLE_CALL_MS 2000
#define SETTLE_DOUBT_MS 15000 /* a restart of libvirt; meanwhile Pacemaker begins nothing else */
#define MEND_STILL_MS (2 * MIG_STUCK_MS) /* the monitor goes on with it, while Pacemaker is free for other work */

char *mig_run_host_uri(const char *host)
{
    return strchr(host, ':') ? g_strdup_printf("tcp://[%s]", host) : g_strdup_printf("tcp://%s", host);
}

char *mig_run_host_of(const char *uri)
{
    char *host = NULL;

    if (g_uri_split_network(uri, G_URI_FLAGS_PARSE_RELAXED, NULL, &host, NULL, NULL) && host && *host == '\0')
        g_clear_pointer(&host, g_free);
    return host;
}

char *mig_run_stream_uri(const char *target_uri)
{
    g_autofree char *host = mig_run_host_of(target_uri);

    return host ? mig_run_host_uri(host) : NULL;
}

void mig_report_clear(MigReport *report)
{
    g_clear_pointer(&report->reason, g_free);
}

/* A slow libvirt is waited for until @until_us, unless the migration is cancelled. */
static MigPatience patience_of(const MigRequest *request, gint64 until_us)
{
    return (MigPatience){.until_us = until_us, .stop = request->stop, .stop_path = request->stop_path};
}

/* For the calls before the migration begins. The rest of the operation's time is for finding out where the VM is. */
static MigHost *open_before(const MigRequest *request, const char *uri, GError **error)
{
    gint64 now_us = g_get_monotonic_time();
    MigPatience patience = patience_of(request, now_us + (request->end_us - now_us) / 2);

    return mig_host_open_patient(uri, &patience, error);
}

/* ---- settle --------------------------------------------------------------------------------------------------- */

typedef struct {
    const MigRequest *request;
    MigHost *host;   /* NULL: to be connected anew */
    gint open_ms;    /* for the next connection */
    gint64 until_us; /* a slow answer is waited for until then; 0: it is not */
} Target;

static MigSide ask_target(gpointer data)
{
    Target *target = data;
    const MigRequest *request = target->request;
    MigLook look = {0};
    MigPatience patience = patience_of(request, target->until_us);

    if (target->host == NULL)
        target->host = mig_host_open(request->target_uri, target->open_ms, NULL);
    if (target->host)
        mig_host_set_patience(target->host, &patience);
    else /* a TLS handshake with a loaded host takes longer */
        target->open_ms = (gint)CLAMP((target->until_us - g_get_monotonic_time()) / 1000, SETTLE_CALL_MS, MIG_HOST_OPEN_MS);
    if (target->host && mig_host_look(target->host, request->vm, &look, SETTLE_CALL_MS, NULL))
        return mig_side_of(&look, request->uuid);
    g_clear_pointer(&target->host, mig_host_close);
    return MIG_SIDE_UNKNOWN;
}

static MigOutcome settle(const MigRequest *request, gboolean call_succeeded, MigReport *report)
{
    gint64 end_us = MIN(request->end_us, g_get_monotonic_time() + SETTLE_DOUBT_MS * 1000);
    Target target = {request, NULL, SETTLE_CALL_MS, end_us};
    MigSettle both = {
        .vm = request->vm,
        .uuid = request->uuid,
        .local_uri = request->local_uri,
        .ask_others = ask_target,
        .data = &target,
        .call_succeeded = call_succeeded,
        .end_us = end_us,
        .switched = &report->switched,
    };

    report->switched = call_succeeded;
    MigOutcome outcome = mig_settle(&both);

    g_clear_pointer(&target.host, mig_host_close);
    return outcome;
}

/* ---- run ------------------------------------------------------------------------------------------------------ */

void mig_run_learn(MigWish *wish, MigHost *local, MigHost *target, const char *vm)
{
    g_autofree char *host = wish->stream_uri ? mig_run_host_of(wish->stream_uri) : NULL;
    g_autofree char *card = host ? mig_link_to(host) : NULL;
    g_autofree char *xml = mig_host_xml(local, vm, MIG_HOST_CALL_MS, NULL);
    g_autoptr(MigDomain) domain = xml ? mig_domain_parse(xml, strlen(xml), NULL) : NULL;

    mig_host_versions(local, &wish->source, MIG_HOST_CALL_MS, NULL);
    mig_host_versions(target, &wish->target, MIG_HOST_CALL_MS, NULL);
    wish->link_mbps = card ? mig_link_mbps(MIG_LINK_NET_DIR, card) : 0;
    wish->mem_bytes = domain ? domain->mem_bytes : 0;
    wish->locks_memory = domain && domain->locks_memory;
    wish->has_rdma = mig_link_has_rdma();
    wish->idle_cores = mig_options_may_use_cores(wish) ? mig_cores_idle() : 0;
    if (mig_options_may_compress(wish)) {
        wish->written_known = mig_host_written(local, vm, &wish->written_bytes_per_s, MIG_HOST_CALL_MS);
        wish->zstd_mibps = mig_zstd_mibps();
    }
    wish->connections = mig_options_connections(wish);
}

static guint64 first_mibps(const MigRequest *request)
{
    if (request->take_link)
        return MIG_CRAWL_MIBPS;
    return request->speed ? request->speed(request->speed_data, &(MigNeed){.wants_mibps = MIG_NEED_LEAST_MIBPS})
                          : request->wish.bandwidth_mibps;
}

/* Returns FALSE, with error, when nothing was begun. */
static gboolean begin(
    const MigRequest *request, MigHost *local, MigHost *target, const MigLook *look, MigWish *wish, GError **error)
{
    g_auto(MigOptions) options = {0};

    if (!mig_check_ready(local, target, request->vm, wish->disks.copy != MIG_COPY_NONE, error))
        return FALSE;
    wish->persistent = look->persistent;
    if ((wish->persistent || wish->settles) &&
        !wish->target_persistent_xml) /* else its next start there has this host's names */
        wish->target_persistent_xml = wish->target_xml;
    guint64 mibps = first_mibps(request);
    /* A limit in the call would outrank what libvirt is told until the target is ready. */
    wish->limit_apart = request->speed && wish->disks.copy == MIG_COPY_NONE;
    wish->bandwidth_mibps = wish->limit_apart ? request->wish.bandwidth_mibps : mibps;
    if (wish->transport != HA_TRANSPORT_PLAIN || wish->encrypt)
        mig_run_learn(wish, local, target, request->vm);
    wish->postcopy = wish->postcopy && mig_options_permit_postcopy(wish);
    if (!mig_options_make(wish, &options, error))
        return FALSE;
    wish->transport = options.transport;
    wish->bandwidth_mibps = mibps;
    if (request->stop && g_atomic_int_get(request->stop)) {
        g_set_error(error, MIG_ERROR, MIG_ERROR_ABORTED, "the migration was aborted on request");
        return FALSE;
    }
    /* Else it has the limits that one was left with whose watcher died. */
    if (!mig_host_set_speed(local, request->vm, mibps, MIG_HOST_CALL_MS, mibps ? error : NULL) && mibps)
        return FALSE;
    mig_host_permit_downtime(local, request->vm, mig_policy_first_ms(&request->limits), MIG_HOST_CALL_MS, NULL);
    if (!mig_host_check_answered(local, error) || !mig_host_check_answered(target, error))
        return FALSE;
    mig_host_set_patience(target, NULL); /* the watch has other ways to learn of the arrival */
    mig_host_migrate_begin(local, request->vm, request->target_uri, &options);
    return TRUE;
}

static void conclude(MigReport *report, MigOutcome outcome, const char *why)
{
    report->outcome = outcome;
    if (outcome == MIG_OUTCOME_ON_TARGET)
        return;
    report->reason =
        why ? g_strdup_printf("%s (%s)", why, mig_outcome_text(outcome)) : g_strdup(mig_outcome_text(outcome));
}

/* A host that was fenced does not answer, and its half is lost. */
static MigSide ask_half(gpointer data)
{
    const Target *target = data;
    const MigRequest *request = target->request;
    MigSide side = ask_target(data);

    return side == MIG_SIDE_UNKNOWN && request->is_lost && request->is_lost(request->lost_data) ? MIG_SIDE_LOST : side;
}

/* A post-copy that broke is mended first: until then neither host has the whole guest. */
static void mend(const MigRequest *request, const MigWish *wish)
{
    Target target = {request, NULL, SETTLE_CALL_MS, 0};
    MigMend open = {
        .ask_target = ask_half,
        .data = &target,
        .vm = request->vm,
        .uuid = request->uuid,
        .local_uri = request->local_uri,
        .target_uri = request->target_uri,
        .wish = wish,
        .end_us = request->end_us,
        .still_ms = MEND_STILL_MS,
    };

    mig_mend(&open);
    g_clear_pointer(&target.host, mig_host_close);
}

/* What a migration has that was begun here; one that was attached to has none of it. */
typedef struct {
    MigHost *migrating;
    MigWitness *witness;
    const MigCut *cut;
} Own;

static void watch_and_settle(
    const MigRequest *request, const MigWish *wish, MigSentry *sentry, Own own, MigReport *report)
{
    MigWatch watch = {
        .vm = request->vm,
        .local_uri = request->local_uri,
        .migrating = own.migrating,
        .limits = request->limits,
        .end_us = request->end_us,
        .stop = request->stop,
        .stop_path = request->stop_path,
        .sentry = sentry,
        .witness = own.witness,
        .cut = own.cut,
        .transport = wish->transport,
        .fragile = own.migrating && mig_options_is_fragile(wish),
        .take_link = own.migrating ? request->take_link : NULL,
        .end_turn = request->end_turn,
        .turn_data = request->turn_data,
        .speed = request->speed,
        .speed_data = request->speed_data,
        .mibps = mig_options_call_mibps(wish),
        .progress = request->progress,
        .progress_data = request->progress_data,
        .veto = request->veto,
        .veto_data = request->veto_data,
    };
    g_autofree char *aborted = NULL;
    g_autoptr(GError) error = NULL;

    watch.limits.postcopy = wish->postcopy;
    report->begun = TRUE;
    MigEnd end = mig_watch_run(&watch, &aborted, &report->last, &error);
    if (request->end_turn)
        request->end_turn(request->turn_data);
    if (own.witness && own.witness->arrived) {
        report->switched = report->witnessed = TRUE;
        mig_host_figures(own.witness->target, request->vm, &report->figures, SETTLE_CALL_MS, NULL);
        conclude(report, MIG_OUTCOME_ON_TARGET, NULL);
        return;
    }
    if (end != MIG_END_SUCCEEDED && report->last.step == MIG_STEP_POSTCOPY)
        mend(request, wish);
    conclude(report, settle(request, end == MIG_END_SUCCEEDED, report),
        aborted ? aborted
        : error ? error->message
                : NULL);
}

/* What stands against beginning, judged by where the VM is; NULL: begin. */
static const char *obstacle(MigSide side)
{
    switch (side) {
    case MIG_SIDE_RUNNING:
    case MIG_SIDE_RETURNED: /* and was found to be the only copy */
        return NULL;
    case MIG_SIDE_HELD:
        return "the VM is paused; resume it first";
    case MIG_SIDE_SPLIT:
        return "an earlier post-copy migration of the VM is unfinished";
    case MIG_SIDE_ARRIVING:
        return "the VM is still being migrated to this host";
    case MIG_SIDE_STRANGER:
        return "this host has a different domain with the same name";
    case MIG_SIDE_LEFT:
        return "the VM is paused after an interrupted migration";
    case MIG_SIDE_UNKNOWN:
    case MIG_SIDE_ABSENT:
    case MIG_SIDE_LEAVING:
    case MIG_SIDE_LOST:
        break;
    }
    g_assert_not_reached();
}

static MigSentry *post_sentry(const MigRequest *request)
{
    MigSentryPost post = {
        .vm = request->vm,
        .uuid = request->uuid,
        .local_uri = request->local_uri,
        .target_uri = request->target_uri,
    };

    return mig_sentry_new(&post);
}

/* Whether it was begun with post-copy nobody knows: it is not asked for. */
static void attach(const MigRequest *request, MigReport *report)
{
    g_autoptr(MigSentry) sentry = post_sentry(request);
    MigWish wish = request->wish;

    wish.postcopy = FALSE;
    wish.transport = wish.transport == HA_TRANSPORT_AUTO ? HA_TRANSPORT_PLAIN : wish.transport;
    watch_and_settle(request, &wish, sentry, (Own){0}, report);
}

/* The target's QEMU needs userfaultfd for it, and says so only when it was started. */
static gboolean lacks_postcopy(const MigWish *wish, const MigReport *report)
{
    return wish->postcopy && report->outcome == MIG_OUTCOME_ON_SOURCE && report->last.processed_bytes == 0 &&
           report->reason && strstr(report->reason, "ostcopy");
}

/* Not with disks: their copies on the target are no longer empty. */
static gboolean needs_parallel(const MigWish *wish, const MigReport *report)
{
    return wish->yields && wish->disks.copy == MIG_COPY_NONE && report->outcome == MIG_OUTCOME_ON_SOURCE &&
           report->reason && g_str_has_prefix(report->reason, MIG_STREAM_SPENT);
}

/* QEMU on the target reopens the images when the guest continues. On GlusterFS a lock can outlast close() for a moment,
 * and QEMU then meets its own. A lock that somebody else holds fails the second attempt too. */
static gboolean met_lock(const MigWish *wish, const MigReport *report)
{
    return wish->disks.copy == MIG_COPY_NONE && report->outcome == MIG_OUTCOME_ON_SOURCE && report->reason &&
           g_regex_match_simple("Failed to get (shared )?\"[a-z ]+\" lock", report->reason, 0, 0);
}

static void attempt(const MigRequest *request, MigHost *local, const MigLook *look, MigWish *wish, MigSentry *sentry,
    MigReport *report)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(MigHost) target = open_before(request, request->target_uri, &error);
    g_autofree char *host = wish->stream_uri ? mig_run_host_of(wish->stream_uri) : NULL;
    g_autoptr(MigCut) cut = host ? mig_cut_new(request->vm, request->uuid, host, NULL) : NULL;
    g_auto(MigWitness) witness = {.qemu.fd = -1};
    /* What follows it may take a definition or images away that libvirt is not done with. */
    gboolean leaves_more = look->persistent || wish->settles || wish->disks.copy != MIG_COPY_NONE;

    mig_witness_init(&witness, request->vm, request->uuid, target, NULL);
    if (target && begin(request, local, target, look, wish, &error))
        watch_and_settle(request, wish, sentry, (Own){local, leaves_more ? NULL : &witness, cut}, report);
    else
        conclude(report, MIG_OUTCOME_ON_SOURCE, error->message);
}

static void run_from_here(const MigRequest *request, MigHost *local, const MigLook *look, MigReport *report)
{
    const char *state = obstacle(mig_side_of_source(look, request->uuid));
    const char *against = state ? state : request->against;
    g_autoptr(MigSentry) sentry = against ? NULL : post_sentry(request);
    g_autofree char *stream_uri = request->stream_host ? mig_run_host_uri(request->stream_host)
                                                       : mig_run_stream_uri(request->target_uri);
    MigWish wish = request->wish;
    gint64 began_us = g_get_monotonic_time();

    wish.stream_uri = stream_uri;
    if (against) {
        conclude(report, MIG_OUTCOME_ON_SOURCE, against);
        return;
    }
    attempt(request, local, look, &wish, sentry, report);
    if (lacks_postcopy(&wish, report)) {
        wish.postcopy = FALSE;
        wish.transport = request->wish.transport; /* post-copy no longer narrows the choice */
        mig_report_clear(report);
        attempt(request, local, look, &wish, sentry, report);
    }
    guint64 used_ms = (guint64)(g_get_monotonic_time() - began_us) / 1000;
    gboolean spent = needs_parallel(&wish, report);
    if (!(spent || met_lock(&wish, report)) || used_ms >= request->limits.deadline_ms)
        return;
    MigRequest again = *request;

    again.limits.deadline_ms -= used_ms;
    wish.outgrew |= spent;
    mig_report_clear(report);
    attempt(&again, local, look, &wish, sentry, report);
}

void mig_run(const MigRequest *request, MigReport *ret_report)
{
    MigReport report = {0};
    MigLook look = {0};
    g_autoptr(GError) error = NULL;

    mig_sentry_prepare();
    g_autoptr(MigHost) local = open_before(request, request->local_uri, &error);
    if (local == NULL || !mig_host_look(local, request->vm, &look, MIG_HOST_CALL_MS, &error)) {
        conclude(&report, settle(request, FALSE, &report), error->message);
    } else if (mig_side_of(&look, request->uuid) == MIG_SIDE_ABSENT) {
        conclude(&report, settle(request, FALSE, &report), "the VM is not on this host");
    } else if (mig_side_of(&look, request->uuid) == MIG_SIDE_LEAVING) {
        attach(request, &report);
    } else {
        run_from_here(request, local, &look, &report);
    }
    *ret_report = report;
}
