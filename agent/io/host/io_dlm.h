/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_dlm - the DLM lockspaces of this host (GFS2, lvmlockd). dlm_controld has hosts fenced even in maintenance mode. */
#ifndef IO_DLM_H
#define IO_DLM_H

#include <glib.h>

/** io_dlm_look - a look of io_facts.h: adds the facts HA_DLM. */
void io_dlm_look(GPtrArray *facts);
/** io_dlm_look_in - the same with @directory in place of /sys/kernel/dlm. */
void io_dlm_look_in(const char *directory, GPtrArray *facts);

#endif
