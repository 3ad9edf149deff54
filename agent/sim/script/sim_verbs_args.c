/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reading the arguments of the simulator's commands. */
#include "agent/sim/script/sim_verbs_private.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_rules.h"
#include "agent/sim/sim_site.h"

gboolean read_node(const SimVerbs *verbs, guint index, guint *ret_node)
{
    guint node = is(verbs, index, "leader") ? sim_daemon_leader(verbs->sim)
                 : is(verbs, index, "dc")   ? verbs->sim->dc
                                            : sim_find_node(verbs->sim, word(verbs, index));
    if (node == SIM_NOBODY)
        return FALSE;
    *ret_node = node;
    return TRUE;
}

static const struct {
    const char *word;
    gint64 low, high;
} numbers[] = {
    {"N", 0, 1000},
    {"MIB", 1, G_MAXINT32},
    {"POOL", 1, SIM_POOLS},
    {"SECONDS", -100000, 100000},
    {"SCORE", -SIM_INFINITY, SIM_INFINITY},
    {"PERMILLE", 0, 1000},
};

static gboolean read_number(const SimVerbs *verbs, guint index, const char *kind, Args *args)
{
    for (gsize i = 0; i < G_N_ELEMENTS(numbers); i++)
        if (strcmp(kind, numbers[i].word) == 0)
            return g_ascii_string_to_signed(
                word(verbs, index), 10, numbers[i].low, numbers[i].high, &args->number, NULL);
    return TRUE; /* a word that the verb reads itself */
}

static gboolean read_switch(const SimVerbs *verbs, guint index, const char *kind, Args *args)
{
    g_auto(GStrv) two = g_strsplit(kind, "|", 2);
    args->on = is(verbs, index, two[0]);
    return args->on || is(verbs, index, two[1]);
}

static gboolean read_argument(SimVerbs *verbs, guint index, const char *kind, Args *args)
{
    if (strcmp(kind, "NODE") == 0)
        return read_node(verbs, index, &args->nodes[args->n_nodes++]);
    if (strcmp(kind, "VM") == 0)
        return (args->vm = sim_find_vm(verbs->sim, word(verbs, index))) != SIM_NOBODY;
    if (strcmp(kind, "SITE") == 0)
        return sim_site_hosts(verbs->sim, args->site = word(verbs, index)) != 0;
    if (g_ascii_islower(*kind) && strchr(kind, '|'))
        return read_switch(verbs, index, kind, args);
    return read_number(verbs, index, kind, args);
}

gboolean read_arguments(SimVerbs *verbs, const char *usage, Args *args)
{
    g_auto(GStrv) kinds = g_strsplit(usage, " ", -1);
    *args = (Args){.nodes = {SIM_NOBODY, SIM_NOBODY}, .vm = SIM_NOBODY};
    for (guint i = 0; kinds[i] && *kinds[i] && *kinds[i] != '['; i++)
        if (!read_argument(verbs, i + 1, kinds[i], args))
            return FALSE;
    return TRUE;
}
