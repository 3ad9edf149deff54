/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_layout - which corosync.conf a host has: facts of the row "corosync-conf". A host of an earlier version says
 * nothing.
 *
 *   subject            text                              value
 *   ""                 digest of what has to agree       config_version, as it is written
 *   HA_LAYOUT_RUNS     -                                 config_version, as corosync runs it
 *   HA_LAYOUT_FAILURE  why it did not take the last one
 *   HA_LAYOUT_ADDRESS  its own address on link 0
 */
#ifndef HA_LAYOUT_H
#define HA_LAYOUT_H

#define HA_LAYOUT "corosync-conf"
#define HA_LAYOUT_RUNS "runs"
#define HA_LAYOUT_FAILURE "failure"
#define HA_LAYOUT_ADDRESS "address"

#endif
