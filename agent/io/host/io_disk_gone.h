/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_disk_gone - check that this host's running VMs still write to the image files that their definitions name. */
#ifndef IO_DISK_GONE_H
#define IO_DISK_GONE_H

#include <glib.h>
#include <libvirt/libvirt.h>

/**
 * io_disk_gone_text - @xml: of a running domain. @fds: a folder of links to the files that its QEMU has open, as
 * /proc/PID/fd is.
 * Returns: (transfer full) as ha_ground_facts.h has it; NULL: every image is where it was.
 */
char *io_disk_gone_text(const char *xml, const char *fds);

/** io_disk_gone_domain - the same for a domain; NULL while it is starting or arriving. */
char *io_disk_gone_domain(virDomainPtr domain, const char *fds);

/** io_disk_gone_look - the facts of ha_ground_facts.h (IoFactsLook). */
void io_disk_gone_look(GPtrArray *facts);

#endif
