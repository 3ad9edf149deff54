/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_trim - take out the outer blanks that hactl reads over and libvirt does not: " web1 " is another domain
 * than "web1", and " 64 " no size.
 */
#ifndef IO_DEFINITION_TRIM_H
#define IO_DEFINITION_TRIM_H

#include <glib.h>
#include <libxml/tree.h>

/** io_definition_trim - of every text and attribute below @root but those that are the admin's own words: titles,
 * metadata, a kernel's command line, passwords, what QEMU or the guest's firmware is given. Returns: was there any? */
gboolean io_definition_trim(xmlNode *root);

#endif
