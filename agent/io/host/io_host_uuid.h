/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_host_uuid - the UUID that libvirt uses for this host: the mainboard's, or host_uuid from its configuration. */
#ifndef IO_HOST_UUID_H
#define IO_HOST_UUID_H

#include <glib.h>

/** io_host_uuid_look - for io_facts_looks.c: one fact "host-uuid", none while libvirt is away. */
void io_host_uuid_look(GPtrArray *facts);

/** io_host_uuid_read - out of libvirt's <capabilities>. Returns: (transfer full) nullable. */
char *io_host_uuid_read(const char *capabilities);

#endif
