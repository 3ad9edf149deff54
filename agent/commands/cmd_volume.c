/* SPDX-License-Identifier: GPL-2.0-or-later */
/* volume list, volume remove */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_ask.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_format.h"
#include "agent/ops/pool/cli_lvm_change.h"
#include "agent/ops/pool/cli_lvm_volume.h"
#include "agent/ops/pool/cli_pool_find.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_table.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/ops/vm/cli_disk_users.h"
#include "agent/core/settings/ha_lvm.h"
#include "agent/wire/wire_manifest.h"

#include <stdio.h>

static void add_users(GHashTable *users, const char *vm, const GPtrArray *paths)
{
    for (guint i = 0; i < paths->len; i++) {
        g_autofree char *pool = NULL, *volume = NULL;
        if (ha_lvm_parse(paths->pdata[i], &pool, &volume))
            g_hash_table_insert(users, ha_lvm_path(pool, volume), (gpointer)vm);
    }
}

/* By the definitions for the next start. A disk that only the running VM still has is active.
 * Returns: (transfer full) a volume's path to the name of a VM that has it, which is borrowed from @view. */
static GHashTable *users_of(const Hactl__View *view, const char *title, GError **error)
{
    g_autoptr(GHashTable) users = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    for (gsize i = 0; i < view->n_vms; i++) {
        const char *vm = view->vms[i]->name;
        if (!view->vms[i]->managed)
            continue;
        g_autoptr(GBytes) bytes = cli_definition_fetch(vm, CLI_DEFINITION_WANTED, title, NULL, error);
        g_autofree char *xml = bytes ? g_strndup(g_bytes_get_data(bytes, NULL), g_bytes_get_size(bytes)) : NULL;
        g_autoptr(GPtrArray) paths = xml ? io_lvm_paths(xml, error) : NULL;
        if (!paths)
            return NULL;
        add_users(users, vm, paths);
    }
    return g_steal_pointer(&users);
}

/* ---- volume list ---- */

typedef struct {
    GHashTable *users;
    CliTable *table;
    JsonBuilder *json;
} List;

static void add_volume(const List *list, const char *pool, const CliLvmVolume *volume, const CliLvmHosts *hosts)
{
    g_autofree char *path = ha_lvm_path(pool, volume->name);
    g_autoptr(GString) active = g_string_new(NULL);
    const char *vm = g_hash_table_lookup(list->users, path);
    json_builder_begin_object(list->json);
    cli_json_text(list->json, "path", path);
    cli_json_text(list->json, "pool", pool);
    cli_json_int(list->json, "size_bytes", (gint64)volume->size_bytes);
    cli_json_text(list->json, "vm", vm);
    json_builder_begin_array(json_builder_set_member_name(list->json, "active_on"));
    for (guint i = 0; i < hosts->all->len; i++) {
        const CliLvmHost *host = hosts->all->pdata[i];
        if (!cli_lvm_host_has(host, volume->name))
            continue;
        json_builder_add_string_value(list->json, host->node);
        g_string_append_printf(active, "%s%s", active->len ? ", " : "", host->node);
    }
    json_builder_end_object(json_builder_end_array(list->json));
    cli_table_row(list->table);
    cli_table_cell(list->table, CLI_PLAIN, path);
    cli_table_take(list->table, CLI_PLAIN, cli_format_mib(volume->size_bytes >> 20));
    cli_table_cell(list->table, CLI_PLAIN, vm);
    cli_table_cell(list->table, CLI_PLAIN, active->len ? active->str : NULL);
}

/* Returns: (transfer full) the pool's group, whose volumes were added. */
static CliLvmGroup *add_pool(const List *list, const HaPoolSpec *pool, const char *title, GError **error)
{
    g_autoptr(CliLvmHosts) hosts = cli_lvm_hosts_read(title, error);
    if (!hosts)
        return NULL;
    g_autoptr(CliLvmGroup) group = cli_lvm_group_read(pool->name, pool->source, error);
    if (!group) {
        g_prefix_error(error, "%s: pool %s: ", title, pool->name);
        return NULL;
    }
    g_autoptr(xmlDoc) later = cli_lvm_mark_query(error);
    if (!later || !cli_lvm_hosts_survey(hosts, title, pool->name, FALSE, error))
        return NULL;
    g_auto(CliLvmMark) before = cli_lvm_mark_parse(hosts->cib, pool->name),
                       after = cli_lvm_mark_parse(later, pool->name);
    if (before.version == after.version) /* otherwise hactl has changed it just now */
        cli_lvm_change_warn(title, group, after.version);
    for (guint i = 0; i < group->volumes->len; i++)
        add_volume(list, pool->name, group->volumes->pdata[i], hosts);
    return g_steal_pointer(&group);
}

