/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_overlays - would the next start of a VM that runs on this host be refused because of an overlay? */
#ifndef IO_OVERLAYS_H
#define IO_OVERLAYS_H

#include <glib.h>

/** io_overlays_look - the facts HA_GROUND_OVERLAY (IoFactsLook). */
void io_overlays_look(GPtrArray *facts);

#endif
