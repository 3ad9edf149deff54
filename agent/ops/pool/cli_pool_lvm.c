/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A pool that is a volume group on one shared LUN (cli_pool_kind.h, docs/lvm.md). Its ID is the group's UUID. */
#include "agent/ops/pool/cli_pool_kind.h"

#include "agent/base/io_run.h"
#include "agent/cli/cli_error.h"
#include "agent/ops/pool/cli_lvm_change.h"
#include "agent/ops/pool/cli_lvm_lun.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/core/settings/ha_lvm.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/mount/io_device_below.h"
#include "agent/local/io_cmap.h"
#include "agent/io/storage/io_drbd_split.h"
#include "agent/setup/su_sbd.h"
#include "agent/state/hk_places.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define METADATA "16M" /* for thousands of volumes; within what cli_lvm_lun_content has found blank */

static char *created_id; /* of the group that this process has created, and may therefore erase again */

/* @title: nullable. @why: (transfer full), nullable. Returns: TRUE if there is no reason. */
static gboolean allowed(const char *title, const HaPoolSpec *pool, char *why, GError **error)
{
    if (why)
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_REFUSED, "%s%s%s: %s", title ? title : "", title ? ": " : "", pool->source, why);
    g_free(why);
    return !why;
}

/* ---- on every host ---- */

static char *against_device(const HaPoolSpec *pool)
{
    struct stat file;
    if (stat(pool->source, &file) != 0 || !S_ISBLK(file.st_mode))
        return g_strdup("there is no such block device; connect every host to the LUN, and use its name in "
                        "/dev/disk/by-id");
    g_autofree char *kernel = io_device_kernel(pool->source);
    return cli_lvm_lun_layout("", kernel, pool->name);
}

static gboolean is_same(const char *name, const char *path)
{
    g_autofree char *other = path && g_path_is_absolute(path) ? io_definition_path_name(path) : NULL;
    return g_strcmp0(name, other) == 0;
}

/* A disk that nothing has written to yet is still taken. */
static char *against_owners(const HaPoolSpec *pool)
{
    g_autofree char *name = io_definition_path_name(pool->source), *quorum = io_cmap_quorum_disk();
    g_autoptr(SuSbd) sbd = su_sbd_read("");
    g_autoptr(HkPlaces) places = hk_places_read(ST_PLACES);
    if (is_same(name, quorum))
        return g_strdup("the device is the cluster's quorum disk; choose another LUN");
    if (is_same(name, sbd->settings.disk))
        return g_strdup("the device is the disk of watchdog fencing (sbd); choose another LUN");
    for (guint i = 0; places && i < places->vms->len; i++) {
        const HkPlace *place = places->vms->pdata[i];
        for (guint j = 0; j < place->disks->len; j++)
            if (g_str_equal(ha_disk_name(place->disks->pdata[j]), name))
                return g_strdup_printf("the device is a disk of the VM %s; choose another LUN", place->vm);
    }
    return NULL;
}

static char *against_data(const HaPoolSpec *pool)
{
    g_autofree char *why = cli_lvm_lun_content(pool->source);
    /* If LVM cannot read it, it is not a group of hactl's, and the first reason stands. */
    g_autoptr(CliLvmGroup) group = why ? cli_lvm_group_read(pool->name, pool->source, NULL) : NULL;
    if (!group || !group->cluster || !g_str_has_prefix(group->name, HA_LVM_GROUP))
        return g_steal_pointer(&why);
    const char *name = group->name + strlen(HA_LVM_GROUP);
    if (g_str_equal(name, pool->name))
        return NULL;
    return g_strdup_printf(
        "the device holds the pool %s of the cluster %s; add it under that name, or choose another LUN", name,
        group->cluster);
}

static gboolean has_lvm(GError **error)
{
    g_autofree char *program = g_find_program_in_path("lvm");
    if (!program)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "LVM is not installed; install the package lvm2");
    return program != NULL;
}

static gboolean inspect(const HaPoolSpec *pool, GError **error)
{
    return has_lvm(error) && allowed(NULL, pool, against_device(pool), error) &&
           allowed(NULL, pool, io_drbd_split_ask("", pool->source), error) &&
           allowed(NULL, pool, against_owners(pool), error) && allowed(NULL, pool, against_data(pool), error);
}

/* It repeats a part of inspect(), which older hosts pass without a look at DRBD. They refuse this task instead. */
gboolean cli_task_lvm_drbd(const char *input, GString *output, GError **error)
{
    g_autoptr(HaPoolSpec) pool = cli_pool_step_input(input, FALSE, error);
    return pool && allowed(NULL, pool, io_drbd_split_ask("", pool->source), error);
}

static gboolean cannot(const char *what, const char *path, GError **error)
{
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "cannot %s %s: %s; check the host's file system", what, path,
        g_strerror(errno));
    return FALSE;
}

static gboolean tear_down(const HaPoolSpec *pool, GError **error)
{
    g_autofree char *link = g_build_filename(ST_LVM, pool->name, NULL);
    return unlink(link) == 0 || errno == ENOENT || cannot("remove", link, error);
}

