/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_take.h"

#include "agent/migrate/mig_check.h"
#include "agent/migrate/mig_error.h"
#include "agent/migrate/mig_images.h"
#include "agent/migrate/mig_link.h"
#include "agent/migrate/mig_moved.h"
#include "agent/migrate/mig_room_guard.h"
#include "agent/migrate/mig_run.h"
#include "agent/migrate/mig_side.h"

#include <libvirt/libvirt.h>
#include <string.h>

#define HERE "qemu:///system"
#define DAY_MS 86400000
#define PAUSE_MAX_MS 4000
#define CLEAR_MS 30000 /* for the host that has not got it to end its QEMU */
#define END_MS 20000   /* for one that was restarted */
#define STEP_MS 200

typedef struct {
    const MigTake *take;
    MigHost *far, *here;
    MigLook look;        /* there, before */
    MigDomain *images;   /* nullable: what goes along */
    GPtrArray *targets;  /* with images */
    MigRoomGuard *guard; /* with images */
    char *xml, *stream_uri;
    gboolean fragile; /* mig_options_is_fragile */
    gboolean resumed; /* libvirt here was told to resume it, whatever it answered */
} Take;

static void take_clear(Take *run)
{
    g_clear_pointer(&run->far, mig_host_close);
    g_clear_pointer(&run->here, mig_host_close);
    g_clear_pointer(&run->images, mig_domain_free);
    g_clear_pointer(&run->targets, g_ptr_array_unref);
    g_clear_pointer(&run->guard, mig_room_guard_free);
    g_free(run->xml);
    g_free(run->stream_uri);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Take, take_clear)

static gboolean refuse(GError **error, char *why)
{
    g_set_error(error, MIG_ERROR, MIG_ERROR_REFUSED, "%s", why);
    g_free(why);
    return FALSE;
}

static gboolean is_running(Take *run, GError **error)
{
    const MigTake *take = run->take;

    if (!mig_host_look(run->far, take->vm, &run->look, MIG_HOST_CALL_MS, error))
        return FALSE;
    if (!run->look.present)
        return refuse(error, g_strdup_printf("%s has no VM named %s; run 'virsh -c %s list --all' to list its VMs",
                                 take->uri, take->vm, take->uri));
    if (mig_side_of(&run->look, NULL) != MIG_SIDE_RUNNING)
        return refuse(
            error, g_strdup_printf("the VM is not running on the source host, or is busy; start it, or export its "
                                   "definition with 'virsh -c %s dumpxml %s' and copy its disks manually",
                       take->uri, take->vm));
    return TRUE;
}

static gboolean announce_images(const Take *run, GError **error)
{
    for (guint i = 0; run->take->will_create && i < run->images->disks->len; i++)
        if (!run->take->will_create(((const MigDisk *)run->images->disks->pdata[i])->file, error))
            return FALSE;
    return TRUE;
}

static gboolean make_images(Take *run, GError **error)
{
    g_autofree char *xml = mig_host_xml(run->far, run->take->vm, MIG_HOST_CALL_MS, error);

    if (xml == NULL)
        return FALSE;
    run->images = mig_images_of(xml);
    if (run->images == NULL || run->images->disks->len == 0) {
        g_clear_pointer(&run->images, mig_domain_free);
        return TRUE;
    }
    const MigImagesMove move = {.source = run->far,
        .target = run->here,
        .where = "this host",
        .disks = run->images,
        .source_uri = run->take->uri};
    run->xml = mig_images_xml(run->images, xml);
    run->targets = mig_images_targets(run->images);
    run->guard = mig_room_guard_new(HERE, run->images);
    if (mig_images_plan(&move, error) && announce_images(run, error) &&
        mig_images_make(run->far, run->here, run->images, error))
        return TRUE;
    g_clear_pointer(&run->images, mig_domain_free); /* nothing is left to clear up */
    return FALSE;
}

static gboolean begin(Take *run, GError **error)
{
    MigWish wish;
    g_auto(MigOptions) options = {0};

    mig_wish_init(&wish);
    wish.by_client = TRUE;
    wish.persistent = run->look.persistent;
    wish.throttle = TRUE;
    wish.stream_uri = run->stream_uri;
    wish.encrypt = run->take->encrypt;
    wish.certificate_host = wish.encrypt ? run->take->certified : NULL;
    if (run->images) {
        wish.disks.copy = MIG_COPY_FULL;
        wish.disks.targets = (const char *const *)run->targets->pdata;
        wish.target_xml = run->xml;
    }
    wish.yields = TRUE; /* to parallel connections, if the guest may outgrow one */
    if (wish.encrypt)
        mig_run_learn(&wish, run->far, run->here, run->take->vm);
    if (!mig_options_make(&wish, &options, error))
        return FALSE;
    run->fragile = mig_options_is_fragile(&wish);
    mig_host_migrate_begin(run->far, run->take->vm, HERE, &options);
    return TRUE;
}

