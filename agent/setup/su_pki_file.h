/* SPDX-License-Identifier: GPL-2.0-or-later */
/* su_pki_file - where a host's keys and certificates are, and how they are written and deleted. @root is "" or a
 * test's directory. Unlike su_host_write, nothing here keeps a copy of the old file. */
#ifndef SU_PKI_FILE_H
#define SU_PKI_FILE_H

#include "agent/migrate/mig_address.h"

#include <sys/types.h>

#define SU_PKI_LIBVIRT_CA "/etc/pki/CA/cacert.pem"
#define SU_PKI_SERVER_CERT "/etc/pki/libvirt/servercert.pem"
#define SU_PKI_SERVER_KEY "/etc/pki/libvirt/private/serverkey.pem"
#define SU_PKI_CLIENT_CERT "/etc/pki/libvirt/clientcert.pem"
#define SU_PKI_CLIENT_KEY "/etc/pki/libvirt/private/clientkey.pem"
#define SU_PKI_MEMORY_CA MIG_MEMORY_DIR "/ca-cert.pem"
#define SU_PKI_MEMORY_SERVER_CERT MIG_MEMORY_DIR "/server-cert.pem"
#define SU_PKI_MEMORY_SERVER_KEY MIG_MEMORY_DIR "/server-key.pem"
#define SU_PKI_MEMORY_CLIENT_CERT MIG_MEMORY_DIR "/client-cert.pem"
#define SU_PKI_MEMORY_CLIENT_KEY MIG_MEMORY_DIR "/client-key.pem"
/* Without it, QEMU spends seconds on generating parameters for each incoming migration. */
#define SU_PKI_MEMORY_DH MIG_MEMORY_DIR "/dh-params.pem"
/* Exists from the first to the last step of `hactl pki replace` (su_rekey_step.h). */
#define SU_PKI_REPLACEMENT "/etc/hactl/pki/replacement"

/** su_pki_file_read - @ret_len: nullable. Returns: (transfer full); NULL if it cannot be read. */
char *su_pki_file_read(const char *root, const char *path, gsize *ret_len);

/** su_pki_file_exists - also true of a dangling symbolic link. */
gboolean su_pki_file_exists(const char *root, const char *path);

/** su_pki_file_write - replace the file atomically. Unless @mode is 0644, others can never read it, not even for a
 * moment. @len: -1 for a text. @group: 0 to leave it. */
gboolean su_pki_file_write(
    const char *root, const char *path, const char *data, gssize len, int mode, gid_t group, GError **error);

/** su_pki_file_delete - delete the file and hactl's copies of it (.before-hactl, .before-restore), if they exist. */
gboolean su_pki_file_delete(const char *root, const char *path, GError **error);

/* Serializes changes of the certificates. Do not start libvirt while holding it: `hactl pki ready` would wait. */
typedef int SuPkiLock;

/** su_pki_file_lock - blocks. Returns: -1 if this host has no directory for authorities, so nothing to protect. */
SuPkiLock su_pki_file_lock(const char *root);
void su_pki_file_unlock(SuPkiLock lock);
G_DEFINE_AUTO_CLEANUP_FREE_FUNC(SuPkiLock, su_pki_file_unlock, -1)

#endif
