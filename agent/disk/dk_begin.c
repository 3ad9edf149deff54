/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_begin.h"

#include "agent/disk/dk_check.h"
#include "agent/disk/dk_file.h"
#include "agent/disk/dk_plan.h"
#include "agent/definition/io_definition_owner.h"
#include "agent/base/io_user.h"

#include <glib/gstdio.h>
#include <string.h>
#include <sys/stat.h>

/* ---- the target ---- */

static gboolean make_file(const DkPlace *place, const IoImage *image, DkCopy *job, GError **error)
{
    g_autofree char *name = dk_place_file_name(job->from_path, job->vm, job->disk, job->format);

    job->to_path = dk_file_make(place->path, name, job->id, job->from_path, error);
    job->made = job->to_path != NULL;
    return job->made && dk_image_create(job->to_path, job->format, image, error) &&
           (!job->off || dk_file_share_source(job, error));
}

/* It is there. Whatever it holds is gone afterwards. */
static gboolean take_target(const DkWish *wish, const DkCopy *job, GError **error)
{
    g_autofree char *scratch = dk_copy_run_path(ST_DISK_RUNS, job->vm, "front");
    g_auto(IoImage) image = {0};
    gboolean blank = wish->overwrite;

    g_mkdir_with_parents(ST_DISK_RUNS, 0700);
    if (!dk_image_read(dk_copy_target(job), &image, error) ||
        !dk_plan_accept(dk_check_size(job->size_bytes, image.size_bytes, job->to), error) ||
        (!blank && !dk_image_is_blank(dk_copy_target(job), scratch, &blank, error)))
        return FALSE;
    return blank ||
           dk_plan_accept(
               g_strdup_printf(
                   "%s is not blank, and the copy would overwrite its contents; if they are not needed, add --force",
                   job->to),
               error);
}

static void name_target(const DkPlace *place, DkCopy *job)
{
    job->xml = dk_place_xml(place, job->to_path, job->format, job->disk);
    g_autoptr(DkDisk) disk = dk_disk_parse(job->xml);

    job->to = g_steal_pointer(&disk->name);
    job->to_address = g_steal_pointer(&disk->address);
    job->to_secret = g_steal_pointer(&disk->secret);
}

static gboolean is_free(const DkCopy *job, const GPtrArray *own, GError **error)
{
    g_autoptr(HkPlaces) places = hk_places_read(ST_PLACES);

    if (!dk_plan_accept(dk_check_own(own, job->to), error))
        return FALSE;
    if (!places)
        return dk_plan_accept(
            g_strdup("hactld on this host does not yet know which VMs use which disks; try again in a few seconds"),
            error);
    return dk_plan_accept(dk_check_others(places, job->uuid, job->from, job->to), error);
}

static gboolean prepare_target(
    const DkWish *wish, const DkPlan *plan, const IoImage *image, DkCopy *job, GError **error)
{
    gboolean file = plan->place->kind == DK_PLACE_DIRECTORY;

    if (file && !make_file(plan->place, image, job, error))
        return FALSE;
    name_target(plan->place, job);
    /* Who has it is said before anybody is told that it could be overwritten. */
    return is_free(job, plan->all, error) && (file || take_target(wish, job, error));
}

gboolean dk_begin_reach(const char *to, GError **error)
{
    g_autoptr(DkPlace) place = dk_place_parse(to, error);
    g_auto(IoImage) image = {0};

    if (place == NULL)
        return FALSE;
    g_autofree char *xml = dk_place_xml(place, place->path, "raw", "vda");
    g_autoptr(DkDisk) disk = dk_disk_parse(xml);
    return dk_image_read(dk_disk_image(disk), &image, error);
}

/* ---- the job ---- */

/* The copy belongs to QEMU's user, and is to stay so: io_definition_owner.h. */
static void label_target(const DkPlan *plan, DkCopy *job)
{
    IoUser qemu;
    gboolean ours = job->made && io_definition_owner_is_dynamic() && io_definition_owner_is_default(plan->xml) &&
                    io_user_qemu(&qemu);
    char *labelled = ours ? io_definition_owner_label(job->xml, io_definition_owner_is_shared, NULL) : NULL;

    if (labelled == NULL)
        return;
    g_free(job->xml);
    job->xml = labelled;
}

static DkCopy *job_new(const DkWish *wish, const DkPlan *plan, const DkDisk *disk, const IoImage *image)
{
    DkCopy *job = g_new0(DkCopy, 1);
    struct stat file;

    job->id = g_uuid_string_random();
    job->vm = g_strdup(wish->vm);
    job->uuid = g_strdup(plan->uuid);
    job->node = g_strdup(wish->node);
    job->by = g_strdup(wish->by);
    job->disk = g_strdup(wish->disk);
    job->off = plan->off;
    job->from = g_strdup(disk->name);
    job->from_address = g_strdup(disk->address);
    job->from_path = disk->is_file ? g_strdup(disk->path) : NULL;
    job->from_inode = job->from_path && io_user_stat(job->from_path, &file) == 0 ? file.st_ino : 0;
    job->from_secret = g_strdup(disk->secret);
    job->from_format = g_strdup(disk->format);
    job->format = g_strdup(dk_plan_format(plan, disk));
    job->size_bytes = image->size_bytes;
    job->bitmaps = image->bitmaps;
    job->bandwidth_mibps = wish->bandwidth_mibps;
    job->source = wish->source;
    return job;
}

DkCopy *dk_begin(const DkWish *wish, GString *remarks, GError **error)
{
    g_autoptr(DkPlan) plan = dk_plan_new(wish->vm, wish->disk, wish->to, wish->node, error);
    g_autoptr(GError) why = NULL;

    if (plan == NULL)
        return NULL;
    const DkPlanDisk *one = plan->copied->pdata[0];
    g_string_append(remarks, plan->remarks->str);
    g_autoptr(DkCopy) job = job_new(wish, plan, one->disk, &one->image);
    gboolean prepared = prepare_target(wish, plan, &one->image, job, &why);
    if (prepared)
        label_target(plan, job);
    if (prepared && dk_copy_write(ST_DISK_COPIES, job, &why))
        return g_steal_pointer(&job);
    dk_begin_undo(job);
    g_propagate_error(error, g_steal_pointer(&why));
    return NULL;
}

void dk_begin_undo(const DkCopy *job)
{
    g_autoptr(GError) error = NULL;

    if (!dk_file_drop(job, &error))
        g_warning("%s", error->message);
    dk_copy_remove(ST_DISK_COPIES, job->vm, job->id);
}
