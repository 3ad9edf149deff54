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

static gboolean make_file(const DkPlace *place, const IoImage *image, DkCopy *copy, GError **error)
{
    g_autofree char *name = dk_place_file_name(copy->from_path, copy->vm, copy->disk, copy->format);

    copy->to_path = dk_file_make(place->path, name, copy->id, copy->from_path, error);
    copy->made = copy->to_path != NULL;
    return copy->made && dk_image_create(copy->to_path, copy->format, image, error) &&
           (!copy->off || dk_file_share_source(copy, error));
}

/* It is there. Whatever it holds is gone afterwards. */
static gboolean take_target(const DkWish *wish, const DkCopy *copy, GError **error)
{
    g_autofree char *scratch = dk_copy_run_path(ST_DISK_RUNS, copy->vm, "front");
    g_auto(IoImage) image = {0};
    gboolean blank = wish->overwrite;

    g_mkdir_with_parents(ST_DISK_RUNS, 0700);
    if (!dk_image_read(dk_copy_target(copy), &image, error) ||
        !dk_plan_accept(dk_check_size(copy->size_bytes, image.size_bytes, copy->to), error) ||
        (!blank && !dk_image_is_blank(dk_copy_target(copy), scratch, &blank, error)))
        return FALSE;
    return blank ||
           dk_plan_accept(
               g_strdup_printf(
                   "%s is not blank, and the copy would overwrite its contents; if they are not needed, add --force",
                   copy->to),
               error);
}

static void name_target(const DkPlace *place, DkCopy *copy)
{
    copy->xml = dk_place_xml(place, copy->to_path, copy->format, copy->disk);
    g_autoptr(DkDisk) disk = dk_disk_parse(copy->xml);

    copy->to = g_steal_pointer(&disk->name);
    copy->to_address = g_steal_pointer(&disk->address);
    copy->to_secret = g_steal_pointer(&disk->secret);
}

static gboolean is_free(const DkCopy *copy, const GPtrArray *own, GError **error)
{
    g_autoptr(HkPlaces) places = hk_places_read(ST_PLACES);

    if (!dk_plan_accept(dk_check_own(own, copy->to), error))
        return FALSE;
    if (!places)
        return dk_plan_accept(
            g_strdup("hactld on this host does not yet know which VMs use which disks; try again in a few seconds"),
            error);
    return dk_plan_accept(dk_check_others(places, copy->uuid, copy->from, copy->to), error);
}

static gboolean prepare_target(
    const DkWish *wish, const DkPlan *plan, const IoImage *image, DkCopy *copy, GError **error)
{
    gboolean file = plan->place->kind == DK_PLACE_DIRECTORY;

    if (file && !make_file(plan->place, image, copy, error))
        return FALSE;
    name_target(plan->place, copy);
    /* Who has it is said before anybody is told that it could be overwritten. */
    return is_free(copy, plan->all, error) && (file || take_target(wish, copy, error));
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

/* ---- the copy ---- */

/* The copy belongs to QEMU's user, and is to stay so: io_definition_owner.h. */
static void label_target(const DkPlan *plan, DkCopy *copy)
{
    IoUser qemu;
    gboolean ours = copy->made && io_definition_owner_is_dynamic() && io_definition_owner_is_default(plan->xml) &&
                    io_user_qemu(&qemu);
    char *labelled = ours ? io_definition_owner_label(copy->xml, io_definition_owner_is_shared, NULL) : NULL;

    if (labelled == NULL)
        return;
    g_free(copy->xml);
    copy->xml = labelled;
}

static DkCopy *job_new(const DkWish *wish, const DkPlan *plan, const DkDisk *disk, const IoImage *image)
{
    DkCopy *copy = g_new0(DkCopy, 1);
    struct stat file;

    copy->id = g_uuid_string_random();
    copy->vm = g_strdup(wish->vm);
    copy->uuid = g_strdup(plan->uuid);
    copy->node = g_strdup(wish->node);
    copy->by = g_strdup(wish->by);
    copy->disk = g_strdup(wish->disk);
    copy->off = plan->off;
    copy->from = g_strdup(disk->name);
    copy->from_address = g_strdup(disk->address);
    copy->from_path = disk->is_file ? g_strdup(disk->path) : NULL;
    copy->from_inode = copy->from_path && io_user_stat(copy->from_path, &file) == 0 ? file.st_ino : 0;
    copy->from_secret = g_strdup(disk->secret);
    copy->from_format = g_strdup(disk->format);
    copy->format = g_strdup(dk_plan_format(plan, disk));
    copy->size_bytes = image->size_bytes;
    copy->bitmaps = image->bitmaps;
    copy->bandwidth_mibps = wish->bandwidth_mibps;
    copy->source = wish->source;
    return copy;
}

DkCopy *dk_begin(const DkWish *wish, GString *remarks, GError **error)
{
    g_autoptr(DkPlan) plan = dk_plan_new(wish->vm, wish->disk, wish->to, wish->node, error);
    g_autoptr(GError) why = NULL;

    if (plan == NULL)
        return NULL;
    const DkPlanDisk *one = plan->copied->pdata[0];
    g_string_append(remarks, plan->remarks->str);
    g_autoptr(DkCopy) copy = job_new(wish, plan, one->disk, &one->image);
    gboolean prepared = prepare_target(wish, plan, &one->image, copy, &why);
    if (prepared)
        label_target(plan, copy);
    if (prepared && dk_copy_write(ST_DISK_COPIES, copy, &why))
        return g_steal_pointer(&copy);
    dk_begin_undo(copy);
    g_propagate_error(error, g_steal_pointer(&why));
    return NULL;
}

void dk_begin_undo(const DkCopy *copy)
{
    g_autoptr(GError) error = NULL;

    if (!dk_file_drop(copy, &error))
        g_warning("%s", error->message);
    dk_copy_remove(ST_DISK_COPIES, copy->vm, copy->id);
}
