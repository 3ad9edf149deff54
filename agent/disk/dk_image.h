/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_image - inspect, measure and create disk images with qemu-img. */
#ifndef DK_IMAGE_H
#define DK_IMAGE_H

#include "agent/image/io_image.h"

/* How qemu-img gets at one. All borrowed. */
typedef struct {
    const char *name;    /* for an admin */
    const char *address; /* a path, or as dk_address.h makes it */
    const char *secret;  /* nullable */
    const char *format;
} DkImageAt;

/**
 * dk_image_command - qemu-img, with the logins that its images need; as QEMU's user if root is denied one of them.
 * @words: its verb, and what follows. @secret, @other_secret: nullable.
 * Returns: (transfer full); NULL: libvirt has no such secret.
 */
GStrv dk_image_command(const char *const *words, const char *secret, const char *other_secret, GError **error);

/** dk_image_read - also of one that a VM writes to. */
gboolean dk_image_read(DkImageAt at, IoImage *ret_image, GError **error);

/** dk_image_measure - find out how much a copy of @image has to write (held_bytes). */
void dk_image_measure(DkImageAt at, IoImage *image);

/** dk_image_create - thin, with the size and layout of @like. The file is there, and empty. */
gboolean dk_image_create(const char *path, const char *format, const IoImage *like, GError **error);

/** dk_image_is_blank - is there nothing at the front of it, where tables and filesystems begin? */
gboolean dk_image_is_blank(DkImageAt at, const char *scratch, gboolean *ret_blank, GError **error);

#endif