/* The link is all that a host needs: the hook and the probes find the LUN by it, also without hactld. */
static gboolean set_up(const HaPoolSpec *pool, GError **error)
{
    g_autofree char *link = g_build_filename(ST_LVM, pool->name, NULL), *old = g_file_read_link(link, NULL);
    if (g_strcmp0(old, pool->source) == 0)
        return TRUE;
    return tear_down(pool, error) && ((g_mkdir_with_parents(ST_LVM, 0700) == 0 && symlink(pool->source, link) == 0) ||
                                         cannot("create", link, error));
}

static CliLvmGroup *read_own(const HaPoolSpec *pool, GError **error)
{
    g_autoptr(CliLvmGroup) group =
        allowed(NULL, pool, against_device(pool), error) ? cli_lvm_group_read(pool->name, pool->source, error) : NULL;
    if (!group || g_strcmp0(group->uuid, pool->id) == 0)
        return g_steal_pointer(&group);
    allowed(NULL, pool,
        g_strdup("the device does not hold the pool's volume group, so it is not the same LUN as on the other hosts; "
                 "check which LUN the storage presents to this host"),
        error);
    return NULL;
}

static gboolean verify(const HaPoolSpec *pool, GError **error)
{
    g_autoptr(CliLvmGroup) group = read_own(pool, error);
    return group != NULL;
}

/* @output: the version of the group's metadata, and the size of the LUN in sectors. */
gboolean cli_task_lvm_version(const char *input, GString *output, GError **error)
{
    g_autoptr(HaPoolSpec) pool = cli_pool_step_input(input, TRUE, error);
    g_autoptr(CliLvmGroup) group = pool ? read_own(pool, error) : NULL;
    if (!group)
        return FALSE;
    g_autofree char *kernel = io_device_kernel(pool->source), *sectors = io_device_attribute("", kernel, "size");
    g_string_append_printf(output, "%" G_GUINT64_FORMAT " %s", group->version, sectors ? sectors : "0");
    return TRUE;
}

/* ---- in the admin's hactl ---- */

static char *against_name(const HaPoolSpec *pool)
{
    g_autofree char *name = cli_lvm_lun_name("", pool->source);
    if (!name)
        return g_strdup("this name may mean another disk on the next host or after a reboot; use a LUN that has a name "
                        "in /dev/disk/by-id");
    if (g_str_equal(name, pool->source))
        return NULL;
    return g_strdup_printf("this name may mean another device on the next host or after a reboot; use %s", name);
}

/* Read-only and shareable disks too, which no host has on record as a VM's own. */
static char *against_probed(const HaPoolSpec *pool, const Hactl__View *view)
{
    g_autofree char *name = io_definition_path_name(pool->source);
    for (gsize i = 0; i < view->n_nodes; i++) {
        const Hactl__Report *report = view->nodes[i]->report;
        for (gsize j = 0; report && j < report->n_storage; j++) {
            const char *key = report->storage[j]->key;
            if (g_str_has_prefix(key, "block:") && is_same(name, key + strlen("block:")))
                return g_strdup("the device is a disk of a VM; choose another LUN");
        }
    }
    return NULL;
}

static char *against_cluster(const HaPoolSpec *pool, const CliLvmGroup *group, const xmlDoc *cib)
{
    g_autofree char *cluster = cli_lvm_mark_cluster(cib);
    if (!group || !group->cluster || g_str_equal(group->cluster, cluster))
        return NULL;
    return g_strdup_printf(
        "the pool belongs to the cluster %s, and two clusters would destroy each other's volumes; if "
        "that cluster no longer uses it, run 'vgchange --devices %s --deltag " CLI_LVM_CLUSTER_TAG
        "%s --addtag " CLI_LVM_CLUSTER_TAG "%s %s'",
        group->cluster, pool->source, group->cluster, cluster, group->name);
}

static gboolean prepare(HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    g_free(pool->path);
    pool->path = g_strconcat("/dev/" HA_LVM_GROUP, pool->name, NULL);
    if (!allowed(step->title, pool, against_device(pool), error) ||
        !allowed(step->title, pool, against_name(pool), error) ||
        !allowed(step->title, pool, against_owners(pool), error) ||
        !allowed(step->title, pool, against_probed(pool, step->view), error))
        return FALSE;
    g_autoptr(GArray) drbd = io_drbd_split_minors("", pool->source);
    if (drbd->len > 0 && !cli_pool_step_run_all(step, "lvm-drbd", pool, error))
        return FALSE;
    g_autoptr(CliLvmHosts) hosts = cli_lvm_hosts_read(step->title, error);
    g_autoptr(CliLvmGroup) group = cli_lvm_group_read(pool->name, pool->source, NULL); /* `inspect` reports failures */
    return hosts && allowed(step->title, pool, against_cluster(pool, group, hosts->cib), error);
}

