/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_refused - refuse a live migration that hactld knows would fail. The agent checks that because Pacemaker also
 * begins migrations by itself. */
#pragma once

#include "resource-agents/common/ra_env.h"

/** ra_refused - Returns: (transfer full) why this VM can't go live to @node; NULL: nothing is known to stand in the
 * way. Without hactld, only holds and the target's memory are checked. */
char *ra_refused(const RaEnv *env, const char *node);
