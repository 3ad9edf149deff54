/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_cib_mark - write and remove the CIB's record of a live migration that runs outside Pacemaker's transitions
 * (ha_mark.h). */
#ifndef IO_CIB_MARK_H
#define IO_CIB_MARK_H

#include "agent/io/cib/io_cib_build.h"

/** io_cib_mark_set - @primitive: of the modification. @change: a HA_CHANGE_PIN_SET with a name. */
void io_cib_mark_set(const IoCibBuild *build, xmlNode *primitive, const HaChange *change);

/** io_cib_mark_clear - remove what the cached CIB has of the mark of the resource @vm. Returns: whether it has any. */
gboolean io_cib_mark_clear(const IoCibBuild *build, const char *vm);

#endif
