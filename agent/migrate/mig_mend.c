/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_mend.h"

#include "agent/migrate/mig_side.h"

#define STEP_MS 1000
#define CALL_MS 2000
#define GONE_LOOKS 5u /* a libvirt that was just started may not have found it yet */
#define END_MS 10000
#define STILL_MS 60000 /* TCP's own patience with a link that comes back */

typedef struct {
    const MigMend *mend;
    MigHost *watching; /* NULL: to be connected anew */
    MigHost *resuming; /* NULL: no call is under way */
    guint64 processed_bytes;
    gint64 flowed_us; /* when data last moved */
    gint64 moved_us;  /* the same, or when the transfer was broken off */
    guint gone;       /* looks in a row in which the target had ended, or had everything */
} Run;

static MigHost *watching(Run *run)
{
    if (run->watching == NULL)
        run->watching = mig_host_open(run->mend->local_uri, CALL_MS, NULL);
    return run->watching;
}

/* While the source has its half, it is not over. One that does not answer may have it. */
static gboolean is_open(Run *run)
{
    MigLook look = {0};
    MigHost *host = watching(run);

    if (host && mig_host_glance(host, run->mend->vm, &look, CALL_MS, NULL))
        return mig_side_of(&look, run->mend->uuid) == MIG_SIDE_SPLIT;
    g_clear_pointer(&run->watching, mig_host_close);
    return TRUE;
}

static void note_movement(Run *run)
{
    MigSample now = {0};
    MigHost *host = watching(run);

    if (host && mig_host_sample(host, run->mend->vm, &now, CALL_MS, NULL) &&
        now.processed_bytes != run->processed_bytes) {
        run->processed_bytes = now.processed_bytes;
        run->flowed_us = run->moved_us = g_get_monotonic_time();
    }
}

static gboolean target_resumes(const Run *run)
{
    g_autoptr(MigHost) target = mig_host_open(run->mend->target_uri, CALL_MS, NULL);
    MigWish wish = {0};

    return target && mig_host_versions(target, &wish.target, CALL_MS, NULL) && mig_options_permit_resume(&wish);
}

static void begin(Run *run)
{
    g_auto(MigOptions) options = {0};
    MigWish wish = *run->mend->wish;

    wish.resume = TRUE;
    run->resuming = mig_host_open(run->mend->local_uri, CALL_MS, NULL);
    if (run->resuming && mig_options_make(&wish, &options, NULL))
        mig_host_migrate_begin(run->resuming, run->mend->vm, run->mend->target_uri, &options);
    else
        g_clear_pointer(&run->resuming, mig_host_close);
}

/* A call that ends without having ended the migration was refused, or has broken too: both are tried again. */
static void resume(Run *run)
{
    if (run->resuming == NULL && !run->gone && target_resumes(run))
        begin(run);
    if (run->resuming && mig_host_wait(run->resuming, STEP_MS, NULL) != MIG_WAIT_PENDING)
        g_clear_pointer(&run->resuming, mig_host_close);
}

static void break_off_when_still(Run *run)
{
    gint64 now_us = g_get_monotonic_time();

    note_movement(run);
    if (now_us - run->moved_us < STILL_MS * (gint64)1000 || watching(run) == NULL || !target_resumes(run))
        return;
    mig_host_break_postcopy(run->watching, run->mend->vm, CALL_MS, NULL);
    run->moved_us = now_us;
}

/* A libvirtd that was down when the migration completed keeps the source's half forever. */
static gboolean is_useless(Run *run)
{
    MigSide side = run->mend->ask_target ? run->mend->ask_target(run->mend->data) : MIG_SIDE_UNKNOWN;
    gboolean complete =
        side == MIG_SIDE_RUNNING && watching(run) && mig_host_has_sent_all(run->watching, run->mend->vm);

    run->gone = complete || side == MIG_SIDE_ABSENT || side == MIG_SIDE_LOST ? run->gone + 1 : 0;
    return run->gone >= GONE_LOOKS;
}

static gboolean has_time(const Run *run)
{
    gint64 now_us = g_get_monotonic_time(), still_us = run->mend->still_ms * (gint64)1000;

    return now_us < run->mend->end_us && (still_us == 0 || now_us - run->flowed_us < still_us);
}

gboolean mig_mend(const MigMend *mend)
{
    Run run = {.mend = mend, .flowed_us = g_get_monotonic_time(), .moved_us = g_get_monotonic_time()};
    gboolean open = is_open(&run);

    while (open && has_time(&run)) {
        gint64 step_us = g_get_monotonic_time();

        resume(&run);
        break_off_when_still(&run);
        if (is_useless(&run) && watching(&run))
            mig_host_destroy(run.watching, mend->vm, END_MS, NULL);
        g_usleep((gulong)CLAMP(step_us + STEP_MS * 1000 - g_get_monotonic_time(), 0, STEP_MS * 1000));
        open = is_open(&run);
    }
    g_clear_pointer(&run.resuming, mig_host_close);
    g_clear_pointer(&run.watching, mig_host_close);
    return !open;
}
