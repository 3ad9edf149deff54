/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_disk - list the disks in a domain's XML, by canonical names that can be compared (ha_disk.h).
 */
#ifndef IO_DEFINITION_DISK_H
#define IO_DEFINITION_DISK_H

#include <glib.h>
#include <libxml/tree.h>

/**
 * io_definition_disk_name - what a <disk> stands on.
 * Files without "..", doubled slashes and links that can be followed; devices by their lasting name (io_device.h);
 * servers in lower case, with
 * libvirt's default port; an iSCSI target with its LUN; RBD's monitors without their ports.
 * Returns: (transfer full); NULL for an empty drive, and for what has no name that two VMs could share.
 */
char *io_definition_disk_name(const xmlNode *disk);

/** io_definition_rbd_path - the same of a <source> that is a volume of an RBD pool (ha_rbd.h). @source: nullable.
 * Returns: (transfer full); NULL for any other. */
char *io_definition_rbd_path(const xmlNode *source);

/** io_definition_path_name - the same of a file or device by its absolute path, or of a volume of an RBD pool.
 * Returns: (transfer full). */
char *io_definition_path_name(const char *path);

/** io_definition_disk_is_own - does the VM write to this <disk>, and share it with nobody? Neither <readonly/>,
 * <shareable/>, <transient/> nor a CD-ROM. */
gboolean io_definition_disk_is_own(const xmlNode *disk);

/** io_definition_disks_own - the names of those. @names: char*, appended to. */
void io_definition_disks_own(const xmlNode *root, GPtrArray *names);

/** io_definition_disks_of - the same of a domain's XML as text. Returns: (transfer full) the domain's name; NULL when
 * it has none, or is no domain. */
char *io_definition_disks_of(const char *xml, GPtrArray *names);

/** io_definition_disks_growing - the directories of the files that get longer as the guest writes: those that are not
 * raw. @directories: char*, appended to. */
void io_definition_disks_growing(const xmlNode *root, GPtrArray *directories);

#endif
