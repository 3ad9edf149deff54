/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_chain - a disk's backing chain, and what qemu-img does with it. A chain is a GPtrArray of DkLink*, top first. */
#ifndef DK_CHAIN_H
#define DK_CHAIN_H

#include <glib.h>

typedef struct {
    char *name;
    guint64 granularity_bytes;
    gboolean valid; /* it is recording, and consistent */
} DkBitmap;

typedef struct {
    char *path; /* as it was written; of an image that is no file, its name */
    char *name; /* as ha_disk.h spells it */
    /* The rest is known only from the image's header. */
    guint64 size_bytes, used_bytes;
    gboolean encrypted;
    gboolean unformatted; /* the header names a backing file without its format */
    GPtrArray *bitmaps;   /* DkBitmap* */
} DkLink;

/** dk_chain_of_xml - as far as a domain's XML spells it out. Returns: (transfer full); empty without that disk. */
GPtrArray *dk_chain_of_xml(const char *xml, const char *target);
/** dk_chain_read - by the headers, from the qcow2 file @path down. It may be in use. Returns: (transfer full). */
GPtrArray *dk_chain_read(const char *path, GError **error);
/** dk_chain_index - Returns: the position of the file @path, 0 for the top; -1 if it is not in @chain. */
gint dk_chain_index(const GPtrArray *chain, const char *path);

/**
 * dk_chain_add_overlay - create an empty overlay beside @image, with its size, layout and owner.
 * @name: of io_overlay_name().
 * @bitmaps: continue the image's dirty bitmaps, as libvirt does for a running VM.
 * Returns: (transfer full) its path; NULL with @error, and no file is left.
 */
char *dk_chain_add_overlay(const char *image, const char *name, gboolean bitmaps, GError **error);

/**
 * dk_chain_commit - write @overlay and its bitmaps into its backing file. No VM may use either.
 * @parent: nullable: the image above @overlay, which then gets that backing file.
 *
 * The content of @overlay is not changed, so the chain is valid at every moment, and the call can be repeated.
 */
gboolean dk_chain_commit(const char *overlay, const char *parent, GError **error);

/** dk_chain_sync - flush what this host has cached of a file. */
gboolean dk_chain_sync(const char *path, GError **error);

#endif
