/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_owner - keep libvirt from changing the owner of images on shared file systems.
 *
 * libvirt gives an image to QEMU's user at a start, and back to root when the domain ends outside a migration. If
 * another host runs the VM by then, an NFS server refuses its next write (virSecurityDACRestoreImageLabelSingle). So
 * such disks get <seclabel model='dac' relabel='no'/> in the running domain, and hactl sets the owner itself
 * (io_owner.h). The cluster's definition stays as the admin wrote it.
 */
#ifndef IO_DEFINITION_OWNER_H
#define IO_DEFINITION_OWNER_H

#include <glib.h>
#include <libxml/tree.h>

/** IoOwnerChoice - is this <disk> to get the label? It may prepare the disk's files. */
typedef gboolean (*IoOwnerChoice)(const xmlNode *disk, gpointer data);

/** io_definition_owner_is_dynamic - does libvirt on this host change the owners of images (qemu.conf)? */
gboolean io_definition_owner_is_dynamic(void);

/** io_definition_owner_is_default - does the domain run as QEMU's usual user, with libvirt's usual relabelling? */
gboolean io_definition_owner_is_default(const char *xml);

/**
 * io_definition_owner_label - add the label to disks.
 * @xml: a domain, or one <disk>.
 * @choose: asked about each file that only this VM writes to and that has no DAC label yet; about none when the domain
 * has a DAC label of its own.
 * Returns: (transfer full); NULL when nothing was added.
 */
char *io_definition_owner_label(const char *xml, IoOwnerChoice choose, gpointer data);

/** io_definition_owner_is_shared - an IoOwnerChoice: does the file lie on a shared file system? */
gboolean io_definition_owner_is_shared(const xmlNode *disk, gpointer unused);

/** io_definition_owner_has_label, _unlabel - of a disk's <source>. @source: nullable. */
gboolean io_definition_owner_has_label(const xmlNode *source);
void io_definition_owner_unlabel(xmlNode *source);

#endif