static MigEnd watch(Take *run, char **ret_aborted, GError **error)
{
    const MigTake *take = run->take;
    MigSample last = {0};
    MigWatch plan = {
        .vm = take->vm,
        .local_uri = take->uri,
        .migrating = run->far,
        .limits = {.downtime_start_ms = MIG_DOWNTIME_START_MS,
            .downtime_max_ms = PAUSE_MAX_MS,
            .deadline_ms = DAY_MS,
            .stall_ms = MIG_STALL_MS},
        .end_us = g_get_monotonic_time() + (gint64)DAY_MS * 1000,
        .stop = take->stop,
        .fragile = run->fragile,
        .progress = take->progress,
        .progress_data = take->data,
        .veto = run->guard ? mig_room_guard_veto : NULL,
        .veto_data = run->guard,
    };

    return mig_watch_run(&plan, ret_aborted, &last, error);
}

/* ---- which of the two goes on ---- */

typedef enum { TAKE_OPEN, TAKE_CAME, TAKE_STAYED } TakeEnd;

static MigSide side_at(MigHost **host, const char *uri, const Take *run)
{
    MigLook look = {0};

    if (*host == NULL)
        *host = mig_host_open(uri, MIG_HOST_CALL_MS, NULL);
    if (*host && mig_host_look(*host, run->take->vm, &look, MIG_HOST_CALL_MS, NULL))
        return mig_side_of_source(&look, run->look.uuid);
    g_clear_pointer(host, mig_host_close);
    return MIG_SIDE_UNKNOWN;
}

static TakeEnd resume(Take *run)
{
    run->resumed = TRUE;
    return mig_host_resume(run->here, run->take->vm, MIG_HOST_CALL_MS, NULL) ? TAKE_CAME : TAKE_OPEN;
}

/* It has arrived, and stands still here. */
static TakeEnd choose(Take *run, MigSide there)
{
    const char *vm = run->take->vm;

    switch (there) {
    case MIG_SIDE_RUNNING:
    case MIG_SIDE_RETURNED:
        return mig_host_destroy(run->here, vm, MIG_HOST_CALL_MS, NULL) ? TAKE_STAYED : TAKE_OPEN;
    case MIG_SIDE_LEFT: /* it waits for a word that was lost */
        if (!mig_host_destroy(run->far, vm, MIG_HOST_CALL_MS, NULL))
            return TAKE_OPEN;
        return resume(run);
    case MIG_SIDE_ABSENT:
    case MIG_SIDE_STRANGER:
        return resume(run);
    case MIG_SIDE_UNKNOWN:
    case MIG_SIDE_HELD:
    case MIG_SIDE_ARRIVING:
    case MIG_SIDE_LEAVING:
    case MIG_SIDE_SPLIT:
    case MIG_SIDE_LOST:
        return TAKE_OPEN;
    }
    g_assert_not_reached();
}

/* @succeeded: libvirt says so, and has ended it there. */
static TakeEnd settle(Take *run, gboolean succeeded)
{
    gint64 until_us = g_get_monotonic_time() + CLEAR_MS * 1000;

    g_clear_pointer(&run->far, mig_host_close); /* it may be stuck */
    while (g_get_monotonic_time() < until_us) {
        TakeEnd end = TAKE_OPEN;
        MigSide here = side_at(&run->here, HERE, run);

        if (here == MIG_SIDE_RUNNING)
            return TAKE_CAME;
        if (here == MIG_SIDE_ABSENT || here == MIG_SIDE_STRANGER)
            return TAKE_STAYED;
        if (here == MIG_SIDE_HELD)
            end = choose(run, succeeded ? MIG_SIDE_ABSENT : side_at(&run->far, run->take->uri, run));
        if (end != TAKE_OPEN)
            return end;
        g_usleep(STEP_MS * 1000);
    }
    return TAKE_OPEN;
}

/* libvirt there may have ended before it heard that the VM came: its copy stands still, and must never go on. */
static gboolean end_there(Take *run)
{
    gint64 until_us = g_get_monotonic_time() + END_MS * 1000;
    const char *vm = run->take->vm;

    while (g_get_monotonic_time() < until_us) {
        MigLook look = {0};

        if (run->far == NULL)
            run->far = mig_host_open(run->take->uri, MIG_HOST_CALL_MS, NULL);
        if (run->far == NULL || !mig_host_look(run->far, vm, &look, MIG_HOST_CALL_MS, NULL))
            g_clear_pointer(&run->far, mig_host_close);
        else if (!look.present || g_ascii_strcasecmp(look.uuid, run->look.uuid) != 0)
            return TRUE;
        else if (look.state == VIR_DOMAIN_SHUTOFF)
            mig_host_undefine(run->far, vm, MIG_HOST_CALL_MS, NULL);
        else if (look.state == VIR_DOMAIN_PAUSED)
            mig_host_destroy(run->far, vm, MIG_HOST_CALL_MS, NULL);
        g_usleep(STEP_MS * 1000);
    }
    return FALSE;
}

/* A libvirtd that is restarted just after it has sent the last page leaves its guest paused. Only for a guest that has
 * never run here. Returns: FALSE if it may still be paused. */
