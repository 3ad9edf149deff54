/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_copied - collect the identifiers that a cloned host shares with its original (ha_ground_copied.c). */
#ifndef IO_COPIED_H
#define IO_COPIED_H

#include <glib.h>

/** io_copied_look - for io_facts_looks.c. */
void io_copied_look(GPtrArray *facts);

/** io_copied_read - a fact "host-copied" for each name by which others tell hosts apart: subject: "iscsi", "nvme"
 * (where there are such disks), "machine-id"; text: the name. @root: "" but in tests. */
void io_copied_read(const char *root, GPtrArray *facts);

#endif
