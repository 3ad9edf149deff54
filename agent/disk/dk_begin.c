/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_begin.h"

#include "agent/disk/dk_check.h"
#include "agent/disk/dk_cib.h"
#include "agent/disk/dk_file.h"
#include "agent/disk/dk_host.h"
#include "agent/io/definition/io_definition_owner.h"
#include "agent/io/definition/io_definition_store.h"
#include "agent/io/io_user.h"
#include "agent/migrate/mig_domain.h"

#include <glib/gstdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

/* @why: (transfer full) nullable: then nothing speaks against it. */
static gboolean accept(char *why, GError **error)
{
    if (why == NULL)
        return TRUE;
    g_set_error_literal(error, DK_JOB_ERROR, DK_JOB_ERROR_REFUSED, why);
    g_free(why);
    return FALSE;
}

static void remark(GString *remarks, char *text)
{
    if (text)
        g_string_append_printf(remarks, "%s\n", text);
    g_free(text);
}

/* ---- the VM ---- */

typedef struct {
    char *xml; /* live where it runs, else its definition */
    char *uuid;
    gboolean off;
} Vm;

static void vm_clear(Vm *vm)
{
    g_free(vm->xml);
    g_free(vm->uuid);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Vm, vm_clear)

static gboolean none_yet(const char *vm, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autoptr(DkJob) job = dk_job_read(DK_JOB_DIR, vm, &why);

    if (why) {
        g_propagate_error(error, g_steal_pointer(&why));
        return FALSE;
    }
    return job == NULL ||
           accept(g_strdup_printf("%s of it is on its way to %s already; wait for that, or end it with 'hactl storage "
                                  "cancel'",
                      job->disk, job->to),
               error);
}

/* By libvirt's word, where it runs. */
static gboolean look_at_vm(const char *name, Vm *vm, GError **error)
{
    g_auto(DkNext) next = {0};
    g_auto(DkHost) host = {0};
    char *live = NULL;

    if (!dk_cib_read(name, &next, error))
        return FALSE;
    vm->xml = io_definition_store_read(IO_DEFINITION_STORE_DIR, next.definition, NULL, error);
    g_autoptr(MigDomain) domain = vm->xml ? mig_domain_parse(vm->xml, strlen(vm->xml), error) : NULL;
    if (domain == NULL)
        return FALSE;
    vm->uuid = g_strdup(domain->uuid);
    switch (dk_host_look(&host, vm->uuid, &live)) {
    case DK_HOST_HERE:
        g_free(vm->xml);
        vm->xml = live;
        return accept(dk_host_refusal(&host, vm->uuid), error) && dk_cib_is_quiet(name, &next, error);
    case DK_HOST_SILENT:
        return accept(g_strdup("libvirt on its host does not answer; see 'systemctl status libvirtd'"), error);
    case DK_HOST_GONE:
        break;
    }
    vm->off = TRUE;
    return next.stopped ||
           accept(g_strdup("it is to run, and does not run here; look with 'hactl status', and try again"), error);
}

/* ---- the target ---- */

typedef struct {
    const char *dir;
    struct statvfs *room;
} Room;

static int ask_room(void *data)
{
    const Room *asked = data;

    return statvfs(asked->dir, asked->room);
}

static gboolean has_room(const char *dir, const DkImage *image, GString *remarks, GError **error)
{
    struct statvfs room;
    char *text = NULL;

    if (io_user_retry(ask_room, &(Room){dir, &room}) != 0)
        return accept(g_strdup_printf("%s can't be had: %s", dir, g_strerror(errno)), error);
    guint64 unit = room.f_frsize;
    gboolean ok = accept(dk_check_room(image, room.f_bavail * unit, room.f_blocks * unit, &text), error);
    remark(remarks, text);
    return ok;
}

static gboolean make_file(const DkPlace *place, const DkDisk *disk, DkJob *job, GError **error)
{
    g_autofree char *name = dk_place_file_name(job->from_path, job->vm, job->disk, job->format);
    g_autofree char *dir = job->from_path ? g_path_get_dirname(job->from_path) : NULL;
    struct stat a, b;

    if (dir && io_user_stat(dir, &a) == 0 && io_user_stat(place->path, &b) == 0 && a.st_ino == b.st_ino &&
        a.st_dev == b.st_dev)
        return accept(g_strdup_printf("%s lies in %s already", disk->target, place->path), error);
    job->to_path = dk_file_make(place->path, name, job->id, job->from_path, error);
    job->made = job->to_path != NULL;
    return job->made && dk_image_create(job->to_path, job->format, job->size_bytes, error) &&
           (!job->off || dk_file_share_source(job, error));
}

/* It is there. Whatever it holds is gone afterwards. */
static gboolean take_target(const DkWish *wish, const DkJob *job, GError **error)
{
    g_autofree char *scratch = dk_job_run_path(DK_JOB_RUN_DIR, job->vm, "front");
    g_auto(DkImage) image = {0};
    gboolean blank = wish->overwrite;

    g_mkdir_with_parents(DK_JOB_RUN_DIR, 0700);
    if (!dk_image_read(dk_job_target(job), &image, error) ||
        !accept(dk_check_size(job->size_bytes, image.size_bytes, job->to), error) ||
        (!blank && !dk_image_is_blank(dk_job_target(job), scratch, &blank, error)))
        return FALSE;
    return blank || accept(g_strdup_printf("%s is not blank, and the copy would replace what it holds; if that can go, "
                                           "add --force",
                               job->to),
                        error);
}

