/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl fence combine: the PDUs of a host with several power supplies. */
#include "agent/commands/cmd.h"

#include "agent/ops/setup/cli_fence_end.h"
#include "agent/ops/setup/cli_setup.h"
#include "agent/ops/setup/cli_watchdog_cib.h"
#include "agent/core/ha_fence.h"
#include "agent/core/fencing/ha_power.h"
#include "agent/io/cib/io_cib_decode.h"

#define TITLE "fence combine"
#define REFUSE(error, ...) (g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, TITLE ": " __VA_ARGS__), NULL)

/* Returns: (transfer full) the resource ids of the devices that were typed. */
static GStrv find_devices(const HaConfig *config, const CliOptions *options, GError **error)
{
    g_auto(GStrv) ids = g_new0(char *, options->n_args + 1);
    guint n = 0;

    for (guint i = 0; i < options->n_args; i++) {
        const HaFenceDevice *device = ha_fence_find_typed(config, options->args[i]);
        if (device == NULL)
            return REFUSE(error, "there is no fence device %s; 'hactl fence list' shows the devices", options->args[i]);
        if (!options->undo && (device->asks || ha_power_is_sbd(device)))
            return REFUSE(error,
                "%s does not switch the power of listed hosts; add the PDU with --host or pcmk_host_map",
                options->args[i]);
        if (!g_strv_contains((const char *const *)ids, device->name))
            ids[n++] = g_strdup(device->name);
    }
    return g_steal_pointer(&ids);
}

/* Returns: (transfer full) the hosts that several of the devices fence, now that they are combined. */
static char *combined_hosts(const HaConfig *config, const char *const *ids, GError **error)
{
    g_autoptr(GString) hosts = g_string_new(NULL);

    for (guint i = 0; i < config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)config->nodes->pdata[i])->node, *first = NULL;
        g_autoptr(GPtrArray) devices = ha_power_devices(config, node);
        gboolean several = FALSE;
        for (guint j = 0; j < devices->len; j++) {
            const char *id = ((const HaFenceDevice *)devices->pdata[j])->name;
            if (!g_strv_contains(ids, id))
                continue;
            if (first && !ha_power_is_combined(config, node, first, id))
                return REFUSE(error,
                    "%s has fencing levels that hactl did not create; put the devices into one of those, or delete "
                    "them",
                    node);
            several = first != NULL;
            first = first ? first : id;
        }
        if (several)
            g_string_append_printf(hosts, "%s%s", hosts->len ? ", " : "", node);
    }
    return hosts->len
               ? g_strdup(hosts->str)
               : REFUSE(error, "no host is fenced by two of these devices; 'hactl fence list' shows their hosts");
}

/* Returns: (transfer full) what to tell the admin. */
static char *edit(xmlNode *cib, const CliOptions *options, GError **error)
{
    g_autoptr(HaConfig) before = io_cib_decode(cib, error);
    g_auto(GStrv) ids = before ? find_devices(before, options, error) : NULL;
    g_autoptr(GError) refusal = NULL;

    if (ids == NULL)
        return NULL;
    if (!before->quorate) {
        g_set_error_literal(error, CLI_ERROR, CLI_EXIT_NOT_QUORATE,
            TITLE ": this host has no quorum; bring the other hosts back first");
        return NULL;
    }
    if (!io_cib_watchdog_combine(cib, (const char *const *)ids, !options->undo, &refusal))
        return REFUSE(error, "%s", refusal->message);
    if (options->undo)
        return g_strdup("each of the devices now fences its hosts alone");
    g_autoptr(HaConfig) after = io_cib_decode(cib, error);
    g_autofree char *hosts = after ? combined_hosts(after, (const char *const *)ids, error) : NULL;
    return hosts ? g_strdup_printf("the devices now fence %s only together", hosts) : NULL;
}

static CliExit cmd_fence_combine(CliRun *run, GError **error)
{
    g_autoptr(xmlDoc) before = cli_setup_root(TITLE, error) ? cli_watchdog_cib_read(error) : NULL;
    g_autoptr(xmlDoc) after = before ? xmlCopyDoc(before, TRUE) : NULL;
    g_autofree char *text = after ? edit(io_xml_root(after), &run->options, error) : NULL;

    if (!text || !cli_watchdog_cib_submit(io_xml_root(before), io_xml_root(after), error))
        return CLI_EXIT_FAILED;
    cli_watchdog_cib_follow(TITLE);
    cli_fence_print_end(run, run->options.args[0], text);
    return CLI_EXIT_DONE;
}

const CliVerb cmd_verb_fence_combine = {
    .subject = CLI_SUBJECT_FENCING,
    .name = "fence combine",
    .arguments = "NAME...",
    .args_min = 1,
    .args_max = G_MAXUINT,
    .summary = "Require several fence devices together, such as a host's two PDUs",
    .about =
        "A host with redundant power supplies is off only when all its outlets are. This puts the devices into one "
        "fencing level of each host that they fence, after the host's BMC. Pacemaker then switches all outlets off "
        "before it switches any on.",
    .options =
        (const CliOption[]){
            {"undo", CLI_VALUE_FLAG, CLI_AT(undo), NULL, "Let each of the combined devices fence alone again"},
            {0},
        },
    .examples = "hactl fence combine pdu-a pdu-b\n",
    .run = cmd_fence_combine,
};
