/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_text - convert a definition file, as saved by any editor, to the plain UTF-8 that libvirt always
 * accepts.
 */
#ifndef IO_DEFINITION_TEXT_H
#define IO_DEFINITION_TEXT_H

#include <glib.h>

/**
 * io_definition_text - UTF-8 without a byte-order mark and without blank lines before the XML declaration.
 * @data: @len bytes. UTF-16 is known by its mark or its first "<"; another encoding by the XML declaration.
 * @ret_why: set when it can't be read: what is wrong, to follow "the file "; (transfer full).
 *
 * Text that was good already comes back byte for byte. Returns: (transfer full), NULL and @ret_why.
 */
GBytes *io_definition_text(const char *data, gsize len, char **ret_why);

#endif
