/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_nfs_client - how a host is known to the server of one of its NFS 4.1 or 4.2 mounts. Pure. */
#ifndef HA_NFS_CLIENT_H
#define HA_NFS_CLIENT_H

#include <glib.h>

/* A fact. Subject: the mount point; text: ha_nfs_client_format(). 1.0.0 reports it under another id. It does not read
 * the new one, and so ends no lease of a later version's host, which it would do without a test for firewalls. */
#define HA_NFS_CLIENT_FACT "nfs-name"
#define HA_NFS_CLIENT_FACT_1_0 "nfs-client"
/* A fact. Subject: the address of another host's client, which answers this host's pings. Since 1.0.1. */
#define HA_NFS_ANSWERS_FACT "nfs-answers"

typedef struct {
    guint32 minor; /* version of NFSv4 */
    char *server;  /* its IP address */
    guint16 port;
    char *address; /* the host's own IP address, as the server sees it */
    char *owner;   /* the client owner, under which the server keeps the host's locks */
} HaNfsClient;

/** ha_nfs_client_format - Returns: (transfer full) "MINOR SERVER PORT ADDRESS OWNER". */
char *ha_nfs_client_format(const HaNfsClient *client);

/** ha_nfs_client_parse - the inverse. @text: nullable. Returns: (transfer full); NULL for any other text. */
HaNfsClient *ha_nfs_client_parse(const char *text);
void ha_nfs_client_free(HaNfsClient *client);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaNfsClient, ha_nfs_client_free)

#endif
