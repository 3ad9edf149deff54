/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_image_head - inspect the first bytes of an untrusted disk image, to detect truncation and references to other
 * files. Pure.
 *
 * QEMU reads what is missing from a truncated file as zeros, and opens any file that a header names.
 * Each @head has CLI_IMAGE_HEAD_BYTES, with zeros behind the end of the file.
 */
#ifndef CLI_IMAGE_HEAD_H
#define CLI_IMAGE_HEAD_H

#include <glib.h>

#define CLI_IMAGE_HEAD_BYTES 65536U

/** cli_image_head_length - the least length of a complete file: by the partitions of a raw image, or the header of a
 * VDI. @format: as qemu-img names it. Returns: bytes; 0 if the head does not tell. */
guint64 cli_image_head_length(const guint8 *head, const char *format);

/** cli_image_head_names_files - could QEMU, if it guesses the format, read other files as a part of this disk? */
gboolean cli_image_head_names_files(const guint8 *head);

#endif
