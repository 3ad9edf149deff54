/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_server - a quorum server (corosync-qnetd) as the deciding vote: its timeouts, its section in corosync.conf, the
 * script that runs on it, and whether it and the hosts are fit for it. Pure.
 *
 * The server and the hosts describe themselves in lines of KEY=VALUE:
 *
 *   the server's reply   cluster, uuid, installed, connected, and a certificate
 *   a certificate        ca, key: the server's authority and the cluster's PKCS #12 file, in base64
 *   a host's facts       installed, used, own, domains, and the lines of sbd's configuration
 */
#ifndef SU_SERVER_H
#define SU_SERVER_H

#include "agent/setup/su_cluster.h"

#define SU_SERVER_MODEL "net"
#define SU_SERVER_PORT 5403

typedef struct {
    guint timeout_ms, sync_timeout_ms;
} SuServerTimes;

/**
 * su_server_times - @detect_ms: corosync's token + consensus.
 *
 * corosync-qdevice sends a heartbeat every 0.8 timeouts, at most one a second. qnetd drops a host after 1.5 heartbeats
 * of silence, and gives the other half no vote before. With timeout = detect / 1.2 that is just when corosync has
 * declared the host lost, so the server delays no recovery. A host may also die right after corosync has: sync_timeout
 * covers the whole wait once more, so that the survivor keeps its quorum meanwhile.
 * Source: qdevice-net-instance.c, qnetd-client-dpd-timer.c and qnetd-algo-ffsplit.c of corosync-qdevice 3.0.3.
 */
SuServerTimes su_server_times(guint detect_ms);

/** su_server_check_address - Returns: FALSE with SU_ERROR_CONTENT unless it is an IP address or a host name. */
gboolean su_server_check_address(const char *address, GError **error);

/**
 * su_server_conf - @conf with the server as its quorum device, in place of another server, and a higher version.
 * Returns: (transfer full) a copy of @conf if it is so already; NULL with an SU_ERROR if this cluster cannot use one.
 */
char *su_server_conf(const char *conf, const char *address, SuServerTimes times, GError **error);

/** su_server_value - of the last line KEY=VALUE, without quotes. Returns: (transfer full); NULL if there is none. */
char *su_server_value(const char *text, const char *key);

/** su_server_says - is the value "yes"? */
gboolean su_server_says(const char *text, const char *key);

/**
 * su_server_script - for sh as root on the server. It prints the reply.
 * @sign: also start qnetd and issue the cluster's certificate; otherwise it changes nothing.
 * Returns: (transfer full).
 */
char *su_server_script(const char *cluster, gboolean sign);

typedef struct {
    const char *address, *cluster;
    SuServerTimes times;
    guint32 old_sync_ms; /* of the quorum device so far; 0 */
    gboolean in_use;     /* corosync.conf already names this server */
    gboolean watchdog;   /* have-watchdog: sbd is running */
} SuServerPlan;

/** su_server_judge_host - Returns: FALSE with SU_ERROR_HOST if @node cannot use the server. */
gboolean su_server_judge_host(const SuServerPlan *plan, const char *node, const char *facts, GError **error);

/** su_server_judge_reply - @facts: of every host, NULL-terminated. Returns: FALSE with an SU_ERROR. */
gboolean su_server_judge_reply(const SuServerPlan *plan, const char *reply, char *const *facts, GError **error);

/** su_server_certificate - the certificate's lines of @text. Returns: (transfer full); NULL with SU_ERROR_CONTENT. */
char *su_server_certificate(const char *text, GError **error);

#endif
