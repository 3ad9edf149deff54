/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cpu baseline: the processor that every host can give a VM. */
#include "agent/commands/cmd.h"

#include "agent/ops/vm/cli_cpu.h"
#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_json.h"
#include "agent/io/libvirt/io_cpu.h"

#include <stdio.h>

static void put_names(JsonBuilder *json, const char *name, const GPtrArray *all)
{
    json_builder_set_member_name(json, name);
    json_builder_begin_array(json);
    for (guint i = 0; i < all->len; i++)
        json_builder_add_string_value(json, all->pdata[i]);
    json_builder_end_array(json);
}

/* @words: arch, hypervisor, model, vendor, features. */
static void print_json(const CliCpu *cpu, char *const *words)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    cli_json_text(json, "arch", cpu->arch);
    cli_json_text(json, "hypervisor", cpu->virt);
    cli_json_text(json, "model", words[2]);
    cli_json_text(json, "vendor", g_str_equal(words[3], "-") ? NULL : words[3]);
    json_builder_set_member_name(json, "features");
    json_builder_begin_array(json);
    for (guint i = 4; words[i]; i++)
        json_builder_add_string_value(json, words[i]);
    json_builder_end_array(json);
    put_names(json, "nodes", cpu->nodes);
    put_names(json, "nodes_silent", cpu->silent);
    cli_json_text(json, "xml", cpu->xml);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

static void print_text(const CliRun *run, const CliCpu *cpu, char *const *words)
{
    g_autofree char *features = g_strjoinv(" ", (char **)words + 4);
    g_autofree char *wrapped =
        cli_format_wrap(*features ? features : "none beyond those of the model", 10, 10, run->style.width);
    printf("Model:    %s%s%s\n", words[2], g_str_equal(words[3], "-") ? "" : ", ",
        g_str_equal(words[3], "-") ? "" : words[3]);
    printf("Features: %s\n", wrapped);
    printf("This CPU is supported by every host that reported its capabilities (%u host%s, %s on %s).\n",
        cpu->nodes->len, cpu->nodes->len == 1 ? "" : "s", cpu->virt, cpu->arch);
    printf("To use it for a VM from its next start, run 'hactl vm set VM --cpu=cluster'.\n");
}

static CliExit cmd_cpu_baseline(CliRun *run, GError **error)
{
    g_autoptr(CliCpu) cpu = cli_cpu_common("cpu baseline", error);
    g_autofree char *text = cpu ? io_cpu_read_cpu(cpu->arch, cpu->virt, cpu->xml) : NULL;
    if (cpu && !text)
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
            "cpu baseline: libvirt did not return a valid CPU model; run 'virsh domcapabilities' on each host to see "
            "what it supports");
    if (!text)
        return CLI_EXIT_FAILED;
    g_auto(GStrv) words = g_strsplit(text, " ", -1);
    if (run->options.json)
        print_json(cpu, words);
    else
        print_text(run, cpu, words);
    cli_cpu_warn(cpu, "cpu baseline");
    return CLI_EXIT_DONE;
}

/* __baseline: for hactld (hd_baseline.c). */
static CliExit cmd_cpu_for_hactld(CliRun *run G_GNUC_UNUSED, GError **error)
{
    g_autoptr(CliCpu) cpu = cli_cpu_common("CPU baseline", error);
    if (!cpu)
        return cli_error_exit(*error);
    g_autofree char *text = cli_cpu_format(cpu);
    fputs(text, stdout);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_cpu_baseline = {
    .subject = CLI_SUBJECT_LOOK,
    .name = "cpu baseline",
    .arguments = "",
    .summary = "Show the CPU model that all hosts support",
    .about = "A VM with this CPU model and these features can migrate live to every host. Hosts that are offline "
             "are not considered, and are named.",
    .options =
        (const CliOption[]){
            CLI_JSON,
            {0},
        },
    .examples = "hactl cpu baseline\n"
                "hactl vm set web1 --cpu=cluster   # use it from the next start\n",
    .run = cmd_cpu_baseline,
};

const CliVerb cmd_verb_internal_baseline = {
    .subject = CLI_SUBJECT_VMS,
    .name = "__baseline",
    .arguments = "",
    .run = cmd_cpu_for_hactld,
};
