/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_trust - check that this host's certificates are valid for their uses, whether hactl or the admin's own authority
 * issued them.
 *
 * It makes the checks that libvirt (virNetTLSContextSanityCheckCredentials) and QEMU
 * (qcrypto_tls_creds_x509_sanity_check) make when they load a certificate: dates, purposes, chain and key. With a
 * certificate that fails these, libvirt does not start, and QEMU starts no VM. It also checks that the certificate
 * names this host, which the peer verifies.
 */
#ifndef SU_TRUST_H
#define SU_TRUST_H

#include <glib.h>

typedef enum {
    SU_TRUST_SERVER, /* libvirt for the other hosts; without it libvirt does not start where it listens by TLS */
    SU_TRUST_CLIENT, /* libvirt towards the other hosts */
    SU_TRUST_MEMORY, /* guests' memory on its way */
    SU_TRUST_GUEST,  /* what QEMU reads when a VM starts: VNC's, SPICE's, ... */
} SuTrustUse;

typedef enum {
    SU_TRUST_WELL,
    SU_TRUST_ODD,     /* it works, and should be otherwise */
    SU_TRUST_DOUBTED, /* the other hosts refuse it */
    SU_TRUST_REFUSED, /* the program here that reads it refuses it */
} SuTrustGrade;

typedef struct {
    SuTrustUse use;
    char *path; /* of the certificate */
    SuTrustGrade grade;
    char *fault;  /* nullable: what is wrong with it, a clause */
    gint64 end_s; /* Unix; of an authorities' file the first end in it; 0 unknown */
} SuTrust;

void su_trust_free(SuTrust *trust);

/**
 * su_trust_look - at every certificate that is in use here.
 * @root: "" or a test's.
 * @reached: nullable; the name or address at which the other hosts connect.
 * @now_s: by this host's clock, as libvirt will see it.
 * Returns: (transfer full) SuTrust*, one a file; empty where there is no TLS.
 */
GPtrArray *su_trust_look(const char *root, const char *reached, gint64 now_s);

/** su_trust_refused - would libvirt's daemon refuse to start with them? @trusts: SuTrust*. Returns: borrowed, the
 * first; NULL: it starts. */
const SuTrust *su_trust_refused(const GPtrArray *trusts);

#endif
