/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_snapshot_work.h"

#include "agent/base/io_user.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/definition/io_definition.h"
#include "agent/definition/io_definition_follow.h"
#include "agent/definition/io_definition_mark.h"
#include "agent/definition/io_definition_store.h"
#include "agent/image/io_overlay.h"

#include <errno.h>
#include <libvirt/virterror.h>
#include <string.h>

#define RETRY_US ((gulong)G_USEC_PER_SEC / 2)
#define OUTAGE_US ((gint64)120 * G_USEC_PER_SEC) /* of libvirt, hactld or Pacemaker */

void dk_work_clear(DkWork *work)
{
    g_free(work->typed);
    dk_next_clear(&work->next);
    g_free(work->xml);
    ha_needs_free(work->needs);
    io_snapshots_free(work->record);
    g_clear_pointer(&work->chains, g_hash_table_unref);
    g_clear_pointer(&work->formats, g_hash_table_unref);
    g_clear_pointer(&work->others, g_hash_table_unref);
    dk_host_close(&work->host);
    g_free(work->live);
    g_free(work->genid);
    io_lineage_free(work->before);
}

/* @xml: (transfer full). */
static gboolean set_definition(DkWork *work, char *xml, GError **error)
{
    g_free(work->xml);
    work->xml = xml;
    ha_needs_free(work->needs);
    work->needs = io_definition_parse(xml, strlen(xml), work->order->cluster->is_shared, error);
    return work->needs != NULL;
}

/* ---- the running VM ---- */

gboolean dk_work_look(DkWork *work, GError **error)
{
    gint64 until_us = g_get_monotonic_time() + OUTAGE_US;
    char *live = NULL;

    if (!work->order->running)
        return TRUE;
    while (dk_host_look(&work->host, work->needs->uuid, &live) == DK_HOST_SILENT) {
        if (g_get_monotonic_time() > until_us) {
            g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "libvirt on the VM's host is not responding");
            return FALSE;
        }
        g_usleep(RETRY_US);
    }
    g_autoptr(xmlDoc) doc = io_xml_parse(live, -1, NULL);
    gint64 id = io_xml_attr_int(io_xml_root(doc), "id", 0);
    if (live == NULL || (work->live && id != work->domain_id)) {
        g_free(live);
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "the VM has stopped, restarted or left its host");
        return FALSE;
    }
    g_free(work->live);
    work->live = live;
    work->domain_id = id;
    return TRUE;
}

gboolean dk_work_check(DkWork *work, GError **error)
{
    const DkSnapshotCluster *cluster = work->order->cluster;

    return cluster->check(cluster->data, error) && dk_work_look(work, error);
}

/* Returns: (transfer full) the hash of the definition that the VM runs with; NULL if that is not known. */
static char *read_mark(const DkWork *work)
{
    g_autofree char *name = NULL;

    return io_definition_follow_mark(work->live, &name);
}

/* Returns: (transfer full) the hash of the VM's running definition with its present disks; NULL if nothing changes. */
static char *publish_present(const DkWork *work, GError **error)
{
    const DkSnapshotCluster *cluster = work->order->cluster;
    g_autofree char *hash = read_mark(work);
    g_autofree char *started = hash ? io_definition_store_read(ST_DEFINITIONS, hash, NULL, NULL) : NULL;
    g_autofree char *present = started ? io_definition_follow(started, started, work->live, NULL) : NULL;

    if (present == NULL || !cluster->publish(cluster->data, present, error))
        return NULL;
    return io_definition_hash(present, strlen(present));
}

static gboolean set_mark(DkWork *work, const char *hash, GError **error)
{
    g_autofree char *element = io_definition_mark_element(hash);
    virDomainPtr domain = virDomainLookupByUUIDString(work->host.conn, work->needs->uuid);
    gboolean ok = domain && virDomainSetMetadata(domain, VIR_DOMAIN_METADATA_ELEMENT, element,
                                IO_DEFINITION_MARK_PREFIX, IO_DEFINITION_MARK_URI, VIR_DOMAIN_AFFECT_LIVE) == 0;

    if (!ok)
        g_set_error_literal(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, virGetLastErrorMessage());
    if (domain)
        virDomainFree(domain);
    return ok;
}

/* hactld makes up for a failure when the hold has ended. */
void dk_work_mark(DkWork *work)
{
    g_autoptr(GError) error = NULL;

    if (!work->order->running || !dk_work_look(work, NULL))
        return;
    g_autofree char *hash = work->unchanged ? g_strdup(work->next.definition) : publish_present(work, &error);
    if ((hash && !set_mark(work, hash, &error)) || error)
        g_string_append_printf(work->order->remarks,
            "the VM may be listed as waiting for a restart, because its new definition was not recorded in libvirt: "
            "%s\n",
            error->message);
}

