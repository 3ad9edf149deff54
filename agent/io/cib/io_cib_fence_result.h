/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_fence_result - read the individual operation results of fence devices from the CIB. After a device is added,
 * its results must be distinguished from those of an older device of the same name, which stay in the CIB for a while.
 */
#ifndef IO_CIB_FENCE_RESULT_H
#define IO_CIB_FENCE_RESULT_H

#include <libxml/tree.h>

#include "agent/core/model/ha_config.h"

/** io_cib_fence_result_decode - fill fence_results: starts and monitors on hosts that are online, of every device, also
 * of those that are no longer configured. @cib: borrowed. @config: its nodes are decoded and sorted. */
void io_cib_fence_result_decode(const xmlNode *cib, HaConfig *config);

#endif
