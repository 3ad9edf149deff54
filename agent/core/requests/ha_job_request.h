/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_job_request - the event that says who canceled a job. The leader's own hactld asks for it (hd_job.h). */
#ifndef HA_JOB_REQUEST_H
#define HA_JOB_REQUEST_H

#include "agent/core/ha_core.h"

/** ha_job_request_record - answer a HA_REQUEST_JOB_CANCELED. */
void ha_job_request_record(HaCore *core, const HaRequest *request, GPtrArray *effects);

#endif
