/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_lines - parse corosync.conf line by line, the same way as corosync does (exec/coroparse.c). Pure.
 */
#ifndef SU_LINES_H
#define SU_LINES_H

#include <glib.h>

typedef enum {
    SU_LINE_OPEN,  /* "node {" */
    SU_LINE_ITEM,  /* "name: node1", with any blanks */
    SU_LINE_CLOSE, /* "}" */
} SuLineKind;

typedef struct {
    SuLineKind kind;
    const char *section;     /* "nodelist.node"; "" outside of all. Of OPEN and CLOSE their own */
    const char *key, *value; /* of an ITEM */
    guint number;            /* of the line in the text, from 0 */
} SuLine;

/** su_lines_each - call @on for every line that is no comment, in their order. @conf: borrowed. What @line points to is
 * gone after the call. */
void su_lines_each(const char *conf, void (*on)(const SuLine *line, gpointer data), gpointer data);

#endif
