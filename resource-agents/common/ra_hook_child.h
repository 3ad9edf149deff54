/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_hook_child - run one hook program until it exits or times out; on a timeout, its children are killed with it. */
#pragma once

#include <glib.h>

typedef enum {
    RA_HOOK_AGREED,  /* it ended with status 0 */
    RA_HOOK_REFUSED, /* with another one, or by a signal */
    RA_HOOK_HUNG,    /* its time was over */
    RA_HOOK_STOPPED, /* @stopped said so */
    RA_HOOK_NOT_RUN  /* the kernel could not run it */
} RaHookEnd;

typedef struct {
    const char *const *argv; /* ended by NULL; argv[0] is a path */
    char **env;
    gint time_ms;                            /* above 0 */
    gboolean (*stopped)(gconstpointer data); /* nullable */
    gconstpointer data;
} RaHookChild;

/**
 * ra_hook_child_run - blocks for its time and three seconds at most.
 * @ret_said: (transfer full), never NULL: the last line of its standard error; without one, for RA_HOOK_REFUSED, how it
 * ended.
 */
RaHookEnd ra_hook_child_run(const RaHookChild *child, char **ret_said);
