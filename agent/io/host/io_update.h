/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_update - start this host's software update, and read its result. systemd runs it (packaging/host-update), so that
 * it survives an upgrade of hactl. The result is stored in files, which the next hactld reads.
 */
#ifndef IO_UPDATE_H
#define IO_UPDATE_H

#include "agent/core/ha_core.h"
#include "agent/core/history/ha_update_said.h"

/** io_update_read - what is known of the last one. Returns: (transfer full); NULL: there was none. */
HaUpdateSaid *io_update_read(const char *dir);

/** io_update_begin - have the host updated; what fails is noted as its outcome. Returns at once. */
void io_update_begin(const char *dir, const HaUpdateOrder *order);

/** io_update_reboot - have the host rebooted in order. Returns at once. */
void io_update_reboot(void);

/** io_update_parse - the file that host-update leaves: lines of "key value". @text: borrowed. Returns: (transfer full)
 * NULL when it has no order. */
HaUpdateSaid *io_update_parse(const char *text);

#endif
