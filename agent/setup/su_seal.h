/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_seal - encrypt a secret so that only one host can read it, even if others can read the cluster's traffic.
 *
 * The host makes an RSA key for the occasion. The secret is encrypted with a random AES-256-GCM key, and that key with
 * the RSA key. This protects against a listener. It does not say who sent the secret.
 */
#ifndef SU_SEAL_H
#define SU_SEAL_H

#include <glib.h>

#define SU_SEAL_BITS 3072U

/** su_seal_key_new - @ret_private, @ret_public: (transfer full) PEM. Returns: FALSE with SU_ERROR. */
gboolean su_seal_key_new(guint bits, char **ret_private, char **ret_public, GError **error);

/** su_seal - Returns: (transfer full) one line of text; NULL with SU_ERROR. */
char *su_seal(const char *public_key, const char *secret, GError **error);

/** su_seal_open - Returns: (transfer full) the secret; NULL with SU_ERROR if @sealed is damaged or for another key. */
char *su_seal_open(const char *private_key, const char *sealed, GError **error);

#endif
