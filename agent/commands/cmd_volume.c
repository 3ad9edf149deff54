/* SPDX-License-Identifier: GPL-2.0-or-later */
/* volume list, volume remove */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_ask.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/ops/pool/cli_volume.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_table.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/ops/vm/cli_disk_users.h"
#include "agent/core/settings/ha_lvm.h"
#include "agent/core/settings/ha_rbd.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/disk/dk_domain.h"
#include "agent/io/storage/io_lvm.h"
#include "agent/wire/wire_manifest.h"

#include <stdio.h>
#include <string.h>

typedef struct {
    char *path;
    const Hactl__ViewVm *vm;
} User;

static void user_free(User *user)
{
    g_free(user->path);
    g_free(user);
}

static void add_user(GPtrArray *users, const Hactl__ViewVm *vm, char *path)
{
    g_ptr_array_add(users, g_memdup2(&(User){path, vm}, sizeof(User)));
}

static gboolean add_users(GPtrArray *users, const Hactl__ViewVm *vm, const char *xml, GError **error)
{
    g_autoptr(GPtrArray) paths = io_lvm_paths(xml, error), disks = dk_domain_disks(xml);
    for (guint i = 0; paths && i < paths->len; i++) {
        g_autofree char *pool = NULL, *volume = NULL;
        if (ha_lvm_parse(paths->pdata[i], &pool, &volume))
            add_user(users, vm, ha_lvm_path(pool, volume));
    }
    for (guint i = 0; i < disks->len; i++)
        if (ha_rbd_is_url(((const DkDisk *)disks->pdata[i])->name))
            add_user(users, vm, g_strdup(((const DkDisk *)disks->pdata[i])->name));
    return paths != NULL;
}

/* By the definitions for the next start. A disk that only the running VM still has is active.
 * Returns: (transfer full) User*, which borrow from @view. */
static GPtrArray *users_of(const Hactl__View *view, const char *title, GError **error)
{
    g_autoptr(GPtrArray) users = g_ptr_array_new_with_free_func((GDestroyNotify)user_free);
    for (gsize i = 0; i < view->n_vms; i++) {
        if (!view->vms[i]->managed)
            continue;
        g_autoptr(GBytes) bytes = cli_definition_fetch(view->vms[i]->name, CLI_DEFINITION_WANTED, title, NULL, error);
        g_autofree char *xml = bytes ? g_strndup(g_bytes_get_data(bytes, NULL), g_bytes_get_size(bytes)) : NULL;
        if (!xml || !add_users(users, view->vms[i], xml, error))
            return NULL;
    }
    return g_steal_pointer(&users);
}

/* ---- volume list ---- */

typedef struct {
    GPtrArray *users;
    CliTable *table;
    JsonBuilder *json;
} List;

static const Hactl__ViewVm *user_of(const List *list, const char *path)
{
    for (guint i = 0; i < list->users->len; i++)
        if (ha_disk_same(((const User *)list->users->pdata[i])->path, path))
            return ((const User *)list->users->pdata[i])->vm;
    return NULL;
}

/* An RBD image is active where its VM runs. */
static void add_volume(const List *list, const char *pool, const CliVolumeEntry *volume)
{
    const Hactl__ViewVm *vm = user_of(list, volume->path);
    char *running[] = {vm && vm->state != HA_VM_ABSENT ? vm->node : NULL, NULL};
    char **nodes = volume->active_on ? volume->active_on : running;
    g_autofree char *active = g_strjoinv(", ", nodes);
    json_builder_begin_object(list->json);
    cli_json_text(list->json, "path", volume->path);
    cli_json_text(list->json, "pool", pool);
    cli_json_int(list->json, "size_bytes", (gint64)volume->size_bytes);
    cli_json_text(list->json, "vm", vm ? vm->name : NULL);
    json_builder_begin_array(json_builder_set_member_name(list->json, "active_on"));
    for (; *nodes; nodes++)
        json_builder_add_string_value(list->json, *nodes);
    json_builder_end_object(json_builder_end_array(list->json));
    cli_table_row(list->table);
    cli_table_take(list->table, CLI_PLAIN, cli_format_clean(volume->path));
    cli_table_take(list->table, CLI_PLAIN, cli_format_mib(volume->size_bytes >> 20));
    cli_table_cell(list->table, CLI_PLAIN, vm ? vm->name : NULL);
    cli_table_cell(list->table, CLI_PLAIN, *active ? active : NULL);
}

static void add_space(JsonBuilder *json, GString *text, const char *pool, const CliVolumeList *volumes)
{
    g_autofree char *available = cli_format_mib(volumes->free_bytes >> 20),
                    *size = cli_format_mib(volumes->total_bytes >> 20);
    gboolean known = volumes->total_bytes != CLI_VOLUME_UNKNOWN;
    if (known)
        g_string_append_printf(text, "pool %s: %s of %s free\n", pool, available, size);
    else
        g_string_append_printf(text, "pool %s: its free space is not known\n", pool);
    json_builder_begin_object(json);
    cli_json_text(json, "name", pool);
    cli_json_known(json, "size_bytes", known, (gint64)volumes->total_bytes);
    cli_json_known(json, "free_bytes", known, (gint64)volumes->free_bytes);
    json_builder_end_object(json);
}