/* ---- before any change ---- */

gboolean dk_work_open(DkWork *work, const DkSnapshotOrder *order, GError **error)
{
    char *xml = NULL;

    work->order = order;
    work->typed = ha_vm_name_typed(order->vm);
    work->chains = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_strfreev);
    work->formats = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    work->others = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    if (!order->cluster->read(order->cluster->data, &work->next, &xml, error) || !set_definition(work, xml, error))
        return FALSE;
    work->record = io_snapshots_read(xml);
    if (!order->running)
        return work->next.stopped || dk_plan_accept(g_strdup("the VM is being started; run the command again"), error);
    if (!dk_work_look(work, error))
        return FALSE;
    g_autofree char *mark = read_mark(work);
    g_autofree char *started = mark ? io_definition_store_read(ST_DEFINITIONS, mark, NULL, NULL) : NULL;
    work->unchanged = started && dk_snapshot_same_otherwise(started, work->xml);
    return TRUE;
}

IoSnapshot *dk_work_find(const DkWork *work, guint *ret_index, GError **error)
{
    IoSnapshot *snapshot = io_snapshots_find(work->record, work->order->name, ret_index);

    if (snapshot == NULL)
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_UNKNOWN,
            "the VM has no snapshot named %s; run 'hactl snapshot list %s' to see its snapshots", work->order->name,
            work->typed);
    return snapshot;
}

gboolean dk_work_check_defined(const DkWork *work, const char *target, GError **error)
{
    g_autoptr(GPtrArray) live = dk_domain_disks(work->live ? work->live : work->xml), next = dk_domain_disks(work->xml);

    return dk_plan_accept(
        dk_snapshot_check_defined(work->order->vm, target, dk_domain_find(live, target), dk_domain_find(next, target)),
        error);
}

gboolean dk_work_check_current(DkWork *work, GError **error)
{
    io_lineage_free(work->before);
    work->before = io_lineage_read(work->xml);
    return dk_plan_accept(ha_lineage_refusal(&work->before->model, work->order->vm), error);
}

gboolean dk_work_check_other_vms(const DkWork *work, const char *path, GError **error)
{
    const HkPlaces *places = work->order->cluster->others(work->order->cluster->data, error);

    if (places == NULL)
        return FALSE;
    const char *other = dk_snapshot_user(places, work->needs->uuid, path);
    return other == NULL || dk_plan_accept(g_strdup_printf("the VM %s uses %s or is based on it, so that file must not "
                                                           "change; first give that VM a copy of its own with 'hactl "
                                                           "storage move'",
                                               other, path),
                                error);
}

gboolean dk_work_check_unused(const DkWork *work, const char *path, GError **error)
{
    return dk_work_check_other_vms(work, path, error) &&
           dk_plan_accept(io_lineage_check_unneeded(work->before, path), error);
}

GPtrArray *dk_work_chain(const DkWork *work, const char *target, GError **error)
{
    g_autoptr(GPtrArray) chain = dk_chain_of_xml(work->live ? work->live : work->xml, target);

    if (work->live || chain->len == 0)
        return g_steal_pointer(&chain);
    /* A definition that was taken from a running domain lists everything, down to a base that need not be qcow2. */
    const DkLink *last = chain->pdata[chain->len - 1];
    GPtrArray *below = dk_chain_read(last->path, chain->len == 1 ? error : NULL);
    if (below == NULL)
        return chain->len == 1 ? NULL : g_steal_pointer(&chain);
    g_ptr_array_remove_index(chain, chain->len - 1);
    g_ptr_array_extend_and_steal(chain, below);
    return g_steal_pointer(&chain);
}

/* ---- writing ---- */

void dk_work_set_top(DkWork *work, const char *target, const char *path)
{
    const char *paths[] = {path, NULL};

    g_hash_table_replace(work->chains, g_strdup(target), g_strdupv((char **)paths));
}

static char *with_chain(const DkWork *work, const char *xml, const DkDisk *disk, const char *const *paths)
{
    const char *format = g_hash_table_lookup(work->formats, disk->target);
    const char *other = g_hash_table_lookup(work->others, disk->target);

    if (disk->is_file && !other)
        return io_snapshots_set_chain(xml, disk->target, paths, format);
    g_autofree char *file =
        other ? NULL : dk_place_xml(&(DkPlace){.kind = DK_PLACE_DIRECTORY}, paths[0], format, disk->target);
    char *changed = dk_domain_with(xml, other ? other : file);
    return changed ? changed : g_strdup(xml);
}

