/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_report - the facts by which a host tells the cluster of its disk copies (ha_ground_busy.h). */
#ifndef DK_REPORT_H
#define DK_REPORT_H

#include "agent/core/model/ha_report.h"

/**
 * dk_report_fill - add a fact for each copy of the report's host that has not ended.
 * @report: has its VMs already, in any order.
 *
 * libvirt's block jobs are only sampled every few seconds. A copy is recorded before 'hactl storage move' returns, so
 * the plan of the admin's next command knows of it.
 */
void dk_report_fill(const char *copies_dir, const char *run_dir, HaReport *report);

#endif
