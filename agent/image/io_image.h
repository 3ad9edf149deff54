/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_image - a disk image's size, backing file and features, according to qemu-img. Every kind of disk copy checks its
 * source with this. */
#ifndef IO_IMAGE_H
#define IO_IMAGE_H

#include <glib.h>

typedef struct {
    guint64 size_bytes; /* as the guest sees it */
    guint64 held_bytes; /* what a thin copy has to write; the whole size where that is not known */
    char *based_on;     /* nullable: its backing file */
    char *options;      /* nullable: qemu-img's -o for a qcow2 image of the same layout */
    gboolean encrypted, snapshots;
    gboolean bitmaps; /* of incremental backups */
} IoImage;

void io_image_clear(IoImage *image);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(IoImage, io_image_clear)

/** io_image_parse - the output of `qemu-img info --backing-chain --output=json`; pure. held_bytes is only what the
 * files occupy, which is too little for compressed images and block devices. */
gboolean io_image_parse(const char *json, IoImage *ret_image, GError **error);

/** io_image_parse_running - the same for the image @path, from a running QEMU's answer to query-block; pure. */
gboolean io_image_parse_running(const char *json, const char *path, IoImage *ret_image, GError **error);

/** io_image_take_measure - set held_bytes from `qemu-img measure -O qcow2 --output=json`; pure. @json: NULL if that
 * failed: the whole size counts then. */
void io_image_take_measure(IoImage *image, const char *json);

/** io_image_read_file - both, of a local file that a VM may be writing to. Blocks for up to a minute; thread-safe. */
gboolean io_image_read_file(const char *path, const char *format, IoImage *ret_image, GError **error);

/** io_image_against - what a copy would lose. @disk: "vda". @name: the image, for the remedy. Returns: (transfer full)
 * the reason with its remedy; NULL: nothing. */
char *io_image_against(const char *disk, const char *name, const IoImage *image);

/** io_image_fills_holes - does this QEMU allocate the holes of a raw image when it copies it live? @qemu_version: as
 * libvirt gives it. */
gboolean io_image_fills_holes(const char *format, guint64 qemu_version);

#endif
