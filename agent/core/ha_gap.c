/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ha_gap.h"

#include "agent/core/util/ha_sorted.h"

#define NAMES_SHOWN 3u

/* A host on which Pacemaker ought to be running: it was online, has not been shut down, and has stayed in the group. */
typedef struct {
    char *node; /* first: sorted by it */
    gboolean given_up;
    gboolean stopping; /* it was asked to shut down, and the DC has not recorded the end of that yet */
} Expected;

struct HaGap {
    gboolean holds;      /* @held is newer than the view's configuration */
    HaConfig *held;      /* nullable */
    gboolean returning;  /* there is no CIB, and one is expected */
    gboolean given_up;   /* on that CIB */
    gint64 since_ms;     /* of the present gap; 0: none */
    gint64 blind_ms;     /* since when the view has had no current configuration; 0: it has one */
    GPtrArray *expected; /* Expected* */
};

static void expected_free(gpointer data)
{
    Expected *expected = data;
    g_free(expected->node);
    g_free(expected);
}

HaGap *ha_gap_new(void)
{
    HaGap *gap = g_new0(HaGap, 1);
    gap->expected = g_ptr_array_new_with_free_func(expected_free);
    return gap;
}

void ha_gap_free(HaGap *gap)
{
    ha_config_free(gap->held);
    g_ptr_array_unref(gap->expected);
    g_free(gap);
}

void ha_gap_put(HaGap *gap, HaConfig *config, gboolean returning)
{
    ha_config_free(gap->held);
    gap->held = config;
    gap->holds = TRUE;
    gap->returning = !config && returning;
    gap->given_up &= gap->returning;
}

static gboolean says(const HaReport *report, gint64 value)
{
    const HaFact *fact = report ? ha_facts_find(report->facts, HA_GAP_FACT, "") : NULL;
    return fact && fact->value == value;
}

gboolean ha_gap_is_stopped(const HaReport *report)
{
    return says(report, 0);
}

gboolean ha_gap_is_open(const HaReport *report)
{
    return says(report, 1);
}

/* ---- who is missing ---- */

/* A host that leaves the group loses its last report. */
static void forget_absent(const HaGap *gap, const HaView *view)
{
    for (guint i = gap->expected->len; i-- > 0;)
        if (!ha_view_last_report(view, ((const Expected *)gap->expected->pdata[i])->node))
            g_ptr_array_remove_index(gap->expected, i);
}

/* The request to shut down leaves the CIB with the host's controller. Until a busy DC has recorded the shutdown, the
 * CIB then calls the host unclean. */
static gboolean is_shutting_down(const Expected *expected, const HaConfigNode *node)
{
    return node->stopping || (expected->stopping && node->adrift && node->state == HA_NODE_UNCLEAN);
}

/* A CIB without a DC has no status yet, so every host in the group is expected. */
static void update_expected(const HaGap *gap, const HaView *view, const HaConfig *config, const HaConfigNode *node)
{
    const HaViewReport *last = ha_view_last_report(view, node->node);
    Expected *expected = ha_sorted_find(gap->expected, node->node);
    if (expected && is_shutting_down(expected, node)) {
        expected->stopping = expected->given_up = TRUE;
        return;
    }
    if (expected && expected->stopping)
        g_ptr_array_remove(gap->expected, g_steal_pointer(&expected));
    if (!last || node->stopping || (!node->adrift && node->state != HA_NODE_ONLINE)) {
        g_ptr_array_remove(gap->expected, expected);
    } else if (expected) {
        expected->given_up &= node->adrift;
    } else if (!node->adrift || (!config->dc && !ha_gap_is_stopped(last->report))) {
        expected = g_new0(Expected, 1);
        expected->node = g_strdup(node->node);
        ha_sorted_put(gap->expected, expected);
    }
}

/* @late: they are given up instead. Returns: (transfer full) "Pacemaker on node1, node2 to ..."; NULL for nobody. */
static char *missing_hosts(const HaGap *gap, const HaView *view, const HaConfig *config, gboolean late)
{
    g_autoptr(GString) names = g_string_new(NULL);
    guint n = 0;
    for (guint i = 0; i < config->nodes->len; i++) {
        HaConfigNode *node = config->nodes->pdata[i];
        update_expected(gap, view, config, node);
        Expected *expected = node->adrift ? ha_sorted_find(gap->expected, node->node) : NULL;
        node->unjoined = expected && node->state != HA_NODE_ONLINE;
        if (!expected)
            continue;
        expected->given_up |= late || ha_gap_is_stopped(ha_view_report(view, node->node));
        if (!expected->given_up && ++n <= NAMES_SHOWN)
            g_string_append_printf(names, "%s%s", n > 1 ? ", " : "", node->node);
    }
    if (n > NAMES_SHOWN)
        g_string_append_printf(names, " and %u more", n - NAMES_SHOWN);
    return n ? g_strdup_printf("Pacemaker on %s to join the cluster", names->str) : NULL;
}

/* Without quorum nothing is done or announced anyway. Returns: (transfer full) nullable. */
static char *awaited(HaGap *gap, const HaView *view)
{
    const HaConfig *newest = gap->holds ? gap->held : view->config;
    gboolean late = gap->since_ms && view->now_ms - gap->since_ms >= HA_GAP_MS;
    gap->given_up |= late && gap->returning;
    forget_absent(gap, view);
    g_autofree char *text = newest ? missing_hosts(gap, view, newest, late) : NULL;
    if (gap->returning && !gap->given_up)
        text = g_strdup("Pacemaker on this host to respond");
    return view->quorate ? g_steal_pointer(&text) : NULL;
}

gint64 ha_gap_look(HaGap *gap, HaView *view)
{
    g_free(view->awaited);
    view->awaited = awaited(gap, view);
    if (!view->awaited)
        gap->since_ms = 0;
    else if (!gap->since_ms)
        gap->since_ms = view->now_ms;

    if (view->awaited && !gap->holds) { /* it was passed on before the hosts had reported */
        gap->held = g_steal_pointer(&view->config);
        gap->holds = TRUE;
    } else if (!view->awaited && gap->holds) {
        ha_view_put_config(view, g_steal_pointer(&gap->held));
        gap->holds = FALSE;
    }

    gint64 blind_ms = gap->blind_ms;
    gboolean sees = view->config && !view->awaited;
    gap->blind_ms = sees ? 0 : blind_ms ? blind_ms : view->now_ms;
    return sees ? blind_ms : 0;
}

gint64 ha_gap_deadline_ms(const HaGap *gap)
{
    return gap->since_ms ? gap->since_ms + HA_GAP_MS : G_MAXINT64;
}
