/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_firmware - replication of the firmware state that a VM has besides its disks: UEFI variables and TPM state.
 *
 * libvirt keeps both in files of the host that runs the VM. That host multicasts them when they change, every host
 * keeps the newest, and the resource agent puts them in place before it starts the VM.
 *
 *   node1: runs web1 ---- version 7 ----> all        node1 dies, node2 starts web1 with version 7
 *   node1 is back, with files newer than 7 that nobody heard of: node2's version 8 stands above them
 */
#ifndef HA_FIRMWARE_H
#define HA_FIRMWARE_H

#include <glib.h>

#define HA_FIRMWARE_BYTES_MAX (400u * 1024u) /* of content: one multicast message */

typedef struct {
    char *uuid;      /* the VM's, lower case with dashes */
    guint64 version; /* Unix time in ms when it was taken, or one more than the newest before it; 0: none */
    char *node;      /* nullable without a version: the host whose files it is made of */
    char *hash;      /* nullable without a version: sha256 of the files, as io_firmware_pack has it */
    GBytes *content; /* nullable: it is not at hand; 1..HA_FIRMWARE_BYTES_MAX bytes */
} HaFirmware;

/** ha_firmware_new - @node, @hash, @content: nullable; all are copied or referenced. */
HaFirmware *ha_firmware_new(const char *uuid, guint64 version, const char *node, const char *hash, GBytes *content);
void ha_firmware_free(HaFirmware *firmware);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaFirmware, ha_firmware_free)

/** ha_firmware_uuid_check - is it a uuid in lower case with dashes? It names a file. @text: nullable. */
gboolean ha_firmware_uuid_check(const char *text);

/** ha_firmware_is_newer - than @known? Never both ways round. @known: nullable. */
gboolean ha_firmware_is_newer(const HaFirmware *firmware, const HaFirmware *known);

/* A host's own files, as it sees them. */
typedef struct {
    const char *self;   /* the host */
    const char *hash;   /* nullable: there are none */
    gint64 changed_ms;  /* Unix time of the last change to them */
    gint64 now_ms;      /* Unix */
    gboolean runs_here; /* the VM does */
    gboolean ran_here;  /* it did, since hactld began: then nobody else can have written a newer one meanwhile */
} HaFirmwareLook;

/**
 * ha_firmware_speaks - is it this host that tells the others of changes? The one that runs the VM does, and so does the
 * one that ran it last, until another runs it. Of a VM that nobody spoke for, each host tells what it has.
 * @known: nullable: the newest that was heard of. look->hash is not asked for.
 */
gboolean ha_firmware_speaks(const HaFirmware *known, const HaFirmwareLook *look);

/**
 * ha_firmware_next - has this host something to tell, and under which version?
 * Of what is told for a VM that nobody spoke for, the files changed last win.
 * Returns: the version; 0: nothing to tell.
 */
guint64 ha_firmware_next(const HaFirmware *known, const HaFirmwareLook *look);

/** ha_firmware_restores - is @known to be put in place before the VM starts on @self, whose files have @hash (nullable:
 * there are none)? Its own files are newer than what they told last, if anything. @known: nullable. */
gboolean ha_firmware_restores(const HaFirmware *known, const char *self, const char *hash);

#endif
