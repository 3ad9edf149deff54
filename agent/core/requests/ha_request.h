/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_request - the table of request kinds: who may send each, what it must contain, and which function answers it.
 *
 * Viewers can only read, operators do the daily work, and everything else needs root, because a user who may define a
 * VM or a fence device can run commands as root.
 */
#ifndef HA_REQUEST_H
#define HA_REQUEST_H

#include "agent/core/ha_core.h"

/* Ascending: each role includes those before it. */
typedef enum { HA_ACCESS_VIEWER, HA_ACCESS_OPERATOR, HA_ACCESS_ADMIN, HA_ACCESSES } HaAccess;

typedef struct {
    const char *command; /* the hactl command that sends it, for the audit log */
    HaAccess role;
    const char *needs[2];    /* required fields, by their names in hactl.proto */
    gboolean dry_run;        /* it can be planned */
    gboolean while_disarmed; /* it needs no action from Pacemaker, so a disarmed cluster accepts it */
    gboolean places_vms;     /* it can change the target of an unpinned migration (ha_foreign_move.h) */
    /* Exactly one of these answers it. @run_vm is called only with a VM that exists. */
    void (*run)(HaCore *core, const HaRequest *request, GPtrArray *effects);
    void (*run_vm)(HaCore *core, const HaRequest *request, const HaConfigVm *vm, GPtrArray *effects);
} HaRequestRow;

/** ha_request_row - Pre: @kind < HA_REQUESTS. Returns: static. */
const HaRequestRow *ha_request_row(HaRequestKind kind);

/** ha_request_halted - Returns: (transfer full) the refusal of a cluster that is disarmed or shutting down; NULL if
 * it takes requests of this @kind. */
char *ha_request_halted(const HaView *view, HaRequestKind kind);
/** ha_request_migrate_later - Returns: (transfer full) why an admin cannot migrate @vm just now; NULL if nothing. */
char *ha_request_migrate_later(const HaCore *core, const HaConfigVm *vm);

#endif
