/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_pool_all - the named pools of a view. */
#ifndef CLI_POOL_ALL_H
#define CLI_POOL_ALL_H

#include "agent/core/settings/ha_pool_spec.h"
#include "proto/hactl.pb-c.h"

/** cli_pool_all - Pure. Returns: (transfer full) HaPoolSpec*, in the order of the view's pools. */
GPtrArray *cli_pool_all(const Hactl__View *view);

#endif
