/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_solve - the planner's engine: which VMs go where, and in which order.
 *
 * Plain arrays, indexed by small integers; names and reports stay outside (ha_cluster.h builds an HaProblem from the
 * view, the bench from files). One problem, several tasks: level the load with the fewest moves, empty nodes, place
 * VMs, spread everything evenly. Every plan can be executed one move at a time, in its order, without a hard limit
 * being passed in between.
 *
 * Deterministic: the same problem gives the same plan. Effort is counted in steps, never in time. The method and its
 * bounds: docs/internals/decisions.md.
 */
#ifndef HA_SOLVE_H
#define HA_SOLVE_H

#include "agent/core/model/ha_resource.h"

#define HA_SOLVE_NONE G_MAXUINT32

/* What a node has of a resource other than the CPU, in its unit. Only ha_contention.h looks at these two. */
typedef struct {
    float capacity;   /* 0: unknown, and never short */
    float fixed;      /* used by what is not among the VMs; negative where VMs share memory */
    gboolean assumed; /* the capacity is a guess: it keeps VMs from coming, but is no reason for any to leave */
    float margin;     /* of memory: what lies between the capacity and the kernel's OOM killer */
} HaSolveSupply;

/* What a VM uses of it. */
typedef struct {
    float load, variance; /* what its node gets back when it leaves */
    float extra;          /* what it would use besides on another node, such as memory that is swapped out here */
    float returned;       /* of memory: what the guest has returned to its host, and may take back at any time */
} HaSolveUse;

/* The card that a VM's traffic would take on a node. Only one of a node's cards is its supply. */
typedef enum { HA_SOLVE_UPLINK, HA_SOLVE_OTHER_CARD, HA_SOLVE_OTHER_CARD_FULL } HaSolveCard;

typedef struct {
    guint64 mem_mib;       /* for VMs, the reserve taken off: a hard limit */
    guint64 mem_fixed_mib; /* taken by what is not among the VMs */
    guint64 load_fixed;    /* the same; micro-cores: 1000000 is one core, busy */
    double variance_fixed; /* as a VM's */
    guint32 vcpus_fixed;
    guint32 cores;
    gboolean takes;  /* may be given VMs */
    gboolean leaves; /* is to be emptied */
    HaSolveSupply supply[HA_RESOURCES];
    gboolean shares_uplink; /* migrations pass the guests' uplink */
} HaSolveNode;

typedef struct {
    guint64 mem_mib;
    guint64 load;    /* micro-cores */
    double variance; /* of the load that is to come, cores squared; 0: nothing is known of it */
    guint32 vcpus;
    guint32 node;   /* where it is; HA_SOLVE_NONE: to be placed */
    guint32 nodes;  /* which of the node sets may run it (ha_problem_node_set); HA_SOLVE_NONE: any */
    guint32 apart;  /* hard: no two VMs with this number on one node; HA_SOLVE_NONE: none */
    /* More such numbers, in lists that end with HA_SOLVE_NONE; nullable. It goes to no node that has a VM which joins
     * a number that it avoids. */
    const guint32 *joins, *avoids;
    guint64 cost;   /* of moving it: MiB that have to be sent, repeats of dirtied pages included: mem_mib or more */
    gboolean fixed; /* may not be moved */
    guint32 tier;   /* of its group; the lower number comes first */
    HaSolveUse use[HA_RESOURCES];
    const guint32 *cards; /* [node] HaSolveCard; NULL: the uplink everywhere */
} HaSolveVm;

typedef struct {
    HaSolveNode *nodes; /* n_nodes of them; the caller fills them */
    HaSolveVm *vms;
    guint n_nodes, n_vms;
    guint n_apart; /* numbers 0..n_apart-1 are in use */
    guint n_sets, words;
    guint64 *sets; /* bit sets of nodes, a set every `words` words */
    GPtrArray *lists; /* what the VMs' joins, avoids and cards point into */
} HaProblem;

/* Anti-affinity. @counts: [number * stride], the VMs on one node. */

