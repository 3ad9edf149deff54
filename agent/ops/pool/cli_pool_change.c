/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_pool_change.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_remote.h"
#include "agent/job/job.h"
#include "agent/ops/pool/cli_pool_find.h"
#include "agent/ops/pool/cli_pool_host.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/core/storage/ha_pool_users.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/disk/dk_copy.h"
#include "agent/state/st_file.h"
#include "agent/wire/wire_manifest.h"

static gboolean refuse(const CliPoolStep *step, CliExit exit, const char *why, GError **error)
{
    g_set_error(error, CLI_ERROR, (gint)exit, "%s: %s", step->title, why);
    return FALSE;
}

gboolean cli_pool_change_check(const CliPoolStep *step, gboolean all_hosts, GError **error)
{
    const Hactl__View *view = step->view;
    if (!view->quorate)
        return refuse(step, CLI_EXIT_NOT_QUORATE,
            "the cluster has no quorum; run 'hactl status' to see which hosts are missing", error);
    if (!view->pacemaker)
        return refuse(step, CLI_EXIT_NO_PACEMAKER,
            "cannot read Pacemaker's configuration on this host; run 'systemctl status pacemaker' to check that "
            "Pacemaker is "
            "running",
            error);
    for (gsize i = 0; all_hosts && i < view->n_nodes; i++) {
        if (view->nodes[i]->heard)
            continue;
        g_autofree char *why =
            g_strdup_printf("%s is offline, so its access to the storage cannot be tested; bring that host "
                            "into the cluster, then run this command again",
                view->nodes[i]->node);
        return refuse(step, CLI_EXIT_REFUSED, why, error);
    }
    g_autofree char *unable = cli_remote_unable(view);
    return !unable || refuse(step, CLI_EXIT_REFUSED, unable, error);
}

static const CliPoolKind *kind_of(const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    const CliPoolKind *kind = cli_pool_kind(pool, error);
    if (!kind)
        g_prefix_error(error, "%s: ", step->title);
    return kind;
}

static gboolean send_request(HaRequestKind kind, const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = kind;
    request.pool = wire_record_put(arena, &wire_pool_spec, pool);
    return cli_client_request(&request, NULL, step->title, error);
}

static gboolean begin(const HaPoolSpec *pool, GError **error)
{
    g_autofree char *name = g_strconcat("pool ", pool->name, NULL);
    return job_begin(&(JobSpec){pool->name, .lock = name, .topic = name, .flags = JOB_REPEATABLE}, error);
}

/* ---- adding ---- */

/* After Ctrl-C the hosts still get these tasks, but hactl does not wait for them. */
static void warn_of(GError *error)
{
    if (cli_error_exit(error) != CLI_EXIT_INTERRUPTED)
        cli_error_warn("the rollback is incomplete", error->message);
    g_error_free(error);
}

static void roll_back(const CliPoolKind *kind, const HaPoolSpec *pool, const CliPoolStep *step, gboolean undo)
{
    GError *error = NULL;
    if (undo && kind->undo && !kind->undo(pool, step, &error))
        warn_of(g_steal_pointer(&error));
    for (gsize i = 0; i < step->view->n_nodes; i++)
        if (!cli_pool_step_run(step, step->view->nodes[i]->node, "pool-undo", pool, NULL, &error))
            warn_of(g_steal_pointer(&error));
}

/* With the record of a trial, hactld deletes them if this command is killed. */
static gboolean take_credentials(
    const CliPoolKind *kind, const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    if (cli_pool_host_record_trial(&cli_pool_this_host, pool, error))
        return kind->take_credentials(pool, step, error);
    g_prefix_error(error, "%s: ", step->title);
    return FALSE;
}

static gboolean set_up_and_prove(
    const CliPoolKind *kind, const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    job_step("setting up and testing the pool on all hosts");
    if ((kind->take_credentials && !take_credentials(kind, pool, step, error)) ||
        !cli_pool_step_run_all(step, "pool-try", pool, error) || (kind->prove && !kind->prove(pool, step, error)))
        return FALSE;
    gsize n = step->view->n_nodes;
    if (n > 1)
        cli_pool_step_say(step, "all %zu hosts see the same storage at %s", n, pool->path);
    return TRUE;
}

static gboolean check_conflicts(const HaPoolSpec *pool, const GPtrArray *pools, const CliPoolStep *step, GError **error)
{
    g_autofree char *why = ha_pool_spec_conflict(pool, pools);
    return !why || refuse(step, CLI_EXIT_REFUSED, why, error);
}

static gboolean add_new(const CliPoolKind *kind, HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    g_autoptr(GError) why = NULL;
    pool->id = g_uuid_string_random();
    if (!begin(pool, error) || (kind->create && !kind->create(pool, step, error)))
        return FALSE;
    if (!set_up_and_prove(kind, pool, step, error)) {
        roll_back(kind, pool, step, kind->create || kind->take_credentials);
        return FALSE;
    }
    job_step("adding the pool to the cluster");
    if (send_request(HA_REQUEST_POOL_ADD, pool, step, &why))
        return TRUE;
    /* After any other error the property may have been written. The hosts find out, and keep or end their trial. */
    if (cli_error_exit(why) == CLI_EXIT_REFUSED)
        roll_back(kind, pool, step, TRUE);
    g_propagate_error(error, g_steal_pointer(&why));
    return FALSE;
}

static gboolean add_again(const CliPoolKind *kind, const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    if (kind->check_again && !kind->check_again(pool, step, error))
        return FALSE;
    return step->dry_run || (begin(pool, error) && set_up_and_prove(kind, pool, step, error));
}

