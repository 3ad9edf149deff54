/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_anchor - during a migration outside Pacemaker, make Pacemaker regard the VM as being on its source until the
 * source releases it (ha_anchor.h).
 *
 * Until then, Pacemaker's probe and stop on the target ignore the incoming domain. Pacemaker's view is thus the same as
 * without these actions, and the start guard is strict about the target for that reason (ra_guard_rule.h).
 */
#ifndef RA_ANCHOR_H
#define RA_ANCHOR_H

#include "resource-agents/common/ra_env.h"

/**
 * ra_anchor_release - on the source: let the target win. Waits a few seconds for that to reach the CIB. If it does not,
 * Pacemaker tries the source first, where the start guard refuses.
 * Returns: whether the VM has an anchor on this host.
 */
gboolean ra_anchor_release(const RaEnv *env);

/** ra_anchor_forget - delete the node attribute, once the mark is gone. */
void ra_anchor_forget(const RaEnv *env);

/** ra_anchor_hides - must a probe answer "not running", although the VM has a QEMU process on this host? */
gboolean ra_anchor_hides(const RaEnv *env);

/** ra_anchor_spares - must a stop leave that process alone? Such a stop follows a probe that has failed. */
gboolean ra_anchor_spares(const RaEnv *env);

#endif
