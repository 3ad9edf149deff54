/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_lock - the state of the locks on a VM's disk images, as a host finds it before a start and reports it afterwards.
 *
 * A host that refused a start because of a lock keeps testing it, and reports a fact (ha_fact.h): the id HA_LOCK_FACT,
 * the VM as subject, a HaLockState as value, and the image's path as text unless the state is HA_LOCK_FREE. No fact
 * means that the host has not tested yet, or runs a release that does not. A release that does always reports
 * the fact with the subject "" as well.
 */
#ifndef HA_LOCK_H
#define HA_LOCK_H

#include <glib.h>

#define HA_LOCK_FACT "image-lock"

/* The file locks-watched tells the resource agent that a refused start will be repeated: hactld touches it every
 * second, as long as there is a leader whose release does that. */
#define HA_LOCK_WATCHED_S 3 /* an older file was left by a hactld that has died, or hangs */

/* The numbers are on the wire. */
typedef enum {
    HA_LOCK_FREE = 0,    /* no conflict was found; this includes images that could not be tested */
    HA_LOCK_HELD = 1,    /* a process, or a file server on behalf of a client, holds a conflicting lock */
    HA_LOCK_BLOCKED = 2, /* open() does not return: an NFS delegation or a lease is being recalled */
} HaLockState;

/** ha_lock_text - what is wrong with the image @path, as a clause. @state: not HA_LOCK_FREE. Returns: (transfer full).
 */
char *ha_lock_text(HaLockState state, const char *path);

#endif
