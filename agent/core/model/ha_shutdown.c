/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_shutdown.h"

#include <string.h>

#include "agent/core/util/ha_sorted.h"

#define RESERVE_MIN_S 30
#define RESERVE_MAX_S 120
#define RANKS_PER_TIER (HA_GROUPS_MAX + 1) /* no chain of dependencies is longer */

static const char *const phase_words[HA_SHUTDOWN_PHASES] = {"stopping", "powering-off", "waiting", "starting"};

/* ---- the record ---- */

const char *ha_shutdown_phase_word(HaShutdownPhase phase)
{
    return phase_words[phase];
}

HaShutdown *ha_shutdown_new(void)
{
    HaShutdown *shutdown = g_new0(HaShutdown, 1);
    shutdown->hosts = g_ptr_array_new_with_free_func(g_free);
    return shutdown;
}

void ha_shutdown_free(HaShutdown *shutdown)
{
    if (!shutdown)
        return;
    g_free(shutdown->by);
    g_free(shutdown->why);
    g_ptr_array_unref(shutdown->hosts);
    g_free(shutdown);
}

static gint64 time_of(const char *text)
{
    return CLAMP(g_ascii_strtoll(text, NULL, 10), 0, G_MAXINT64 / 10000);
}

static void read_word(HaShutdown *shutdown, const char *word)
{
    const char *equals = strchr(word, '='), *value = equals ? equals + 1 : "";
    if (g_str_has_prefix(word, "since="))
        shutdown->since_s = time_of(value);
    else if (g_str_has_prefix(word, "until="))
        shutdown->until_s = time_of(value);
    else if (g_str_has_prefix(word, "by=") && !shutdown->by)
        shutdown->by = g_uri_unescape_string(value, NULL);
    else if (g_str_has_prefix(word, "why=") && !shutdown->why)
        shutdown->why = g_uri_unescape_string(value, NULL);
    else if (g_str_has_prefix(word, "host=") && strchr(value, ':'))
        g_ptr_array_add(shutdown->hosts, g_strdup(value));
    shutdown->maintenance |= strcmp(word, "maintenance") == 0;
    shutdown->unfenced |= strcmp(word, "unfenced") == 0;
    shutdown->impatient |= strcmp(word, "impatient") == 0;
}

HaShutdown *ha_shutdown_parse(const char *text)
{
    if (!text)
        return NULL;
    g_auto(GStrv) words = g_strsplit(text, " ", -1);
    HaShutdownPhase phase = 0;
    while (phase < HA_SHUTDOWN_PHASES && g_strcmp0(words[0], phase_words[phase]) != 0)
        phase++;
    if (phase == HA_SHUTDOWN_PHASES)
        return NULL;
    HaShutdown *shutdown = ha_shutdown_new();
    shutdown->phase = phase;
    for (guint i = 1; words[i]; i++)
        read_word(shutdown, words[i]);
    shutdown->until_s = CLAMP(shutdown->until_s, shutdown->since_s, shutdown->since_s + HA_WITHIN_MAX_S);
    return shutdown;
}

static void append_text(GString *text, const char *key, const char *value)
{
    if (!value || !*value)
        return;
    g_autofree char *escaped = g_uri_escape_string(value, "@", TRUE);
    g_string_append_printf(text, " %s=%s", key, escaped);
}

char *ha_shutdown_format(const HaShutdown *shutdown)
{
    GString *text = g_string_new(phase_words[shutdown->phase]);
    g_string_append_printf(
        text, " since=%" G_GINT64_FORMAT " until=%" G_GINT64_FORMAT, shutdown->since_s, shutdown->until_s);
    append_text(text, "by", shutdown->by);
    append_text(text, "why", shutdown->why);
    g_string_append_printf(text, "%s%s%s", shutdown->maintenance ? " maintenance" : "",
        shutdown->unfenced ? " unfenced" : "", shutdown->impatient ? " impatient" : "");
    for (guint i = 0; i < shutdown->hosts->len; i++)
        g_string_append_printf(text, " host=%s", (const char *)shutdown->hosts->pdata[i]);
    return g_string_free(text, FALSE);
}

