/* SPDX-License-Identifier: GPL-2.0-or-later */
/* mig_ssh - run a shell script by ssh on a host outside the cluster, for operations that libvirt cannot do there. */
#pragma once

#include <glib.h>

#define MIG_SSH_MS 30000U

/** mig_ssh_command - runs @script on the host of a libvirt URI, logging in as libvirt does. Pure.
 * Returns: (transfer full); NULL: the URI is not a plain qemu+ssh one. */
GStrv mig_ssh_command(const char *uri, const char *script);
