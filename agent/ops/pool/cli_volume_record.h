/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_volume_record - the list of volumes that hactl has created for a VM, in the <metadata> of its definition. Pure.
 *
 * `vm remove --remove-disks` deletes no others. The record names the VM's UUID, so it survives a rename, and a copy of
 * the definition that is used for another VM has no record.
 */
#ifndef CLI_VOLUME_RECORD_H
#define CLI_VOLUME_RECORD_H

#include <glib.h>

#define CLI_VOLUME_RECORD_URI "urn:hactl:volumes:1"

/** cli_volume_record_add - the definition @xml with @path in its record.
 * Returns: (transfer full); @xml itself if it is not a domain with a UUID. */
GBytes *cli_volume_record_add(GBytes *xml, const char *path);

/** cli_volume_record_read - Returns: (transfer full) the recorded paths; never NULL. */
char **cli_volume_record_read(GBytes *xml);

#endif
