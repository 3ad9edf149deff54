/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_remedy - the advice on how to fix a finding: a sentence in which the commands are marked. Pure.
 *
 * Commands are marked in the format string, so a name that is substituted into it is never taken for one:
 *
 *     ha_remedy("on %s, run `virsh destroy {}`", node)
 *
 * Admins see a command in single quotes. "{}" stands for the finding's subject, quoted for the shell where necessary.
 * A remedy is passed by value, and is used up by the function that receives it.
 */
#ifndef HA_REMEDY_H
#define HA_REMEDY_H

#include <glib.h>

typedef struct {
    char *marked;       /* private */
    gboolean received;  /* it arrived as plain text, so its commands are not marked */
    gboolean no_action; /* the problem ends by itself */
} HaRemedy;

HaRemedy ha_remedy(const char *format, ...) G_GNUC_PRINTF(1, 2);
#define HA_NO_REMEDY ha_remedy("%s", "")
/** ha_remedy_received - a remedy that another host, program or file supplied as text. @text: nullable. */
HaRemedy ha_remedy_received(const char *text);
/** ha_remedy_no_action - @remedy, marked as that of a problem that ends by itself. */
HaRemedy ha_remedy_no_action(HaRemedy remedy);
/** ha_remedy_join - @first, directly followed by @second. */
HaRemedy ha_remedy_join(HaRemedy first, HaRemedy second);

/**
 * ha_remedy_finish - the remedy as admins read it.
 * @subject: nullable if the remedy has no "{}".
 * @ret_commands: nullable; (transfer full) char*, in their order in the text. NULL for a remedy that was received.
 * Returns: (transfer full).
 */
char *ha_remedy_finish(HaRemedy remedy, const char *subject, GPtrArray **ret_commands);

/* Texts of older versions may have more than one "; ": in the description of a fact, and in the remedy of all else. */
typedef enum { HA_SPLIT_FIRST, HA_SPLIT_LAST } HaSplit;

/**
 * ha_remedy_split - decode "WHAT; REMEDY", the form in which hosts, Pacemaker and stored files pass a fault on.
 * @text: nullable. @ret_what: (transfer full).
 * Returns: borrowed: the remedy; "" if there is none.
 */
const char *ha_remedy_split(const char *text, HaSplit at, char **ret_what);

#endif
