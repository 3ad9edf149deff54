/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/pool/cli_lvm_mark.h"

#include "agent/base/io_run.h"
#include "agent/cli/cli_error.h"
#include "agent/core/settings/ha_lvm.h"
#include "agent/core/settings/ha_pool_spec.h"
#include "agent/local/io_cib_xml.h"

#include <string.h>

#define SETTINGS "/cib/configuration/crm_config"
#define NO_SUCH_OBJECT 105 /* Pacemaker's exit codes */
#define EXISTS 108

void cli_lvm_mark_clear(CliLvmMark *mark)
{
    g_free(mark->text);
    g_free(mark->token);
    g_free(mark->node);
    *mark = (CliLvmMark){0};
}

xmlDoc *cli_lvm_mark_query(GError **error)
{
    static const char path[] = SETTINGS " | /cib/status/node_state[@expected='down']";
    g_autoptr(IoRun) run =
        io_run((const char *const[]){"cibadmin", "--query", "--xpath", path, NULL}, NULL, IO_RUN_QUICK_MS);
    xmlDoc *cib = run->error ? NULL : io_xml_parse_whole(run->out);
    if (!cib)
        g_set_error(error, CLI_ERROR, CLI_EXIT_NO_PACEMAKER,
            "cannot read Pacemaker's configuration: %s; check 'systemctl status pacemaker'",
            run->error ? run->error : "cibadmin printed no XML");
    return cib;
}

/* cibadmin wraps the matches in an element only if there are several. */
static const xmlNode *settings_of(const xmlDoc *cib)
{
    const xmlNode *root = io_xml_root(cib);
    return io_xml_is(root, "crm_config") ? root : io_xml_child(root, "crm_config");
}

CliLvmMark cli_lvm_mark_parse(const xmlDoc *cib, const char *pool)
{
    g_autofree char *name = g_strconcat(HA_LVM_PROPERTY, pool, NULL);
    const xmlNode *set = io_xml_find(settings_of(cib), "cluster_property_set", "id", name);
    const char *value = io_xml_attr(io_xml_child(set, "nvpair"), "value");
    const char *text = value ? value : ""; /* crm_attribute --delete leaves the set */
    CliLvmMark mark = {.text = set ? g_strdup(text) : NULL};
    g_auto(GStrv) words = g_strsplit(text, " ", 3);
    if (g_strv_length(words) == 3 && g_str_equal(words[0], "held")) {
        mark.token = g_strdup(words[1]);
        mark.node = g_strdup(words[2]);
    } else if (g_strv_length(words) == 2 && g_str_equal(words[0], "free")) {
        mark.version = g_ascii_strtoull(words[1], NULL, 10);
    }
    return mark;
}

/* Pacemaker expects both a fenced host and one that shut down to be down, but deletes only the first one's history. */
CliLvmAbsence cli_lvm_mark_absence(const xmlDoc *cib, const char *node)
{
    const xmlNode *state = io_xml_find(io_xml_root(cib), "node_state", "uname", node);
    if (!io_xml_attr_is(state, "expected", "down"))
        return CLI_LVM_LOST;
    return io_xml_child(state, "lrm") ? CLI_LVM_LEFT : CLI_LVM_FENCED;
}

char *cli_lvm_mark_cluster(const xmlDoc *cib)
{
    const char *name = io_xml_property(settings_of(cib), "cluster-name");
    return g_strcanon(g_strdup(name ? name : "unnamed"), G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "_.-", '_');
}

gboolean cli_lvm_mark_has_pool(const xmlDoc *cib, const char *pool)
{
    g_autofree char *name = g_strconcat(HA_POOL_PROPERTY, pool, NULL);
    return io_xml_property(settings_of(cib), name) != NULL;
}

char *cli_lvm_mark_held(const char *token, const char *node)
{
    return g_strdup_printf("held %s %s", token, node);
}

char *cli_lvm_mark_free(guint64 version)
{
    return g_strdup_printf("free %" G_GUINT64_FORMAT, version);
}

static IoRun *write_mark(const char *pool, const char *from, const char *to)
{
    g_autofree char *name = g_strconcat(HA_LVM_PROPERTY, pool, NULL), *old = io_xml_quote(from ? from : "");
    /* With a dot, which no pool's name has, so that no other pool's set has this ID. */
    g_autofree char *pair =
        g_markup_printf_escaped("<nvpair id='%s.value' name='%s' value='%s'/>", name, name, to ? to : "");
    g_autofree char *set = g_strdup_printf("<cluster_property_set id='%s'>%s</cluster_property_set>", name, pair);
    g_autofree char *path =
        g_strdup_printf(SETTINGS "/cluster_property_set[@id='%s'][string(nvpair/@value)=%s]", name, old);
    const char *const create[] = {"cibadmin", "--create", "--scope", "crm_config", "--xml-text", set, NULL};
    const char *const modify[] = {"cibadmin", "--modify", "--xpath", path, "--xml-text", set, NULL};
    const char *const delete[] = {"cibadmin", "--delete", "--xpath", path, NULL};
    if (!from)
        return io_run(create, NULL, IO_RUN_QUICK_MS);
    return io_run(to ? modify : delete, NULL, IO_RUN_QUICK_MS);
}

gboolean cli_lvm_mark_swap(const char *pool, const char *from, const char *to, gboolean *ret_swapped, GError **error)
{
    g_assert(from || to);
    g_autoptr(IoRun) run = write_mark(pool, from, to);
    gboolean changed = run->outcome == IO_TOOL_EXITED && run->exit_code == (from ? NO_SUCH_OBJECT : EXISTS);
    if (run->error && !changed) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_NO_PACEMAKER,
            "cannot write the property " HA_LVM_PROPERTY "%s: %s; check 'systemctl status pacemaker'", pool,
            run->error);
        return FALSE;
    }
    *ret_swapped = !changed;
    return TRUE;
}
