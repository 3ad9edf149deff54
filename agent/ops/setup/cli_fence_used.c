/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/setup/cli_fence_used.h"

#include "agent/cli/cli_error.h"
#include "agent/cli/cli_remote.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/ops/setup/cli_watchdog_cib.h"
#include "agent/core/fencing/ha_fence_used.h"
#include "agent/core/fencing/ha_power.h"
#include "agent/io/cib/io_cib_decode.h"
#include "agent/io/cib/io_fence_log.h"

#define TASK_S 90U

enum { NODE, DEVICE, RESULT, TIME, WORDS };

struct CliFenceUsed {
    const char *title, *node;
    HaConfig *config;
    GPtrArray *devices; /* HaFenceDevice*, borrowed: those of the host that can switch it off */
    GStrv before;       /* the hosts' lines then; NULL if there is only one way to fence it */
};

/* Output: a line "NODE DEVICE RESULT TIME" for each use. */
gboolean cli_task_fence_used(const char *input, GString *output, GError **error)
{
    g_autoptr(GPtrArray) facts = ha_facts_new();

    if (!io_fence_log_read(facts, error))
        return FALSE;
    for (guint i = 0; i < facts->len; i++) {
        const HaFact *fact = facts->pdata[i];
        g_string_append_printf(output, "%s %s %" G_GINT64_FORMAT "\n", fact->subject, fact->text, fact->value);
    }
    return TRUE;
}

static GStrv ask_hosts(const CliFenceUsed *used, GError **error)
{
    g_autoptr(GString) all = g_string_new(NULL);

    for (guint i = 0; i < used->config->nodes->len; i++) {
        const char *host = ((const HaConfigNode *)used->config->nodes->pdata[i])->node;
        g_autofree char *output = NULL;
        if (g_str_equal(host, used->node))
            continue;
        if (!cli_remote_run(used->title, host, "fence-used", NULL, TASK_S, &output, error))
            return NULL;
        g_string_append_printf(all, "%s\n", output);
    }
    return g_strsplit(all->str, "\n", -1);
}

CliFenceUsed *cli_fence_used_new(const char *title, const char *node, GError **error)
{
    g_autoptr(xmlDoc) cib = cli_watchdog_cib_read(error);
    HaConfig *config = cib ? io_cib_decode(io_xml_root(cib), error) : NULL;

    if (config == NULL)
        return NULL;
    g_autoptr(CliFenceUsed) used = g_new(CliFenceUsed, 1);
    *used = (CliFenceUsed){title, node, config, ha_power_devices(config, node), NULL};
    for (guint i = used->devices->len; i-- > 0;) {
        const HaFenceDevice *device = used->devices->pdata[i];
        if (device->state == HA_FENCE_DISABLED || ha_power_is_kdump(device))
            g_ptr_array_remove_index(used->devices, i);
    }
    if (used->devices->len + (config->has_watchdog ? 1 : 0) < 2)
        return g_steal_pointer(&used);
    used->before = ask_hosts(used, error);
    return used->before ? g_steal_pointer(&used) : NULL;
}

void cli_fence_used_free(CliFenceUsed *used)
{
    g_strfreev(used->before);
    g_ptr_array_unref(used->devices);
    ha_config_free(used->config);
    g_free(used);
}

static gboolean add_uses(const CliFenceUsed *used, GPtrArray *facts, GError **error)
{
    g_auto(GStrv) lines = ask_hosts(used, error);

    for (char **line = lines; lines && *line; line++) {
        g_auto(GStrv) words = g_strsplit(*line, " ", -1);
        if (g_strv_length(words) == WORDS && !g_strv_contains((const char *const *)used->before, *line))
            g_ptr_array_add(
                facts, ha_fence_used_fact(words[NODE], words[DEVICE], g_str_equal(words[RESULT], HA_FENCE_USED_OK), 0));
    }
    return lines != NULL;
}

char *cli_fence_used_name(const CliFenceUsed *used, GError **error)
{
    g_autoptr(GPtrArray) facts = ha_facts_new();

    if (used->devices->len == 0)
        return g_strdup("the watchdog");
    if (used->before == NULL)
        g_ptr_array_add(
            facts, ha_fence_used_fact(used->node, ((const HaFenceDevice *)used->devices->pdata[0])->name, TRUE, 0));
    else if (!add_uses(used, facts, error))
        return NULL;
    g_autofree char *worked = ha_fence_used_names(used->config, facts, used->node, TRUE);
    g_autofree char *failed = ha_fence_used_names(used->config, facts, used->node, FALSE);
    g_autofree char *by = worked ? g_strconcat("device ", worked, NULL) : g_strdup("the watchdog");
    if (worked && !failed)
        return g_steal_pointer(&by);
    g_autofree char *what =
        failed ? g_strdup_printf("device %s failed, and the host was fenced by %s instead", failed, by)
               : g_strdup("the host was fenced, but no host has logged that one of its devices did it");
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED,
        "%s: %s; run 'journalctl -t pacemaker-fenced' on the other hosts to see why, and check that the device's "
        "account may switch the power",
        used->title, what);
    return NULL;
}
