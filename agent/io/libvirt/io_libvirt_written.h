/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_libvirt_written - measure the memory dirty rate of each guest, to predict its migration. Internal to io_libvirt;
 * blocks.
 *
 * QEMU samples the pages for one second. Its other methods are not used: the dirty bitmap has crashed guests. A domain
 * with an active job is skipped, because the request would wait for the job to end.
 */
#ifndef IO_LIBVIRT_WRITTEN_H
#define IO_LIBVIRT_WRITTEN_H

#include "agent/io/libvirt/io_libvirt_sample.h"

#define IO_LIBVIRT_WRITTEN_EVERY_S 300 /* each domain */

/** io_libvirt_written_new - Returns: (transfer full) what is remembered of the domains: uuid -> opaque. */
GHashTable *io_libvirt_written_new(void);

/**
 * io_libvirt_written_ask - read what was counted since the last call, and have the next few domains counted.
 * @known: of io_libvirt_written_new. @records: the active domains. @answers: IoLibvirtAnswer*, one a record, in their
 * order: `busy` is set, `written` will be.
 */
void io_libvirt_written_ask(GHashTable *known, virDomainStatsRecordPtr *records, GPtrArray *answers);

#endif
