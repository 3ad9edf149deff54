/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_adopt - turn what virt-install and virt-v2v write into a definition that the cluster can store. Pure.
 *
 * Each function returns its input byte for byte if it has nothing to do, also if the input is not XML: that is for
 * io_definition_parse to refuse.
 */
#ifndef IO_DEFINITION_ADOPT_H
#define IO_DEFINITION_ADOPT_H

#include "agent/definition/io_definition.h"

/**
 * io_definition_single - merge the two definitions that virt-install prints for an installation.
 *
 * The result is the second, which is meant for later boots, with the installation media of the first. It boots from
 * its disk and, while that is empty, from what the first boots from.
 * Returns: (transfer full); NULL with IO_DEFINITION_ERROR_CONTENT if they are different VMs, or if the first needs a
 * temporary file of virt-install.
 */
GBytes *io_definition_single(GBytes *xml, GError **error);

/** io_definition_lacks_uuid - is it a domain with a name and no UUID? @ret_name: (transfer full), set if so. */
gboolean io_definition_lacks_uuid(GBytes *xml, char **ret_name);

/** io_definition_uuid - Returns: (transfer full) the UUID as it is written; NULL if there is none. */
char *io_definition_uuid(GBytes *xml);

/** io_definition_put_uuid - give @uuid to a definition that lacks one. Returns: (transfer full). */
GBytes *io_definition_put_uuid(GBytes *xml, const char *uuid);

/** io_definition_without_window - replace the SDL window that virt-v2v gives a guest without a description, and that no
 * server can open, with VNC. Returns: (transfer full). */
GBytes *io_definition_without_window(GBytes *xml);

/* A volume of a libvirt storage pool. */
typedef struct {
    char *path;
    gboolean block;
    char *format; /* nullable: as the pool has guessed it from the content */
} IoDefinitionVolume;

/** IoDefinitionLookup - find a volume. @ret_volume: its texts are (transfer full). Returns: FALSE with "WHY; REMEDY".
 */
typedef gboolean (*IoDefinitionLookup)(
    const char *pool, const char *volume, IoDefinitionVolume *ret_volume, gpointer data, GError **error);

/** io_definition_has_volumes - is a disk given as <disk type='volume'>? */
gboolean io_definition_has_volumes(GBytes *xml);

/** io_definition_resolve_volumes - give each such disk by its path. Returns: (transfer full); NULL with "WHY; REMEDY".
 */
GBytes *io_definition_resolve_volumes(GBytes *xml, IoDefinitionLookup lookup, gpointer data, GError **error);

#endif
