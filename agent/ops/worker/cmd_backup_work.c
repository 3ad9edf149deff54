/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl __backup ID USER full|next VM: the job that cli_backup_start.h begins. */
#include "agent/cli/cli_client.h"
#include "agent/cli/cli_view.h"
#include "agent/job/job.h"
#include "agent/ops/backup/cli_backup_make.h"

#include <stdio.h>

static char *back_up(const Hactl__View *view, char *const *args, const char *title, GError **error)
{
    const char *name = args[3], *const resume[] = {"vm", "backup", "--", name, NULL};
    g_autofree char *lock = g_strconcat("backup-", view->self, NULL);

    if (!job_begin(
            &(JobSpec){name, lock, .resume = resume, .id = args[0], .command = "vm backup", .user = args[1]}, error))
        return NULL;
    const Hactl__ViewVm *vm = cli_view_check_vm(view, name, error);
    if (vm && (cli_view_moving(vm) || (vm->node && !g_str_equal(vm->node, view->self)))) {
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_REFUSED, "the VM is changing its host; repeat the command when it has arrived");
        return NULL;
    }
    return vm ? cli_backup_make(view, vm, g_str_equal(args[2], "full"), title, error) : NULL;
}

static CliExit cmd_backup_work(CliRun *run, GError **error)
{
    g_autofree char *title = g_strconcat("vm backup ", run->options.args[3], NULL);
    g_autoptr(WireResult) result = cli_client_view(title, error);
    g_autofree char *text = result ? back_up(result->view, run->options.args, title, error) : NULL;

    cli_error_entitle(error, title);
    if (text)
        puts(text);
    return text ? CLI_EXIT_DONE : CLI_EXIT_FAILED;
}

const CliVerb cmd_verb_internal_backup = {
    .subject = CLI_SUBJECT_VMS,
    .name = "__backup",
    .arguments = "ID USER KIND VM",
    .args_min = 4,
    .args_max = 4,
    .job = CLI_JOB_ATTACHED,
    .run = cmd_backup_work,
};
