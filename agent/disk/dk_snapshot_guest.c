/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_snapshot_guest.h"

#include "agent/base/io_transient.h"
#include "agent/image/io_apparmor.h"
#include "agent/migrate/mig_bitmap.h"
#include "agent/state/st_file.h"

#include <glib/gstdio.h>
#include <libvirt/virterror.h>
#include <signal.h>
#include <string.h>

#define POLL_US ((gulong)G_USEC_PER_SEC / 10)
#define BACKLOG_BYTES ((guint64)64 << 20) /* this much at most is left to be merged while the guest is paused */

G_DEFINE_AUTOPTR_CLEANUP_FUNC(virDomain, virDomainFree)

static gboolean fail(const char *what, GError **error)
{
    g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "%s: %s", what, virGetLastErrorMessage());
    return FALSE;
}

static virDomainPtr find(const DkWork *work, GError **error)
{
    virDomainPtr domain = virDomainLookupByUUIDString(work->host.conn, work->needs->uuid);

    if (domain == NULL)
        fail("libvirt cannot find the VM", error);
    return domain;
}

gboolean dk_guest_check_idle(DkWork *work, GError **error)
{
    return dk_plan_accept(dk_host_refusal(&work->host, work->needs->uuid), error) &&
           dk_cib_is_quiet(work->order->vm, &work->next, error);
}

gboolean dk_guest_is_on(const DkWork *work, const char *target, const char *path)
{
    g_autoptr(GPtrArray) chain = dk_chain_of_xml(work->live, target);

    return dk_chain_index(chain, path) == 0;
}

/* ---- new overlays ---- */

static char *snapshot_xml(const DkWork *work, const IoSnapshot *snapshot)
{
    g_autoptr(GPtrArray) disks = dk_domain_disks(work->live);
    GString *xml = g_string_new("<domainsnapshot><disks>");

    for (guint i = 0; i < disks->len; i++) {
        const char *target = ((const DkDisk *)disks->pdata[i])->target;
        const IoSnapshotDisk *disk = io_snapshot_disk(snapshot, target);
        g_autofree char *element =
            disk ? g_markup_printf_escaped("<disk name='%s' snapshot='external' type='file'><driver type='qcow2'/>"
                                           "<source file='%s'/></disk>",
                       target, disk->overlay)
                 : g_markup_printf_escaped("<disk name='%s' snapshot='no'/>", target);
        g_string_append(xml, element);
    }
    g_string_append(xml, "</disks></domainsnapshot>");
    return g_string_free(xml, FALSE);
}

static gboolean take_snapshot(virDomainPtr domain, const char *xml, unsigned int more_flags, GError **error)
{
    virDomainSnapshotPtr made = virDomainSnapshotCreateXML(domain, xml,
        VIR_DOMAIN_SNAPSHOT_CREATE_DISK_ONLY | VIR_DOMAIN_SNAPSHOT_CREATE_NO_METADATA |
            VIR_DOMAIN_SNAPSHOT_CREATE_ATOMIC | VIR_DOMAIN_SNAPSHOT_CREATE_REUSE_EXT | more_flags);

    if (made == NULL)
        return fail("libvirt cannot take the snapshot", error);
    virDomainSnapshotFree(made);
    return TRUE;
}

/* The agent also refuses this while somebody else has frozen the guest, which must then not be thawed. */
static gboolean agent_responds(const DkWork *work, virDomainPtr domain)
{
    long long seconds = 0;
    unsigned int nanoseconds = 0;

    if (virDomainGetTime(domain, &seconds, &nanoseconds, 0) == 0)
        return TRUE;
    g_string_append_printf(work->order->remarks,
        "the guest's filesystems were not frozen, so the snapshot is like the disks after a power loss: %s\n",
        virGetLastErrorMessage());
    return FALSE;
}

/* libvirt does not thaw after a freeze that failed halfway, or if it is restarted in between. */
static void thaw(const DkWork *work)
{
    g_autoptr(virDomain) domain = find(work, NULL);

    if (domain == NULL || virDomainFSThaw(domain, NULL, 0, 0) < 0)
        g_string_append_printf(work->order->remarks,
            "the guest's filesystems may still be frozen (%s); run 'virsh domfsthaw %s' on the VM's host\n",
            virGetLastErrorMessage(), work->typed);
}

