/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_plan.h"

#include "agent/disk/dk_check.h"
#include "agent/disk/dk_cib.h"
#include "agent/disk/dk_file.h"
#include "agent/disk/dk_host.h"
#include "agent/disk/dk_local.h"
#include "agent/definition/io_definition_store.h"
#include "agent/base/io_user.h"
#include "agent/migrate/mig_domain.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/image/io_lineage.h"
#include "agent/definition/io_snapshots.h"

#include <errno.h>
#include <string.h>

typedef struct {
    DkPlan *plan;
    GPtrArray *next; /* DkDisk*: of the definition */
    DkHostFacts host;
    const char *vm, *node;
    char *disk_host; /* nullable */
} Planner;

gboolean dk_plan_accept(char *why, GError **error)
{
    if (why == NULL)
        return TRUE;
    g_set_error_literal(error, DK_COPY_ERROR, DK_COPY_ERROR_REFUSED, why);
    g_free(why);
    return FALSE;
}

static void remark(DkPlan *plan, char *text)
{
    if (text)
        g_string_append_printf(plan->remarks, "%s\n", text);
    g_free(text);
}

static void plan_disk_free(gpointer data)
{
    DkPlanDisk *one = data;

    io_image_clear(&one->image);
    g_free(one);
}

void dk_plan_free(DkPlan *plan)
{
    if (plan == NULL)
        return;
    g_free(plan->xml);
    g_free(plan->uuid);
    dk_place_free(plan->place);
    g_clear_pointer(&plan->all, g_ptr_array_unref);
    g_ptr_array_unref(plan->copied);
    g_string_free(plan->remarks, TRUE);
    g_free(plan);
}

/* A whole device holds no file format. */
const char *dk_plan_format(const DkPlan *plan, const DkDisk *disk)
{
    return plan->place->kind == DK_PLACE_DIRECTORY ? disk->format : "raw";
}

/* ---- the VM ---- */

static gboolean none_yet(const char *vm, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autoptr(DkCopy) copy = dk_copy_read(ST_DISK_COPIES, vm, &why);

    if (why) {
        g_propagate_error(error, g_steal_pointer(&why));
        return FALSE;
    }
    return copy == NULL || dk_plan_accept(g_strdup_printf("disk %s is already being moved to %s; wait for the move to "
                                                          "finish, or cancel it with 'hactl storage cancel'",
                                              copy->disk, copy->to),
                               error);
}

static gboolean has_no_snapshots(const char *vm, const char *xml, GError **error)
{
    g_autoptr(IoSnapshots) snapshots = io_snapshots_read(xml);
    g_autofree char *typed = ha_vm_name_typed(vm);

    return snapshots->list->len == 0 ||
           dk_plan_accept(g_strdup_printf("the VM has snapshots, which would be lost; first delete the snapshots that "
                                          "'hactl snapshot list %s' shows",
                              typed),
               error);
}

/* By libvirt's word, where it runs. */
static gboolean look_at_vm(Planner *planner, const char *name, GError **error)
{
    DkPlan *plan = planner->plan;
    g_auto(DkNext) next = {0};
    g_auto(DkHost) host = {0};
    char *live = NULL;

    if (!dk_cib_read(name, &next, error))
        return FALSE;
    plan->xml = io_definition_store_read(ST_DEFINITIONS, next.definition, NULL, error);
    g_autoptr(MigDomain) domain = plan->xml ? mig_domain_parse(plan->xml, strlen(plan->xml), error) : NULL;
    if (domain == NULL)
        return FALSE;
    if (!has_no_snapshots(name, plan->xml, error))
        return FALSE;
    plan->uuid = g_strdup(domain->uuid);
    planner->disk_host = g_strdup(next.disk_host);
    planner->next = dk_domain_disks(plan->xml);
    switch (dk_host_look(&host, plan->uuid, &live)) {
    case DK_HOST_HERE:
        g_free(plan->xml);
        plan->xml = live;
        planner->host = dk_host_facts(&host, plan->uuid);
        return dk_plan_accept(dk_host_refusal(&host, plan->uuid), error) && dk_cib_is_quiet(name, &next, error);
    case DK_HOST_SILENT:
        return dk_plan_accept(
            g_strdup("libvirt on the VM's host is not responding; run 'systemctl status libvirtd' there"), error);
    case DK_HOST_GONE:
        break;
    }
    plan->off = TRUE;
    return next.stopped ||
           dk_plan_accept(
               g_strdup("the VM should be running but is not running on this host; check 'hactl status' and try again"),
               error);
}

/* ---- its disks ---- */

/* A linked clone whose template is elsewhere does not: its copy beside it no longer needs the template's storage. */
static gboolean lies_there(const DkPlan *plan, const DkDisk *disk)
{
    return disk->is_file && plan->place->kind == DK_PLACE_DIRECTORY &&
           dk_file_chain_is_in(disk->path, disk->format, plan->place->path);
}

