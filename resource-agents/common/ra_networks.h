/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ra_networks - map a VM's bridges and libvirt networks to the names that a host uses for them (ha_networks.h). */
#pragma once

#include "agent/migrate/mig_host.h"
#include "resource-agents/common/ra_env.h"

/** ra_networks_start - a definition as it starts on this host. Returns: (transfer full); NULL: as @xml is. */
char *ra_networks_start(const RaEnv *env, const char *xml);

/** ra_networks_move - this VM as it is to arrive on @node. @xml: the running domain's. Returns: (transfer full); NULL:
 * as it is. */
char *ra_networks_move(const RaEnv *env, const char *node, const char *xml);

/** ra_networks_ask - the same for env->migrate_target; libvirt is asked for the domain only where a host has names of
 * its own.
 * Sets @error when libvirt does not answer: the VM must not migrate with this host's names. */
char *ra_networks_ask(const RaEnv *env, GError **error);
