/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_jobs - the jobs of a view, together with the drains and the update that the leader runs. Pure. */
#pragma once

#include "agent/cli/cli_style.h"
#include "agent/cli/show/cli_json.h"
#include "agent/core/model/ha_job.h"
#include "agent/core/problem/ha_finding.h"

#define CLI_JOBS_DRAIN "drain:" /* followed by the host, the ID of its drain */
#define CLI_JOBS_UPDATE "update"

/** cli_jobs_of - @ended: include those that have ended. Returns: (transfer full) HaJob*, oldest first. */
GPtrArray *cli_jobs_of(const Hactl__View *view, gboolean ended);
/** cli_jobs_find - Returns: (transfer full); NULL with CLI_EXIT_UNKNOWN. */
HaJob *cli_jobs_find(const Hactl__View *view, const char *id, GError **error);

/** cli_jobs_remedy - for an interrupted job. */
HaRemedy cli_jobs_remedy(const HaJob *job);
/** cli_jobs_problems - add a finding for each interrupted job. */
void cli_jobs_problems(const Hactl__View *view, GPtrArray *problems);

/** cli_jobs_detail - the result, or the step and its progress. Returns: (transfer full), nullable. */
char *cli_jobs_detail(const HaJob *job);
void cli_jobs_table(const CliStyle *style, const GPtrArray *jobs, gint64 now_s, guint indent, GString *out);
/** cli_jobs_name - "storage move web1 (job 3fa81c07)". Returns: (transfer full). */
char *cli_jobs_name(const HaJob *job);
/** cli_jobs_warn - for each of the running @jobs: that a reboot of its host interrupts it, and how to wait for it. */
void cli_jobs_warn(const CliStyle *style, const GPtrArray *jobs, GString *out);
/** cli_jobs_json - add the member "jobs" to an open object. */
void cli_jobs_json(JsonBuilder *json, const GPtrArray *jobs);
