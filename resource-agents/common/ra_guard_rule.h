/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_guard_rule - may a VM be started here, by what the other hosts say of it? Pure.
 *
 * Pacemaker starts a VM only where it believes that none runs. This rule catches where it believes wrongly: a migration
 * that arrived although its source died before it could say so, a host that was declared fenced and lives, an admin's
 * own `virsh start`.
 *
 *   answer                   member of the cluster                         lost host
 *   has it                   refuse                                        refuse: it was not fenced
 *   another machine of its   refuse                                        refuse
 *   name writes to its disk
 *   arriving                 ask again; at last refuse                     the same
 *   absent                   start                                         start
 *   silent, unreachable      see below                                     start if it was fenced or has shut down.
 *                                                                          Else as for a member; without quorum, where
 *                                                                          nobody fences: ask again; at last refuse
 *
 * The target of a mark (ha_mark.h) may run the VM unknown to Pacemaker. It has to answer "absent", be fenced, or
 * have declared the mark void when it shut down (ra_incoming.h).
 *
 * A host that counts as fenced before its watchdog has reset it (ra_departure.h) is waited for, unless it says "absent".
 *
 * A member whose libvirt is silent is asked for its QEMU processes instead (ra_witness.h). Without one it counts as
 * absent; with one it is asked again, and then refuses. If its witness is silent too, only Pacemaker's history permits
 * the start: a probe or stop on that host, which judge by the processes (ra_monitor.c), and no migration from or to it.
 */
#pragma once

#include <glib.h>

typedef enum {
    RA_GUARD_ABSENT,      /* its libvirt answered: no such VM runs there */
    RA_GUARD_HAS_IT,      /* running, paused, leaving, half of a post-copy: its memory and disks are in use */
    RA_GUARD_TWIN,        /* a domain of its name and another uuid runs there, on its disk */
    RA_GUARD_ARRIVING,    /* an incoming migration; it does not run there yet */
    RA_GUARD_SILENT,      /* the machine answers, its libvirt does not */
    RA_GUARD_UNREACHABLE, /* nobody answers at its address */
} RaGuardAnswer;

typedef struct {
    char *node;
    gboolean member; /* of corosync's present membership */
    RaGuardAnswer answer;
    gboolean migration_on_record; /* one of this VM, from or to it; only asked for when RA_GUARD_RECORD was returned */
    gboolean unfenced; /* lost, not fenced yet, and this side of the cluster fences nobody: it has no quorum */
    gboolean unprobed; /* Pacemaker has not seen the VM stopped there; known together with migration_on_record */
    gboolean has_process; /* its witness has said so */
    gboolean unclean;     /* lost, and this side has yet to fence it */
    gboolean fenced;      /* lost, and its fencing is on record */
    gboolean resetting;   /* it counts as fenced, and its watchdog may not have expired yet */
    gboolean marked;      /* the target of the VM's mark; known together with migration_on_record */
} RaGuardPeer;

typedef enum {
    RA_GUARD_START,  /* nothing known speaks against it */
    RA_GUARD_AGAIN,  /* ask the hosts once more */
    RA_GUARD_RECORD, /* read migration_on_record and unprobed of every peer, then judge with recorded = TRUE */
    RA_GUARD_REFUSE
} RaGuardVerdict;

/**
 * ra_guard_judge - judge the answers.
 * @peers: n, of RaGuardPeer*; borrowed.
 * @patience_over: silent members were asked for long enough.
 * @time_over: there is no time left to ask an arriving VM's host again.
 * @recorded: migration_on_record and unprobed are known.
 * @ret_peer: the peer that decided, borrowed; NULL with RA_GUARD_START.
 */
RaGuardVerdict ra_guard_judge(const GPtrArray *peers, gboolean patience_over, gboolean time_over, gboolean recorded,
    const RaGuardPeer **ret_peer);

/** ra_guard_reason - why this peer made the rule refuse, for the admin; owned by the caller. */
char *ra_guard_reason(const RaGuardPeer *peer);
