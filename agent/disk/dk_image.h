/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_image - what qemu-img says of an image, and does with one. */
#ifndef DK_IMAGE_H
#define DK_IMAGE_H

#include <glib.h>

/* How qemu-img gets at one. All borrowed. */
typedef struct {
    const char *name;    /* for an admin */
    const char *address; /* a path, or as dk_address.h makes it */
    const char *secret;  /* nullable */
    const char *format;
} DkImageAt;

typedef struct {
    guint64 size_bytes; /* as a guest sees it */
    guint64 held_bytes; /* that it and what it is based on take; the size where nobody can tell */
    char *based_on;     /* nullable */
    gboolean encrypted, snapshots;
} DkImage;

void dk_image_clear(DkImage *image);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(DkImage, dk_image_clear)

/** dk_image_parse - `qemu-img info --backing-chain --output=json`; pure. */
gboolean dk_image_parse(const char *json, DkImage *ret_image, GError **error);

/**
 * dk_image_command - qemu-img, with the logins that its images need; as QEMU's user if root is denied one of them.
 * @words: its verb, and what follows. @secret, @other_secret: nullable.
 * Returns: (transfer full); NULL: libvirt has no such secret.
 */
GStrv dk_image_command(const char *const *words, const char *secret, const char *other_secret, GError **error);

/** dk_image_read - also of one that a VM writes to. */
gboolean dk_image_read(DkImageAt at, DkImage *ret_image, GError **error);

/** dk_image_create - thin, of that size. The file is there, and empty. */
gboolean dk_image_create(const char *path, const char *format, guint64 size_bytes, GError **error);

/** dk_image_is_blank - is there nothing at the front of it, where tables and filesystems begin? */
gboolean dk_image_is_blank(DkImageAt at, const char *scratch, gboolean *ret_blank, GError **error);

#endif
