/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_mover - coordinate Pacemaker's actions on the source with the VM's mover, the process that runs a live migration
 * outside Pacemaker (ha_mark.h). */
#ifndef RA_MOVER_H
#define RA_MOVER_H

#include "resource-agents/common/ra_env.h"

typedef enum {
    RA_MOVER_NONE,
    RA_MOVER_WORKS, /* it will tell Pacemaker what has become of the VM */
    RA_MOVER_DIED,  /* the VM may have left, and nobody tells Pacemaker */
} RaMover;

/** ra_mover_find - costs next to nothing. */
RaMover ra_mover_find(const RaEnv *env);

/**
 * ra_mover_await - wait until no mover is migrating the VM.
 * @spared: nullable; a migration to any other host is aborted.
 * @until_us: monotonic. @stop: nullable; set by a signal handler.
 * Returns: FALSE if one still is.
 */
gboolean ra_mover_await(const RaEnv *env, const char *spared, gint64 until_us, const gint *stop);

/** ra_mover_stopped - Pacemaker has stopped the VM here, so a mover that has died no longer matters. */
void ra_mover_stopped(const RaEnv *env);

#endif
