/* SPDX-License-Identifier: GPL-2.0-or-later */
/* mig_busy - detect libvirt jobs that must end before a VM can migrate, such as a backup or a disk copy. */
#pragma once

#include <libvirt/libvirt.h>

/**
 * mig_busy - ask. Asks QEMU's monitor for each disk where libvirt's own list says nothing.
 * @whole: also the work that shows nowhere but in the monitor (blockpull, blockcommit of an inner image).
 *
 * Returns: static: "a backup job is running"; NULL: nothing, or it can't be told.
 */
const char *mig_busy(virDomainPtr domain, int whole);
