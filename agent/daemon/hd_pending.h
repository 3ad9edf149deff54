/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hd_pending - answers for the clients of the control sockets: given at once, or when another host has answered. */
#ifndef HD_PENDING_H
#define HD_PENDING_H

#include "agent/daemon/hd_daemon.h"

#define HD_REQUEST_MS 45000u /* the leader must have answered by then */

typedef struct HdPending HdPending;

/** HdIntercept - sees the answer before the client does. Returns: TRUE if it will call hd_answered() itself, later. */
typedef gboolean (*HdIntercept)(HdDaemon *daemon, const HdPending *pending, const WireAnswer *answer);

/* A request that was multicast from here, and the client that waits for its answer. */
struct HdPending {
    guint64 id;
    IoControlClient *client; /* NULL: it has gone, or hactld itself asks */
    gint64 until_ms;
    char *leader;          /* who led when it was sent */
    HdIntercept intercept; /* nullable; called once */
    char *taken, *hash;    /* nullable, for intercept: a domain of this host's libvirt, and its definition */
    char *stored;          /* nullable: it waits for this definition to come back from the group */
    GBytes *held;          /* nullable: the leader's answer, until this host sees the configuration of @epoch too */
    guint64 epoch;
};

/** hd_send_last, hd_answer_now - answer, and let the client go. @frame: (transfer full). */
void hd_send_last(IoControlClient *client, GBytes *frame);
void hd_answer_now(IoControlClient *client, HaAnswer answer, const char *text);

/** hd_new_id - unique in the cluster. hd_wait - the client waits for an answer to it. Returns: borrowed. */
guint64 hd_new_id(void);
HdPending *hd_wait(HdDaemon *daemon, IoControlClient *client, guint64 id);
/** hd_end_wait - Returns: the client that waited for @id, for the caller to answer; NULL: it has gone, or timed out. */
IoControlClient *hd_end_wait(HdDaemon *daemon, guint64 id);
/** hd_ask_leader - @client: nullable. @request: borrowed. @hash: nullable: of its definition. Returns: borrowed. */
HdPending *hd_ask_leader(HdDaemon *daemon, IoControlClient *client, HaRequest *request, const char *hash);

/** hd_answered - an answer came for a request; if it was one of ours its client gets it, when this host sees what the
 * leader saw: what is asked here next is answered from that. */
void hd_answered(HdDaemon *daemon, const WireAnswer *answer);
/** hd_stored - a definition that was multicast from here has come back: it is everywhere. */
void hd_stored(HdDaemon *daemon, const char *hash);

#endif
