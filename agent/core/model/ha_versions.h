/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_versions - parse a host's QEMU and libvirt versions from the hypervisor string in its report. Pure. */
#ifndef HA_VERSIONS_H
#define HA_VERSIONS_H

#include <glib.h>

/* Major and minor: what separates releases. They compare as numbers. */
#define HA_VERSION(major, minor) ((guint32)(major) << 16 | (guint32)(minor))
#define HA_VERSION_PARTS(version) (guint)((version) >> 16), (guint)((version)&0xffff)

typedef struct {
    guint32 qemu, libvirt; /* HA_VERSION; 0: not known */
} HaVersions;

/** ha_versions_parse - @hypervisor: "QEMU 7.2.22, libvirt 9.0.0". */
HaVersions ha_versions_parse(const char *hypervisor);

/** ha_versions_hactl_before - is @version, of a host's hactld, older than 0.@minor? @version: nullable: unknown. */
gboolean ha_versions_hactl_before(const char *version, guint minor);

#endif
