/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_archive - the file of `hactl backup`: a tar archive, compressed with gzip.
 *
 *   hactl-backup/format       "1"
 *   hactl-backup/cib.xml      Pacemaker's configuration
 *   hactl-backup/invitation   corosync's configuration and key, and the certificate authorities (su_invitation.h)
 *   etc/..., var/...          cli_archive_places, under their own names
 */
#ifndef CLI_ARCHIVE_H
#define CLI_ARCHIVE_H

#include <glib.h>

/** cli_archive_write - @path: must not exist; it is made whole or not at all, for root alone. Returns: FALSE with
 * CLI_ERROR. */
gboolean cli_archive_write(const char *path, const char *cib, const char *invitation, GError **error);

/** cli_archive_read - @member: "cib.xml", "invitation". Returns: (transfer full); NULL with CLI_ERROR, also when @path
 * is no archive of a known format. */
char *cli_archive_read(const char *path, const char *member, GError **error);

/** cli_archive_put_files - the files below cli_archive_places, on this host. One that is replaced is kept as
 * NAME.before-restore. */
gboolean cli_archive_put_files(const char *path, GError **error);

/**
 * cli_archive_configuration - what is to replace the <configuration> of a new cluster; pure.
 * @saved: the archive's CIB. @current: the new cluster's. @stopped: no VM is to start.
 * Returns: (transfer full); NULL with CLI_ERROR when @current has resources, or other hosts than @saved.
 */
char *cli_archive_configuration(const char *saved, const char *current, gboolean stopped, GError **error);

#endif
