/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_address - the URI of another host's libvirt, and its default when hactl.conf sets none.
 *
 * With the certificates that `hactl init` and `join` create, the default is TLS to the address in corosync's node list,
 * so that no name resolution is needed, and the guests' memory is encrypted too. Without them it is plain TCP to the
 * node's name.
 */
#pragma once

#include <glib.h>

#define MIG_URI_TCP "qemu+tcp://%s/system"
#define MIG_URI_TLS "qemu+tls://%s/system"
/* What QEMU encrypts migrations with; Debian's AppArmor profile lets it read below /etc/pki/qemu. */
#define MIG_MEMORY_DIR "/etc/pki/qemu/hactl"

/** mig_address_certified - has this host hactl's certificates? HACTL_MEMORY_DIR in the environment: another place. */
gboolean mig_address_certified(void);

/** mig_address_uri - @form: with exactly one %s. @host: a name or an address. Returns: (transfer full). */
char *mig_address_uri(const char *form, const char *host);

/** mig_address_libvirt - the URI of @node's libvirt, as ocf:hactl:vm forms it. @form: nullable: from hactl.conf.
 * @address: nullable: of its first corosync link. Returns: (transfer full). */
char *mig_address_libvirt(const char *form, const char *node, const char *address);

/** mig_address_is_tls - does libvirt speak TLS at this URI? */
gboolean mig_address_is_tls(const char *uri);
