/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_domain - read and replace the disks in a domain's XML, for a storage move. Pure, except that symbolic links in
 * disk names are resolved. */
#ifndef DK_DOMAIN_H
#define DK_DOMAIN_H

#include "agent/disk/dk_image.h"
#include "agent/disk/dk_rule.h"

typedef struct {
    char *target;  /* vda */
    char *name;    /* as ha_disk.h spells it */
    char *path;    /* nullable: of a file or device, as written */
    char *address; /* what qemu-img takes for it; nullable: it can't */
    char *secret;  /* nullable: libvirt's, for the login at its server */
    char *format;  /* raw where nothing is said */
    gboolean own;  /* the VM writes to it, and shares it with nobody */
    gboolean is_file;
    gboolean encrypted;
    gboolean discards; /* discard='unmap' */
    DkMirror mirror;
} DkDisk;

void dk_disk_free(DkDisk *disk);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(DkDisk, dk_disk_free)

/** dk_disk_parse - one <disk>, as dk_place_xml makes it. Returns: (transfer full); NULL: it is no XML. */
DkDisk *dk_disk_parse(const char *xml);
/** dk_disk_path - Returns: borrowed: its path as written, or else its URL. */
const char *dk_disk_path(const DkDisk *disk);
/** dk_disk_image - Returns: its texts are borrowed. */
DkImageAt dk_disk_image(const DkDisk *disk);

/** dk_domain_disks - Returns: (transfer full) DkDisk*; those without a storage are left out. */
GPtrArray *dk_domain_disks(const char *xml);
/** dk_domain_find - Returns: borrowed; NULL: no such disk. */
const DkDisk *dk_domain_find(const GPtrArray *disks, const char *target);

/** dk_domain_with - the definition @xml with the storage of @disk (dk_place_xml) in its place. Returns: (transfer
 * full); NULL: it has that already. */
char *dk_domain_with(const char *xml, const char *disk);

/** dk_domain_at - where the disk @target of @xml lies. @from, @to: as ha_disk.h spells them. @ret_mirror: nullable. */
DkAt dk_domain_at(const char *xml, const char *target, const char *from, const char *to, DkMirror *ret_mirror);

#endif
