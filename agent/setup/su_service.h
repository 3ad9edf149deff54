/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_service - start, stop and query this host's systemd services. A thin wrapper that makes no decisions. Every call
 * blocks until it is done.
 */
#ifndef SU_SERVICE_H
#define SU_SERVICE_H

#include <glib.h>

/** su_service_has_systemd - are services started by systemd here? */
gboolean su_service_has_systemd(void);

/** su_service_start - enable and start it. Returns: FALSE with what systemctl said. */
gboolean su_service_start(const char *unit, GError **error);

/** su_service_stop - @units: NULL-terminated; one that is not installed counts as stopped. */
gboolean su_service_stop(const char *const *units, GError **error);

/** su_service_is - `systemctl is-WHAT UNIT`: "active", "enabled". */
gboolean su_service_is(const char *what, const char *unit);

#endif
