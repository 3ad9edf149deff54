/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/fencing/ha_sbd.h"

#define NOTICE_S 5u /* see the timeline in the header */
#define MARGIN_S 3u
#define TIMEOUT_S 10u
#define DISK_TIMEOUT_S 30u
#define MANY_VMS 200u
#define MANY_VMS_TIMEOUT_S 30u /* for any supported size, because each change of the timeout drains every host */

static void put(GPtrArray *facts, const char *subject, const char *text, gint64 value)
{
    g_ptr_array_add(facts, ha_fact_new(HA_SBD_FACT, subject, text, value));
}

void ha_sbd_fill(const HaSbd *sbd, GPtrArray *facts)
{
    if (!sbd->ring.token_ms)
        return;
    put(facts, "token", NULL, sbd->ring.token_ms);
    put(facts, "consensus", NULL, sbd->ring.consensus_ms);
    if (sbd->ring.sync_ms)
        put(facts, "sync", NULL, sbd->ring.sync_ms);
    if (sbd->ring.two_node)
        put(facts, "two-node", NULL, 1);
    if (sbd->enabled)
        put(facts, "enabled", NULL, 1);
    if (sbd->runs)
        put(facts, "runs", sbd->disk, sbd->timeout_s);
    if (sbd->runs && sbd->watchdog)
        put(facts, "watchdog", sbd->watchdog, 0);
    if (sbd->runs && sbd->node)
        put(facts, "node", sbd->node, 0);
}

/* Bounded, so that no sum of what another host reports can overflow. */
static guint32 number(const GPtrArray *facts, const char *subject)
{
    const HaFact *fact = ha_facts_find(facts, HA_SBD_FACT, subject);
    return fact ? (guint32)CLAMP(fact->value, 0, G_MAXINT32 / 8) : 0;
}

gboolean ha_sbd_read(const GPtrArray *facts, HaSbd *ret_sbd)
{
    const HaFact *runs = ha_facts_find(facts, HA_SBD_FACT, "runs");
    const HaFact *watchdog = ha_facts_find(facts, HA_SBD_FACT, "watchdog");
    const HaFact *node = ha_facts_find(facts, HA_SBD_FACT, "node");
    if (!number(facts, "token"))
        return FALSE;
    *ret_sbd = (HaSbd){
        .ring = {number(facts, "token"), number(facts, "consensus"), number(facts, "sync"),
            number(facts, "two-node") != 0},
        .enabled = number(facts, "enabled") != 0,
        .runs = runs != NULL,
        .timeout_s = number(facts, "runs"),
        .disk = runs ? runs->text : NULL,
        .watchdog = watchdog ? watchdog->text : NULL,
        .node = node ? node->text : NULL,
    };
    return TRUE;
}

static guint32 seconds_up(guint32 ms)
{
    return (ms + 999) / 1000;
}

guint32 ha_sbd_timeout_min(const HaRing *ring)
{
    return seconds_up(MAX(ring->sync_ms, ring->token_ms)) + NOTICE_S;
}

/* A wait that was set for a faster device is only known to be twice the timeout, and must still outlast the reset. */
guint32 ha_sbd_timeout_for_device(guint32 before_ms, guint32 sync_ms)
{
    return ha_sbd_timeout_min(&(HaRing){.sync_ms = sync_ms}) + (sync_ms > before_ms);
}

guint32 ha_sbd_timeout_for_vms(guint n_vms, gboolean disk)
{
    return !disk && n_vms > MANY_VMS ? MANY_VMS_TIMEOUT_S : 0;
}

guint32 ha_sbd_timeout_recommended(const HaRing *ring, gboolean disk)
{
    return MAX(disk ? DISK_TIMEOUT_S : TIMEOUT_S, ha_sbd_timeout_min(ring));
}

guint32 ha_sbd_reset_s(const HaRing *ring, guint32 timeout_s)
{
    return seconds_up(ring->sync_ms) + NOTICE_S + timeout_s;
}

guint32 ha_sbd_detect_ms(const HaRing *ring)
{
    return ring->token_ms + ring->consensus_ms + ring->sync_ms;
}

HaSbdTimes ha_sbd_times(const HaRing *ring, gboolean disk, guint32 timeout_s)
{
    guint32 wait_s = MAX(2 * timeout_s, ha_sbd_reset_s(ring, timeout_s) + MARGIN_S);
    guint32 detect_s = seconds_up(ha_sbd_detect_ms(ring));
    return (HaSbdTimes){
        .timeout_s = timeout_s,
        .wait_s = disk ? MIN(wait_s, G_MAXUINT8) : wait_s,
        .delay_s = detect_s + wait_s + 1,
        .fencing_s = (wait_s * 6 + 4) / 5 + detect_s + 1,
    };
}
