/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_own - the names and addresses by which this host is reached, which its certificates must contain.
 *
 * libvirt on the other hosts checks a certificate against the name that it connects to: an address from corosync's node
 * list, or the result of applying [migration] uri in hactl.conf to the host's name (agent/migrate/mig_address.h).
 */
#ifndef SU_OWN_H
#define SU_OWN_H

#include <glib.h>

typedef struct {
    char *reached; /* nullable: where the other hosts' libvirt connects by TLS; NULL: it does not */
    GStrv names;   /* what a certificate of hactl's names: all of them */
} SuOwn;

/**
 * su_own_new - @host: `uname -n`. @conf: nullable; corosync.conf's text. @address_is_own: of a node without a name in
 * it: is one of its addresses this host's? @uri: nullable; hactl.conf's [migration] uri. @certified: hactl's
 * certificates are here.
 */
SuOwn *su_own_new(const char *host, const char *conf, gboolean (*address_is_own)(const char *address), const char *uri,
    gboolean certified);
void su_own_free(SuOwn *own);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(SuOwn, su_own_free)

/** su_own_read - the same from this host's files. @root: "" or a test's. @conf: nullable; what corosync.conf is to be.
 */
SuOwn *su_own_read(const char *root, const char *conf);

#endif
