/* SPDX-License-Identifier: GPL-2.0-or-later */
/* node set: a manifest that has only hosts, so that the same checks apply as in `hactl apply`. */
#include "agent/commands/cmd.h"

#include "agent/cli/cli_client.h"
#include "agent/cli/cli_view.h"
#include "agent/cli/show/cli_json.h"
#include "agent/commands/support/cli_site.h"
#include "agent/core/model/ha_site.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/wire/wire_manifest.h"

#include <stdio.h>

/* Returns: (transfer full) the hosts that the arguments name, each once, in @site. */
static HaManifest *manifest_of(const CliRun *run, const Hactl__View *view, const char *site, GError **error)
{
    g_autoptr(HaManifest) manifest = ha_manifest_new();
    for (char **name = run->options.args; *name; name++) {
        if (!cli_view_check_node(view, *name, error)) {
            g_prefix_error(error, "node set: ");
            return NULL;
        }
        if (!ha_sorted_find(manifest->hosts, *name))
            ha_manifest_add_host(manifest, *name, site);
        ha_manifest_sort(manifest);
    }
    return g_steal_pointer(&manifest);
}

static gboolean send_manifest(const HaManifest *manifest, GError **error)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    Hactl__Request request = HACTL__REQUEST__INIT;
    request.kind = HA_REQUEST_APPLY;
    request.manifest = wire_record_put(arena, &wire_manifest, manifest);
    request.node = ((const HaManifestHost *)manifest->hosts->pdata[0])->name;
    return cli_client_request(&request, NULL, "node set", error);
}

static void print_text(const HaManifest *manifest, const Hactl__View *before)
{
    for (guint i = 0; i < manifest->hosts->len; i++) {
        const HaManifestHost *host = manifest->hosts->pdata[i];
        gboolean same = g_strcmp0(cli_view_node(before, host->name)->site, host->site) == 0;
        if (host->site)
            printf("%s is %s in site %s\n", host->name, same ? "already" : "now", host->site);
        else
            printf("%s %s has no site\n", host->name, same ? "already" : "now");
    }
}

static void print_json(const HaManifest *manifest, const Hactl__View *before)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    json_builder_set_member_name(json, "nodes");
    json_builder_begin_array(json);
    for (guint i = 0; i < manifest->hosts->len; i++) {
        const HaManifestHost *host = manifest->hosts->pdata[i];
        json_builder_begin_object(json);
        cli_json_text(json, "name", host->name);
        cli_json_text(json, "site", host->site);
        cli_json_text(json, "previous_site", cli_view_node(before, host->name)->site);
        json_builder_end_object(json);
    }
    json_builder_end_array(json);
    json_builder_end_object(json);
    cli_json_print(json, TRUE);
}

static CliExit cmd_node_set(CliRun *run, GError **error)
{
    g_autofree char *site = ha_site_read(run->options.site);
    if (!run->options.site) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "node set: nothing to set; add --site SITE, or --site= to remove the site");
        return CLI_EXIT_USAGE;
    }
    if (site && !ha_site_name_valid(site)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "node set: --site \"%s\": invalid name; use " HA_SITE_NAME_FORM,
            run->options.site);
        return CLI_EXIT_USAGE;
    }
    g_autoptr(WireResult) result = cli_client_view("node set", error);
    g_autoptr(HaManifest) manifest = result ? manifest_of(run, result->view, site, error) : NULL;
    if (!manifest || !cli_site_supported(result->view, "node set", error) || !send_manifest(manifest, error))
        return CLI_EXIT_FAILED;
    (run->options.json ? print_json : print_text)(manifest, result->view);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_node_set = {
    .subject = CLI_SUBJECT_HOSTS,
    .name = "node set",
    .arguments = "NODE...",
    .args_min = 1,
    .args_max = HA_NODES_MAX,
    .summary = "Assign hosts to a site, such as a rack or a data center",
    .about =
        "A site exists as long as a host is in it. Site names are not case-sensitive. All hosts without a site "
        "count as one unnamed site.\n"
        "No VM is moved or stopped: the change is refused if it would break a group's rule about sites. " HACTL_DOC_DIR
        "/sites.md explains what sites are used for.",
    .options =
        (const CliOption[]){
            {"site", CLI_VALUE_TEXT, CLI_AT(site), "SITE", "The hosts' site; an empty value removes it"},
            CLI_JSON,
            {0},
        },
    .examples = "hactl node set node1 node2 --site rack-a\n"
                "hactl node set node1 --site=        # remove the site\n",
    .run = cmd_node_set,
};
