/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pool add, pool remove */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/job/job.h"
#include "agent/ops/pool/cli_pool_change.h"
#include "agent/ops/pool/cli_pool_find.h"
#include "agent/cli/show/cli_json.h"
#include "agent/ops/vm/cli_disk_users.h"

#include <stdio.h>
#include <unistd.h>

static const gsize option_of_kind[HA_POOL_KINDS] = {
    [HA_POOL_KIND_DIR] = CLI_AT(dir),
    [HA_POOL_KIND_NFS] = CLI_AT(nfs),
    [HA_POOL_KIND_LVM] = CLI_AT(lvm),
    [HA_POOL_KIND_CLONE] = CLI_AT(clone),
    [HA_POOL_KIND_RBD] = CLI_AT(rbd),
};

static HaPoolSpec *typed_pool(const CliOptions *options, const char *title, GError **error)
{
    const char *where = NULL;
    HaPoolKind kind = HA_POOL_KIND_DIR;
    guint n_given = 0;
    for (HaPoolKind each = 0; each < HA_POOL_KINDS; each++) {
        const char *value = G_STRUCT_MEMBER(char *, options, option_of_kind[each]);
        if (!value)
            continue;
        where = value;
        kind = each;
        n_given++;
    }
    if (n_given != 1) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "%s: %s; give one of --nfs SERVER:/PATH, --lvm DEVICE, --rbd POOL, --dir DIRECTORY and --clone RESOURCE",
            title, n_given ? "a pool has only one kind of storage" : "the storage is missing");
        return NULL;
    }
    if (kind != HA_POOL_KIND_RBD && (options->ceph_conf || options->ceph_keyring || options->force)) {
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_USAGE, "%s: --conf, --keyring and --force are only for --rbd; omit them", title);
        return NULL;
    }
    g_autofree char *fault = NULL;
    HaPoolSpec *pool =
        ha_pool_spec_typed(options->args[0], kind, where, options->mount_path, options->mount_options, &fault);
    if (!pool)
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s: %s", title, fault);
    return pool;
}

static WireResult *view_for_root(const char *title, GError **error)
{
    if (geteuid() == 0)
        return cli_client_view(title, error);
    g_set_error(
        error, CLI_ERROR, CLI_EXIT_PERMISSION, "%s: only root can change pools; run the command with sudo", title);
    return NULL;
}

static void print_json(const CliRun *run, const HaPoolSpec *pool, gboolean changed)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    cli_json_text(json, "name", pool->name);
    cli_json_text(json, "kind", ha_pool_kind_word(pool->kind));
    cli_json_text(json, "source", pool->source);
    cli_json_text(json, "path", pool->path);
    cli_json_text(json, "options", pool->options);
    json_builder_set_member_name(json, "changed");
    json_builder_add_boolean_value(json, changed);
    json_builder_set_member_name(json, "dry_run");
    json_builder_add_boolean_value(json, run->options.dry_run);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

static CliExit cmd_pool_add(CliRun *run, GError **error)
{
    g_autofree char *title = g_strconcat("pool add ", run->options.args[0], NULL);
    g_autoptr(HaPoolSpec) pool = typed_pool(&run->options, title, error);
    g_autoptr(WireResult) result = pool ? view_for_root(title, error) : NULL;
    if (!result)
        return cli_error_exit(*error);
    g_auto(CliPoolCeph) ceph = {run->options.ceph_conf, run->options.ceph_keyring, run->options.force};
    CliPoolStep step = {title, result->view, run->options.dry_run, run->options.json, &ceph};
    gboolean existed = FALSE;
    if (!cli_pool_change_add(pool, &step, &existed, error))
        return cli_error_exit(*error);
    g_autofree char *what = ha_pool_spec_describe(pool);
    if (run->options.json)
        print_json(run, pool, !existed);
    else if (existed && (ceph.conf || ceph.keyring) && !step.dry_run)
        printf("pool %s updated on all hosts; a running VM uses the new files after its next migration or start\n",
            pool->name);
    else if (existed)
        printf("pool %s already exists: %s\n", pool->name, what);
    else if (step.dry_run)
        printf("pool %s would be added: %s\nnothing was changed, and shared access was not tested\n", pool->name, what);
    else
        printf("pool %s added: %s\n", pool->name, what);
    return CLI_EXIT_DONE;
}