char *dk_work_preview(const DkWork *work)
{
    g_autoptr(GPtrArray) disks = dk_domain_disks(work->xml);
    g_autofree char *renewed = work->genid ? io_snapshots_set_genid(work->xml, work->genid) : NULL;
    char *xml = io_snapshots_write(renewed ? renewed : work->xml, work->record);

    for (guint i = 0; i < disks->len; i++) {
        const char *target = ((const DkDisk *)disks->pdata[i])->target;
        const char *const *paths = g_hash_table_lookup(work->chains, target);
        g_autofree char *before = paths ? g_steal_pointer(&xml) : NULL;
        if (paths)
            xml = with_chain(work, before, disks->pdata[i], paths);
    }
    return xml;
}

static gboolean have_same_disks(const char *a, const char *b)
{
    g_autoptr(GPtrArray) these = dk_domain_disks(a), those = dk_domain_disks(b);

    for (guint i = 0; i < these->len; i++) {
        const DkDisk *disk = these->pdata[i], *other = dk_domain_find(those, disk->target);
        if (disk->own && (!other || !other->own || g_strcmp0(disk->path, other->path) != 0))
            return FALSE;
    }
    return TRUE;
}

typedef enum { WRITE_DONE, WRITE_AGAIN, WRITE_FAILED } Write;

/* The write of @hash has failed, or so it was told. */
static Write look_at_cib(DkWork *work, const char *hash, GError **error)
{
    const DkSnapshotCluster *cluster = work->order->cluster;
    g_auto(DkNext) now = {0};
    g_autofree char *xml = NULL;

    if (!cluster->read(cluster->data, &now, &xml, NULL))
        return WRITE_AGAIN;
    if (g_str_equal(now.definition, hash))
        return WRITE_DONE;
    g_autoptr(HaNeeds) needs = io_definition_parse(xml, strlen(xml), cluster->is_shared, NULL);
    if ((work->next.stopped && !now.stopped) || !needs || g_strcmp0(needs->snapshots, work->needs->snapshots) != 0 ||
        !have_same_disks(work->xml, xml)) {
        g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "the VM was started, or its disks were changed");
        return WRITE_FAILED;
    }
    work->unchanged = work->unchanged && g_str_equal(now.definition, work->next.definition);
    g_free(work->next.definition);
    work->next.definition = g_steal_pointer(&now.definition);
    return set_definition(work, g_steal_pointer(&xml), error) ? WRITE_AGAIN : WRITE_FAILED;
}

/* @error: set unless it is done. */
static Write write_once(DkWork *work, GError **error)
{
    const DkSnapshotCluster *cluster = work->order->cluster;
    g_autofree char *xml = dk_work_preview(work), *hash = io_definition_hash(xml, strlen(xml));
    g_autoptr(GError) why = NULL;

    if (!cluster->publish(cluster->data, xml, error))
        return WRITE_AGAIN;
    if (!cluster->define(cluster->data, &work->next, hash, &why)) {
        work->uncertain |= !g_error_matches(why, DK_COPY_ERROR, DK_COPY_ERROR_UNKNOWN);
        Write outcome = look_at_cib(work, hash, error);
        if (outcome == WRITE_AGAIN)
            g_set_error_literal(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, why->message);
        if (outcome != WRITE_DONE)
            return outcome;
    }
    g_free(work->next.definition);
    work->next.definition = g_steal_pointer(&hash);
    work->uncertain = FALSE;
    g_hash_table_remove_all(work->chains);
    return set_definition(work, g_steal_pointer(&xml), error) ? WRITE_DONE : WRITE_FAILED;
}

static gboolean bind_to_run(DkWork *work, gboolean bound, GError **error)
{
    g_free(work->next.same_run);
    work->next.same_run = bound ? dk_cib_same_run(work->order->vm, error) : NULL;
    return !bound || work->next.same_run != NULL;
}

/* A VM that was started anew may have written to the images of the old definition. */
static gboolean write_definition(DkWork *work, gboolean bound, GError **error)
{
    gint64 until_us = g_get_monotonic_time() + OUTAGE_US;

    for (;;) {
        g_autoptr(GError) why = NULL;
        gboolean ready = bind_to_run(work, bound, &why);
        if (!dk_work_look(work, error))
            break;
        Write outcome = ready ? write_once(work, &why) : WRITE_AGAIN;
        if (outcome == WRITE_DONE)
            return TRUE;
        if (outcome == WRITE_FAILED || g_get_monotonic_time() > until_us) {
            g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "cannot update the definition: %s", why->message);
            break;
        }
        g_usleep(RETRY_US);
    }
    return FALSE;
}

