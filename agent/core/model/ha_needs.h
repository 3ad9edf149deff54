/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_needs - what a VM's definition asks of a host. io_definition.c reads it out of the libvirt XML.
 */
#ifndef HA_NEEDS_H
#define HA_NEEDS_H

#include "agent/core/util/ha_types.h"

typedef struct {
    char *hash; /* sha256 of the XML: the definition's identity */
    char *name;
    char *uuid;      /* canonical lower case */
    guint64 mem_mib; /* <memory>, rounded up */
    guint32 vcpus;
    GPtrArray *bridges;   /* char*, ascending, no doubles */
    GPtrArray *storage;   /* char*, ascending, no doubles: keys as in HaReportStorage */
    GPtrArray *disk_pools; /* char*, likewise: those of them with a disk other than a CD-ROM or a floppy */
    GPtrArray *growing;    /* char*, likewise: io_definition_disks_growing */
    gboolean huge_pages;  /* its memory comes out of what the host has set aside as huge pages, and nothing else does */
    gboolean frees_pages; /* free page reporting: the guest returns unused memory to the host, and may take it back */
    GPtrArray *disks;     /* char*: those that this VM alone may write to, as ha_disk.h spells them */
    GPtrArray *macs;      /* char*, ascending: its interfaces' addresses, lower case */
    GPtrArray *ports;     /* char*, ascending: what one VM of a host alone can have, by the name that the
                             definition gives it: "5901", "4555/udp", "network card tap1", "vsock address 7" */
    GPtrArray *mtus;      /* char*, ascending: "BRIDGE SIZE": interfaces whose definition names the largest packet */
    char *local_disk;     /* nullable: path of the first image that only this host has */
    char *uncopied;       /* nullable: ha_carry_against_image of the first such image that can't go along */
    char *based_disk;     /* nullable: "vda": the first such image that has a <backingStore> here */
    char *host_device;    /* nullable: the first passed-through device, in the admin's words */
    char *nvram;          /* nullable: the file of its UEFI variables, where hactl carries it (ha_firmware.h) */
    gboolean nvram_named; /* by the definition; else libvirt chooses the file's suffix, by the firmware that it finds */
    char *tpm;           /* nullable: the directory of its TPM's content, likewise */
    char *snapshots;     /* nullable: a checksum of its record of snapshots; NULL: it has none */
    char *snapshot_tops; /* nullable: the images that it writes to on top of them, a line for each disk */
    char *snapshot_unfinished;   /* nullable: the name of a snapshot that is being created, deleted or reverted to */
    gboolean snapshot_reverting; /* it is the last of these, so the VM must not start */
} HaNeeds;

/* Keys of storage that ask for something which each host has of its own, rather than for a way to a storage. */
#define HA_NEEDS_FILE "local:"      /* PATH: a file, every host with its copy: an ISO, the emulator */
#define HA_NEEDS_LINK "link:"       /* NAME: a network interface: an Open vSwitch bridge, a macvtap's parent */
#define HA_NEEDS_NETWORK "network:" /* NAME: a libvirt network that is active */
#define HA_NEEDS_ADDRESS "address:" /* IP: an address of the host itself */
#define HA_NEEDS_USB "usb:"         /* VENDOR:PRODUCT, four hexadecimal digits each */
#define HA_NEEDS_HUGE_PAGES                                                                                            \
    "hugepages:"                    /* KIB:MIB: a pool of pages of that size (0: the default), and how much of it */
#define HA_NEEDS_PROGRAM "program:" /* NAME, in the path */
#define HA_NEEDS_MACHINE "machine:" /* ARCH/TYPE: a machine type that QEMU there has; an empty ARCH is the host's own  \
                                     */

/* ADDRESS/config: a PCI device. It is spelled as a file, which every release knows to be no storage. */
#define HA_NEEDS_PCI HA_NEEDS_FILE "/sys/bus/pci/devices/"

#define HA_NEEDS_PROCESSORS "processors:" /* SET: numbers of processors, as libvirt writes them: "0-3,8,^2" */
#define HA_NEEDS_NUMA "numa:"             /* SET: of NUMA nodes */
#define HA_NEEDS_SECRET "secret:"         /* UUID, or TYPE/USAGE: a secret that libvirt there has, with its value */

/**
 * ha_needs_is_hosts - is @key one of those above? A host that has said nothing of it is given the benefit of the doubt:
 * an earlier hactld does not look for them.
 */
gboolean ha_needs_is_hosts(const char *key);

HaNeeds *ha_needs_new(void);
void ha_needs_free(HaNeeds *needs);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaNeeds, ha_needs_free)

/** ha_needs_start_refusal - @needs: nullable. Returns: (transfer full) why the VM must not start on any host; NULL. */
char *ha_needs_start_refusal(const HaNeeds *needs);

/** ha_needs_template - a placeholder that a template has left in the name, a disk, a bridge: "{{ vm }}", "${disk}".
 * Returns: (transfer full); NULL: none. */
char *ha_needs_template(const HaNeeds *needs);

#endif
