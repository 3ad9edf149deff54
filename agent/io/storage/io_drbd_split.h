/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_drbd_split - check whether a block device on DRBD can suffer a split brain, with different data on different
 * hosts.
 *
 * It cannot if each connection has protocol C, so that a write is complete only on all disks, and if a host that has
 * lost its peers stops writing: by `fencing resource-and-stonith`, or by a quorum of more than half of the nodes
 * (DRBD 9). With `resource-only` the writes go on while the peer is being fenced. The kernel's settings count, not
 * those in /etc/drbd.d.
 */
#ifndef IO_DRBD_SPLIT_H
#define IO_DRBD_SPLIT_H

#include <glib.h>

/** io_drbd_split_minors - @root: "", or where a copy of /sys is. @path: a block device, or a link to one.
 * Returns: (transfer full) guint: the minor numbers of the DRBD devices that it is, or lies on. */
GArray *io_drbd_split_minors(const char *root, const char *path);

/** io_drbd_split_judge - @show: the output of `drbdsetup show all --show-defaults`, of DRBD 8.4 or 9. Pure.
 * Returns: (transfer full) "WHAT; REMEDY" if that device could split, or @show does not tell; NULL if it cannot. */
char *io_drbd_split_judge(const char *show, guint minor);

/** io_drbd_split_ask - the same of this host's device at @path. Runs drbdsetup only if that lies on DRBD. Blocks. */
char *io_drbd_split_ask(const char *root, const char *path);

/** io_drbd_split_look_in - add a fact for each link in @directory (ST_LVM) to a device that could split. */
void io_drbd_split_look_in(const char *root, const char *directory, GPtrArray *facts);
/** io_drbd_split_look - an IoFactsLook. */
void io_drbd_split_look(GPtrArray *facts);

#endif