static inline void ha_solve_vm_count(const HaSolveVm *vm, guint16 *counts, gsize stride, gint sign)
{
    if (vm->apart != HA_SOLVE_NONE)
        counts[vm->apart * stride] += (guint16)sign;
    for (const guint32 *number = vm->joins; number && *number != HA_SOLVE_NONE; number++)
        counts[*number * stride] += (guint16)sign;
}

/** ha_solve_vm_opponents - how often that node has a VM that @vm has to be apart from. */
static inline gint ha_solve_vm_opponents(const HaSolveVm *vm, const guint16 *counts, gsize stride)
{
    gint n = vm->apart == HA_SOLVE_NONE ? 0 : counts[vm->apart * stride];
    for (const guint32 *number = vm->avoids; number && *number != HA_SOLVE_NONE; number++)
        n += counts[*number * stride];
    return n;
}

/** ha_solve_vm_opposes - how much @other adds to that. */
gint ha_solve_vm_opposes(const HaSolveVm *vm, const HaSolveVm *other);

/** ha_problem_new - zeroed nodes that take VMs, zeroed VMs that are nowhere and may run anywhere. */
HaProblem *ha_problem_new(guint n_nodes, guint n_vms);
void ha_problem_free(HaProblem *problem);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaProblem, ha_problem_free)

/** ha_problem_keep_numbers - a list for joins, avoids or cards. @numbers: guint32. Returns: borrowed; NULL if it is empty. */
const guint32 *ha_problem_keep_numbers(HaProblem *problem, GArray *numbers);

/** ha_problem_add_set - an empty set of nodes. Returns: its number. */
guint32 ha_problem_add_set(HaProblem *problem);
void ha_problem_allow(HaProblem *problem, guint32 set, guint32 node);
/** ha_problem_allows - may @vm run on @node, as far as its set says? */
gboolean ha_problem_allows(const HaProblem *problem, guint32 vm, guint32 node);

/* How a cluster is loaded, per mille of a node's cores. Over the nodes that take VMs; those that are to be emptied
 * count with their load, not with their cores. */
typedef struct {
    guint32 mean_permille;    /* what each would have if all had the same */
    guint32 busiest_permille; /* of the busiest node that stays */
    guint32 busiest;          /* HA_SOLVE_NONE when no node stays */
    guint32 spread_permille;  /* standard deviation */
} HaSolveLoad;
HaSolveLoad ha_problem_load(const HaProblem *problem);

typedef struct {
    guint32 vm, from, to; /* from: HA_SOLVE_NONE when it is placed */
    guint32 hop; /* it goes on from here in a later move (a swap, or room that is made): its number; else NONE */
    HaResource resource; /* that it is made for */
} HaSolveMove;

typedef struct {
    GArray *moves;      /* HaSolveMove, in order of execution */
    guint64 cost;       /* sum of the moves' costs */
    guint bound_moves;  /* fewer can't do */
    guint64 bound_cost; /* with bound_moves moves, less can't do */
    gboolean reached;   /* the task is fulfilled; otherwise the plan is the part that could be done */
    guint64 steps;      /* effort spent */
} HaSolution;

void ha_solution_free(HaSolution *solution);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaSolution, ha_solution_free)

/**
 * ha_solve_level - bring every node's load to at most @target_permille of the mean, empty the nodes that leave, place
 * the VMs that are nowhere: fewest moves first, then least cost.
 * @target_permille: >= 1000; 0: loads do not matter.
 * @effort: steps to spend at most, few leave out the annealing; 0: a default by size.
 */
HaSolution *ha_solve_level(const HaProblem *problem, guint32 target_permille, guint64 effort);

#define HA_SOLVE_MOVE_MIB 100u /* that could be sent in the time that a move takes besides: a second, at 100 MiB/s */

/**
 * ha_solve_quickest - the same task in the least time: the sum of the moves' costs and of HA_SOLVE_MOVE_MIB for each.
 * More moves than ha_solve_level makes, when they are of smaller VMs. Same arguments; the bounds are those of fewest
 * moves.
 */
HaSolution *ha_solve_quickest(const HaProblem *problem, guint32 target_permille, guint64 effort);

#endif
