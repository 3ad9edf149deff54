/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The voting rule of the quorum disk (quorum/rule/qd_rule.h) for two nodes, every order of events: the network is cut and mended,
 * a daemon stands still or dies at any step, corosync notices late.
 *
 * Time is reduced to the order that the leases enforce: a node's word expires, then corosync forgets its device, then the
 * other may take its silence for an answer. With one of the errors defined, spin must find two sides:
 *   LEASE_TOO_SHORT    silence counts before corosync has forgotten
 *   NO_TIMER           a daemon that stood still may say yes afterwards
 *   ACK_TOO_EARLY      a node gives way while it is quorate
 */
#ifndef CUTS
#define CUTS 1 /* how often the network is cut; 2 take 20 times as long */
#endif
#define CLAIMS 2 /* how many claims a node may make */

/* the disk */
byte claim[2], ack[2];

/* corosync */
bool alone[2]; /* its ring */
bool vote[2];
bool waits[2]; /* a new ring, and no vote yet: the old word on quorum stands */
bool quorate[2] = true;
bool alive[2] = true;
bool news[2]; /* a ring of which the daemon has not heard: a vote for the last one is refused */

/* a daemon's last write was so long ago that it may say yes no more */
bool expired[2];

#define OTHER (1 - me)
/* The lease of a slot is over at the earliest when corosync has forgotten its writer's device. */
#ifdef LEASE_TOO_SHORT
#define SILENT(i) expired[i]
#else
#define SILENT(i) (expired[i] && !alive[i])
#endif
#define COUNT(i) quorate[i] = !alone[i] || vote[i]
/* Who is quorate by the disk's vote is so alone. */
#define SAFE assert(!(alone[0] && vote[0] && !waits[0] && quorate[1]) && !(alone[1] && vote[1] && !waits[1] && quorate[0]))

inline poll(i, yes) {
    if
    :: !news[i] ->
        vote[i] = yes;
        alive[i] = true;
        waits[i] = false;
        COUNT(i);
        SAFE
    :: else
    fi
}

inline drop() {
    mine = 0;
    holds = false
}

/* Silence counts only when the other must have noticed the new ring (settle_ms). */
inline read() {
    atomic {
        theirs = claim[OTHER];
        to_me = ack[OTHER];
        was_silent = SILENT(OTHER);
        was_alone = alone[OTHER]
    }
}

active [2] proctype node() {
    byte me = _pid;
    byte mine, made, seen, acked, theirs, to_me;
    bool holds, yields, was_silent, was_alone, known_alone, lost, late;

    do
    :: made < CLAIMS ->
        atomic { /* corosync's news; a claim is for one ring */
            if
            :: news[me] ->
                news[me] = false;
                known_alone = alone[me];
                yields = false;
                drop()
            :: else
            fi;
            if
            :: expired[me] -> drop()
            :: else
            fi;
            if
            :: known_alone && !yields && mine == 0 -> made++; mine = made
            :: !known_alone -> drop()
            :: else
            fi;
            acked = 0;
            lost = !quorate[me];
#ifdef ACK_TOO_EARLY
            lost = true;
#endif
            if
            :: known_alone && yields && mine == 0 && lost -> acked = seen
            :: else
            fi
        }
        atomic { /* the slot is written: the others begin to count anew */
            claim[me] = mine;
            ack[me] = acked;
            late = expired[me];
            expired[me] = false
        }
        read();
        atomic { /* what the round says; nothing, where it took too long */
            seen = theirs;
            if
            :: expired[me] || late -> drop()
            :: !(expired[me] || late) && known_alone && !holds && mine != 0 && (to_me == mine || (was_silent && was_alone)) ->
                holds = true
            :: !(expired[me] || late) && known_alone && !holds && theirs != 0 && !was_silent && me == 1 ->
                yields = true; /* node 0 outweighs it */
                drop()
            :: else ->
                if
                :: known_alone && yields && (theirs == 0 || was_silent) -> yields = false
                :: else
                fi
            fi;
            theirs = 0;
            to_me = 0;
            acked = 0;
            was_silent = false;
            was_alone = false;
            late = false;
            lost = false
        }
#ifdef NO_TIMER
        if
        :: !expired[me] && (holds || !known_alone) -> atomic { poll(me, true) }
#else
        if
        :: atomic { !expired[me] && (holds || !known_alone) -> poll(me, true) }
#endif
        :: yields -> atomic { poll(me, false) }
        :: true /* it stands still, or has nothing to say */
        fi
    od
}

/* The leases, in their order. */
active proctype clock() {
    byte i;
    do
    :: atomic { !expired[0] -> expired[0] = true }
    :: atomic { !expired[1] -> expired[1] = true }
    :: atomic {
        (expired[0] && alive[0]) || (expired[1] && alive[1]) ->
        if
        :: expired[0] && alive[0] -> i = 0
        :: expired[1] && alive[1] -> i = 1
        fi;
        alive[i] = false;
        vote[i] = false;
        waits[i] = false;
        COUNT(i);
        SAFE
    }
    od
}

inline enter(i, is_alone) {
    alone[i] = is_alone;
    news[i] = true;
    if
    :: alive[i] -> waits[i] = true
    :: else -> COUNT(i)
    fi;
    SAFE
}

/* Each side notices a cut for itself; they come together at once. */
active proctype network() {
    byte cuts;
    do
    :: cuts++;
        if
        :: atomic { enter(0, true) }; atomic { enter(1, true) }
        :: atomic { enter(1, true) }; atomic { enter(0, true) }
        fi;
        if
        :: cuts == CUTS -> break
        :: else
        fi;
        atomic {
            alone[0] = false; /* before the other asks who is alone */
            alone[1] = false;
            enter(0, false);
            enter(1, false)
        }
    od
}
