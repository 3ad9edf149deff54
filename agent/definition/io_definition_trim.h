/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_trim - remove the leading and trailing whitespace that hactl ignores and libvirt does not: to libvirt,
 * " web1 " is a different domain from "web1", and " 64 " is not a valid size.
 */
#ifndef IO_DEFINITION_TRIM_H
#define IO_DEFINITION_TRIM_H

#include <glib.h>
#include <libxml/tree.h>

/** io_definition_trim - of every text and attribute below @root but those that are the admin's own words: titles,
 * metadata, a kernel's command line, passwords, what QEMU or the guest's firmware is given. Returns: was there any? */
gboolean io_definition_trim(xmlNode *root);

#endif
