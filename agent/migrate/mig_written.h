/* SPDX-License-Identifier: GPL-2.0-or-later */
/* mig_written - read a guest's memory dirty rate from libvirt's last measurement, which hactld triggers periodically.
 */
#pragma once

#include <glib.h>
#include <libvirt/libvirt.h>

/** mig_written_read - @ret_bytes_per_s: different pages a second, in whole MiB. Returns: FALSE: nobody has counted. */
gboolean mig_written_read(virDomainPtr domain, guint64 *ret_bytes_per_s);
