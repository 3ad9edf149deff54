/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_capacity_model - the model of hosts and VMs that ha_capacity.c uses for bin packing, and the simulated loss of one
 * set of hosts. Private to ha_capacity.c.
 */
#ifndef HA_CAPACITY_MODEL_H
#define HA_CAPACITY_MODEL_H

#include "agent/core/model/ha_rules.h"
#include "agent/core/plan/ha_capacity.h"
#include "agent/core/plan/ha_seats.h"

#define NOWHERE G_MAXUINT

/* May the VM run on the node, memory apart? Asked once for each pair, and only for pairs that come up. */
typedef enum { UNASKED, ALLOWED, FORBIDDEN } Verdict;

typedef struct {
    const char *name;
    guint64 capacity_mib, used_mib;
    gboolean takes;
    gboolean degraded;    /* Pacemaker prefers the others */
    gboolean last_resort; /* it takes only what no other host can */
} Node;

typedef struct {
    const HaConfigVm *vm;
    guint64 mem_mib;
    guint at;          /* its node: where it goes, else where it is */
    guint to;          /* of the packing at hand; NOWHERE: no place */
    gboolean ruled;    /* a hard rule may keep it off a node */
    const char *bound; /* ha_rules_bond */
    gboolean seated;   /* its fixed ports or huge pages may keep it off a node that has others */
    gboolean tied;     /* its host alone has its disk */
    gboolean placed;
    gboolean violates;    /* of the packing at hand: it has its place against a hard affinity or anti-affinity, */
    HaPlacement violated; /* which is this one; borrows */
} Guest;

typedef struct {
    const HaView *view;
    Node *nodes;
    guint n_nodes;
    GArray *guests;      /* Guest that would be recovered, the big ones first */
    GArray *waiting_mib; /* guint64: of the VMs that are down already, and may start at any time */
    guint effort;        /* what is left for ha_crowding_is_possible */
    guint8 *verdicts;    /* [guest * n_nodes + node] */
    HaRules *rules;      /* with the VMs where the packing at hand has them, */
    HaSeats *seats;      /* and so are these */
    gboolean tells;      /* where they go is asked for */
    gboolean *lost;      /* the set at hand */
    guint64 *free_mib;   /* the packing at hand */
} Model;

/** ha_capacity_model_new - @rules: (transfer full), empty. */
Model ha_capacity_model_new(const HaView *view, HaRules *rules);
void ha_capacity_model_clear(Model *model);

/** ha_capacity_model_lose - the loss of the set model->lost. Returns: (transfer full). */
HaCapacityLoss *ha_capacity_model_lose(Model *model);
void ha_capacity_loss_free(HaCapacityLoss *loss);

#endif
