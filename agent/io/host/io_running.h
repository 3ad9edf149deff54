/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_running - iterate over this host's running domains, for probes that read their XML. */
#ifndef IO_RUNNING_H
#define IO_RUNNING_H

#include <glib.h>
#include <libvirt/libvirt.h>

/** io_running_each - @look: called for each active domain, which it borrows. None when libvirt is away. Blocks. */
void io_running_each(void (*look)(virDomainPtr domain, GPtrArray *facts), GPtrArray *facts);

#endif
