/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_layout - the facts with the id "corosync-conf", in which a host reports which corosync.conf it has. Hosts with an
 * older version do not report them.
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