static void add_space(JsonBuilder *json, GString *text, const char *pool, const CliLvmGroup *group)
{
    g_autofree char *available = cli_format_mib(group->free_bytes >> 20),
                    *size = cli_format_mib(group->size_bytes >> 20);
    g_string_append_printf(text, "pool %s: %s of %s free\n", pool, available, size);
    json_builder_begin_object(json);
    cli_json_text(json, "name", pool);
    cli_json_int(json, "size_bytes", (gint64)group->size_bytes);
    cli_json_int(json, "free_bytes", (gint64)group->free_bytes);
    json_builder_end_object(json);
}

static CliExit cmd_volume_list(CliRun *run, GError **error)
{
    const char *title = run->verb->name;
    g_autoptr(WireResult) result = cli_setup_root(title, error) ? cli_client_view(title, error) : NULL;
    g_autoptr(GHashTable) users = result ? users_of(result->view, title, error) : NULL;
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
        if (pool->kind != HA_POOL_KIND_LVM)
            continue;
        g_autoptr(CliLvmGroup) group = add_pool(&(List){users, table, json}, pool, title, error);
        if (!group)
            return cli_error_exit(*error);
        add_space(spaces, footer, pool->name, group);
    }
    json_builder_set_member_name(json_builder_end_array(json), "pools");
    json_builder_end_object(json_builder_add_value(json, json_builder_get_root(json_builder_end_array(spaces))));
    cli_table_append(table, out, 0);
    if (run->options.json)
        cli_json_print(json, TRUE);
    else
        printf("%s%s", out->str, footer->len ? footer->str : "the cluster has no LVM pool\n");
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

static gboolean check_exists(const HaPoolSpec *pool, const char *name, const char *title, GError **error)
{
    g_autoptr(CliLvmGroup) group = cli_lvm_group_read(pool->name, pool->source, error);
    if (!group)
        g_prefix_error(error, "%s: pool %s: ", title, pool->name);
    else if (!cli_lvm_group_find(group, name))
        g_set_error(error, CLI_ERROR, CLI_EXIT_UNKNOWN,
            "%s: the pool %s has no volume %s; run 'hactl volume list' to see its volumes", title, pool->name, name);
    return group && cli_lvm_group_find(group, name);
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
    g_autofree char *pool_name = NULL, *name = NULL;
    if (!ha_lvm_parse(run->options.args[0], &pool_name, &name)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "%s: %s is not a volume of an LVM pool; give its path as 'hactl volume list' shows it", title,
            run->options.args[0]);
        return CLI_EXIT_USAGE;
    }
    g_autofree char *path = ha_lvm_path(pool_name, name);
    g_autofree char *stake = g_strdup_printf("This deletes %s and all data on it.\n", path);
    g_autoptr(HaPoolSpec) pool = cli_setup_root(title, error) ? cli_pool_of_path(path, title, error) : NULL;
    if (!pool || !check_exists(pool, name, title, error) || !check_unused(path, title, error))
        return cli_error_exit(*error);
    /* The admin may take long to answer. */
    if (!run->options.yes && (!cli_ask_name(title, stake, name, error) || !check_unused(path, title, error)))
        return cli_error_exit(*error);
    if (!cli_lvm_volume_remove(title, pool, path, NULL, FALSE, error))
        return cli_error_exit(*error);
    record(pool, name, title);
    printf("%s was removed\n", path);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_volume_list = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "volume list",
    .arguments = "",
    .summary = "List the volumes of the LVM pools, and their free space",
    .about = "It shows which VM has each volume as a disk, and on which hosts the volume is active. See " HACTL_DOC_DIR
             "/lvm.md.",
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
    .summary = "Delete a volume of an LVM pool that no VM uses",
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
