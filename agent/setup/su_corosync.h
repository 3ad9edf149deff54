/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_corosync - have corosync validate a configuration before it replaces corosync.conf. A running corosync survives an
 * invalid file, but fails at its next start.
 */
#ifndef SU_COROSYNC_H
#define SU_COROSYNC_H

#include <glib.h>

/**
 * su_corosync_test - would corosync start on this host with @conf? Runs `corosync -t`, which also resolves names.
 * @key_follows: the caller is about to write the key, so a missing one is no fault.
 * Returns: FALSE with SU_ERROR_HOST and corosync's reason.
 */
gboolean su_corosync_test(const char *conf, gboolean key_follows, GError **error);

/** su_corosync_write - replace corosync.conf, if su_corosync_test accepts @conf. */
gboolean su_corosync_write(const char *conf, GError **error);

#endif
