/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_viewers - the clients that watch the cluster, and when they are to get its next view.
 *
 * Most clients show loads and ages, and get a view after every step. Those that draw a picture of the cluster
 * (Call.picture) get one when something in it has changed, and periodically for what changes with time alone. The
 * reason is that with 5,000 VMs, building a view takes as long as hundreds of reports.
 */
#ifndef HD_VIEWERS_H
#define HD_VIEWERS_H

#include "agent/core/ha_core.h"
#include "agent/io/io_control.h"

#define HD_WATCH_MS 500u     /* a client gets at most one view in this time, */
#define HD_WATCH_NEWS_MS 10u /* or in this, where more than loads has changed: who waits for a move's end sees it */
#define HD_WATCH_SHARE 20    /* of the time at most one part in so many goes into views */
#define HD_PICTURE_MS 10000u /* and at least one in this, where nothing changes */

typedef struct HdViewers HdViewers;

HdViewers *hd_viewers_new(void);
void hd_viewers_free(HdViewers *viewers);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HdViewers, hd_viewers_free)

/** hd_viewers_add - @client: borrowed until hd_viewers_gone; it has just got a view. @picture: it draws one. */
void hd_viewers_add(HdViewers *viewers, IoControlClient *client, gboolean picture, gint64 now_ms);
/** hd_viewers_gone - @client: any. */
void hd_viewers_gone(HdViewers *viewers, IoControlClient *client);

/** hd_viewers_note - the core is about to take @event. */
void hd_viewers_note(HdViewers *viewers, const HaEvent *event);
/** hd_viewers_news - something else has changed. */
void hd_viewers_news(HdViewers *viewers);

/** hd_viewers_wait_ms - Returns: after this a view is to be made, 0 for now; -1: nobody needs one as things are. */
gint64 hd_viewers_wait_ms(const HdViewers *viewers, gint64 now_ms);
/** hd_viewers_took - how long it took to make a view: the next waits in proportion. */
void hd_viewers_took(HdViewers *viewers, gint64 ms);
/** hd_viewers_send - @frame: borrowed, the view of now, for all who are to get one. Returns: FALSE when somebody was
 * passed over, since he has not taken the last one yet. */
gboolean hd_viewers_send(HdViewers *viewers, GBytes *frame, gint64 now_ms);

#endif
