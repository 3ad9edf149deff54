/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_colocations.h"

#include <string.h>

#include "agent/core/util/ha_sorted.h"

#define SOFT_BLOCK 6U         /* VMs that a soft anti-affinity keeps apart from each other */
#define SOFT_VMS_MAX 150U     /* Pacemaker spreads more than that by their number anyway */
#define LIVE_CHAINS_MAX 64U   /* of a running VM */
#define LIVE_WEIGHT_MAX 80000 /* twice that stays below the lead of a migration's anchor over its mark */

#define SOFT_CHAINS_MAX 512U /* of a VM, beyond which it gets no further soft pair */

typedef struct {
    guint vm; /* a rank */
    gint score;
} Share;

typedef struct {
    guint vm;    /* the rank of the second VM */
    guint index; /* in the result */
} Edge;

typedef struct {
    const HaPlacedVm *vm;
    guint leader[HA_RULE_STRENGTHS]; /* an earlier VM that it is together with, by any or by hard rules; or itself */
    GArray *edges;                   /* Edge: to later VMs */
    GArray *shares;                  /* Share: how much each later VM counts for it; NULL if it ignores them */
    guint64 chains;
    gint64 weight; /* the sum of the last scores of its chains */
} Vertex;

typedef struct {
    const HaPlacements *placements;
    GArray *vertices;  /* Vertex, in the order of placement; the index is the rank */
    GHashTable *ranks; /* HaPlacedVm* -> rank */
    GArray *pairs;     /* HaColocation */
} Graph;

static Vertex *vertex_at(const Graph *graph, guint rank)
{
    return &g_array_index(graph->vertices, Vertex, rank);
}

static HaColocation *pair_of(const Graph *graph, const Vertex *vertex, guint edge)
{
    return &g_array_index(graph->pairs, HaColocation, g_array_index(vertex->edges, Edge, edge).index);
}

static guint64 chains_over(const Graph *graph, const Vertex *vertex, guint edge)
{
    return 1 + vertex_at(graph, g_array_index(vertex->edges, Edge, edge).vm)->chains;
}

static gint by_group_and_name(gconstpointer a, gconstpointer b)
{
    const HaPlacedVm *x = ((const Vertex *)a)->vm, *y = ((const Vertex *)b)->vm;
    gint order = strcmp(x->group, y->group);

    return order ? order : strcmp(x->vm, y->vm);
}

static void vertex_clear(gpointer data)
{
    Vertex *vertex = data;

    g_array_unref(vertex->edges);
    g_clear_pointer(&vertex->shares, g_array_unref);
}

static void add_vertices(Graph *graph)
{
    for (guint i = 0; i < graph->placements->vms->len; i++) {
        Vertex vertex = {.vm = graph->placements->vms->pdata[i]};
        if (vertex.vm->sticky)
            g_array_append_val(graph->vertices, vertex);
    }
    g_array_sort(graph->vertices, by_group_and_name);
    for (guint rank = 0; rank < graph->vertices->len; rank++) {
        Vertex *vertex = vertex_at(graph, rank);
        vertex->leader[HA_RULE_SOFT] = vertex->leader[HA_RULE_HARD] = rank;
        vertex->edges = g_array_new(FALSE, FALSE, sizeof(Edge));
        g_hash_table_insert(graph->ranks, (gpointer)vertex->vm, GUINT_TO_POINTER(rank));
    }
}

static gint ascending(gconstpointer a, gconstpointer b)
{
    return (gint) * (const guint *)a - (gint) * (const guint *)b;
}

/* Returns: (transfer full) guint, ascending; empty for a rule of @kind that does not belong here. */
static GArray *ranks_of(const Graph *graph, const HaPlacement *rule, HaPlacementKind kind)
{
    GArray *ranks = g_array_new(FALSE, FALSE, sizeof(guint));
    g_autoptr(GPtrArray) members = rule->kind == kind ? ha_placements_members(graph->placements, rule) : NULL;

    for (guint i = 0; members && i < members->len; i++) {
        guint rank = GPOINTER_TO_UINT(g_hash_table_lookup(graph->ranks, members->pdata[i]));
        if (((const HaPlacedVm *)members->pdata[i])->sticky)
            g_array_append_val(ranks, rank);
    }
    g_array_sort(ranks, ascending);
    return ranks;
}

/* ---- the pairs ---- */

