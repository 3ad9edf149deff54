/* SPDX-License-Identifier: GPL-2.0-or-later */
/* job_cleanup - clean up the volumes that an interrupted job has left behind. */
#pragma once

#include "agent/core/model/ha_job.h"

/** job_cleanup - delete its disposable volumes unless they are in use, and name those that stay.
 * @ask: have the admin confirm a deletion. */
gboolean job_cleanup(const HaJob *job, gboolean ask, const char *title, GError **error);
