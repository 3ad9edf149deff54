/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_address - convert a network disk from libvirt's <disk> element to an address for qemu-img. Pure. */
#ifndef DK_ADDRESS_H
#define DK_ADDRESS_H

#include "agent/base/io_xml.h"

/** dk_address_user - as whom a <disk> logs in. Returns: borrowed; NULL: it names nobody. */
const char *dk_address_user(const xmlNode *disk);

/** dk_address_secret - what a <disk> logs in with. Returns: (transfer full) a uuid or TYPE/USAGE; NULL: nothing. */
char *dk_address_secret(const xmlNode *disk);

/** dk_address_secret_id - what an address calls that secret. Returns: (transfer full). */
char *dk_address_secret_id(const char *secret);

/** dk_address_of - Returns: (transfer full) "json:{...}"; NULL: it is not on NBD, iSCSI or RBD, by TCP. */
char *dk_address_of(const xmlNode *disk);

#endif
