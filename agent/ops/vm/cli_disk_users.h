/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_disk_users - does anything still need a volume that is about to be deleted?
 *
 * Users are the cluster's other VMs, the libvirt domains of every host that is up (running or not), and the images in
 * the volume's directory; each with its backing chain.
 */
#ifndef CLI_DISK_USERS_H
#define CLI_DISK_USERS_H

#include <glib.h>

/**
 * cli_disk_users_find - ask the cluster and its hosts.
 * @vm: nullable: the VM that the volumes belong to, which does not count.
 * @paths: NULL-terminated, without line breaks.
 * Returns: (transfer full) path -> "VM web2", for those that are in use; NULL with a CLI_ERROR if something could not
 * be inspected.
 */
GHashTable *cli_disk_users_find(const char *vm, const char *const *paths, const char *title, GError **error);

/** cli_disk_users_bases - io_images_read_all of a VM's definition. Returns: (transfer full); NULL with a CLI_ERROR. */
GPtrArray *cli_disk_users_bases(const char *vm, const char *title, GError **error);

/** cli_disk_users_names - does a drive of the domain @xml use @path, also as a backing image or the target of a copy?
 * Only the XML is read. A volume of a libvirt storage pool counts by its file name. */
gboolean cli_disk_users_names(const char *xml, const char *path);

#endif
