/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_ground_bmc - health check for two hosts whose fence devices have the same BMC address, as when one was copied from
 * the other.
 */
#ifndef HA_GROUND_BMC_H
#define HA_GROUND_BMC_H

#include "agent/core/model/ha_config.h"

/**
 * ha_ground_bmc_other - the device that switches another host by that BMC.
 * @device: the id of the one that is asked about; it need not be configured. @access: its BMC. @hosts: char*, whom it
 * is to fence. Returns: borrowed; NULL: none.
 */
const HaFenceDevice *ha_ground_bmc_other(
    const HaConfig *config, const char *device, const HaFenceAccess *access, const GPtrArray *hosts);

#endif
