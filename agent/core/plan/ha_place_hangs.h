/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_place_hangs - would a live migration hang on the storage of its source? Pure. */
#ifndef HA_PLACE_HANGS_H
#define HA_PLACE_HANGS_H

#include "agent/core/model/ha_view.h"

/** ha_place_hangs - Returns: HA_BLOCK_NOT_RUNNING if the disk I/O of @vm hangs; HA_BLOCK_UNKNOWN if one of its pools
 * does not respond; else HA_BLOCK_NONE. @ret_detail: (transfer full), set unless it is the last. */
HaBlock ha_place_hangs(const HaView *view, const HaConfigVm *vm, char **ret_detail);

#endif