HaShutdown *ha_shutdown_of(const HaConfig *config)
{
    return config ? ha_shutdown_parse(ha_config_find_setting(config->properties, HA_SHUTDOWN_PROPERTY)) : NULL;
}

gboolean ha_shutdown_holds(const HaConfig *config)
{
    HaShutdown *shutdown = ha_shutdown_of(config);
    gboolean holds = shutdown && shutdown->phase != HA_SHUTDOWN_STARTING;
    ha_shutdown_free(shutdown);
    return holds;
}

gboolean ha_shutdown_parked(const HaConfigVm *vm)
{
    return g_strcmp0(vm->parked, HA_SHUTDOWN_PARKED) == 0;
}

static gboolean is_entry_of(gconstpointer entry, gconstpointer node)
{
    return g_str_has_prefix(entry, node) && ((const char *)entry)[strlen(node)] == ':';
}

const char *ha_shutdown_boot(const HaShutdown *shutdown, const char *node)
{
    guint index = 0;
    if (!g_ptr_array_find_with_equal_func(shutdown->hosts, node, is_entry_of, &index))
        return NULL;
    return (const char *)shutdown->hosts->pdata[index] + strlen(node) + 1;
}

void ha_shutdown_set_boot(HaShutdown *shutdown, const char *node, const char *boot)
{
    guint index = 0;
    if (g_ptr_array_find_with_equal_func(shutdown->hosts, node, is_entry_of, &index))
        g_ptr_array_remove_index(shutdown->hosts, index);
    g_ptr_array_add(shutdown->hosts, g_strconcat(node, ":", boot, NULL));
}

const char *ha_shutdown_reported_boot(const HaView *view, const char *node)
{
    const HaReport *report = ha_view_report(view, node);
    const HaFact *fact = report ? ha_facts_find(report->facts, HA_SHUTDOWN_FACT, "") : NULL;
    return fact ? fact->text : NULL;
}

const HaReport *ha_shutdown_own_report(const HaView *view)
{
    const HaViewReport *last = ha_view_last_report(view, view->self);
    if (!last)
        last = ha_view_parting(view, view->self);
    return last ? last->report : NULL;
}

/* ---- the plan ---- */

struct HaShutdownPlan {
    const GPtrArray *groups; /* nullable */
    GHashTable *ranks;       /* HaGroup* -> guint* */
    GPtrArray *steps;        /* HaShutdownStep*, descending rank */
    GPtrArray *others;       /* const char*: not the cluster's, and not in a step yet */
};

static void step_free(gpointer data)
{
    g_ptr_array_unref(((HaShutdownStep *)data)->vms);
    g_free(data);
}

static const HaGroup *find_group(const HaShutdownPlan *plan, const char *name)
{
    return plan->groups ? ha_sorted_find(plan->groups, name) : NULL;
}

/* Returns: TRUE if @group had to move behind a group that it waits for. */
static gboolean rank_behind(HaShutdownPlan *plan, const HaGroup *group)
{
    guint *rank = g_hash_table_lookup(plan->ranks, group), before = *rank;
    for (guint i = 0; i < group->after->len; i++) {
        const guint *first = g_hash_table_lookup(plan->ranks, find_group(plan, group->after->pdata[i]));
        if (first)
            *rank = MAX(*rank, *first + 1);
    }
    return *rank != before;
}

HaShutdownPlan *ha_shutdown_plan_new(const GPtrArray *groups)
{
    HaShutdownPlan *plan = g_new(HaShutdownPlan, 1);
    *plan = (HaShutdownPlan){groups, g_hash_table_new_full(NULL, NULL, NULL, g_free),
        g_ptr_array_new_with_free_func(step_free), g_ptr_array_new()};
    guint n = groups ? groups->len : 0;
    for (guint i = 0; i < n; i++) {
        guint rank = ((const HaGroup *)groups->pdata[i])->tier * RANKS_PER_TIER;
        g_hash_table_insert(plan->ranks, groups->pdata[i], g_memdup2(&rank, sizeof rank));
    }
    gboolean moved = TRUE;
    for (guint round = 0; moved && round < n; round++) { /* bounded: a CIB that was edited by hand may have a cycle */
        moved = FALSE;
        for (guint i = 0; i < n; i++)
            moved |= rank_behind(plan, groups->pdata[i]);
    }
    return plan;
}

