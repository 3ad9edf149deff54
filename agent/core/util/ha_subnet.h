/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_subnet - match addresses against a network that an admin has specified: "10.0.5.0/24", "fd00:5::/64", or an
 * interface name. Pure.
 */
#ifndef HA_SUBNET_H
#define HA_SUBNET_H

#include <glib.h>

#define HA_SUBNET_CARD_MAX 15u /* bytes of an interface's name, as the kernel has it */

/** ha_subnet_fits - is it one of the two forms? */
gboolean ha_subnet_fits(const char *text);

/**
 * ha_subnet_has - is this address of this interface meant?
 * @subnet: that fits. @address: numeric, with or without "%card".
 */
gboolean ha_subnet_has(const char *subnet, const char *card, const char *address);

#endif
