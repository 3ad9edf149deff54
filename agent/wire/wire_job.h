/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire_job - the protobuf form of a job's record (ha_job.h), as it is sent to hactl. */
#pragma once

#include "agent/core/model/ha_job.h"
#include "agent/wire/wire_control.h"
#include "agent/wire/wire_record.h"

extern WireType wire_job;

/** wire_job_put_view - add @jobs to @view, which has its nodes. A job whose host is off becomes interrupted there. */
void wire_job_put_view(WireArena *arena, const GPtrArray *jobs, Hactl__View *view);
/** wire_job_build - Returns: (transfer full) the frame that gives a client @job with its log. */
GBytes *wire_job_build(const HaJob *job);
