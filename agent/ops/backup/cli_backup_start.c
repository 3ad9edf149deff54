/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/backup/cli_backup_start.h"

#include "agent/base/io_run.h"
#include "agent/base/io_transient.h"
#include "agent/cli/call/cli_job_follow.h"
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_remote.h"
#include "agent/ops/setup/cli_task.h"

#define TASK_S 30U
#define RECORD_MS 40000

enum { ORDER_ID, ORDER_USER, ORDER_KIND, ORDER_VM, ORDER_LINES };

char *cli_backup_start(const char *node, const char *vm, gboolean full, const char *title, GError **error)
{
    g_autofree char *id = g_strdup_printf("%08x", g_random_int()), *caller = cli_client_caller();
    g_autofree char *order = g_strjoin("\n", id, caller, full ? "full" : "next", vm, NULL);

    return cli_remote_run(title, node, "backup-start", order, TASK_S, NULL, error) &&
                   cli_job_await_record(id, RECORD_MS, title, error)
               ? g_steal_pointer(&id)
               : NULL;
}

/* systemd leaves the other processes alone, so that backup-tool can end libvirt's job after the worker has died. */
gboolean cli_task_backup_start(const char *input, GString *output, GError **error)
{
    g_auto(GStrv) order = g_strsplit(input, "\n", -1);

    if (g_strv_length(order) < ORDER_LINES || !ha_job_id_valid(order[ORDER_ID])) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "the order cannot be read; install the same hactl on all hosts");
        return FALSE;
    }
    g_autofree char *name = g_strconcat("hactl-job-", order[ORDER_ID], NULL);
    const IoTransient unit = {.name = name,
        .options = {"--property=KillMode=process", "--property=After=libvirtd.service hactld.service"},
        .fallback = IO_TRANSIENT_SILENT};
    g_auto(GStrv) argv = io_transient_command(&unit, (const char *const[]){"hactl", "__backup", "--", order[ORDER_ID],
                                                         order[ORDER_USER], order[ORDER_KIND], order[ORDER_VM], NULL});
    g_autofree char *out = io_run_output((const char *const *)argv, NULL, IO_RUN_QUICK_MS, error);
    return out != NULL;
}