static CliExit cmd_volume_list(CliRun *run, GError **error)
{
    const char *title = run->verb->name;
    g_autoptr(WireResult) result = cli_setup_root(title, error) ? cli_client_view(title, error) : NULL;
    g_autoptr(GPtrArray) users = result ? users_of(result->view, title, error) : NULL;
    if (!users)
        return cli_error_exit(*error);
    g_autoptr(GPtrArray) pools = cli_pool_all(result->view);
    g_autoptr(CliTable) table = cli_table_new(&run->style);
    g_autoptr(JsonBuilder) json = json_builder_new(), spaces = json_builder_new();
    g_autoptr(GString) out = g_string_new(NULL), footer = g_string_new(NULL);
    cli_table_column(table, "VOLUME", CLI_COLUMN_LEFT);
    cli_table_column(table, "SIZE", CLI_COLUMN_RIGHT);
    cli_table_column(table, "VM", CLI_COLUMN_LEFT);
    cli_table_column(table, "ACTIVE", CLI_COLUMN_LEFT);
    json_builder_begin_array(json_builder_set_member_name(json_builder_begin_object(json), "volumes"));
    json_builder_begin_array(spaces);
    for (guint i = 0; i < pools->len; i++) {
        const HaPoolSpec *pool = pools->pdata[i];
        g_auto(CliVolumeList) volumes = {0};
        if (cli_volume_is_file(pool))
            continue;
        if (!cli_volume_list(pool, title, &volumes, error))
            return cli_error_exit(*error);
        for (guint k = 0; k < volumes.entries->len; k++)
            add_volume(&(List){users, table, json}, pool->name, volumes.entries->pdata[k]);
        add_space(spaces, footer, pool->name, &volumes);
    }
    json_builder_set_member_name(json_builder_end_array(json), "pools");
    json_builder_end_object(json_builder_add_value(json, json_builder_get_root(json_builder_end_array(spaces))));
    cli_table_append(table, out, 0);
    if (run->options.json)
        cli_json_print(json, TRUE);
    else
        printf("%s%s", out->str, footer->len ? footer->str : "the cluster has no LVM or RBD pool\n");
    return CLI_EXIT_DONE;
}

/* ---- volume remove ---- */

static gboolean check_unused(const char *path, const char *title, GError **error)
{
    g_autoptr(GHashTable) users = cli_disk_users_find(NULL, (const char *const[]){path, NULL}, title, error);
    const char *user = users ? g_hash_table_lookup(users, path) : NULL;
    if (user)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: %s is used by %s; remove that VM first, or take the disk out of its definition", title, path, user);
    return users && !user;
}

static gboolean check_exists(const HaPoolSpec *pool, const char *path, const char *title, GError **error)
{
    gboolean exists = FALSE;
    if (cli_volume_exists(pool, path, title, &exists, error) && !exists)
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
            "%s: the pool %s has no volume %s; run 'hactl volume list' to see its volumes", title, pool->name,
            strrchr(path, '/') + 1);
    return exists;
}

/* Returns: (transfer full) as 'volume list' shows it; NULL if @typed is no volume. */
static char *volume_path(const char *typed)
{
    g_autofree char *pool = NULL, *name = NULL;
    g_auto(GStrv) parts = ha_rbd_split(typed);
    if (parts)
        return parts[2] ? g_strdup(typed) : NULL;
    return ha_lvm_parse(typed, &pool, &name) ? ha_lvm_path(pool, name) : NULL;
}

static void record(const HaPoolSpec *pool, const char *name, const char *title)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    g_autoptr(GError) error = NULL;
    g_autofree char *text = g_strdup_printf("the volume %s was removed", name);
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_POOL_CHANGED;
    request.pool = wire_record_put(arena, &wire_pool_spec, pool);
    request.why = text;
    if (!cli_client_request(&request, NULL, "the change is missing from 'hactl events'", &error))
        cli_error_warn(title, error->message);
}

static CliExit cmd_volume_remove(CliRun *run, GError **error)
{
    const char *title = run->verb->name;
    g_autofree char *path = volume_path(run->options.args[0]);
    if (!path) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "%s: %s is not a volume of an LVM or RBD pool; give its path as 'hactl volume list' shows it", title,
            run->options.args[0]);
        return CLI_EXIT_USAGE;
    }
    const char *name = strrchr(path, '/') + 1;
    g_autofree char *stake = g_strdup_printf("This deletes %s and all data on it.\n", path);
    g_autoptr(HaPoolSpec) pool = cli_setup_root(title, error) ? cli_pool_of_path(path, title, error) : NULL;
    if (!pool || !check_exists(pool, path, title, error) || !check_unused(path, title, error))
        return cli_error_exit(*error);
    /* The admin may take long to answer. */
    if (!run->options.yes && (!cli_ask_name(title, stake, name, error) || !check_unused(path, title, error)))
        return cli_error_exit(*error);
    if (!cli_volume_remove(pool, path, NULL, title, error))
        return cli_error_exit(*error);
    record(pool, name, title);
    printf("%s was removed\n", path);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_volume_list = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "volume list",
    .arguments = "",
    .summary = "List the volumes of the LVM and RBD pools, and their free space",
    .about = "It shows which VM has each volume as a disk, and on which hosts the volume is active. See " HACTL_DOC_DIR
             "/lvm.md and " HACTL_DOC_DIR "/ceph.md.",
    .options =
        (const CliOption[]){
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl volume list\n",
    .run = cmd_volume_list,
};

const CliVerb cmd_verb_volume_remove = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "volume remove",
    .arguments = "PATH",
    .args_min = 1,
    .args_max = 1,
    .summary = "Delete a volume of an LVM or RBD pool that no VM uses",
    .about = "It is refused while the volume is in a VM's definition, is active on a host, or a host cannot be asked. "
             "You confirm by typing the volume's name.",
    .options =
        (const CliOption[]){
            {"yes", CLI_VALUE_FLAG, CLI_AT(yes), NULL, "Do not ask for confirmation"},
            {0},
        },
    .examples = "hactl volume remove /dev/hactl-pool-san/vm-web1-vdb\n",
    .run = cmd_volume_remove,
};
