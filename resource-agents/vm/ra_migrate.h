/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_migrate - the live migration that migrate_to performs, exported for the mover, which migrates outside Pacemaker
 * (ha_mark.h). */
#ifndef RA_MIGRATE_H
#define RA_MIGRATE_H

#include "agent/migrate/mig_run.h"
#include "resource-agents/common/ra_env.h"
#include "resource-agents/migrate/ra_aim.h"

typedef struct {
    RaAim *aim;
    const char *against; /* nullable: only attach to a migration that is under way; else this is the failure */
    MigVetoFn veto;
    gpointer veto_data;
    /* The results. */
    MigOutcome outcome;
    gboolean switched; /* as in MigReport */
    char *failure;     /* (transfer full) NULL if the VM has arrived */
    gboolean gone;     /* the caller may tell that to the next probe, with ra_after_left */
} RaOrder;

/** ra_migrate_catch_signals - from now on, SIGTERM and SIGINT abort the migration of this process. */
void ra_migrate_catch_signals(void);

/** ra_migrate_order - migrate the VM to env->migrate_target. An open outcome leaves the mark of ra_settle.h. */
void ra_migrate_order(const RaEnv *env, RaOrder *order);

#endif
