/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reading the arguments of the simulator's commands. */
#include "agent/sim/script/sim_verbs_private.h"

#include "agent/core/util/ha_nearest.h"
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

/* ---- what is wrong with a word ---- */

char *sim_verbs_guess(const char *typed, GPtrArray *known)
{
    g_ptr_array_add(known, NULL);
    const char *nearest = ha_nearest(typed, (const char *const *)known->pdata);
    return nearest ? g_strdup_printf(" (did you mean \"%s\"?)", nearest) : g_strdup("");
}

static char *unknown_name(const Sim *sim, const char *kind, const char *typed)
{
    gboolean host = g_str_equal(kind, "NODE"), vm = g_str_equal(kind, "VM");
    g_autoptr(GPtrArray) known = g_ptr_array_new();
    for (guint i = 0; i < (vm ? sim->n_vms : sim->n_nodes); i++) {
        char *name = vm ? sim->vms[i].name : host ? sim->nodes[i].name : sim->nodes[i].site;
        if (name && !g_ptr_array_find_with_equal_func(known, name, g_str_equal, NULL))
            g_ptr_array_add(known, name);
    }
    g_autofree char *guess = sim_verbs_guess(typed, known), *all = g_strjoinv(", ", (char **)known->pdata);
    if (vm)
        return g_strdup_printf("there is no managed VM \"%s\"%s; 'hactl vm list' shows the VMs", typed, guess);
    const char *noun = host ? "host" : "site";
    return g_strdup_printf(
        "there is no %s \"%s\"%s; the cluster's %ss: %s", noun, typed, guess, noun, *all ? all : "none");
}

static gboolean is_name(const char *kind)
{
    return g_str_equal(kind, "NODE") || g_str_equal(kind, "VM") || g_str_equal(kind, "SITE");
}

static char *wrong_word(const SimVerbs *verbs, const SimVerb *verb, guint index, const char *kind)
{
    const char *typed = word(verbs, index);
    if (*typed && is_name(kind))
        return unknown_name(verbs->sim, kind, typed);
    if (!*typed)
        return g_strdup_printf("%s is missing; write \"%s %s\"", kind, verb->word, verb->arguments);
    for (gsize i = 0; i < G_N_ELEMENTS(numbers); i++)
        if (g_str_equal(kind, numbers[i].word))
            return g_strdup_printf("\"%s\" is not valid for %s; use a whole number from %" G_GINT64_FORMAT
                                   " to %" G_GINT64_FORMAT,
                typed, kind, numbers[i].low, numbers[i].high);
    return g_strdup_printf("\"%s\" is not expected there; write \"%s%s%s\"", typed, verb->word,
        *verb->arguments ? " " : "", verb->arguments);
}

/* ---- all arguments ---- */

/* @kind: "restart|copy", "NODE|all". */
static gboolean fits_optional(SimVerbs *verbs, guint index, const char *kind)
{
    g_auto(GStrv) choices = g_strsplit(kind, "|", -1);
    for (char **choice = choices; *choice; choice++) {
        Args unused = {0};
        if (g_ascii_islower(**choice) ? is(verbs, index, *choice)
                                      : !is_name(*choice) || read_argument(verbs, index, *choice, &unused))
            return TRUE;
    }
    return FALSE;
}

/* A word that is ignored would make the simulation answer another question than the one that was asked. */
static char *check_optional(SimVerbs *verbs, const SimVerb *verb, guint first, char **kinds)
{
    for (guint i = first; i < g_strv_length(verbs->words); i++) {
        g_autofree char *kind = g_strstrip(g_strdelimit(g_strdup(*kinds ? *kinds : ""), "[.]", ' '));
        if (*word(verbs, i) && !fits_optional(verbs, i, kind))
            return wrong_word(verbs, verb, i, kind);
        kinds += *kinds && !strstr(*kinds, "...");
    }
    return NULL;
}

char *read_arguments(SimVerbs *verbs, const SimVerb *verb, Args *args)
{
    g_auto(GStrv) kinds = g_strsplit(verb->arguments, " ", -1);
    guint i = 0;
    *args = (Args){.nodes = {SIM_NOBODY, SIM_NOBODY}, .vm = SIM_NOBODY};
    for (; kinds[i] && *kinds[i] != '['; i++)
        if (!*word(verbs, i + 1) || !read_argument(verbs, i + 1, kinds[i], args))
            return wrong_word(verbs, verb, i + 1, kinds[i]);
    return check_optional(verbs, verb, i + 1, kinds + i);
}