static CliExit cmd_pool_remove(CliRun *run, GError **error)
{
    g_autofree char *title = g_strconcat("pool remove ", run->options.args[0], NULL);
    g_autoptr(WireResult) result = view_for_root(title, error);
    g_autoptr(HaPoolSpec) pool = result ? cli_pool_find_in(result->view, run->options.args[0], title, error) : NULL;
    if (!pool && job_is_resumed() && cli_error_exit(*error) == CLI_EXIT_UNKNOWN) {
        g_clear_error(error);
        printf("pool %s was removed; the hosts clean up by themselves\n", run->options.args[0]);
        return CLI_EXIT_DONE;
    }
    if (!pool)
        return cli_error_exit(*error);
    CliPoolStep step = {title, result->view, run->options.dry_run, run->options.json};
    if (!cli_pool_change_remove(pool, &step, cli_disk_users_bases, error))
        return cli_error_exit(*error);
    if (run->options.json)
        print_json(run, pool, TRUE);
    else if (step.dry_run)
        printf("pool %s would be removed; nothing was changed\n", pool->name);
    else
        printf(
            "pool %s removed; the data on %s was not touched\n", pool->name, pool->source ? pool->source : pool->path);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_pool_add = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "pool add",
    .arguments = "NAME",
    .args_min = 1,
    .args_max = 1,
    .surplus = "hactl pool add {0} --nfs {1}",
    .summary = "Set up shared storage on all hosts, under a name",
    .about =
        "All hosts must be online. The pool is accepted only if they all see the same storage; otherwise the setup is "
        "rolled back. Hosts that join later set the pool up by themselves. For a pool that exists, the same command "
        "repeats the test, and gives all hosts the files that --conf and --keyring name. See " HACTL_DOC_DIR
        "/storage.md.",
    .options =
        (const CliOption[]){
            {"nfs", CLI_VALUE_TEXT, CLI_AT(nfs), "SERVER:/PATH", "Mount this NFS export on every host"},
            {"options", CLI_VALUE_TEXT, CLI_AT(mount_options), "OPTIONS", "NFS mount options in addition to hard"},
            {"path", CLI_VALUE_TEXT, CLI_AT(mount_path), "DIRECTORY",
                "The mount point (default for NFS: " HA_POOL_MOUNTS "/NAME)"},
            {"dir", CLI_VALUE_TEXT, CLI_AT(dir), "DIRECTORY",
                "Use a shared directory that you mount on every host yourself"},
            {"lvm", CLI_VALUE_TEXT, CLI_AT(lvm), "DEVICE",
                "Use an empty shared LUN, with a logical volume for each disk"},
            {"rbd", CLI_VALUE_TEXT, CLI_AT(rbd), "POOL",
                "Use this pool of an existing Ceph, with an RBD image for each disk"},
            {"conf", CLI_VALUE_PATH, CLI_AT(ceph_conf), "FILE",
                "Ceph's configuration (default: " CLI_RBD_CONF_DEFAULT ")"},
            {"keyring", CLI_VALUE_PATH, CLI_AT(ceph_keyring), "FILE",
                "The key of the VMs' Ceph client (default: " CLI_RBD_KEYRING_DEFAULT ")"},
            {"force", CLI_VALUE_FLAG, CLI_AT(force), NULL, "Accept a Ceph pool that has lost hactl's marker"},
            {"clone", CLI_VALUE_TEXT, CLI_AT(clone), "RESOURCE",
                "Use the GFS2 or OCFS2 file system that this Pacemaker clone mounts"},
            CLI_DRY_RUN("Check the hosts, and change nothing"),
            CLI_WAIT,
            CLI_JSON,
            {0},
        },
    .examples = "hactl pool add nas --nfs 10.0.0.9:/srv/vms\n"
                "hactl pool add nas --nfs nas1:/vms --options vers=4.2,nconnect=4 --path /srv/vms\n"
                "hactl pool add fast --rbd vms --conf ceph.conf --keyring libvirt.keyring\n"
                "hactl pool add shared --dir /mnt/cephfs/vms\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_pool_add,
};

const CliVerb cmd_verb_pool_remove = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "pool remove",
    .arguments = "NAME",
    .args_min = 1,
    .args_max = 1,
    .summary = "Remove a named pool from all hosts, and keep its data",
    .about = "It is refused while a VM, running or stopped, has a disk in the pool. An NFS pool is unmounted, and an "
             "RBD pool's key is deleted. A host that is offline removes the pool when it is back.",
    .options =
        (const CliOption[]){
            CLI_DRY_RUN("Check that the pool can be removed, and change nothing"),
            CLI_WAIT,
            CLI_JSON,
            {0},
        },
    .examples = "hactl pool remove nas\n",
    .job = CLI_JOB_DETACHED,
    .run = cmd_pool_remove,
};