/* Of two rules for one pair, the stronger counts. */
static void add_pair(const Graph *graph, const HaPlacement *rule, HaRuleStrength strength, guint a, guint b)
{
    Vertex *first = vertex_at(graph, MIN(a, b));
    gint size = strength == HA_RULE_HARD ? HA_SCORE_RULE_HARD : HA_SCORE_AFFINITY;
    HaColocation pair = {vertex_at(graph, MAX(a, b))->vm->vm, first->vm->vm,
        rule->kind == HA_PLACEMENT_APART ? -size : size, ha_placement_by_site(rule), TRUE, rule->name, rule->of_group};

    if (a == b || graph->pairs->len > HA_COLOCATIONS_MAX)
        return;
    for (guint i = 0; i < first->edges->len; i++) {
        HaColocation *known = pair_of(graph, first, i);
        if (known->vm != pair.vm || known->by_site != pair.by_site)
            continue;
        *known = size > ABS(known->score) ? pair : *known;
        return;
    }
    Edge edge = {MAX(a, b), graph->pairs->len};
    g_array_append_val(first->edges, edge);
    g_array_append_val(graph->pairs, pair);
}

static guint leader_of(const Graph *graph, guint rank, HaRuleStrength strength)
{
    while (vertex_at(graph, rank)->leader[strength] != rank)
        rank = vertex_at(graph, rank)->leader[strength];
    return rank;
}

static void join(const Graph *graph, const HaPlacement *rule)
{
    g_autoptr(GArray) ranks = ranks_of(graph, rule, HA_PLACEMENT_TOGETHER);

    for (guint strength = 0; strength <= rule->strength; strength++) {
        for (guint i = 1; i < ranks->len; i++) {
            guint a = leader_of(graph, g_array_index(ranks, guint, 0), strength);
            guint b = leader_of(graph, g_array_index(ranks, guint, i), strength);
            vertex_at(graph, MAX(a, b))->leader[strength] = MIN(a, b);
        }
    }
}

/* Overlapping affinities become one chain, in which each VM follows the one before it. */
static void add_together(const Graph *graph, const HaPlacement *rule)
{
    g_autoptr(GArray) ranks = ranks_of(graph, rule, HA_PLACEMENT_TOGETHER);

    for (guint strength = 0; strength <= rule->strength; strength++) {
        for (guint i = 0; i < ranks->len; i++) {
            guint rank = g_array_index(ranks, guint, i), leader = leader_of(graph, rank, strength), before = rank;
            while (before > leader && leader_of(graph, --before, strength) != leader)
                ;
            add_pair(graph, rule, strength, before, rank);
        }
    }
}

/* The first VM of a chain chooses the host for the others, so it has to know what they avoid. */
static void separate(const Graph *graph, const HaPlacement *rule, guint a, guint b)
{
    add_pair(graph, rule, rule->strength, a, b);
    for (guint strength = 0; strength <= rule->strength; strength++)
        add_pair(graph, rule, strength, leader_of(graph, a, strength), leader_of(graph, b, strength));
}

static void add_apart(const Graph *graph, const HaPlacement *rule)
{
    g_autoptr(GArray) ranks = ranks_of(graph, rule, HA_PLACEMENT_APART);
    gboolean in_blocks = rule->strength == HA_RULE_SOFT && (!rule->groups->len || ha_placement_pairs(rule, 0, 0));
    guint n = in_blocks && ranks->len > SOFT_VMS_MAX ? 0 : ranks->len;
    guint n_blocks = in_blocks ? (n + SOFT_BLOCK - 1) / SOFT_BLOCK : 1;

    for (guint i = 0; i < n && graph->pairs->len <= HA_COLOCATIONS_MAX; i++) {
        const HaPlacedVm *one = vertex_at(graph, g_array_index(ranks, guint, i))->vm;
        gint side = ha_placement_side(rule, one->vm, one->group);
        for (guint j = i + 1; j < n && j * n_blocks / n == i * n_blocks / n; j++) {
            const HaPlacedVm *other = vertex_at(graph, g_array_index(ranks, guint, j))->vm;
            if (ha_placement_pairs(rule, side, ha_placement_side(rule, other->vm, other->group)))
                separate(graph, rule, g_array_index(ranks, guint, i), g_array_index(ranks, guint, j));
        }
    }
}

/* ---- their number ---- */

static gboolean is_soft(const HaColocation *pair)
{
    return ABS(pair->score) == HA_SCORE_AFFINITY;
}

/* Counts each VM's chains, without the soft pairs that would bring them above @soft_max. @drops: those pairs are
 * removed, and get the score 0. Returns: the sum, or a number above the limit. */
static guint64 count_chains(const Graph *graph, guint soft_max, gboolean drops)
{
    guint64 sum = 0;

    for (guint rank = graph->vertices->len; rank-- > 0;) {
        Vertex *vertex = vertex_at(graph, rank);
        guint64 chains = 0;
        for (guint i = 0; i < vertex->edges->len; i++)
            chains += is_soft(pair_of(graph, vertex, i)) ? 0 : chains_over(graph, vertex, i);
        for (guint i = vertex->edges->len; i-- > 0;) {
            gboolean soft = is_soft(pair_of(graph, vertex, i));
            if (soft && chains + chains_over(graph, vertex, i) <= soft_max) {
                chains += chains_over(graph, vertex, i);
            } else if (soft && drops) {
                pair_of(graph, vertex, i)->score = 0;
                g_array_remove_index(vertex->edges, i);
            }
        }
        vertex->chains = MIN(chains, HA_COLOCATION_CHAINS_MAX + 1);
        sum += vertex->chains;
    }
    return sum;
}

