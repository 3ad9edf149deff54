/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_seats - track which VMs use fixed ports or huge pages on each host, to detect conflicts. QEMU does not start if
 * another QEMU listens on the same port, and all VMs of a host share its reserved huge pages.
 */
#ifndef HA_SEATS_H
#define HA_SEATS_H

#include "agent/core/model/ha_needs.h"
#include "agent/core/model/ha_report.h"

typedef struct HaSeats HaSeats;

HaSeats *ha_seats_new(void);
void ha_seats_free(HaSeats *seats);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaSeats, ha_seats_free)

/** ha_seats_matter - do @needs (nullable) have fixed ports or huge pages? The others need no seat. */
gboolean ha_seats_matter(const HaNeeds *needs);

/** ha_seats_put - @vm is on @node (NULL: nowhere). @needs: its own; must outlive @seats. */
void ha_seats_put(HaSeats *seats, const char *vm, const HaNeeds *needs, const char *node);

/** ha_seats_move - @vm will be on @node (NULL: nowhere). One without a seat is none of ours. */
void ha_seats_move(HaSeats *seats, const char *vm, const char *node);

/** ha_seats_port - does another VM on @node have one of @vm's ports? Returns: (transfer full) "5901 of web2"; NULL when
 * none does. */
char *ha_seats_port(const HaSeats *seats, const char *vm, const char *node);

/**
 * ha_seats_pages - is what the others on a host leave of its huge pages too little for @vm?
 * @report: the host's. One that does not tell how large the pool is gets the benefit of the doubt (an earlier hactld).
 * Returns: (transfer full) what is missing and what to do; NULL when there is enough.
 */
char *ha_seats_pages(const HaSeats *seats, const char *vm, const HaReport *report);

#endif
