/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/call/cli_verdict.h"

#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_findings.h"
#include "agent/cli/show/cli_json.h"
#include "agent/mount/io_device.h"
#include "agent/io/storage/io_host_probe.h"
#include "agent/mount/io_mount.h"
#include "agent/mount/io_mount_trust.h"

#include <stdio.h>

static char *lack(const char *key)
{
    return io_host_probe("", key);
}

IoDefinitionVerdict *cli_verdict_of(GBytes *xml, gboolean allow_local)
{
    static const IoDefinitionHost host = {
        .is_shared = io_mount_is_shared, .is_trusted = io_mount_is_trusted, .lasting = io_device_lasting, .lack = lack};
    gsize len = 0;
    const char *text = g_bytes_get_data(xml, &len);
    return io_definition_judge(text, len, &host, allow_local);
}

/* ---- text ---- */

static const char *weight_word(HaFindingSeverity severity)
{
    return severity == HA_FINDING_ERROR ? "refused" : cli_finding_word(severity);
}

static void append_head(const CliStyle *style, const IoDefinitionVerdict *verdict, GString *out)
{
    guint warnings = ha_findings_count(verdict->findings, HA_FINDING_WARNING);
    g_autofree char *name = verdict->name ? cli_format_clean(verdict->name) : g_strdup("the definition");
    g_string_append_printf(out, "%s: ", name);
    if (verdict->severity == HA_FINDING_ERROR)
        cli_style_append(style, out, CLI_BAD, "refused");
    else if (warnings)
        cli_style_append(style, out, CLI_WARN, "accepted with %u warning%s", warnings, warnings == 1 ? "" : "s");
    else
        cli_style_append(style, out, CLI_GOOD, "accepted");
    if (verdict->severity != HA_FINDING_ERROR)
        g_string_append_printf(out, "; live migration is%s possible", verdict->live ? "" : " not");
    g_string_append_c(out, '\n');
}

static void append_items(const GPtrArray *items, GString *out)
{
    for (guint i = 0; i < items->len; i++) {
        const IoDefinitionItem *item = items->pdata[i];
        g_autofree char *line = g_strdup_printf("%-12s %-18s %s", item->kind, item->target ? item->target : "-",
            item->source && *item->source ? item->source : "-");
        g_autofree char *clean = cli_format_clean(line);
        g_string_append_printf(out, "  %s\n", clean);
    }
}

static void append_finding(const CliStyle *style, const HaFinding *finding, GString *out)
{
    g_autofree char *text = cli_format_clean(finding->text), *remedy = cli_format_clean(finding->remedy);
    cli_style_append(style, out, cli_finding_colour(finding->severity), "%-8s", weight_word(finding->severity));
    g_string_append_printf(out, "%s  [%s]\n", text, finding->id);
    if (*remedy)
        g_string_append_printf(out, "        -> %s\n", remedy);
}

static void print_text(const CliStyle *style, const IoDefinitionVerdict *verdict)
{
    g_autoptr(GString) out = g_string_new(NULL);
    append_head(style, verdict, out);
    append_items(verdict->disks, out);
    append_items(verdict->networks, out);
    append_items(verdict->devices, out);
    for (guint i = 0; i < verdict->findings->len; i++)
        append_finding(style, verdict->findings->pdata[i], out);
    fputs(out->str, stdout);
}

/* ---- JSON ---- */

static void put_items(JsonBuilder *json, const char *name, const GPtrArray *items)
{
    json_builder_set_member_name(json, name);
    json_builder_begin_array(json);
    for (guint i = 0; i < items->len; i++) {
        const IoDefinitionItem *item = items->pdata[i];
        json_builder_begin_object(json);
        cli_json_text(json, "kind", item->kind);
        cli_json_text(json, "target", item->target);
        cli_json_text(json, "source", item->source);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
}

static void put_findings(JsonBuilder *json, const GPtrArray *findings)
{
    json_builder_set_member_name(json, "findings");
    json_builder_begin_array(json);
    for (guint i = 0; i < findings->len; i++) {
        const HaFinding *finding = findings->pdata[i];
        json_builder_begin_object(json);
        cli_json_text(json, "kind", finding->id);
        cli_json_text(json, "weight", weight_word(finding->severity));
        cli_json_bool(json, "blocks_live", io_definition_blocks_live(finding));
        cli_json_text(json, "text", finding->text);
        cli_json_text(json, "remedy", *finding->remedy ? finding->remedy : NULL);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
}

static const char *verdict_word(const IoDefinitionVerdict *verdict)
{
    static const char *const words[] = {
        [HA_FINDING_NOTE] = "accepted", [HA_FINDING_WARNING] = "warnings", [HA_FINDING_ERROR] = "refused"};
    return words[verdict->severity];
}

static void print_json(const IoDefinitionVerdict *verdict)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    cli_json_text(json, "vm", verdict->name);
    cli_json_text(json, "verdict", verdict_word(verdict));
    cli_json_bool(json, "live", verdict->live);
    put_items(json, "disks", verdict->disks);
    put_items(json, "networks", verdict->networks);
    put_items(json, "devices", verdict->devices);
    put_findings(json, verdict->findings);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

CliExit cli_verdict_print(const CliRun *run, const IoDefinitionVerdict *verdict)
{
    static const CliExit exits[] = {[HA_FINDING_NOTE] = CLI_EXIT_DONE,
        [HA_FINDING_WARNING] = CLI_EXIT_WARNINGS,
        [HA_FINDING_ERROR] = CLI_EXIT_REFUSED};
    if (run->options.json)
        print_json(verdict);
    else
        print_text(&run->style, verdict);
    return exits[verdict->severity];
}

static gboolean has(const IoDefinitionVerdict *verdict, const HaFinding *finding)
{
    for (guint i = 0; verdict && i < verdict->findings->len; i++)
        if (g_str_equal(((const HaFinding *)verdict->findings->pdata[i])->text, finding->text))
            return TRUE;
    return FALSE;
}

static void warn(const char *what, const IoDefinitionVerdict *verdict, const IoDefinitionVerdict *before)
{
    for (guint i = 0; i < verdict->findings->len; i++) {
        const HaFinding *finding = verdict->findings->pdata[i];
        g_autofree char *text = g_strdup_printf("%s; %s", finding->text, finding->remedy);
        if (finding->severity == HA_FINDING_WARNING && !has(before, finding))
            cli_error_warn(what, text);
    }
}

void cli_verdict_warn(const char *what, const IoDefinitionVerdict *verdict)
{
    warn(what, verdict, NULL);
}

void cli_verdict_warn_new(const char *what, GBytes *old, GBytes *new)
{
    g_autoptr(IoDefinitionVerdict) before = old ? cli_verdict_of(old, TRUE) : NULL;
    g_autoptr(IoDefinitionVerdict) now = cli_verdict_of(new, TRUE);
    warn(what, now, before);
}
