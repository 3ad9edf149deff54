/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_disarm - `hactl disarm` in the CIB: a <cluster_property_set> with maintenance-mode=true and a rule that
 * expires at a set time. Pacemaker re-evaluates the rule at that time by itself.
 */
#ifndef IO_CIB_DISARM_H
#define IO_CIB_DISARM_H

#include "agent/io/cib/io_cib_build.h"

/** io_cib_disarm_decode - @properties: <crm_config>. @ret_disarm: overwritten. An admin who has deleted its
 * maintenance-mode has ended it. */
void io_cib_disarm_decode(const xmlNode *properties, HaDisarm *ret_disarm);

/** io_cib_disarm_set - @text: ha_disarm_format(). */
void io_cib_disarm_set(const IoCibBuild *build, const char *text);
void io_cib_disarm_clear(const IoCibBuild *build);

/** io_cib_disarm_extend - the same in a copy of the whole <cib>. Returns: FALSE unless that has the set, even an
 * expired one. */
gboolean io_cib_disarm_extend(xmlNode *cib, const char *text);

HaMonitor io_cib_disarm_monitor(const xmlNode *primitive);
/** io_cib_disarm_monitor_set - does nothing if @vm is gone, or has a foreign monitor. */
void io_cib_disarm_monitor_set(const IoCibBuild *build, const char *vm, gboolean on);

#endif
