/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mf_decode - convert a text file, which an editor may have saved with a byte-order mark or as UTF-16, to plain UTF-8.
 */
#ifndef MF_DECODE_H
#define MF_DECODE_H

#include <glib.h>

/**
 * mf_decode - take away a byte-order mark, and turn UTF-16 into UTF-8.
 * @data: borrowed, any bytes; NULL with a @len of 0.
 *
 * UTF-16 is known by its mark, or by the NUL beside its first letter. What can't be converted comes back as it is, for
 * the caller's own check of UTF-8.
 * Returns: (transfer full), never NULL.
 */
GBytes *mf_decode(const char *data, gsize len);

#endif
