/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_hook - run the admin's hook programs in /etc/hactl/migrate.d before and after a live migration.
 *
 * They run one at a time, in the order of their names, with the arguments PHASE VM FROM TO and an environment of their
 * own: HACTL_PHASE, HACTL_SIDE, HACTL_VM, HACTL_UUID, HACTL_FROM, HACTL_TO, HACTL_URGENT, HACTL_RESULT, HACTL_REASON. A
 * program that exceeds its timeout is killed with its children. One that cannot be run is skipped, and `hactl check`
 * reports it.
 */
#pragma once

#include <glib.h>

#define RA_HOOK_URGENT_MS 10000 /* at most, where the VM has to leave its host */

typedef struct {
    const char *dir;
    const char *vm, *from, *to;
    const char *uuid;                        /* nullable */
    const char *side;                        /* "source", "target" */
    gboolean urgent;                         /* its host is about to go: nothing may hold it up */
    gint each_ms;                            /* the time of one program */
    gint64 until_us;                         /* monotonic: that of all of them */
    gboolean (*stopped)(gconstpointer data); /* nullable; asked often: the move is no longer wanted */
    gconstpointer data;
} RaHook;

/** ra_hook_host_is_urgent - is this host shutting down, or is its hardware failing? Then every migration from it is
 * urgent, whoever begins it. @run_dir: stands for /run/hactl. */
gboolean ra_hook_host_is_urgent(const char *run_dir);

/** ra_hook_any - is there any that can be run? */
gboolean ra_hook_any(const char *dir);

/**
 * ra_hook_before - may it begin?
 * @ret_run: how many programs have begun: they are told of the end, too.
 *
 * Returns: (transfer full) NULL when all agree, else why not: "10-backup refuses: ...", of the first that fails. The
 * others are not asked then, unless it is urgent.
 */
char *ra_hook_before(const RaHook *hook, guint *ret_run);

/**
 * ra_hook_after - tell how it ended.
 * @run: the first so many programs; G_MAXUINT: all.
 * @result: "moved", "stayed" or "unclear". @reason: nullable: why it stayed.
 *
 * Returns: (transfer full) NULL, or which failed: that changes nothing.
 */
char *ra_hook_after(const RaHook *hook, guint run, const char *result, const char *reason);
