/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_all_off - raise an event after all hosts were off at the same time. No host could report it then, so the first
 * leader afterwards does.
 */
#ifndef HA_ALL_OFF_H
#define HA_ALL_OFF_H

/* The fact that a host tells: value: when it booted, Unix. */
#define HA_BOOTED "booted"

#endif
