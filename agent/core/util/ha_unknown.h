/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_unknown - error messages for an unknown name: suggest the intended name, and point out invisible characters in the
 * typed one.
 */
#ifndef HA_UNKNOWN_H
#define HA_UNKNOWN_H

#include <glib.h>

/** ha_unknown_hidden - the first character of @name that a reader doesn't see, or takes for a blank: "a no-break space
 * (U+00A0)". @name: UTF-8. Returns: (transfer full); NULL: it has none. */
char *ha_unknown_hidden(const char *name);

/** ha_unknown_meant - which of @names (char*) was meant by @typed: the one that reads the same, else the nearest.
 * Returns: borrowed; NULL: none is near. */
const char *ha_unknown_meant(const char *typed, const GPtrArray *names);

/** ha_unknown_names - @named: of structs whose first member is their name (ha_sorted.h). Returns: (transfer full)
 * char*, borrowed. */
GPtrArray *ha_unknown_names(const GPtrArray *named);

/** ha_unknown_text - "no VM named web; did you mean web1? Run 'hactl vm list' to see the VMs". @kind: "VM". @list:
 * "vm". @names: char*, those that there are. Returns: (transfer full). */
char *ha_unknown_text(const char *kind, const char *list, const char *typed, const GPtrArray *names);

#endif
