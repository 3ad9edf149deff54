/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_guest_watch - which guests a host probes for their health, when, and what it does before a restart. Pure.
 *
 * With on_crash=preserve in its XML, a VM whose kernel has panicked stays as it is. Pacemaker would restart it at the
 * next monitor operation. If its group has health=panic, hactl handles the panic instead (on_unhealthy). hactld tells
 * the resource agent so in a file, which expires soon after hactld has stopped.
 */
#ifndef HA_GUEST_WATCH_H
#define HA_GUEST_WATCH_H

#include "agent/core/model/ha_config.h"
#include "agent/core/model/ha_report.h"

/* The file `panics`: "at MS", then one line for each VM. */
#define HA_WARDS_EVERY_MS 10000
#define HA_WARDS_OLD_MS 30000

/** ha_guest_watch_group - that of @vm. @config: nullable. Returns: borrowed; NULL: nobody looks at its guest. */
const HaGroup *ha_guest_watch_group(const HaConfig *config, const char *vm);
/** ha_guest_watch_may_ask - its guest may be asked now: it runs or has crashed, and is not being moved or stopped, when
 * it answers as it likes. */
gboolean ha_guest_watch_may_ask(const HaConfig *config, const HaReportVm *vm);
/** ha_guest_watch_dumps - is the memory of a guest that has fallen ill written down? It stands still for so long: only
 * where a restart follows. */
gboolean ha_guest_watch_dumps(const HaGroup *group);

/** ha_guest_watch_wards - the file. @now_ms: of this boot's monotonic clock. Returns: (transfer full). */
char *ha_guest_watch_wards(const HaConfig *config, const HaReport *report, gint64 now_ms);
/** ha_guest_watch_is_ward - @text: the file, nullable. FALSE too when it is old. */
gboolean ha_guest_watch_is_ward(const char *text, gint64 now_ms, const char *vm);

#endif
