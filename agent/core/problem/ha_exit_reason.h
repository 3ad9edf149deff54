/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_exit_reason - encode the resource agent's exit reason for the CIB, and decode it again.
 *
 * Pacemaker reads one line, and its versions reject each other's CIB if a value has an apostrophe
 * (ha_ground_cib_behind.c). So a backtick stands for it there. Both functions change @text in place, and return it.
 */
#ifndef HA_EXIT_REASON_H
#define HA_EXIT_REASON_H

#include <glib.h>

static inline char *ha_exit_reason_encode(char *text)
{
    return g_strdelimit(g_strdelimit(text, "\t\r\n", ' '), "'", '`');
}

static inline char *ha_exit_reason_decode(char *text)
{
    return g_strdelimit(text, "`", '\'');
}

#endif
