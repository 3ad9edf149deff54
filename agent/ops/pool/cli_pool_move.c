/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_pool_move.h"

#include "agent/cli/cli_error.h"
#include "agent/cli/cli_remote.h"
#include "agent/ops/pool/cli_pool_step.h"
#include "agent/ops/pool/cli_volume.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/disk/dk_plan.h"

#define MIB_BYTES (1U << 20)

enum { IN_POOL, IN_VM, IN_DISK, IN_NODE, IN_LINES };

/* A live copy writes every block of a disk that does not pass on discards. */
static guint64 needed_bytes(const HaPoolSpec *pool, const DkPlan *plan, DkPlanDisk *one)
{
    if (!cli_volume_is_thin(pool) || !(plan->off || one->disk->discards))
        return one->image.size_bytes;
    dk_image_measure(dk_disk_image(one->disk), &one->image);
    return one->image.held_bytes;
}

static gboolean list_disk(const HaPoolSpec *pool, const DkPlan *plan, DkPlanDisk *one, GString *output, GError **error)
{
    guint64 size_bytes = one->image.size_bytes;
    if (ha_pool_spec_holds(pool, dk_disk_path(one->disk)))
        return TRUE;
    if (size_bytes == 0 || size_bytes % cli_volume_unit_bytes(pool)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s has %" G_GUINT64_FORMAT " bytes, but a volume of pool %s has a whole number of MiB, and the sizes must "
            "match; first grow the disk to %" G_GUINT64_FORMAT "M",
            one->disk->target, size_bytes, pool->name, size_bytes / MIB_BYTES + 1);
        return FALSE;
    }
    g_string_append_printf(output, "%s %" G_GUINT64_FORMAT, one->disk->target, size_bytes);
    if (cli_volume_is_thin(pool))
        g_string_append_printf(output, " %" G_GUINT64_FORMAT, needed_bytes(pool, plan, one));
    g_string_append_c(output, '\n');
    return TRUE;
}

/* Input: the lines of the enum above. Output: "TARGET BYTES" for each disk, in a thin pool also the bytes needed. */
gboolean cli_task_pool_move_plan(const char *input, GString *output, GError **error)
{
    g_auto(GStrv) lines = g_strsplit(input, "\n", -1);
    g_autoptr(HaPoolSpec) pool = cli_pool_step_input(input, TRUE, error);
    if (!pool)
        return FALSE;
    if (g_strv_length(lines) != IN_LINES) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "the disk's name is not valid; use a target name such as vda");
        return FALSE;
    }
    g_autoptr(GError) why = NULL;
    g_autofree char *device = g_strconcat(pool->path, "/new", NULL); /* a plan does not look at a device */
    g_autoptr(DkPlan) plan =
        dk_plan_new(lines[IN_VM], *lines[IN_DISK] ? lines[IN_DISK] : NULL, device, lines[IN_NODE], &why);
    if (!plan)
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_REFUSED, why->message);
    for (guint i = 0; plan && i < plan->copied->len; i++)
        if (!list_disk(pool, plan, plan->copied->pdata[i], output, error))
            return FALSE;
    return plan != NULL;
}

static void disk_free(gpointer data)
{
    CliPoolMoveDisk *disk = data;
    g_free(disk->target);
    g_free(disk);
}

GPtrArray *cli_pool_move_plan(
    const HaPoolSpec *pool, const char *vm, const char *disk, const char *node, const char *title, GError **error)
{
    g_autofree char *line = ha_pool_spec_line(pool);
    g_autofree char *input = g_strjoin("\n", line, vm, disk ? disk : "", node, NULL);
    g_autofree char *output = NULL;
    if (!cli_remote_run(title, node, "pool-move-plan", input, CLI_POOL_STEP_S, &output, error))
        return NULL;
    g_autoptr(GPtrArray) disks = g_ptr_array_new_with_free_func(disk_free);
    g_auto(GStrv) lines = g_strsplit(output, "\n", -1);
    guint64 sum_bytes = 0;
    for (char **each = lines; *each; each++) {
        g_auto(GStrv) words = g_strsplit(*each, " ", 3);
        CliPoolMoveDisk one = {0};
        if (!words[0] || !words[1] || !g_ascii_string_to_unsigned(words[1], 10, 1, G_MAXINT64, &one.size_bytes, NULL))
            continue;
        one.target = g_strdup(words[0]);
        sum_bytes += words[2] ? g_ascii_strtoull(words[2], NULL, 10) : one.size_bytes;
        g_ptr_array_add(disks, g_memdup2(&one, sizeof one));
    }
    if (disks->len == 0) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "%s: %s in pool %s; there is nothing to move", title,
            disk ? "the disk is already" : "the VM has no disk of its own that is not", pool->name);
        return NULL;
    }
    return cli_volume_room(pool, sum_bytes, title, error) ? g_steal_pointer(&disks) : NULL;
}
