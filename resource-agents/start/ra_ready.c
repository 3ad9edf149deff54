/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/start/ra_ready.h"

#include "resource-agents/common/ra_local.h"
#include "resource-agents/common/ra_peers.h"
#include "resource-agents/common/ra_reach.h"

#include <string.h>

#define RESERVE_MS 5000
#define POLL_MS 1000
#define CONNECT_MS 1000
#define CALL_MS 10000 /* libvirt itself gives a silent guest agent 5 s; a lost host is noticed between calls */

static guint64 number_after(const char *word, const char *key, guint64 max)
{
    guint64 value = 0;

    if (g_str_has_prefix(word, key) && g_ascii_string_to_unsigned(word + strlen(key), 10, 0, max, &value, NULL))
        return value;
    return 0;
}

RaReady ra_ready_parse(const char *text)
{
    RaReady ready = {.kind = RA_READY_STARTED};
    g_auto(GStrv) words = g_strsplit(text ? text : "", " ", -1);

    for (char **word = words; *word; word++) {
        if (strcmp(*word, "agent") == 0)
            ready.kind = RA_READY_AGENT;
        else if (strcmp(*word, "tcp") == 0)
            ready.kind = RA_READY_TCP;
        ready.port = MAX(ready.port, (guint16)number_after(*word, "port=", G_MAXUINT16));
        ready.delay_ms = MAX(ready.delay_ms, (guint)number_after(*word, "delay=", 3600) * 1000);
    }
    if (ready.kind == RA_READY_TCP && ready.port == 0)
        ready.kind = RA_READY_STARTED;
    return ready;
}

static gboolean accepts(char *const *addresses, guint16 port)
{
    for (char *const *address = addresses; *address; address++) {
        gboolean v6 = strchr(*address, ':') != NULL;
        g_autofree char *uri = g_strdup_printf("qemu+tcp://%s%s%s:%u/", v6 ? "[" : "", *address, v6 ? "]" : "", port);

        if (ra_reach(uri, CONNECT_MS) == RA_REACH_OPEN)
            return TRUE;
    }
    return FALSE;
}

/* A connection of its own: one that a silent guest agent has made miss its deadline is of no use any more. */
static gboolean is_ready(const RaEnv *env, const RaReady *ready, gint64 until_us, char **ret_why)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(MigHost) host = mig_host_open(env->libvirt_uri, ra_env_left_ms(until_us), &error);
    g_auto(GStrv) addresses = NULL;
    gint call_ms = MIN(ra_env_left_ms(until_us), CALL_MS);

    g_clear_pointer(ret_why, g_free);
    if (host && ready->kind == RA_READY_AGENT && mig_host_guest_answers(host, env->vm, call_ms, &error))
        return TRUE;
    if (host && ready->kind == RA_READY_TCP)
        addresses = mig_host_addresses(host, env->vm, call_ms, &error);
    if (addresses && accepts(addresses, ready->port))
        return TRUE;
    *ret_why = addresses ? g_strdup_printf("port %u does not accept connections", ready->port) : g_strdup(error->message);
    return FALSE;
}

/* Pacemaker fences nobody, and recovers nothing, while this start is under way. */
static gboolean recovery_waits(const RaEnv *env, guint lost_before)
{
    if (ra_peers_lost(env) <= lost_before)
        return FALSE;
    ra_exit_reason("started; no longer waiting for the guest, because a host was lost and its VMs must be recovered first");
    return TRUE;
}

static void sleep_until(const RaEnv *env, gint64 until_us, guint lost_before)
{
    gint64 left_us;

    while ((left_us = until_us - g_get_monotonic_time()) > 0 && !recovery_waits(env, lost_before))
        g_usleep((gulong)MIN(left_us, POLL_MS * 1000));
}

void ra_ready_wait(const RaEnv *env)
{
    RaReady ready = ra_ready_parse(env->ready);
    gint64 end_us = env->end_us - RESERVE_MS * 1000;
    gint64 until_us = MIN(g_get_monotonic_time() + RA_READY_WAIT_MS * (gint64)1000, end_us);
    g_autofree char *why = NULL;
    gboolean waits = ready.kind != RA_READY_STARTED || ready.delay_ms;
    guint lost_before = waits ? ra_peers_lost(env) : 0;

    while (ready.kind != RA_READY_STARTED && !is_ready(env, &ready, until_us, &why)) {
        gint64 now_us = g_get_monotonic_time();

        if (now_us + POLL_MS * 1000 >= until_us) {
            ra_exit_reason("started, but the guest was not ready in time (%s); dependent VMs start anyway", why);
            return;
        }
        if (recovery_waits(env, lost_before))
            return;
        g_usleep(POLL_MS * 1000);
    }
    sleep_until(env, MIN(g_get_monotonic_time() + ready.delay_ms * (gint64)1000, end_us), lost_before);
}
