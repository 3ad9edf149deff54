/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_rejected - the logins that a BMC has rejected. BMCs lock an account after some failures, and then reject the hosts
 * that have the right password too, so hactld does not repeat such a login.
 *
 * A record is a file in @directory (ST_LOGINS), so it outlasts a restart of hactld. It holds only for its stamp, which
 * stands for the login's parameters and the files that they name. Any thread may call these functions.
 */
#ifndef IO_REJECTED_H
#define IO_REJECTED_H

#include <glib.h>

#define IO_REJECTED_OWN_BMC                                                                                            \
    "@sensors" /* the name of the sensors' login; the others are named by their fence device                           \
                */

/** io_rejected_stamp_files - add to @sum the state of each file that @command (nullable) names by an absolute path. */
void io_rejected_stamp_files(GChecksum *sum, const char *command);

/** io_rejected_put - record a rejection. Returns: (transfer full) @cause, with what follows from it for an admin. */
char *io_rejected_put(const char *directory, const char *name, const char *stamp, const char *cause);
/** io_rejected_get - Returns: (transfer full) what io_rejected_put returned; NULL: this login may be tried. */
char *io_rejected_get(const char *directory, const char *name, const char *stamp);
/** io_rejected_clear - allow the login again. */
void io_rejected_clear(const char *directory, const char *name);

#endif