static gboolean has_switched(const DkWork *work, const IoSnapshot *snapshot)
{
    const IoSnapshotDisk *first = snapshot->disks->pdata[0];

    return dk_guest_is_on(work, first->target, first->overlay);
}

/* Freeze, snapshot and thaw are one call, so that libvirt thaws the guest even if this process is killed. */
static gboolean switch_frozen(DkWork *work, IoSnapshot *snapshot, const char *xml, GError **error)
{
    g_autoptr(virDomain) domain = find(work, error);
    g_autoptr(GError) why = NULL;

    if (domain == NULL || !agent_responds(work, domain))
        return domain != NULL;
    gboolean ok = take_snapshot(domain, xml, VIR_DOMAIN_SNAPSHOT_CREATE_QUIESCE, &why);
    if (!dk_work_look(work, error))
        return FALSE;
    if (!ok)
        thaw(work);
    snapshot->frozen = has_switched(work, snapshot);
    if (!snapshot->frozen && why)
        g_string_append_printf(work->order->remarks, "the guest's filesystems were not frozen: %s\n", why->message);
    return TRUE;
}

gboolean dk_guest_switch(DkWork *work, IoSnapshot *snapshot, gboolean freeze, GError **error)
{
    g_autofree char *xml = snapshot_xml(work, snapshot);
    g_autoptr(GError) why = NULL;

    if (freeze && !switch_frozen(work, snapshot, xml, error))
        return FALSE;
    if (snapshot->frozen)
        return TRUE;
    g_autoptr(virDomain) domain = find(work, error);
    if (domain == NULL)
        return FALSE;
    gboolean ok = take_snapshot(domain, xml, 0, &why);
    if (!dk_work_look(work, error))
        return FALSE;
    if (ok || has_switched(work, snapshot))
        return TRUE;
    g_propagate_error(error, g_steal_pointer(&why));
    return FALSE;
}

/* ---- the pause ---- */

static char *pause_file(const DkWork *work)
{
    return dk_copy_run_path(ST_DISK_RUNS, work->order->vm, "merge-paused");
}

/* A guest that somebody else has paused stays so. A host that shuts down must not end this process in the pause. */
static gboolean pause_guest(DkWork *work, virDomainPtr domain, GError **error)
{
    g_autofree char *path = pause_file(work);
    int state = 0;

    if (virDomainGetState(domain, &state, NULL, 0) < 0)
        return fail("libvirt cannot tell the VM's state", error);
    signal(SIGTERM, SIG_IGN);
    return state == VIR_DOMAIN_PAUSED ||
           (g_file_set_contents(path, "", 0, error) && dk_host_stop(&work->host, work->needs->uuid, TRUE, error));
}

gboolean dk_guest_pause(DkWork *work, GError **error)
{
    g_autoptr(virDomain) domain = find(work, error);

    return domain && pause_guest(work, domain, error);
}

static char *freeze_file(const DkWork *work)
{
    return dk_copy_run_path(ST_DISK_RUNS, work->order->vm, "frozen");
}

/* It has a unit of its own, because systemd kills the rest of this one. Its input ends with this process. */
GSubprocess *dk_guest_guard(const DkWork *work, GError **error)
{
    static const char script[] = "echo; exec >/dev/null 2>&1; read -r _\n"
                                 "[ ! -e \"$2\" ] || { virsh -c qemu:///system resume \"$1\" && rm \"$2\"; }\n"
                                 "[ ! -e \"$3\" ] || { virsh -c qemu:///system domfsthaw \"$1\" && rm \"$3\"; }";
    const IoTransient unit = {.description = "hactl snapshot guard", .wait = TRUE, .fallback = IO_TRANSIENT_CHILD};
    g_autofree char *paused = pause_file(work), *frozen = freeze_file(work);
    g_auto(GStrv) argv = io_transient_command(
        &unit, (const char *const[]){"sh", "-c", script, "guard", work->needs->uuid, paused, frozen, NULL});
    g_autoptr(GSubprocess) guard = g_subprocess_newv(
        (const char *const *)argv, G_SUBPROCESS_FLAGS_STDIN_PIPE | G_SUBPROCESS_FLAGS_STDOUT_PIPE, error);
    char ready = 0;
    gssize got = guard ? g_input_stream_read(g_subprocess_get_stdout_pipe(guard), &ready, 1, NULL, error) : -1;

    if (got == 0)
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED,
            "systemd cannot start the snapshot's guard; see 'journalctl -e' on the VM's host");
    return got > 0 ? g_steal_pointer(&guard) : NULL;
}