static gboolean add_disk(const Planner *planner, const char *target, GError **error)
{
    DkPlan *plan = planner->plan;
    const DkDisk *disk = dk_domain_find(plan->all, target), *next = dk_domain_find(planner->next, target);
    char *text = NULL;

    if ((!disk || disk->own) && !dk_plan_accept(dk_check_defined(target, disk, next), error))
        return FALSE;
    if (!dk_plan_accept(dk_check_disk(target, disk, plan->all), error))
        return FALSE;
    if (plan->off && disk->is_file &&
        !dk_plan_accept(dk_local_against(planner->vm, planner->disk_host, planner->node, disk->path), error))
        return FALSE;
    if (lies_there(plan, disk))
        return dk_plan_accept(
            g_strdup_printf("%s is already in %s; choose another target", target, plan->place->path), error);
    DkPlanDisk *one = g_new0(DkPlanDisk, 1);
    one->disk = disk;
    g_ptr_array_add(plan->copied, one);
    if (!dk_image_read(dk_disk_image(disk), &one->image, error) ||
        !dk_plan_accept(dk_check_image(disk, &one->image, &text), error))
        return FALSE;
    remark(plan, text);
    /* QEMU writes a new bitmap into the image only when it closes that. */
    one->image.bitmaps |= planner->host.checkpoints && strcmp(disk->format, "qcow2") == 0;
    return dk_plan_accept(dk_check_bitmaps(disk, &one->image, dk_plan_format(plan, disk)), error);
}

static gboolean is_planned(const DkPlan *plan, const char *target)
{
    for (guint i = 0; i < plan->copied->len; i++)
        if (strcmp(((const DkPlanDisk *)plan->copied->pdata[i])->disk->target, target) == 0)
            return TRUE;
    return FALSE;
}

/* Those that an interrupted move has brought there are left out, unless no other one remains. */
static gboolean add_all(const Planner *planner, GError **error)
{
    const GPtrArray *lists[] = {planner->plan->all, planner->next};
    const DkDisk *there = NULL;

    for (gsize i = 0; i < G_N_ELEMENTS(lists); i++) {
        for (guint j = 0; j < lists[i]->len; j++) {
            const DkDisk *disk = lists[i]->pdata[j];
            if (!disk->own || is_planned(planner->plan, disk->target))
                continue;
            if (lies_there(planner->plan, disk))
                there = disk;
            else if (!add_disk(planner, disk->target, error))
                return FALSE;
        }
    }
    return planner->plan->copied->len || !there || add_disk(planner, there->target, error);
}

static gboolean has_room(const Planner *planner, GError **error)
{
    DkPlan *plan = planner->plan;
    IoImage sum = {0};
    guint64 free_bytes = 0, total_bytes = 0;
    char *text = NULL;

    if (!dk_file_room(plan->place->path, &free_bytes, &total_bytes))
        return dk_plan_accept(g_strdup_printf("cannot access %s: %s; check that the directory exists and is mounted",
                                  plan->place->path, g_strerror(errno)),
            error);
    for (guint i = 0; i < plan->copied->len; i++) {
        DkPlanDisk *one = plan->copied->pdata[i];
        gboolean full = !one->disk->discards && io_image_fills_holes(one->disk->format, planner->host.qemu_version);
        if (!full)
            dk_image_measure(dk_disk_image(one->disk), &one->image);
        sum.size_bytes += one->image.size_bytes;
        sum.held_bytes += full ? one->image.size_bytes : one->image.held_bytes;
    }
    gboolean ok = dk_plan_accept(dk_check_room(&sum, free_bytes, total_bytes, &text), error);
    remark(plan, text);
    return ok;
}

/* What a running VM writes to has its newest data. */
static gboolean may_give_up_sources(const Planner *planner, GError **error)
{
    const DkPlan *plan = planner->plan;
    g_autoptr(IoLineage) lineage = io_lineage_read(plan->xml);
    char *why = plan->off ? ha_lineage_refusal(&lineage->model, planner->vm) : NULL;

    for (guint i = 0; !why && i < plan->copied->len; i++) {
        const DkDisk *disk = ((const DkPlanDisk *)plan->copied->pdata[i])->disk;
        why = disk->is_file ? io_lineage_check_unneeded(lineage, disk->path) : NULL;
    }
    return dk_plan_accept(why, error);
}

static gboolean fill(Planner *planner, const char *vm, const char *disk, GError **error)
{
    DkPlan *plan = planner->plan;

    if (!none_yet(vm, error) || !look_at_vm(planner, vm, error))
        return FALSE;
    plan->all = dk_domain_disks(plan->xml);
    return (disk ? add_disk(planner, disk, error) : add_all(planner, error)) && may_give_up_sources(planner, error) &&
           (plan->place->kind != DK_PLACE_DIRECTORY || has_room(planner, error));
}

DkPlan *dk_plan_new(const char *vm, const char *disk, const char *to, const char *node, GError **error)
{
    g_autoptr(DkPlan) plan = g_new0(DkPlan, 1);
    Planner planner = {.plan = plan, .vm = vm, .node = node};

    plan->copied = g_ptr_array_new_with_free_func(plan_disk_free);
    plan->remarks = g_string_new(NULL);
    plan->place = dk_place_parse(to, error);
    gboolean ok = plan->place && fill(&planner, vm, disk, error);
    g_clear_pointer(&planner.next, g_ptr_array_unref);
    g_free(planner.disk_host);
    return ok ? g_steal_pointer(&plan) : NULL;
}
