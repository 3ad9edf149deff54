/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hd_firmware - replicates small files of each VM to all hosts (ha_firmware.h). */
#ifndef HD_FIRMWARE_H
#define HD_FIRMWARE_H

#include "agent/daemon/hd_daemon.h"

/** hd_firmware_put - make @content the newest version of the copy @key: on this host at once, and then on all. */
void hd_firmware_put(HdDaemon *daemon, const char *key, const char *hash, GBytes *content);

#endif