static void name_target(const DkPlace *place, DkJob *job)
{
    job->xml = dk_place_xml(place, job->to_path, job->format, job->disk);
    g_autoptr(DkDisk) disk = dk_disk_parse(job->xml);

    job->to = g_steal_pointer(&disk->name);
    job->to_address = g_steal_pointer(&disk->address);
    job->to_secret = g_steal_pointer(&disk->secret);
}

static gboolean is_free(const DkJob *job, const GPtrArray *own, GError **error)
{
    g_autofree char *text = NULL;

    if (!accept(dk_check_own(own, job->to), error))
        return FALSE;
    if (!g_file_get_contents(HK_PLACES_PATH, &text, NULL, NULL)) /* hactld has not written it yet */
        return accept(g_strdup("hactld here does not know yet who uses which disk; try again in some seconds"), error);
    g_autoptr(HkPlaces) places = hk_places_parse(text);
    return accept(dk_check_others(places, job->uuid, job->from, job->to), error);
}

/* @own: the VM's disks. */
static gboolean prepare_target(const DkWish *wish, const DkDisk *disk, const GPtrArray *own, const DkImage *image,
    DkJob *job, GString *remarks, GError **error)
{
    g_autoptr(DkPlace) place = dk_place_parse(wish->to, error);

    if (place == NULL)
        return FALSE;
    gboolean file = place->kind == DK_PLACE_DIRECTORY;
    job->format = g_strdup(file ? disk->format : "raw"); /* a whole device holds no file format */
    if (file && (!has_room(place->path, image, remarks, error) || !make_file(place, disk, job, error)))
        return FALSE;
    name_target(place, job);
    /* Who has it is said before anybody is told that it could be overwritten. */
    return is_free(job, own, error) && (file || take_target(wish, job, error));
}

gboolean dk_begin_reach(const char *to, GError **error)
{
    g_autoptr(DkPlace) place = dk_place_parse(to, error);
    g_auto(DkImage) image = {0};

    if (place == NULL)
        return FALSE;
    g_autofree char *xml = dk_place_xml(place, place->path, "raw", "vda");
    g_autoptr(DkDisk) disk = dk_disk_parse(xml);
    return dk_image_read(dk_disk_image(disk), &image, error);
}

/* ---- the job ---- */

/* The copy belongs to QEMU's user, and is to stay so: io_definition_owner.h. */
static void label_target(const Vm *vm, DkJob *job)
{
    IoUser qemu;
    gboolean ours =
        job->made && io_definition_owner_is_dynamic() && io_definition_owner_is_default(vm->xml) && io_user_qemu(&qemu);
    char *labelled = ours ? io_definition_owner_label(job->xml, io_definition_owner_is_shared, NULL) : NULL;

    if (labelled == NULL)
        return;
    g_free(job->xml);
    job->xml = labelled;
}

static DkJob *job_new(const DkWish *wish, const Vm *vm, const DkDisk *disk, const DkImage *image)
{
    DkJob *job = g_new0(DkJob, 1);
    struct stat file;

    job->id = g_uuid_string_random();
    job->vm = g_strdup(wish->vm);
    job->uuid = g_strdup(vm->uuid);
    job->node = g_strdup(wish->node);
    job->by = g_strdup(wish->by);
    job->disk = g_strdup(wish->disk);
    job->off = vm->off;
    job->from = g_strdup(disk->name);
    job->from_address = g_strdup(disk->address);
    job->from_path = disk->is_file ? g_strdup(disk->path) : NULL;
    job->from_inode = job->from_path && io_user_stat(job->from_path, &file) == 0 ? file.st_ino : 0;
    job->from_secret = g_strdup(disk->secret);
    job->from_format = g_strdup(disk->format);
    job->size_bytes = image->size_bytes;
    job->bandwidth_mibps = wish->bandwidth_mibps;
    job->source = wish->source;
    return job;
}

DkJob *dk_begin(const DkWish *wish, GString *remarks, GError **error)
{
    g_auto(Vm) vm = {0};
    g_auto(DkImage) image = {0};
    g_autoptr(GError) why = NULL;
    char *text = NULL;

    if (!none_yet(wish->vm, error) || !look_at_vm(wish->vm, &vm, error))
        return NULL;
    g_autoptr(GPtrArray) disks = dk_domain_disks(vm.xml);
    const DkDisk *disk = dk_domain_find(disks, wish->disk);
    if (!accept(dk_check_disk(wish->disk, disk, disks), &why) || !dk_image_read(dk_disk_image(disk), &image, &why) ||
        !accept(dk_check_image(disk, &image, &text), &why)) {
        g_propagate_error(error, g_steal_pointer(&why));
        return NULL;
    }
    remark(remarks, text);
    g_autoptr(DkJob) job = job_new(wish, &vm, disk, &image);
    gboolean prepared = prepare_target(wish, disk, disks, &image, job, remarks, &why);
    if (prepared)
        label_target(&vm, job);
    if (prepared && dk_job_write(DK_JOB_DIR, job, &why))
        return g_steal_pointer(&job);
    dk_begin_undo(job);
    g_propagate_error(error, g_steal_pointer(&why));
    return NULL;
}

void dk_begin_undo(const DkJob *job)
{
    g_autoptr(GError) error = NULL;

    if (!dk_file_drop(job, &error))
        g_warning("%s", error->message);
    dk_job_remove(DK_JOB_DIR, job->vm, job->id);
}
