/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_place - parse the destination of a storage move as an admin types it: a directory, a block device or a server's
 * export. Pure, except that a volume of an RBD pool gets its login from this host's files. */
#ifndef DK_PLACE_H
#define DK_PLACE_H

#include <glib.h>

typedef enum {
    DK_PLACE_DIRECTORY, /* a file is made there */
    DK_PLACE_DEVICE,    /* is there, of exactly the disk's size */
    DK_PLACE_SERVER     /* likewise */
} DkPlaceKind;

typedef struct {
    DkPlaceKind kind;
    char *path;   /* DIRECTORY, DEVICE: absolute */
    char *source; /* SERVER: libvirt's <source> */
} DkPlace;

/**
 * dk_place_parse - "/srv/b", "file:/srv/b", "/dev/vg0/web", "block:/dev/vg0/web", "nbd://HOST[:PORT]/NAME",
 * "iscsi://HOST[:PORT]/IQN/LUN[?initiator=IQN]", "rbd://[HOST[:PORT],...]/POOL/IMAGE": also as `hactl pool list` names
 * them. The last two take a login: "USER@" before the hosts, and "?secret=" with the uuid or usage of libvirt's secret.
 * Returns: (transfer full); NULL with DK_COPY_ERROR.
 */
DkPlace *dk_place_parse(const char *text, GError **error);
void dk_place_free(DkPlace *place);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(DkPlace, dk_place_free)

/** dk_place_file_name - what the disk's file is to be called. @from_path: nullable. Returns: (transfer full). */
char *dk_place_file_name(const char *from_path, const char *vm, const char *disk, const char *format);

/** dk_place_xml - the <disk> that lies there. @file: the image's path in a DIRECTORY. Returns: (transfer full). */
char *dk_place_xml(const DkPlace *place, const char *file, const char *format, const char *disk);

#endif
