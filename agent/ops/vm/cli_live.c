/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/vm/cli_live.h"

#include "agent/base/io_xml.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/cli/cli_remote.h"
#include "agent/cli/call/cli_definition.h"
#include "agent/definition/io_definition_follow.h"
#include "agent/definition/io_definition_store.h"
#include "agent/state/st_file.h"

#define TASK_S 120U
#define MARK_MS 15000 /* hactld looks at the disks every 5 s (hd_follow.c) */
#define MARK_POLL_MS 1000

/* Returns: (transfer full) the task's output. */
static char *run(const char *title, const char *node, const char *task, const char *const *words, GError **error)
{
    g_autoptr(GVariant) list = g_variant_ref_sink(g_variant_new_strv(words, -1));
    g_autofree char *input = g_variant_print(list, FALSE);
    char *output = NULL;
    return cli_remote_run(title, node, task, input, TASK_S, &output, error) ? output : NULL;
}

void cli_live_free(CliLiveVm *vm)
{
    if (!vm)
        return;
    cli_vm_hold_free(vm->hold);
    g_free(vm->uuid);
    g_free(vm->next);
    g_free(vm->next_hash);
    g_free(vm->live);
    g_free(vm->started);
    g_free(vm->started_hash);
    g_free(vm);
}

static gboolean read_running(CliLiveVm *vm, GError **error)
{
    const char *words[] = {vm->uuid, NULL};
    g_autofree char *name = NULL;
    g_clear_pointer(&vm->live, g_free);
    g_clear_pointer(&vm->started, g_free);
    g_clear_pointer(&vm->started_hash, g_free);
    vm->live = run(vm->hold->title, vm->hold->node, "vm-describe", words, error);
    if (!vm->live)
        return FALSE;
    vm->started_hash = io_definition_follow_mark(vm->live, &name);
    if (g_strcmp0(vm->started_hash, vm->next_hash) == 0)
        vm->started = g_strdup(vm->next);
    else if (vm->started_hash) /* if it is lost, hactld adopts the VM as one that it did not start */
        vm->started = io_definition_store_read(ST_DEFINITIONS, vm->started_hash, NULL, NULL);
    return TRUE;
}

static gboolean read_definition(CliLiveVm *vm, GError **error)
{
    g_clear_pointer(&vm->next_hash, g_free);
    g_autoptr(GBytes) next =
        cli_definition_fetch(vm->hold->vm, CLI_DEFINITION_WANTED, vm->hold->title, &vm->next_hash, error);
    if (!next)
        return FALSE;
    g_free(vm->next);
    g_free(vm->uuid);
    vm->next = g_strndup(g_bytes_get_data(next, NULL), g_bytes_get_size(next));
    g_autoptr(xmlDoc) doc = io_xml_parse(vm->next, -1, NULL);
    vm->uuid = io_xml_copy_content(io_xml_child(io_xml_root(doc), "uuid"));
    g_assert(vm->uuid); /* hactld stores no definition without one */
    return TRUE;
}

/* A storage move or a virsh snapshot has changed the disks, and the domain's mark still names the old ones. */
static gboolean is_mark_outdated(const CliLiveVm *vm)
{
    g_autofree char *disks = NULL;
    g_autofree char *present = vm->started ? io_definition_follow(vm->started, vm->started, vm->live, &disks) : NULL;
    return present != NULL;
}

/* hactld would update that mark in the middle of the command. If it cannot, the mark stays as it is. */
static gboolean read_settled(CliLiveVm *vm, GError **error)
{
    gint64 until_ms = cli_interrupt_now_ms() + MARK_MS;
    do {
        if (!read_definition(vm, error) || (vm->hold->node && !read_running(vm, error)))
            return FALSE;
    } while (is_mark_outdated(vm) && cli_interrupt_now_ms() < until_ms &&
             cli_interrupt_pause(cli_interrupt_now_ms() + MARK_POLL_MS));
    return TRUE;
}

CliLiveVm *cli_live_open(const char *name, const char *title, GError **error)
{
    CliLiveVm *vm = g_new0(CliLiveVm, 1);
    vm->hold = cli_vm_hold_take(name, title, 0, error);
    if (vm->hold && read_settled(vm, error))
        return vm;
    cli_live_free(vm);
    return NULL;
}

gboolean cli_live_attach(
    const CliLiveVm *vm, char *const *devices, const char *mark, char **ret_refusal, GError **error)
{
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    g_strv_builder_add_many(
        builder, vm->uuid, vm->hold->node, vm->started_hash ? vm->started_hash : "", mark ? mark : "", NULL);
    g_strv_builder_addv(builder, (const char **)devices);
    g_auto(GStrv) words = g_strv_builder_end(builder);
    g_autofree char *output = run(vm->hold->title, vm->hold->node, "vm-attach", (const char *const *)words, error);
    if (!output)
        return FALSE;
    *ret_refusal = *output ? g_steal_pointer(&output) : NULL;
    return TRUE;
}

gboolean cli_live_disk_size(const CliLiveVm *vm, const char *disk, guint64 bytes, guint64 *ret_bytes, GError **error)
{
    g_autofree char *number = g_strdup_printf("%" G_GUINT64_FORMAT, bytes);
    const char *words[] = {vm->uuid, disk, number, NULL};
    g_autofree char *output = run(vm->hold->title, vm->hold->node, "vm-disk-size", words, error);
    if (output)
        *ret_bytes = g_ascii_strtoull(output, NULL, 10);
    return output != NULL;
}

gboolean cli_live_network(const char *title, const char *node, const char *name, guint *ret_kinds, GError **error)
{
    const char *words[] = {node, name, NULL};
    g_autofree char *output = run(title, node, "vm-network", words, error);
    if (output)
        *ret_kinds = (guint)g_ascii_strtoull(output, NULL, 10);
    return output != NULL;
}

gboolean cli_live_rename(const CliLiveVm *vm, const char *node, const char *name, gboolean finish, GError **error)
{
    const char *words[] = {vm->uuid, vm->hold->vm, name, finish ? "finish" : "check", NULL};
    g_autofree char *output = run(vm->hold->title, node, "vm-rename", words, error);
    return output != NULL;
}
