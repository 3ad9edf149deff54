/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_halt.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/commands/support/cli_apply_pools.h"
#include "agent/commands/support/cli_manifest.h"
#include "agent/commands/support/cli_prune.h"
#include "agent/commands/support/cli_revision.h"
#include "agent/commands/support/cli_steps.h"
#include "agent/cli/call/cli_verdict.h"
#include "agent/core/requests/ha_apply.h"

#include <stdio.h>
#include <string.h>

static guint count_changes(const Hactl__Apply *apply)
{
    return cli_manifest_count(apply, HA_APPLY_ADD) + cli_manifest_count(apply, HA_APPLY_CHANGE) +
           cli_manifest_count(apply, HA_APPLY_REMOVE);
}

static gboolean starts_vms(const Hactl__Apply *apply)
{
    for (gsize i = 0; i < apply->n_lines; i++)
        if (apply->lines[i]->starts)
            return TRUE;
    return FALSE;
}

/* Does a line give this VM a definition? */
static gboolean defines(const Hactl__ApplyLine *line, const char *vm)
{
    return line->defines && g_str_has_prefix(line->subject, "vms.") && g_str_equal(line->subject + strlen("vms."), vm);
}

static void warn(const MfFile *file, const Hactl__Apply *apply)
{
    for (guint i = 0; i < file->definitions->len; i++) {
        const MfDefinition *definition = file->definitions->pdata[i];
        for (gsize k = 0; k < apply->n_lines; k++)
            if (defines(apply->lines[k], definition->vm))
                cli_verdict_warn_new(apply->lines[k]->subject, NULL, definition->xml);
    }
}

static void print_end(const CliRun *run, const Hactl__Apply *apply, guint changes)
{
    if (run->options.json)
        return;
    if (changes == 0)
        printf("nothing to change\n");
    else if (run->options.dry_run)
        printf("%u change%s; nothing was written\n", changes, changes == 1 ? "" : "s");
    else
        printf("%u change%s written%s\n", changes, changes == 1 ? "" : "s",
            starts_vms(apply) ? "; run 'hactl status' to see the VMs start" : "");
}

static gboolean write_all(const CliRun *run, const MfFile *file, const Hactl__Apply *apply, GError **error)
{
    return cli_apply_pools_add(run, file->text->manifest, apply, error) && cli_steps_apply(run, file, apply, error) &&
           cli_apply_pools_remove(run, apply, error);
}

static CliExit cmd_apply(CliRun *run, GError **error)
{
    g_autoptr(MfFile) file = cli_manifest_read(run, error);
    if (!file)
        return CLI_EXIT_FAILED;
    g_autoptr(WireResult) result = cli_manifest_plan(run, file, !run->options.dry_run, error);
    if (!result)
        return CLI_EXIT_FAILED;
    guint changes = count_changes(result->apply);
    cli_manifest_print(run, file, result->apply);
    if (cli_manifest_count(result->apply, HA_APPLY_REFUSE) > 0) {
        cli_manifest_set_refused(run, result->apply, error);
        return CLI_EXIT_FAILED;
    }
    if (changes > 0 && !run->options.overwrite && !cli_revision_check(run, file->text->manifest, result->apply, error))
        return CLI_EXIT_FAILED;
    if (changes > 0 && !cli_prune_check(run, file, result->apply, error))
        return CLI_EXIT_FAILED;
    cli_interrupt_catch(); /* not before the question, which Ctrl-C has to end */
    if (!run->options.dry_run && changes > 0 && !write_all(run, file, result->apply, error))
        return CLI_EXIT_FAILED;
    warn(file, result->apply);
    print_end(run, result->apply, changes);
    if (!run->options.dry_run)
        cli_halt_warn("apply");
    return CLI_EXIT_DONE;
}

static CliExit cmd_diff(CliRun *run, GError **error)
{
    g_autoptr(MfFile) file = cli_manifest_read(run, error);
    g_autoptr(WireResult) result = file ? cli_manifest_plan(run, file, FALSE, error) : NULL;
    if (!result)
        return CLI_EXIT_FAILED;
    cli_manifest_print(run, file, result->apply);
    warn(file, result->apply);
    gboolean refused = cli_manifest_count(result->apply, HA_APPLY_REFUSE) > 0;
    return refused || count_changes(result->apply) > 0 ? CLI_EXIT_DIFFERENT : CLI_EXIT_DONE;
}

const CliVerb cmd_verb_apply = {
    .subject = CLI_SUBJECT_FILE,
    .name = "apply",
    .arguments = "-f FILE",
    .surplus = "hactl apply -f {0}",
    .summary = "Apply a manifest of groups, migration policies, pools, VMs and health rules",
    .about = "The whole manifest is checked before anything is written, and applying it again changes "
             "nothing. A change to hundreds of VMs is written in steps; if it is interrupted, run the command "
             "again. Anything that it does not name is left alone. It can start VMs and "
             "change their groups and definitions, but it is refused if Pacemaker would have "
             "to move a VM. Errors are reported with line and column. " HACTL_DOC_DIR "/manifest.md describes "
             "the format.",
    .options =
        (const CliOption[]){
            {"file", CLI_VALUE_PATH, CLI_AT(file), "FILE", "The manifest; - is standard input", .letter = 'f'},
            CLI_DRY_RUN("Show what would change, and change nothing"),
            {"prune", CLI_VALUE_FLAG, CLI_AT(prune), NULL,
                "Remove empty groups, unused migration policies and pools, and stopped VMs that the manifest does not name, and the sites of hosts that it does not name. VMs and pools are removed only if it names any"},
            {"yes", CLI_VALUE_FLAG, CLI_AT(yes), NULL, "Do not ask on a terminal before --prune removes VMs"},
            {"stop", CLI_VALUE_FLAG, CLI_AT(stop), NULL,
                "Allow shutting down running VMs that the manifest lists as stopped"},
            {"overwrite", CLI_VALUE_FLAG, CLI_AT(overwrite), NULL,
                "Also revert changes that were made after the manifest was exported"},
            CLI_ALLOW_LOCAL_DISK,
            CLI_JSON,
            {0},
        },
    .examples = "hactl apply -f cluster.yaml --dry-run\n"
                "hactl apply -f cluster.yaml\n"
                "hactl apply -f cluster.yaml --prune\n",
    .run = cmd_apply,
};

const CliVerb cmd_verb_diff = {
    .subject = CLI_SUBJECT_FILE,
    .name = "diff",
    .arguments = "-f FILE",
    .surplus = "hactl diff -f {0}",
    .summary = "Show what 'hactl apply' would change",
    .about = "The exit status is 0 if nothing would change, and 13 otherwise.",
    .options =
        (const CliOption[]){
            {"file", CLI_VALUE_PATH, CLI_AT(file), "FILE", "The manifest; - is standard input", .letter = 'f'},
            {"prune", CLI_VALUE_FLAG, CLI_AT(prune), NULL, "As with 'apply --prune'"},
            {"stop", CLI_VALUE_FLAG, CLI_AT(stop), NULL, "As with 'apply --stop'"},
            {"allow-local-disk", CLI_VALUE_FLAG, CLI_AT(allow_local), NULL, "As with 'apply --allow-local-disk'"},
            CLI_JSON,
            {0},
        },
    .examples = "hactl diff -f cluster.yaml\n",
    .run = cmd_diff,
};
