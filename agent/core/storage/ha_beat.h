/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_beat - storage heartbeats: is a host that has dropped off the network dead, or alive but isolated? Pure.
 *
 * Every host writes a small record to shared storage once a second. The other hosts read it when corosync has lost
 * contact with the writer. The clocks of two hosts are never compared: what counts is whether a record changes while
 * the reader watches it, and how long the writer kept writing after its last report, by the writer's own clock.
 *
 * The result has no effect on fencing: a lost host is always fenced. But a host that still writes keeps its NFS lease
 * (ha_leases.h).
 */
#ifndef HA_BEAT_H
#define HA_BEAT_H

#include "agent/core/model/ha_view.h"

#define HA_BEAT_PERIOD_MS 1000u
#define HA_BEAT_STALE_MS 4000 /* no change for so long: it has stopped */
#define HA_BEAT_PLACES_MAX 2u /* as many directories are written to */
#define HA_BEAT_BYTES 128u    /* a record's text with its final newline takes less */
#define HA_BEAT_PROPERTY "hactl-heartbeat"

/* ---- a record ---- */

typedef struct {
    guint64 life;  /* of the writing hactld: random */
    gint64 at_ms;  /* the writer's clock since its boot */
    guint32 heard; /* hosts that the writer hears, itself among them */
} HaBeat;

/** ha_beat_encode - Returns: (transfer full) a line of less than HA_BEAT_BYTES. @node: whose record it is. */
char *ha_beat_encode(const HaBeat *beat, const char *node);
/** ha_beat_decode - @text: ends with 0. Returns: FALSE for what is torn, another host's, or no record. */
gboolean ha_beat_decode(const char *text, const char *node, HaBeat *ret_beat);

/* ---- where ---- */

/**
 * ha_beat_places - the directories that hosts write to.
 *
 * The property hactl-heartbeat says which: "off" is none, else directories, separated by blanks. Without it they are
 * the first two pools on filesystems that hosts share, one of a filesystem. All hosts choose the same, since they
 * choose from what all of them report. Returns: (transfer full) char *, keys as in HaReportStorage.
 */
GPtrArray *ha_beat_places(const HaView *view);

/* ---- what it tells ---- */

typedef enum {
    HA_BEAT_UNKNOWN,     /* the host is heard, or nothing that is fresh can be read of it */
    HA_BEAT_DEAD,        /* it wrote until the network lost it, and has stopped */
    HA_BEAT_ISOLATED,    /* it writes, and hears no other host */
    HA_BEAT_PARTITIONED, /* it writes, and hears others */
    HA_BEAT_SIGNS
} HaBeatSign;

const char *ha_beat_word(HaBeatSign sign);

typedef struct {
    HaBeatSign sign;
    const char *place; /* borrowed; NULL when UNKNOWN */
    gint64 since_ms;   /* since it wrote there */
} HaBeatVerdict;

/** ha_beat_judge - by what all hosts that report have read of @node. */
HaBeatVerdict ha_beat_judge(const HaView *view, const char *node);

/** ha_beat_lives - ISOLATED or PARTITIONED. */
gboolean ha_beat_lives(HaBeatSign sign);

/** ha_beat_sentence - "it still writes to file:/srv/vms, the last time 0.4 s ago, and hears no other host". Returns:
 * (transfer full), NULL when UNKNOWN. */
char *ha_beat_sentence(const HaBeatVerdict *verdict);

/** ha_beat_objection - to an admin's word that @node is off. @verdict: it lives. Returns: (transfer full). */
char *ha_beat_objection(const char *node, const HaBeatVerdict *verdict);

/** ha_beat_record - the same for afterwards: "isolated: it still wrote to file:/srv/vms, and heard no other host".
 * Returns: (transfer full), NULL when UNKNOWN. */
char *ha_beat_record(const HaBeatVerdict *verdict);

#endif
