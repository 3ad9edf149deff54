/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_pki - the certificates that live migration needs, and where libvirt and QEMU look for them.
 *
 * A cluster has two certificate authorities, one for the hosts' libvirt daemons and one for the migration of the
 * guests' memory. QEMU reads the keys of the second, and a guest that escapes from QEMU must not be able to connect to
 * a libvirt daemon. Every host has both authorities (anyone with corosync's key could run anything on every host
 * anyway). It generates its own keys and signs its own certificates, so that it can renew them without another host.
 */
#ifndef SU_PKI_H
#define SU_PKI_H

#include "agent/setup/su_cert.h"

#define SU_PKI_PATH "/etc/hactl/pki/authorities.pem"

typedef struct {
    SuCert *libvirt, *memory; /* authorities */
} SuPki;

void su_pki_free(SuPki *pki);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(SuPki, su_pki_free)

/** su_pki_new - the authorities of a new cluster. @cluster: its name. */
SuPki *su_pki_new(const char *cluster, GError **error);

/** su_pki_format - one secret text: both certificates and keys. Returns: (transfer full). */
char *su_pki_format(const SuPki *pki);
/** su_pki_parse - Returns: (transfer full); NULL with SU_ERROR_CONTENT. */
SuPki *su_pki_parse(const char *text, GError **error);

/** su_pki_load - this host's. @root: "" or a test's. Returns: NULL without @error when it has none. */
SuPki *su_pki_load(const char *root, GError **error);

/** su_pki_foreign - has libvirt here a certificate authority that is not @pki's? It is its admin's, and stays. */
gboolean su_pki_foreign(const char *root, const SuPki *pki);

/** su_pki_replacing - has `hactl pki replace` begun on this host, and not ended? */
gboolean su_pki_replacing(const char *root);

/** su_pki_is_hactls - was @cert signed by the libvirt authority of any hactl cluster, judging by its name? Nullable. */
gboolean su_pki_is_hactls(const char *cert);

/** su_pki_is_own_authority - is @cert this cluster's libvirt authority, or one of them during a replacement? */
gboolean su_pki_is_own_authority(const char *root, const char *cert);

/* Whose authorities libvirt trusts on this host. The numbers are sent to other hosts (su_rekey_step.h). */
typedef enum {
    SU_PKI_OWNER_NOBODY, /* there are no certificates */
    SU_PKI_OWNER_HACTL,
    SU_PKI_OWNER_ADMIN,
    SU_PKI_OWNER_BOTH, /* the admin has added an authority to hactl's file */
} SuPkiOwner;

SuPkiOwner su_pki_owner(const char *root);

/* What is to be done with this host's certificates. */
typedef enum {
    SU_PKI_NONE,    /* it has none of hactl's */
    SU_PKI_WELL,    /* they are as hactl would make them now */
    SU_PKI_DUE,     /* they end, begin too late, are damaged, or don't name what this host is reached by */
    SU_PKI_KEYLESS, /* it has some, and not the authorities that could renew them */
} SuPkiState;

/** su_pki_state - @names: NULL-terminated (su_own.h). */
SuPkiState su_pki_state(const char *root, const char *const *names);

typedef enum {
    SU_PKI_IF_DUE, /* certificates that are well stay, and so do keys: each file is replaced at once, and always fits */
    SU_PKI_NEW_KEYS /* everything anew */
} SuPkiHow;

/**
 * su_pki_install - keep the authorities, without an end, and make this host's certificates.
 * @names: this host's name first, then whatever else it is reached by; NULL-terminated.
 * @ret_made: were any made?
 */
gboolean su_pki_install(
    const char *root, const SuPki *pki, const char *const *names, SuPkiHow how, gboolean *ret_made, GError **error);

/** su_pki_add_dh_params - write QEMU's Diffie-Hellman parameters unless it has some. su_pki_install includes this
 * whenever it makes certificates. */
gboolean su_pki_add_dh_params(const char *root, GError **error);

/** su_pki_qemu_conf - qemu.conf with the migration's certificates named. Returns: (transfer full); NULL when they are
 * named already, rightly or by an admin's choice. Pure. */
char *su_pki_qemu_conf(const char *text);

/** su_pki_qemu_conf_without - undo su_pki_qemu_conf. Returns: (transfer full); NULL if there is nothing to undo. Pure.
 */
char *su_pki_qemu_conf_without(const char *text);

/** su_pki_end_s - when the first of this host's certificates expires, Unix time; 0 when it has none of hactl's. */
gint64 su_pki_end_s(const char *root);

#endif
