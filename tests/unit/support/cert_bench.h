/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Certificates with other dates, as earlier versions of hactl and other authorities make them. */
#ifndef CERT_BENCH_H
#define CERT_BENCH_H

#include "agent/setup/su_cert.h"

/* @cert as @by would have signed it for another time. Returns: (transfer full) PEM. */
static inline char *cert_dated(const char *cert, const SuCert *by, gint64 begin_s, gint64 end_s)
{
    char *dated = su_cert_dated(cert, by, begin_s, end_s, NULL);
    assert_non_null(dated);
    return dated;
}

/* An authority that begins and ends. */
static inline void cert_date_authority(SuCert *authority, gint64 begin_s, gint64 end_s)
{
    char *dated = cert_dated(authority->cert, authority, begin_s, end_s);
    g_free(authority->cert);
    authority->cert = dated;
}

#endif