gboolean dk_work_write(DkWork *work, GError **error)
{
    return write_definition(work, FALSE, error);
}

gboolean dk_work_write_leaving(DkWork *work, GError **error)
{
    return write_definition(work, work->order->running, error);
}

/* ---- files ---- */

char *dk_work_add_overlay(const DkWork *work, const char *image, gboolean bitmaps, GError **error)
{
    const DkSnapshotCluster *cluster = work->order->cluster;
    g_autofree char *dir = g_path_get_dirname(image), *name = io_overlay_name(image, g_random_int());
    g_autofree char *path = g_build_filename(dir, name, NULL);

    return cluster->will_create(cluster->data, path, error) ? dk_chain_add_overlay(image, name, bitmaps, error) : NULL;
}

void dk_work_discard(const DkWork *work, const GPtrArray *files)
{
    for (guint i = 0; i < files->len; i++) {
        const char *path = files->pdata[i];
        if (work->uncertain)
            g_string_append_printf(work->order->remarks, "%s was kept, because the definition may name it\n", path);
        else if (io_user_unlink(path) != 0)
            g_string_append_printf(
                work->order->remarks, "the empty overlay %s cannot be removed: %s\n", path, g_strerror(errno));
    }
}

/* By the definition, the running VM and the headers: each of them decides at some time. Only an unreadable disk with
 * snapshots is an error, since others may be on storage that qemu-img cannot open. Returns: (transfer full). */
static GPtrArray *images_in_use(const DkWork *work, GError **error)
{
    g_autoptr(GPtrArray) disks = dk_domain_disks(work->xml), all = dk_chain_of_xml(work->xml, "");

    for (guint i = 0; i < disks->len; i++) {
        const DkDisk *disk = disks->pdata[i];
        g_ptr_array_extend_and_steal(all, dk_chain_of_xml(work->xml, disk->target));
        if (!disk->is_file || !g_str_equal(disk->format, "qcow2"))
            continue;
        gboolean needed =
            io_snapshot_disk(io_snapshots_find(work->record, work->order->name, NULL), disk->target) != NULL;
        GPtrArray *headers = dk_chain_read(disk->path, needed ? error : NULL);
        if (headers)
            g_ptr_array_extend_and_steal(all, headers);
        else if (needed)
            return NULL;
    }
    g_autoptr(GPtrArray) live = work->live ? dk_domain_disks(work->live) : NULL;
    for (guint i = 0; live && i < live->len; i++)
        g_ptr_array_extend_and_steal(all, dk_chain_of_xml(work->live, ((const DkDisk *)live->pdata[i])->target));
    return g_steal_pointer(&all);
}

/* The mark goes last, so that the file is never there without it. */
static gboolean remove_overlay(const char *path, GError **error)
{
    if (io_user_unlink(path) == 0 || errno == ENOENT)
        return io_overlay_mark(path, HA_OVERLAY_UNMARKED, NULL, error);
    g_set_error(error, DK_COPY_ERROR, DK_COPY_ERROR_FAILED, "cannot remove %s: %s", path, g_strerror(errno));
    return FALSE;
}

static gboolean sweep_file(const DkWork *work, const GPtrArray *in_use, const char *path, GError **error)
{
    GString *remarks = work->order->remarks;
    g_autoptr(GError) used = NULL;

    if (!io_overlay_is(path) || dk_chain_index(in_use, path) >= 0) {
        g_string_append_printf(remarks, "%s was kept, because %s\n", path,
            io_overlay_is(path) ? "the VM still uses it" : "hactl did not create it");
        return TRUE;
    }
    if (dk_work_check_unused(work, path, &used))
        return remove_overlay(path, error);
    g_string_append_printf(remarks, "%s was kept: %s\n", path, used->message);
    return io_overlay_mark(path, HA_OVERLAY_OUTDATED, NULL, error);
}

gboolean dk_work_sweep(DkWork *work, GError **error)
{
    GPtrArray *files = work->record->leftovers;
    g_autoptr(GPtrArray) in_use = dk_work_check(work, error) ? images_in_use(work, error) : NULL;

    if (in_use == NULL)
        return FALSE;
    for (guint i = 0; i < files->len; i++)
        if (!sweep_file(work, in_use, files->pdata[i], error))
            return FALSE;
    g_ptr_array_set_size(files, 0);
    return TRUE;
}
