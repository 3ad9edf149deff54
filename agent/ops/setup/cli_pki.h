/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_pki - the steps that set up and test encrypted live migration between this host and the others. Each prints what
 * it did. */
#ifndef CLI_PKI_H
#define CLI_PKI_H

#include "agent/migrate/mig_probe.h"
#include "agent/setup/su_pki.h"

/**
 * cli_pki_install - this host's certificates, and a libvirt that uses them. What libvirt has of another authority
 * stays.
 * @conf: corosync.conf, which has this host's addresses.
 */
gboolean cli_pki_install(const SuPki *pki, const char *conf, SuPkiHow how, GError **error);

/** cli_pki_explain - what failed in the test migration with the node @other, and what to check.
 * @step: not MIG_PROBE_OK. Returns: (transfer full). */
char *cli_pki_explain(MigProbeResult step, const GError *why, const char *other);

/** cli_pki_try - move a small guest to each other member and back. Returns: FALSE with the first way that fails. */
gboolean cli_pki_try(const char *conf, GError **error);

#endif
