/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_items - list a definition's disks, networks and devices for display. Internal to io_definition_judge.
 */
#ifndef IO_DEFINITION_ITEMS_H
#define IO_DEFINITION_ITEMS_H

#include "agent/definition/io_definition_judge.h"

#include <libxml/tree.h>

/** io_definition_items - append to verdict->disks, networks and devices. @root: a <domain>. */
void io_definition_items(const xmlNode *root, IoDefinitionVerdict *verdict);

/** io_definition_items_new - Returns: an empty list that owns its items. */
GPtrArray *io_definition_items_new(void);

#endif
