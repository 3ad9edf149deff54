/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_cleanup - undo something after Ctrl-C.
 *
 * An interrupt stays pending, and ends every wait for hactld at once. It is set aside for as long as a CliCleanup
 * exists, and only a further interrupt ends those waits.
 */
#ifndef CLI_CLEANUP_H
#define CLI_CLEANUP_H

#include <glib.h>

typedef struct {
    gboolean interrupted;
} CliCleanup;

CliCleanup cli_cleanup_begin(void);

/** cli_cleanup_end - the interrupt, if there was one, is pending again. */
void cli_cleanup_end(const CliCleanup *cleanup);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(CliCleanup, cli_cleanup_end)

#endif
