/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_conf - reads hactl.conf for every program of hactl (ha_conf.h). */
#ifndef IO_CONF_H
#define IO_CONF_H

#include "agent/core/settings/ha_conf.h"

/** io_conf_read - @path: a missing file leaves the defaults; one that can't be read is a problem. Returns: (transfer
 * full), never NULL. */
HaConf *io_conf_read(const char *path);

/** io_conf_stamp - changes when the file does: compare it with an older one. Returns: (transfer full). */
char *io_conf_stamp(const char *path);

#endif