/* Returns: whether the hard pairs alone have too many chains. */
static gboolean thin_out(const Graph *graph)
{
    guint soft_max = SOFT_CHAINS_MAX;

    while (soft_max && count_chains(graph, soft_max, FALSE) > HA_COLOCATION_CHAINS_MAX)
        soft_max /= 2;
    return count_chains(graph, soft_max, TRUE) > HA_COLOCATION_CHAINS_MAX;
}

/* ---- their scores ---- */

static void add_share(GArray *shares, guint vm, gint score)
{
    Share share = {vm, score};

    for (guint i = 0; i < shares->len; i++) {
        if (g_array_index(shares, Share, i).vm == vm) {
            g_array_index(shares, Share, i).score += score;
            return;
        }
    }
    g_array_append_val(shares, share);
}

/* What arrives through the next VMs. Returns: (transfer full) Share; NULL if one of them ignores its chains. */
static GArray *indirect_shares(const Graph *graph, const Vertex *vertex)
{
    g_autoptr(GArray) shares = g_array_new(FALSE, FALSE, sizeof(Share));

    for (guint i = 0; i < vertex->edges->len; i++) {
        const Vertex *next = vertex_at(graph, g_array_index(vertex->edges, Edge, i).vm);
        if (!next->shares)
            return NULL;
        for (guint j = 0; j < next->shares->len; j++) {
            Share share = g_array_index(next->shares, Share, j);
            add_share(shares, share.vm, pair_of(graph, vertex, i)->score < 0 ? -share.score : share.score);
        }
    }
    return g_steal_pointer(&shares);
}

static gint raised(gint score, gint liking)
{
    return score == -HA_SCORE_RULE_HARD ? score - liking : score;
}

/* The later VMs have been weighed. */
static void weigh(const Graph *graph, Vertex *vertex)
{
    gint liking = 0;

    g_autoptr(GArray) shares = vertex->chains <= LIVE_CHAINS_MAX ? indirect_shares(graph, vertex) : NULL;
    for (guint i = 0; shares && i < shares->len; i++)
        liking = MAX(liking, g_array_index(shares, Share, i).score);
    for (guint i = 0; i < vertex->edges->len; i++)
        vertex->weight += ABS(raised(pair_of(graph, vertex, i)->score, liking)) +
                          vertex_at(graph, g_array_index(vertex->edges, Edge, i).vm)->weight;
    if (vertex->weight <= LIVE_WEIGHT_MAX)
        vertex->shares = g_steal_pointer(&shares);
    for (guint i = 0; i < vertex->edges->len; i++) {
        HaColocation *pair = pair_of(graph, vertex, i);
        pair->influence = vertex->shares != NULL;
        if (!vertex->shares)
            continue;
        pair->score = raised(pair->score, liking);
        add_share(vertex->shares, g_array_index(vertex->edges, Edge, i).vm, pair->score);
    }
}

GArray *ha_colocations_new(const HaPlacements *placements, const GPtrArray *groups, HaColocationsExcess *ret_excess)
{
    static void (*const steps[])(const Graph *, const HaPlacement *) = {join, add_together, add_apart};
    g_autoptr(GArray) vertices = g_array_new(FALSE, FALSE, sizeof(Vertex));
    g_autoptr(GHashTable) ranks = g_hash_table_new(NULL, NULL);
    Graph graph = {placements, vertices, ranks, g_array_new(FALSE, FALSE, sizeof(HaColocation))};

    g_array_set_clear_func(vertices, vertex_clear);
    add_vertices(&graph);
    for (guint i = 0; i < G_N_ELEMENTS(steps); i++) {
        HaPlacementIter iter = ha_placements_all(placements, groups);
        HA_EACH_PLACEMENT (rule, iter)
            steps[i](&graph, rule);
    }
    gboolean too_many = thin_out(&graph), incomplete = graph.pairs->len > HA_COLOCATIONS_MAX;
    for (guint rank = vertices->len; rank-- > 0;)
        weigh(&graph, vertex_at(&graph, rank));
    for (guint i = graph.pairs->len; i-- > 0;)
        if (!g_array_index(graph.pairs, HaColocation, i).score)
            g_array_remove_index(graph.pairs, i);
    if (ret_excess)
        *ret_excess = incomplete ? HA_COLOCATIONS_PAIRS : too_many ? HA_COLOCATIONS_CHAINS : HA_COLOCATIONS_FINE;
    return graph.pairs;
}
