/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_quiet - find out beforehand that a call to libvirt would fail.
 *
 * libvirtd logs nearly every failed call with priority err. A question that is repeated must therefore not be one that
 * is expected to fail. Both functions say TRUE only when they are sure; otherwise the caller asks libvirt as usual.
 */
#ifndef MIG_QUIET_H
#define MIG_QUIET_H

#include <glib.h>
#include <libvirt/libvirt.h>

#define MIG_QUIET_NO_AGENT "the QEMU guest agent is not connected"

/** mig_quiet_has_no_agent - is it a QEMU domain without a guest agent, or whose guest has not opened the channel? */
gboolean mig_quiet_has_no_agent(virDomainPtr domain);

/**
 * mig_quiet_is_arriving - is this domain of the local libvirtd the target of a migration, which has no job statistics?
 * No API tells that without failing, so libvirtd's status file is read.
 * @dir: of that file; NULL: MIG_QEMU_DIR.
 */
gboolean mig_quiet_is_arriving(virDomainPtr domain, const char *dir);

#endif