gboolean dk_guest_freeze(DkWork *work)
{
    g_autofree char *path = freeze_file(work);
    g_autoptr(GError) why = NULL;
    g_autoptr(virDomain) domain = find(work, &why);

    if (domain && !agent_responds(work, domain))
        return FALSE;
    if (domain && g_file_set_contents(path, "", 0, &why) &&
        (virDomainFSFreeze(domain, NULL, 0, 0) >= 0 || fail("the guest agent failed", &why)))
        return TRUE;
    g_string_append_printf(work->order->remarks, "the guest's filesystems were not frozen: %s\n", why->message);
    dk_guest_thaw(work);
    return FALSE;
}

void dk_guest_thaw(DkWork *work)
{
    g_autofree char *path = freeze_file(work);

    if (g_file_test(path, G_FILE_TEST_EXISTS) && dk_work_look(work, NULL)) /* a guest that has ended is not frozen */
        thaw(work);
    g_unlink(path);
}

gboolean dk_guest_resume(DkWork *work, GError **error)
{
    g_autofree char *path = pause_file(work);

    if (g_file_test(path, G_FILE_TEST_EXISTS) &&
        !(dk_work_look(work, error) && dk_host_stop(&work->host, work->needs->uuid, FALSE, error)))
        return FALSE;
    g_unlink(path);
    signal(SIGTERM, SIG_DFL);
    return TRUE;
}

/* ---- commits ---- */

typedef struct {
    const IoSnapshotDisk *disk;
    gboolean begun, pivoted;
} Merge;

/* Does the VM's <mirror> lead into the snapshot's image? Somebody else's block job must not be pivoted. */
static gboolean is_our_mirror(const DkWork *work, const IoSnapshotDisk *disk)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(work->live, -1, NULL);
    g_autoptr(GPtrArray) chain = dk_chain_of_xml(work->live, disk->target);
    const xmlNode *node = io_xml_path(io_xml_root(doc), "devices", "disk", NULL);

    while (node && !io_xml_attr_is(io_xml_child(node, "target"), "dev", disk->target))
        node = io_xml_next(node, "disk");
    const xmlNode *mirror = io_xml_child(node, "mirror");
    const char *file = io_xml_attr(io_xml_child(mirror, "source"), "file");
    return io_xml_attr_is(mirror, "job", "active-commit") && file && dk_chain_index(chain, disk->overlay) == 0 &&
           dk_chain_index(chain, file) == 1;
}

/* A bitmap that has missed changes would pass for a good one once its image is on top again. */
static gboolean drop_stale_bitmaps(virDomainPtr domain, const IoSnapshotDisk *disk, GError **error)
{
    g_autoptr(GPtrArray) chain = dk_chain_read(disk->image, error);
    const GPtrArray *bitmaps = chain ? ((const DkLink *)chain->pdata[0])->bitmaps : NULL;

    for (guint i = 0; bitmaps && i < bitmaps->len; i++) {
        if (mig_bitmap_remove(domain, disk->target, ((const DkBitmap *)bitmaps->pdata[i])->name, TRUE, error))
            continue;
        g_prefix_error(error, "the VM has to be stopped for this merge: ");
        return FALSE;
    }
    return bitmaps != NULL;
}

static gboolean begin_commit(
    const DkWork *work, virDomainPtr domain, const GPtrArray *chain, Merge *merge, GError **error)
{
    gint at = dk_chain_index(chain, merge->disk->overlay);
    const DkLink *top = chain->pdata[at], *base = chain->pdata[at + 1];

    if (merge->begun) {
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED,
            "the block commit of %s ended early: it was aborted, or the storage is full or has failed",
            merge->disk->target);
        return FALSE;
    }
    const DkLink *parent = at ? chain->pdata[at - 1] : NULL; /* its header is rewritten */
    if (!io_apparmor_undeny(IO_APPARMOR_DIR, work->needs->uuid, base->path, error) ||
        (parent && !io_apparmor_undeny(IO_APPARMOR_DIR, work->needs->uuid, parent->path, error)))
        return FALSE;
    if (!drop_stale_bitmaps(domain, merge->disk, error))
        return FALSE;
    merge->begun = TRUE;
    return virDomainBlockCommit(domain, merge->disk->target, base->path, at ? top->path : NULL, 0,
               at ? 0 : VIR_DOMAIN_BLOCK_COMMIT_ACTIVE) == 0 ||
           fail("libvirt cannot start the block commit", error);
}