gboolean cli_pool_change_add(HaPoolSpec *pool, const CliPoolStep *step, gboolean *ret_existed, GError **error)
{
    g_autoptr(GPtrArray) pools = cli_pool_all(step->view);
    const HaPoolSpec *old = ha_sorted_find(pools, pool->name);
    const CliPoolKind *kind = kind_of(pool, step, error);
    if (!kind || !cli_pool_change_check(step, TRUE, error))
        return FALSE;
    *ret_existed = old && ha_pool_spec_matches(old, pool);
    if (*ret_existed) {
        g_free(pool->path);
        pool->path = g_strdup(old->path);
        pool->id = g_strdup(old->id);
        return add_again(kind, pool, step, error);
    }
    if (!check_conflicts(pool, pools, step, error) ||
        (kind->prepare && (!kind->prepare(pool, step, error) || !check_conflicts(pool, pools, step, error))) ||
        !cli_pool_step_run_all(step, "pool-inspect", pool, error))
        return FALSE;
    return step->dry_run || add_new(kind, pool, step, error);
}

/* ---- removing ---- */

/* Every host has the records of the storage moves. */
static gboolean check_no_move(const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    g_autoptr(GPtrArray) moves = dk_copy_list(ST_DISK_COPIES);
    for (guint i = 0; i < moves->len; i++) {
        const DkCopy *move = moves->pdata[i];
        if (!ha_pool_spec_holds(pool, move->to_path ? move->to_path : ha_disk_name(move->to)))
            continue;
        g_autofree char *why = g_strdup_printf(
            "a disk of %s is being moved to the pool; run 'hactl storage list' to see the progress", move->vm);
        return refuse(step, CLI_EXIT_REFUSED, why, error);
    }
    return TRUE;
}

static gboolean check_unused(const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    for (gsize i = 0; i < step->view->n_pools; i++) {
        const Hactl__ViewPool *one = step->view->pools[i];
        if (!g_str_equal(one->spec->name, pool->name) || one->n_vms == 0)
            continue;
        g_autofree char *why = ha_pool_users_refusal(one->vms, (guint)one->n_vms, (HaPoolUse)one->use);
        return refuse(step, CLI_EXIT_REFUSED, why, error);
    }
    return TRUE;
}

static gboolean check_not_based(
    const HaPoolSpec *pool, const CliPoolStep *step, CliPoolBases bases_of, const char *vm, GError **error)
{
    g_autoptr(GError) failure = NULL;
    g_autoptr(GPtrArray) bases = bases_of(vm, step->title, &failure);
    for (guint i = 0; bases && i < bases->len; i++) {
        const char *base = ha_disk_name(bases->pdata[i]);
        if (!ha_pool_spec_holds(pool, base))
            continue;
        g_autofree char *typed = ha_vm_name_typed(vm);
        g_autofree char *why = g_strdup_printf(
            "a disk of %s is based on %s; if the VM writes to that disk, make it independent with 'hactl storage move "
            "%s --to POOL', otherwise stop the VM and replace the disk by a copy from 'qemu-img convert'",
            vm, base, typed);
        return refuse(step, CLI_EXIT_REFUSED, why, error);
    }
    if (bases || cli_error_exit(failure) == CLI_EXIT_UNKNOWN) /* the leader refuses if a definition is missing */
        return TRUE;
    g_propagate_error(error, g_steal_pointer(&failure));
    return FALSE;
}

/* hactld reads the headers only now and then, and only those of writable disks. */
static gboolean check_no_base(const HaPoolSpec *pool, const CliPoolStep *step, CliPoolBases bases_of, GError **error)
{
    for (gsize i = 0; i < step->view->n_vms; i++)
        if (step->view->vms[i]->managed && !check_not_based(pool, step, bases_of, step->view->vms[i]->name, error))
            return FALSE;
    return TRUE;
}

/* Only the first failure is reported. hactld retries on each host, and `hactl status` lists them all. */
static gboolean tear_down(const CliPoolKind *kind, const HaPoolSpec *pool, const CliPoolStep *step, GError **error)
{
    g_autoptr(GError) first = NULL;
    CliPoolStep after = *step;
    g_autofree char *title = g_strdup_printf("%s: the pool was removed, but not completely", step->title);
    after.title = title;
    job_step("removing the pool from the hosts");
    if (kind->forget)
        kind->forget(pool, &after, &first);
    for (gsize i = 0; i < step->view->n_nodes; i++) {
        const Hactl__ViewNode *node = step->view->nodes[i];
        if (node->heard)
            cli_pool_step_run(&after, node->node, "pool-remove", pool, NULL, first ? NULL : &first);
        else if (kind->tear_down)
            cli_pool_step_say(step, "%s is offline, and will remove the pool when it is back", node->node);
    }
    if (first)
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_PARTIAL, first->message);
    return first == NULL;
}

gboolean cli_pool_change_remove(const HaPoolSpec *pool, const CliPoolStep *step, CliPoolBases bases_of, GError **error)
{
    const CliPoolKind *kind = kind_of(pool, step, error);
    if (!kind || !cli_pool_change_check(step, FALSE, error) || !check_unused(pool, step, error) ||
        !check_no_move(pool, step, error) || !check_no_base(pool, step, bases_of, error))
        return FALSE;
    return step->dry_run || (begin(pool, error) && send_request(HA_REQUEST_POOL_REMOVE, pool, step, error) &&
                                tear_down(kind, pool, step, error));
}
