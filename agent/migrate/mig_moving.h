/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_moving - check whether a VM is migrating to or from this host. Call it before restarting libvirt: a restart
 * aborts the host's migrations, and one that is in its final phase would leave the VM running on both hosts.
 */
#pragma once

#include <glib.h>

/**
 * mig_moving - ask once.
 * @uri: libvirt here, e.g. qemu:///system.
 *
 * Blocks for some seconds at most. Returns: (transfer full) the name of one that moves; NULL: none does, or libvirt
 * does not run, so that there is nothing to wait for.
 */
char *mig_moving(const char *uri);
