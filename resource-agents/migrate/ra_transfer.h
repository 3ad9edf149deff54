/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_transfer - collect the statistics of a finished migration, for hactld's record of it. */
#pragma once

#include "agent/core/model/ha_transfer.h"
#include "agent/migrate/mig_run.h"
#include "resource-agents/common/ra_env.h"

/**
 * ra_transfer_measure - of a migration away from here that has ended.
 * @uuid: nullable. @target_uri: libvirt there. @path: nullable: where the guest's memory went, if not there.
 *
 * One that arrived is looked at on both hosts, for some seconds at most. Returns: (transfer full); NULL when none had
 * begun.
 */
HaTransfer *ra_transfer_measure(
    const RaEnv *env, const char *uuid, const char *target_uri, const char *path, const MigReport *result);

/** ra_transfer_remark - add to what is amiss. @text: (transfer full), nullable. */
void ra_transfer_remark(HaTransfer *transfer, char *text);
