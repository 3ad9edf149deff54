/* SPDX-License-Identifier: GPL-2.0-or-later */
/* su_forget - delete the secrets of a cluster to which this host no longer belongs. Files that the admin supplied for
 * other purposes stay. @root is "" or a test's directory. Every function can be repeated. */
#ifndef SU_FORGET_H
#define SU_FORGET_H

#include "agent/setup/su_pki.h"

/** su_forget_ends_tls - is libvirt's server certificate one that su_forget_certificates deletes? */
gboolean su_forget_ends_tls(const char *root);

/** su_forget_certificates - the authorities, and the certificates and keys that hactl made with them. */
gboolean su_forget_certificates(const char *root, GError **error);

/** su_forget_other_than - su_forget_certificates, if this host has authorities of hactl's other than @pki. */
gboolean su_forget_other_than(const char *root, const SuPki *pki, GError **error);

/**
 * su_forget_cluster - the certificates, their lines in qemu.conf, the password files of hactl's fence devices, and
 * Pacemaker's configuration with its copies. Pacemaker must be stopped. corosync's key is left to the caller.
 * @kept: char*; receives the password files that stay because they are outside /etc/hactl: other programs may use
 * them, and on shared storage the remaining hosts do.
 * Returns: FALSE with the first error; it deletes as much as it can.
 */
gboolean su_forget_cluster(const char *root, GPtrArray *kept, GError **error);

#endif
