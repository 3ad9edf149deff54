/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_new_domain - the definition of a new VM.
 *
 * virt-install chooses the hardware that suits the guest's operating system. It is told of no disk: for each path it
 * would define a libvirt storage pool. hactl adds the disks and network interfaces itself.
 */
#ifndef CLI_NEW_DOMAIN_H
#define CLI_NEW_DOMAIN_H

#include "agent/base/io_xml.h"

#define CLI_NEW_DOMAIN_OS "linux2022" /* any current Linux; Debian 12's osinfo-db does not know debian12 */

typedef struct {
    const char *name;
    const char *uri;      /* of this host's libvirt */
    const char *os;       /* nullable: CLI_NEW_DOMAIN_OS */
    const char *firmware; /* nullable: what the OS needs; "bios" or "uefi" */
    guint64 mem_mib;      /* 0: the default */
    guint32 vcpus;        /* 0: the default */
    gboolean virtio;      /* the guest gets virtio drivers, even if its OS has none */
} CliNewDomainWish;

typedef struct {
    xmlDoc *doc;
    char *uuid;
    char *nic_model;
    const char *disk_bus, *cd_bus, *seed_bus;
    GPtrArray *targets; /* char*: given out */
    guint n_boot;       /* devices that have a place in the boot order */
} CliNewDomain;

void cli_new_domain_free(CliNewDomain *domain);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliNewDomain, cli_new_domain_free)

/** cli_new_domain_ask - run virt-install, and print its warnings under @title. @virt: "kvm" or "qemu".
 * Returns: (transfer full) a domain without disks and networks; NULL with a CLI_ERROR. */
CliNewDomain *cli_new_domain_ask(const CliNewDomainWish *wish, const char *virt, const char *title, GError **error);

/** cli_new_domain_parse - the same from virt-install's output. Pure. */
CliNewDomain *cli_new_domain_parse(const CliNewDomainWish *wish, const char *xml, GError **error);

/** cli_new_domain_target - the next free name on @bus: "vda". Returns: borrowed; NULL with a CLI_ERROR if it is full.
 */
const char *cli_new_domain_target(CliNewDomain *domain, const char *bus, GError **error);

/* These append a device. @boots: it comes next in the boot order. */
void cli_new_domain_add_disk(CliNewDomain *domain, const char *disk_xml, gboolean boots);
/* Returns: borrowed: an <interface> that is still to be connected. */
xmlNode *cli_new_domain_add_nic(CliNewDomain *domain, gboolean boots);

/** cli_new_domain_text - Returns: (transfer full). */
GBytes *cli_new_domain_text(const CliNewDomain *domain);

#endif
