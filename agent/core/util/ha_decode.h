/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_decode - convert a text file, as an editor may have saved it, to plain UTF-8. */
#ifndef HA_DECODE_H
#define HA_DECODE_H

#include <glib.h>

/**
 * ha_decode - take away a byte-order mark, and turn UTF-16 into UTF-8.
 * @data: borrowed, any bytes; NULL with a @len of 0.
 * @ret_len: bytes of the result.
 *
 * UTF-16 is known by its mark, or by the NUL beside its first letter. What is no sound UTF-16 comes back as it is, for
 * the caller's own check of UTF-8.
 * Returns: (transfer full), with a NUL behind it.
 */
char *ha_decode(const char *data, gsize len, gsize *ret_len);

#endif
