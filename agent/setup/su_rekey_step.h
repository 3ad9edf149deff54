/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_rekey_step - one host's part in `hactl pki replace` (su_rekey.h has the order of the steps).
 *
 * An order and its answer are key files with the group SU_REKEY_GROUP. Hosts of different versions exchange them.
 *
 *   step     the order also has      what the host does, and answers
 *   survey                           nothing: owner, libvirt and memory (authorities in use), key, key-sum, staged
 *   begin    id                      accepts orders only with this id from now on: seal (a public key, su_seal.h)
 *   trust    id, libvirt, memory     trusts exactly these authorities
 *   issue    id, sealed              keeps the new authorities, and makes new keys and certificates with them
 *   stage    id, sealed              keeps the new corosync key, but not yet where corosync reads it
 *   switch   id                      writes it to corosync's key file
 *   undo     id                      writes the previous key back
 *   end      id                      deletes SU_PKI_REPLACEMENT
 */
#ifndef SU_REKEY_STEP_H
#define SU_REKEY_STEP_H

#include <glib.h>

#define SU_REKEY_GROUP "replace"

/* The survey's "key": how corosync.conf configures the key. The numbers are sent. */
typedef enum {
    SU_REKEY_KEY_NONE = 0, /* corosync's traffic is neither encrypted nor authenticated */
    SU_REKEY_KEY_FILE = 1,
    SU_REKEY_KEY_INLINE = 2, /* totem.key */
} SuRekeyKey;

/** su_rekey_key_of - Pure. @ret_path: (transfer full) the key file; set in any case. */
SuRekeyKey su_rekey_key_of(const char *conf, char **ret_path);

typedef struct {
    const char *root;         /* "" or a test's directory */
    const char *const *names; /* for its certificates (su_own.h) */
    guint seal_bits;
} SuRekeyHost;

/**
 * su_rekey_step - carry out @order. Each step can be repeated.
 * @ret_reload: libvirt's daemon has to load its certificates before the answer is sent.
 * Returns: (transfer full) the answer; NULL with SU_ERROR.
 */
char *su_rekey_step(const SuRekeyHost *host, const char *order, gboolean *ret_reload, GError **error);

/** su_rekey_step_allows_reload - ask before reloading corosync. Returns: FALSE with SU_ERROR while the hosts' key
 * files may differ. */
gboolean su_rekey_step_allows_reload(const char *root, GError **error);

/** su_rekey_step_text - a value of an order or an answer. Returns: (transfer full); "" if it is missing. */
char *su_rekey_step_text(GKeyFile *file, const char *key);

#endif
