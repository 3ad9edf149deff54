/* SPDX-License-Identifier: GPL-2.0-or-later */
/* compat: which VM can go to which host; migrate --check: the same of one VM, and one host. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/show/cli_compat.h"
#include "agent/cli/show/cli_json.h"
#include "agent/core/util/ha_vm_name.h"

#include <stdio.h>

typedef struct {
    gboolean refused, warned, has_target;
    gboolean runs; /* somewhere */
} Verdict;

/* @ret_verdict: nullable. Returns: FALSE with @error. */
static gboolean ask(
    CliRun *run, const char *vm, const char *node, const char *what, Verdict *ret_verdict, GError **error)
{
    Hactl__Call call = HACTL__CALL__INIT;
    call.kind = HACTL__CALL_KIND__CALL_COMPAT;
    call.vm = (char *)vm;
    call.node = (char *)node;
    call.has_copies = call.copies = run->options.copy_storage;
    call.policy = run->options.policy;
    call.transport = run->options.transport;
    g_autoptr(WireResult) result = cli_client_call(&call, what, CLI_CALL_TIMEOUT_MS, error);
    if (!result)
        return FALSE;
    if (!result->compat) {
        cli_client_set_mismatch(what, error);
        return FALSE;
    }
    if (run->options.json) {
        g_autoptr(JsonBuilder) json = json_builder_new();
        cli_compat_json(json, result->compat, vm);
        cli_json_print(json, TRUE);
    } else {
        g_autoptr(GString) out = g_string_new(NULL);
        cli_compat_show(&run->style, result->compat, vm, out);
        fputs(out->str, stdout);
    }
    if (ret_verdict)
        *ret_verdict = (Verdict){
            .refused = cli_compat_refusal(result->compat) != NULL,
            .warned = result->compat->n_cases > 0,
            .has_target = cli_compat_has_target(result->compat),
            .runs = result->compat->from != NULL,
        };
    return TRUE;
}

static CliExit cmd_compat(CliRun *run, GError **error)
{
    return ask(run, run->options.args[0], run->options.node, "compat", NULL, error) ? CLI_EXIT_DONE : CLI_EXIT_FAILED;
}

CliExit cmd_migrate_check(CliRun *run, GError **error)
{
    const char *vm = run->options.args[0];
    g_autofree char *title = g_strdup_printf("migrate %s", vm);
    Verdict verdict = {0};
    if (!ask(run, vm, run->options.to, title, &verdict, error))
        return CLI_EXIT_FAILED;
    if (!verdict.runs) {
        g_autofree char *typed = ha_vm_name_typed(vm);
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "%s: the VM is not running, so it cannot be migrated; if it is stopped, run 'hactl vm start %s'", title,
            typed);
        return CLI_EXIT_REFUSED;
    }
    if (!run->options.to) /* one host that can take it is enough */
        return verdict.has_target ? CLI_EXIT_DONE : CLI_EXIT_REFUSED;
    return verdict.refused ? CLI_EXIT_REFUSED : verdict.warned ? CLI_EXIT_WARNINGS : CLI_EXIT_DONE;
}

const CliVerb cmd_verb_compat = {
    .subject = CLI_SUBJECT_LOOK,
    .name = "compat",
    .arguments = "[VM]",
    .args_max = 1,
    .surplus = "hactl compat {0} --node {1}",
    .summary = "Show which VMs cannot run on which hosts, and why",
    .about = "Lists each incompatibility with its reason and remedy; combinations that are not listed work. A "
             "running VM is checked for live migration, and a stopped VM for a start. For a single VM it also "
             "estimates the migration time. The planner uses the same checks.",
    .options =
        (const CliOption[]){
            {"node", CLI_VALUE_NAME, CLI_AT(node), "NODE", "Check only this target host"},
            CLI_NO_HEADINGS,
            CLI_JSON,
            {0},
        },
    .examples = "hactl compat                # all VMs and hosts\n"
                "hactl compat web1           # which hosts could take web1?\n"
                "hactl compat --node node3   # which VMs cannot go to node3?\n",
    .run = cmd_compat,
};