/* A pivot that is reported as failed may have happened, so the next look decides. */
static gboolean pivot(DkWork *work, virDomainPtr domain, Merge *merge, GError **error)
{
    const char *target = merge->disk->target;

    if (!is_our_mirror(work, merge->disk)) {
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "another block job is running on %s", target);
        return FALSE;
    }
    if (merge->pivoted) {
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "libvirt cannot switch %s to the merged image", target);
        return FALSE;
    }
    if (!dk_work_check(work, error) || !pause_guest(work, domain, error))
        return FALSE;
    merge->pivoted = TRUE;
    if (virDomainBlockJobAbort(domain, target, VIR_DOMAIN_BLOCK_JOB_ABORT_PIVOT) < 0)
        g_string_append_printf(work->order->remarks, "switching %s: %s\n", target, virGetLastErrorMessage());
    return TRUE;
}

static void tell_progress(const DkWork *work, const char *target, const virDomainBlockJobInfo *job)
{
    g_autofree char *text =
        g_strdup_printf("%s: %u %% merged", target, job->end ? (guint)(100 * job->cur / job->end) : 0);

    work->order->cluster->progress(work->order->cluster->data, text);
}

/* The job is asked for before the chain: when it is gone, the chain shows its result. @ret_over: set on success. */
static gboolean merge_step(DkWork *work, Merge *merge, gboolean *ret_over, GError **error)
{
    const char *target = merge->disk->target;
    g_autoptr(virDomain) domain = dk_work_look(work, error) ? find(work, error) : NULL;
    virDomainBlockJobInfo job = {0};
    int jobs = domain ? virDomainGetBlockJobInfo(domain, target, &job, 0) : -1;

    g_autoptr(GError) why = NULL;
    if (domain && jobs < 0) /* the next call of libvirt clears its error */
        fail("libvirt cannot tell the progress of the block commit", &why);
    if (why && virConnectIsAlive(work->host.conn) == 1) {
        g_propagate_error(error, g_steal_pointer(&why));
        return FALSE;
    }
    if (domain == NULL || !dk_work_look(work, error))
        return FALSE;
    g_autoptr(GPtrArray) chain = dk_chain_of_xml(work->live, target), disks = dk_domain_disks(work->live);
    DkOverlay where = dk_snapshot_overlay(chain, merge->disk);
    if (where == DK_OVERLAY_LOST) {
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "the images of %s were changed outside hactl", target);
        return FALSE;
    }
    *ret_over = where == DK_OVERLAY_ABSENT;
    if (*ret_over || jobs < 0)
        return TRUE;
    if (jobs == 0)
        return begin_commit(work, domain, chain, merge, error);
    merge->begun = TRUE;
    if (dk_domain_find(disks, target)->mirror == DK_MIRROR_READY && job.end - job.cur <= BACKLOG_BYTES)
        return pivot(work, domain, merge, error);
    tell_progress(work, target, &job);
    g_usleep(POLL_US);
    return TRUE;
}

/* The guest may only go on once it is certain to stay on the overlay. Its job would keep it from migrating. */
static void give_up(DkWork *work, const IoSnapshotDisk *disk)
{
    const DkCopy merge = {.uuid = work->needs->uuid, .disk = disk->target};
    g_autoptr(GError) error = NULL;

    if (!dk_work_look(work, NULL))
        return;
    if ((is_our_mirror(work, disk) &&
            !(dk_host_abort(&work->host, &merge, FALSE, &error) && dk_work_look(work, &error))) ||
        (dk_guest_is_on(work, disk->target, disk->overlay) && !dk_guest_resume(work, &error)))
        g_string_append_printf(work->order->remarks, "%s\n", error->message);
}

gboolean dk_guest_merge(DkWork *work, const IoSnapshotDisk *disk, GError **error)
{
    Merge merge = {.disk = disk};

    for (gboolean over = FALSE; !over;) {
        if (!merge_step(work, &merge, &over, error)) {
            give_up(work, disk);
            return FALSE;
        }
    }
    return TRUE;
}