void ha_shutdown_plan_free(HaShutdownPlan *plan)
{
    if (!plan)
        return;
    g_hash_table_unref(plan->ranks);
    g_ptr_array_unref(plan->steps);
    g_ptr_array_unref(plan->others);
    g_free(plan);
}

static HaShutdownStep *step_of(HaShutdownPlan *plan, guint rank)
{
    guint i = 0;
    for (; i < plan->steps->len; i++) {
        HaShutdownStep *step = plan->steps->pdata[i];
        if (step->rank == rank)
            return step;
        if (step->rank < rank)
            break;
    }
    HaShutdownStep *step = g_new(HaShutdownStep, 1);
    *step = (HaShutdownStep){.rank = rank, .tier = rank / RANKS_PER_TIER, .vms = g_ptr_array_new()};
    g_ptr_array_insert(plan->steps, (gint)i, step);
    return step;
}

void ha_shutdown_plan_add(HaShutdownPlan *plan, const char *vm, const char *group)
{
    if (!group) {
        g_ptr_array_add(plan->others, (gpointer)vm);
        return;
    }
    const HaGroup *policy = find_group(plan, group);
    const guint *rank = g_hash_table_lookup(plan->ranks, policy);
    HaShutdownStep *step = step_of(plan, rank ? *rank : HA_TIER_DEFAULT * RANKS_PER_TIER);
    step->guest_s = MAX(step->guest_s, policy ? policy->shutdown_s : HA_SHUTDOWN_DEFAULT_S);
    g_ptr_array_add(step->vms, (gpointer)vm);
}

gint64 ha_shutdown_guests_s(gint64 within_s)
{
    return MAX(within_s - CLAMP(within_s / 4, RESERVE_MIN_S, RESERVE_MAX_S), 0);
}

/* Each step's share of the time is in proportion to what its guests would get at an ordinary stop. */
const GPtrArray *ha_shutdown_plan_steps(HaShutdownPlan *plan, gint64 within_s)
{
    GPtrArray *steps = plan->steps;
    if (plan->others->len && !steps->len)
        step_of(plan, HA_TIER_DEFAULT * RANKS_PER_TIER)->guest_s = HA_SHUTDOWN_DEFAULT_S;
    if (plan->others->len)
        g_ptr_array_extend(((HaShutdownStep *)steps->pdata[steps->len - 1])->vms, plan->others, NULL, NULL);
    g_ptr_array_set_size(plan->others, 0);
    gint64 total_s = 0, sum_s = 0;
    for (guint i = 0; i < steps->len; i++)
        total_s += ((const HaShutdownStep *)steps->pdata[i])->guest_s;
    for (guint i = 0; i < steps->len; i++) {
        HaShutdownStep *step = steps->pdata[i];
        sum_s += step->guest_s;
        step->end_s = ha_shutdown_guests_s(within_s) * sum_s / MAX(total_s, 1);
    }
    return steps;
}

static void add_others(HaShutdownPlan *plan, const HaView *view, const HaReport *report)
{
    for (guint i = 0; report && i < report->vms->len; i++) {
        const char *vm = ((const HaReportVm *)report->vms->pdata[i])->name;
        if (!view->config || !ha_config_find_vm(view->config, vm))
            ha_shutdown_plan_add(plan, vm, NULL);
    }
}

HaShutdownPlan *ha_shutdown_plan_of(const HaView *view)
{
    const HaConfig *config = view->config;
    HaShutdownPlan *plan = ha_shutdown_plan_new(config ? config->groups : NULL);
    for (guint i = 0; config && i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        if (vm->wanted_running || ha_shutdown_parked(vm) || ha_view_where(view, vm->name).node)
            ha_shutdown_plan_add(plan, vm->name, vm->group ? vm->group : HA_GROUP_DEFAULT);
    }
    for (guint i = 0; i < view->members->len; i++) {
        const char *node = ((const HaMember *)view->members->pdata[i])->node;
        if (node && strcmp(node, view->self) != 0)
            add_others(plan, view, ha_view_report(view, node));
    }
    add_others(plan, view, ha_shutdown_own_report(view));
    return plan;
}