static gboolean resume_there(Take *run)
{
    gint64 until_us = g_get_monotonic_time() + END_MS * 1000;

    while (g_get_monotonic_time() < until_us) {
        MigSide there = side_at(&run->far, run->take->uri, run);

        if (there == MIG_SIDE_LEFT)
            mig_host_resume(run->far, run->take->vm, MIG_HOST_CALL_MS, NULL);
        else if (there != MIG_SIDE_UNKNOWN && there != MIG_SIDE_LEAVING && there != MIG_SIDE_ARRIVING)
            return TRUE;
        g_usleep(STEP_MS * 1000);
    }
    return FALSE;
}

static char *files_of(const MigDomain *images)
{
    GString *text = g_string_new(NULL);

    for (guint i = 0; images && i < images->disks->len; i++)
        g_string_append_printf(text, "%s%s", i ? " " : "", ((const MigDisk *)images->disks->pdata[i])->file);
    return g_string_free(text, text->len == 0);
}

static void add_path(char **list, const char *path)
{
    g_autofree char *before = *list;

    *list = before ? g_strconcat(before, " ", path, NULL) : g_strdup(path);
}

static void set_aside(const Take *run, MigTakeLeft *left)
{
    for (guint i = 0; run->images && i < run->images->disks->len; i++) {
        const char *path = ((const MigDisk *)run->images->disks->pdata[i])->file;
        g_autofree char *name = mig_moved_name(path, g_get_real_time() / G_USEC_PER_SEC);
        if (!left->stale && mig_moved_rename_at(run->take->uri, path, name))
            add_path(&left->renamed, name);
        else
            add_path(&left->unrenamed, path);
    }
}

void mig_take_left_clear(MigTakeLeft *left)
{
    g_clear_pointer(&left->renamed, g_free);
    g_clear_pointer(&left->unrenamed, g_free);
}

/* The guest arrives paused, so the copies hold nothing new unless it was resumed here. */
static void fail_stayed(Take *run, const char *reason, GError **error)
{
    g_autofree char *copies = files_of(run->images);
    g_autofree char *where = run->resumed || resume_there(run)
                                 ? g_strdup(run->take->uri)
                                 : g_strdup_printf("%s (if it is paused there, run 'virsh resume %s' on that host)",
                                       run->take->uri, run->take->vm);

    if (copies && run->resumed)
        g_set_error(error, MIG_ERROR, MIG_ERROR_FAILED,
            "the VM stopped right after the migration and is not running on either host; its current disk images are "
            "on this host: %s",
            copies);
    else if (copies && (run->here == NULL || !mig_images_drop(run->here, run->images, run->images->disks->len, NULL)))
        g_set_error(error, MIG_ERROR, MIG_ERROR_FAILED,
            "%s, and the VM stays on %s; remove the incomplete disk copies on this host: %s", reason, where, copies);
    else
        g_set_error(error, MIG_ERROR, MIG_ERROR_FAILED, "%s; the VM stays on %s", reason, where);
}

static gboolean prepare(Take *run, GError **error)
{
    const MigTake *take = run->take;
    g_autofree char *host = mig_run_host_of(take->uri), *own = host ? mig_link_own(host) : NULL;

    if (own == NULL)
        return refuse(error,
            g_strdup_printf("cannot find the host in URI %s; use a URI such as qemu+ssh://HOST/system", take->uri));
    run->stream_uri = mig_run_host_uri(own);
    run->far = mig_host_open_patient(take->uri, NULL, error);
    run->here = run->far ? mig_host_open_patient(HERE, NULL, error) : NULL;
    return run->here && is_running(run, error) && mig_check_ready(run->far, run->here, take->vm, take->copies, error) &&
           (!take->copies || make_images(run, error));
}

gboolean mig_take(const MigTake *take, MigTakeLeft *ret_left, GError **error)
{
    g_auto(Take) run = {.take = take};
    g_autofree char *aborted = NULL;
    g_autoptr(GError) why = NULL;

    if (!prepare(&run, error))
        return FALSE;
    gboolean begun = begin(&run, &why);
    gboolean succeeded = begun && watch(&run, &aborted, &why) == MIG_END_SUCCEEDED;
    TakeEnd end = begun ? settle(&run, succeeded) : TAKE_STAYED;
    const char *reason = aborted ? aborted
                         : why   ? why->message
                                 : "libvirt reported a completed migration, but the VM is not running on this host";
    if (end == TAKE_CAME) {
        ret_left->stale = !end_there(&run);
        set_aside(&run, ret_left);
        return TRUE;
    }
    ret_left->unsettled = end == TAKE_OPEN;
    if (end == TAKE_OPEN) {
        g_set_error(error, MIG_ERROR, MIG_ERROR_FAILED,
            "%s, and the VM is paused on this host because it may still be running on %s; if it is running there, run "
            "'virsh destroy %s' here, otherwise run 'virsh resume %s' and 'hactl vm add --from-libvirt %s'",
            reason, take->uri, take->vm, take->vm, take->vm);
        return FALSE;
    }
    fail_stayed(&run, reason, error);
    return FALSE;
}
