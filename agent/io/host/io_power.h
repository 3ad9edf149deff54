/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_power - what `hactl shutdown` needs of this host: its state file, the power-off, and the mounts after the boot. */
#ifndef IO_POWER_H
#define IO_POWER_H

#include "agent/core/plan/ha_power_off.h"

/** io_power_read, io_power_write - ST_POWER_OFF. A missing or expired file means that the host is not shutting
 * down. */
HaPowerOff io_power_read(void);
gboolean io_power_write(const HaPowerOff *state, GError **error);

/** io_power_off_command - Returns: (transfer full) the command that has packaging/host-off end Pacemaker and power off
 * by the deadline of @state. It returns at once. */
GStrv io_power_off_command(const HaPowerOff *state);

/**
 * io_power_missing_mount - is @path on a file system that should have been mounted at boot, and is not?
 * @fstab, @mountinfo: the text of these files.
 * Returns: (transfer full) its mount point; NULL if not.
 */
char *io_power_missing_mount(const char *fstab, const char *mountinfo, const char *path);

#endif
