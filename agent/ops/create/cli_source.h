/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_source - check a downloaded disk image or ISO before it is copied.
 *
 * The format is read from the content, never from the name. An image is untrusted: its header can name a backing file
 * or a data file, and qemu-img would copy any file of this host into the guest. So hactl reads the header itself, and
 * gives qemu-img only self-contained qcow2 and raw images, with their format.
 */
#ifndef CLI_SOURCE_H
#define CLI_SOURCE_H

#include <glib.h>

typedef struct {
    char *path;         /* absolute, so that no tool takes it for a URL or an option */
    const char *format; /* "qcow2" or "raw" */
    guint64 size_bytes; /* as the guest sees it */
    guint64 held_bytes; /* what a thin copy needs */
} CliSource;

void cli_source_free(CliSource *source);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliSource, cli_source_free)

/** cli_source_image - check a bootable disk image. Returns: (transfer full); NULL with a CLI_ERROR. */
CliSource *cli_source_image(const char *path, GError **error);

/** cli_source_iso - check a CD or DVD image. Returns: (transfer full); NULL with a CLI_ERROR. */
CliSource *cli_source_iso(const char *path, GError **error);

#endif