static gboolean create_group(CliLvmChange *change, const HaPoolSpec *pool, GError **error)
{
    g_autofree char *name = g_strconcat(HA_LVM_GROUP, pool->name, NULL);
    g_autofree char *cluster = cli_lvm_mark_cluster(change->hosts->cib);
    g_autofree char *tag = g_strconcat(CLI_LVM_CLUSTER_TAG, cluster, NULL);
    /* Without a system ID, which would lock the other hosts out. Small extents fit most disks exactly. */
    const char *const words[] = {"vgcreate", "--setautoactivation", "n", "--systemid", "", "--physicalextentsize", "1M",
        "--metadatasize", METADATA, "--addtag", tag, name, pool->source, NULL};
    if (!cli_lvm_change_run(change, words, error) || !cli_lvm_change_read(change, error))
        return FALSE;
    created_id = g_strdup(change->group->uuid);
    return allowed(change->title, pool,
        created_id ? NULL : g_strdup("the new volume group cannot be read back; check the storage"), error);
}

static gboolean create(HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    g_autoptr(CliLvmChange) change = cli_lvm_change_begin(step->title, pool->name, pool->source, NULL, error);
    if (!change || !allowed(step->title, pool, against_data(pool), error) ||
        !allowed(step->title, pool, against_cluster(pool, change->group, change->hosts->cib), error))
        return FALSE;
    if (change->group->name)
        cli_pool_step_say(step, "found the pool's volume group, with %u %s", change->group->volumes->len,
            change->group->volumes->len == 1 ? "volume" : "volumes");
    else if (!create_group(change, pool, error))
        return FALSE;
    g_free(pool->id);
    pool->id = g_strdup(change->group->uuid);
    return TRUE;
}

/* Returns: (transfer full) what all hosts answer to lvm-version; NULL if they differ. */
static char *common_version(const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    g_autofree char *first = NULL;
    for (gsize i = 0; i < step->view->n_nodes; i++) {
        const char *node = step->view->nodes[i]->node;
        g_autofree char *answer = NULL;
        if (!cli_pool_step_run(step, node, "lvm-version", pool, &answer, error))
            return NULL;
        if (!first)
            first = g_strdup(answer);
        if (g_str_equal(first, answer))
            continue;
        gboolean same_version = g_ascii_strtoull(first, NULL, 10) == g_ascii_strtoull(answer, NULL, 10);
        allowed(step->title, pool,
            g_strdup_printf("%s and %s %s", step->view->nodes[0]->node, node,
                same_version ? "see the LUN with different sizes; rescan it on every host"
                             : "see different copies of the LUN; check which LUN the storage presents to each host"),
            error);
        return NULL;
    }
    return g_steal_pointer(&first);
}

/* A snapshot of the LUN has the same UUIDs, so every host has to see a write. That write also adopts a grown LUN. */
static gboolean prove(const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    g_autoptr(CliLvmChange) change = cli_lvm_change_begin(step->title, pool->name, pool->source, pool->id, error);
    g_autofree char *before = change ? common_version(pool, step, error) : NULL;
    if (!before || !cli_lvm_change_run(change, (const char *const[]){"pvresize", pool->source, NULL}, error))
        return FALSE;
    g_autofree char *after = common_version(pool, step, error);
    return after &&
           allowed(step->title, pool,
               g_str_equal(before, after) ? g_strdup("a write to the device was lost; check the storage") : NULL,
               error);
}

static gboolean forget(const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    g_autoptr(xmlDoc) cib = cli_lvm_mark_query(error);
    g_auto(CliLvmMark) mark = cli_lvm_mark_parse(cib, pool->name);
    gboolean swapped = FALSE;
    /* A mark that is held stays, in case the pool is added again while its holder still works. */
    if (cib && (!mark.text || mark.node || cli_lvm_mark_swap(pool->name, mark.text, NULL, &swapped, error)))
        return TRUE;
    g_prefix_error(error, "%s: ", step->title);
    return FALSE;
}

/* The LUN was blank, and must be so again to be accepted under any name. */
static gboolean erase(const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    g_autoptr(CliLvmChange) change = cli_lvm_change_begin(step->title, pool->name, pool->source, pool->id, error);
    if (!change)
        return FALSE;
    if (change->group->volumes->len > 0 || cli_lvm_mark_has_pool(change->hosts->cib, pool->name))
        return TRUE; /* another admin has added it meanwhile */
    const char *const argv[] = {"blkdiscard", "--force", "--zeroout", "--length", METADATA, pool->source, NULL};
    g_autoptr(IoRun) run = io_run(argv, NULL, IO_RUN_QUICK_MS);
    change->dirty = TRUE;
    return allowed(step->title, pool, g_strdup(run->error), error);
}

static gboolean undo(const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    return (g_strcmp0(created_id, pool->id) != 0 || erase(pool, step, error)) && forget(pool, step, error);
}

const CliPoolKind cli_pool_kind_lvm = {
    .prepare = prepare,
    .create = create,
    .prove = prove,
    .undo = undo,
    .forget = forget,
    .inspect = inspect,
    .set_up = set_up,
    .verify = verify,
    .tear_down = tear_down,
};
