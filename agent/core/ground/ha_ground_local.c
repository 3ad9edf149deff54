/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground_local.h"

#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/migration/ha_carry.h"
#include "agent/core/storage/ha_disk_host.h"

static const char *text_of(const HaReport *report, const char *id, const char *vm)
{
    const HaFact *fact = report ? ha_facts_find(report->facts, id, vm) : NULL;
    return fact ? fact->text : NULL;
}

static const HaReport *host_of(const HaView *view, const char *vm)
{
    const char *node = ha_view_where(view, vm).node;
    return node ? ha_view_report(view, node) : NULL;
}

const char *ha_ground_local_images(const HaView *view, const char *vm)
{
    return text_of(host_of(view, vm), HA_GROUND_LOCAL_IMAGES, vm);
}

/* Its host lists them only where they may differ from those that it was started with. Returns: borrowed, nullable. */
static const GPtrArray *live_disks(const HaView *view, const char *vm)
{
    const HaReportVm *report = ha_view_where(view, vm).report;
    if (report && report->disks->len)
        return report->disks;
    const HaNeeds *started = report && report->definition ? ha_view_needs(view, report->definition) : NULL;
    return started ? started->disks : NULL;
}

/* The first of @disks that is among @images, and not among @except (nullable). */
static const char *first_local(const char *images, const GPtrArray *disks, const GPtrArray *except)
{
    for (guint i = 0; disks && i < disks->len; i++) {
        g_autofree char *identity = ha_disk_host_identity(images, disks->pdata[i]);
        if (identity &&
            !(except && g_ptr_array_find_with_equal_func((GPtrArray *)except, disks->pdata[i], g_str_equal, NULL)))
            return disks->pdata[i];
    }
    return NULL;
}

/* This host may lack a mount that the VM's host has. */
static gboolean is_shared_there(const HaReport *report, const char *path)
{
    const char *slash = report ? strrchr(path, '/') : NULL;
    g_autofree char *key = slash ? g_strdup_printf("file:%.*s", (int)MAX(slash - path, 1), path) : NULL;
    const HaReportStorage *storage = key ? ha_report_find_storage(report, key) : NULL;
    return storage && storage->ok && storage->shared;
}

const char *ha_ground_local_disk(const HaView *view, const HaConfigVm *vm)
{
    const HaNeeds *next = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
    if (next && next->local_disk && !is_shared_there(host_of(view, vm->name), next->local_disk))
        return next->local_disk;
    const char *images = ha_ground_local_images(view, vm->name);
    return images ? first_local(images, live_disks(view, vm->name), NULL) : NULL;
}

char *ha_ground_local_against(const HaView *view, const HaConfigVm *vm)
{
    const char *text = text_of(host_of(view, vm->name), HA_GROUND_LOCAL, vm->name);
    g_auto(GStrv) lines = g_strsplit(text ? text : "", "\n", -1);
    for (char **line = lines; *line; line++)
        if (g_str_has_prefix(*line, "! "))
            return g_strdup(*line + 2);
    const HaNeeds *next = vm->definition ? ha_view_needs(view, vm->definition) : NULL;
    const GPtrArray *live = live_disks(view, vm->name);
    const char *images = ha_ground_local_images(view, vm->name);
    const char *pending = images && next && live ? first_local(images, next->disks, live) : NULL;
    return pending ? ha_carry_against_pending(pending) : NULL;
}

guint64 ha_ground_local_bytes(const HaReport *from, const char *vm)
{
    const HaFact *fact = from ? ha_facts_find(from->facts, HA_GROUND_LOCAL, vm) : NULL;
    return fact && fact->value > 0 ? (guint64)fact->value << 20 : 0;
}

/* Of a line "MIB DIRECTORY". Returns: borrowed; NULL: it is another line, or @to has not measured the directory. */
static const HaReportStorage *storage_of(const HaReport *to, const char *line, guint64 *ret_mib)
{
    char *end = NULL;
    *ret_mib = g_ascii_strtoull(line, &end, 10);
    g_autofree char *key = end > line && *end == ' ' ? g_strconcat("file:", end + 1, NULL) : NULL;
    const HaReportStorage *storage = key ? ha_report_find_storage(to, key) : NULL;
    return storage && storage->total_bytes ? storage : NULL;
}

/* A host with an earlier version tells only the sum. */
static GStrv lines_of(const HaReport *from, const char *vm, const char *first_disk)
{
    const char *text = text_of(from, HA_GROUND_LOCAL, vm), *slash = first_disk ? strrchr(first_disk, '/') : NULL;
    guint64 mib = ha_ground_local_bytes(from, vm) >> 20;
    g_autofree char *line =
        slash && mib ? g_strdup_printf("%" G_GUINT64_FORMAT " %.*s", mib, (int)MAX(slash - first_disk, 1), first_disk)
                     : NULL;
    return g_strsplit(text ? text : line ? line : "", "\n", -1);
}

/* Directories whose file systems have the same size are taken to be on one. */
static guint64 needed_mib(const HaReport *to, char *const *lines, const HaReportStorage *storage)
{
    guint64 sum = 0, mib = 0;
    for (char *const *line = lines; *line; line++) {
        const HaReportStorage *other = storage_of(to, *line, &mib);
        sum += other && other->total_bytes == storage->total_bytes ? mib : 0;
    }
    return sum;
}

char *ha_ground_local_lack(const HaReport *from, const HaReport *to, const HaNeeds *needs)
{
    g_auto(GStrv) lines = lines_of(from, needs->name, needs->local_disk);
    guint64 mib = 0;
    for (char **line = lines; *line; line++) {
        const HaReportStorage *storage = storage_of(to, *line, &mib);
        mib = storage ? needed_mib(to, lines, storage) : 0;
        if (storage && mib > ha_carry_room(storage->free_bytes, storage->total_bytes) >> 20)
            return ha_carry_against_room(storage->key + strlen("file:"), storage->free_bytes, mib << 20);
    }
    return NULL;
}

gboolean ha_ground_local_fills(const HaReport *from, const HaReport *to, const char *vm)
{
    g_auto(GStrv) lines = lines_of(to ? from : NULL, vm, NULL);
    guint64 mib = 0;
    for (char **line = lines; *line; line++) {
        const HaReportStorage *storage = storage_of(to, *line, &mib);
        if (storage && ha_carry_must_stop(storage->free_bytes, storage->total_bytes))
            return TRUE;
    }
    return FALSE;
}

static void judge_fact(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    if (ha_config_find_vm(view->config, fact->subject))
        ha_finding_add(concerns, self->id, HA_FINDING_NOTE, fact->subject,
            ha_remedy("migrate the VM with --copy-storage, or move the disk to shared storage with `hactl storage move "
                      "{} --to STORAGE`"),
            "has a disk that only %s can reach: if that host fails, the VM stays down until the host is back",
            report->node);
}

const HaGround ha_ground_local = {.id = HA_GROUND_LOCAL, .judge_fact = judge_fact};
