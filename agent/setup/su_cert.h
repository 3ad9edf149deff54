/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_cert - create and inspect X.509 certificates as PEM text: a certificate authority, and the certificates that it
 * signs. Uses GnuTLS, as libvirt and QEMU do.
 *
 * All certificates are valid from 1970 and never expire. Every host has the authority's key beside the certificates
 * signed with it, so expiry would protect nothing, whereas a clock that is years off would stop libvirt, and with it
 * the VMs. A certificate that expires was made by an earlier hactl, and is replaced (su_pki.h).
 */
#ifndef SU_CERT_H
#define SU_CERT_H

#include <glib.h>

#define SU_CERT_LATEST_S 253402300799 /* 31 December 9999, by which RFC 5280 means that there is no end */

typedef struct {
    char *cert, *key; /* PEM */
} SuCert;

void su_cert_free(SuCert *cert);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(SuCert, su_cert_free)

/** su_cert_authority - make one. Returns: (transfer full); NULL with SU_ERROR. */
SuCert *su_cert_authority(const char *name, GError **error);

/** su_cert_prolong - @authority without an end. Its name and its key stay, so that whoever trusts one of the two trusts
 * what either has signed: no order has to be kept among the hosts. */
SuCert *su_cert_prolong(const SuCert *authority, GError **error);

/** su_cert_dated - @cert, as @authority signs it for another time. Returns: (transfer full) PEM. */
char *su_cert_dated(const char *cert, const SuCert *authority, gint64 begin_s, gint64 end_s, GError **error);

/**
 * su_cert_issue - have @authority sign a certificate, as server and as client.
 * @name: the host's.
 * @also: NULL-terminated further names and addresses that it is reached by; @name may be among them.
 * @key: nullable; the host's key, PEM: it is kept. NULL: a new one is made.
 */
SuCert *su_cert_issue(
    const SuCert *authority, const char *name, const char *const *also, const char *key, GError **error);

/** su_cert_is_by - did @authority sign it? Both PEM, nullable. */
gboolean su_cert_is_by(const char *cert, const char *authority);

/** su_cert_is_of - is @key the key of @cert, and @cert the only certificate in its text? Both PEM, nullable. */
gboolean su_cert_is_of(const char *cert, const char *key);

/** su_cert_lasts - is it without an end, and without a beginning that a clock could be behind? @cert: nullable. */
gboolean su_cert_lasts(const char *cert);

/** su_cert_names - does it name this host name or address? @cert: nullable. */
gboolean su_cert_names(const char *cert, const char *name);

/** su_cert_issuer - the common name of the authority that signed it. @cert: nullable.
 * Returns: (transfer full); NULL if it is not a certificate. */
char *su_cert_issuer(const char *cert);

/** su_cert_split - the certificates in a PEM file. @text: nullable. Returns: (transfer full) each as PEM. */
GStrv su_cert_split(const char *text);

/** su_cert_end_s - when does it expire? Unix time; 0 when it is no certificate. */
gint64 su_cert_end_s(const char *cert);

/** su_cert_dh_params - the group ffdhe2048 of RFC 7919. Returns: (transfer full) as PEM; NULL with @error. */
char *su_cert_dh_params(GError **error);

#endif
