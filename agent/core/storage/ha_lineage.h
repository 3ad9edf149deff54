/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_lineage - which image files are based on which, and which of them has a disk's newest data. Pure; io_lineage.h
 * reads the facts from a definition and from the storage.
 *
 * A definition can be older than the storage, as after a restore. A header says what lies below its file, but an
 * overlay with newer data looks like one that was merged long ago. So hactl marks its overlays on the storage.
 */
#ifndef HA_LINEAGE_H
#define HA_LINEAGE_H

#include <glib.h>

#define HA_LINEAGE_DEPTH_MAX 200U /* libvirt's limit; a header may name its own file */

typedef enum {
    HA_OVERLAY_UNMARKED, /* hactl 0.10.0 made it, or a command was interrupted */
    HA_OVERLAY_CURRENT,  /* a VM's disk has gone over to it */
    HA_OVERLAY_MERGING,  /* the image below it no longer holds a snapshot */
    HA_OVERLAY_OUTDATED, /* it was merged or discarded */
    HA_OVERLAY_MARKS
} HaOverlayMark;

typedef struct HaImage HaImage;
struct HaImage {
    char *path;
    int error; /* errno: why it cannot be read */
    /* Its identity, if it exists: */
    char *name; /* nullable: without the directory, after all symbolic links */
    guint64 device, inode;
    gboolean shared;
    gint64 modified_ns;
    /* From its header: */
    HaImage *below;   /* nullable */
    gboolean written; /* known only of overlays */
    /* It has the name of one of hactl's overlays, beside a disk of the definition: */
    gboolean overlay;
    HaOverlayMark mark;
    gint64 marked_ns;
    /* It is on record that the VM has left it (io_trail.h): */
    HaImage *successor; /* nullable */
    gint64 left_ns;     /* modified_ns at that time */
    char *format;       /* of a successor; NULL if it is no file */
    char *xml;          /* nullable: the <disk> of a successor that is no file */
};

/* A disk that the VM alone writes to. The arrays borrow their HaImage*. */
typedef struct {
    char *target;
    GPtrArray *chain;     /* as libvirt would open it, top first; never empty */
    GPtrArray *overlays;  /* those that the definition's record of snapshots names */
    GPtrArray *snapshots; /* the images of that record, oldest first */
} HaLineageDisk;

typedef struct {
    GPtrArray *images; /* HaImage*, one for each path */
    GPtrArray *disks;  /* HaLineageDisk* */
} HaLineage;

typedef enum {
    HA_LINEAGE_CURRENT,  /* the definition leads to the newest data */
    HA_LINEAGE_OLDER,    /* the definition is older than the storage */
    HA_LINEAGE_MOVED,    /* likewise; the image is where the disk went, and has to be judged in turn */
    HA_LINEAGE_DOUBTFUL, /* either of two images may have the newest data */
    HA_LINEAGE_BROKEN,   /* an image that is needed cannot be read */
} HaLineageState;

typedef struct {
    HaLineageState state;
    const HaImage *image; /* the newest, which may be an empty overlay above a current disk; or the unreadable one */
    const HaImage *rival; /* set if it is doubtful */
} HaLineageVerdict;

/** ha_lineage_judge - which file should @disk write to? */
HaLineageVerdict ha_lineage_judge(const HaLineage *lineage, const HaLineageDisk *disk);

/** ha_lineage_refusal - why the VM must neither start, nor have its images changed. A broken chain is no reason here:
 * QEMU cannot open it. Returns: (transfer full) "WHAT; REMEDY", or NULL. */
char *ha_lineage_refusal(const HaLineage *lineage, const char *vm);

/** ha_lineage_dependent - a file that would be ruined if @image were changed or deleted, apart from the chain of the
 * disk that @image belongs to. Returns: borrowed; NULL if there is none. */
const HaImage *ha_lineage_dependent(const HaLineage *lineage, const HaImage *image);

/** ha_lineage_dropped - the overlays that the definition lists but no longer uses, and that are not yet marked so.
 * Returns: (transfer container) HaImage*. */
GPtrArray *ha_lineage_dropped(const HaLineage *lineage);

/** ha_lineage_rivals - the overlays that become outdated if @disk goes on with @chosen. Returns: (transfer container)
 * HaImage*; NULL if @chosen is not a version of this disk. */
GPtrArray *ha_lineage_rivals(const HaLineage *lineage, const HaLineageDisk *disk, const HaImage *chosen);

/** ha_image_same - is it one file, perhaps under two mount points? */
gboolean ha_image_same(const HaImage *a, const HaImage *b);
/** ha_image_depth - Returns: how far @below lies under @top by the headers: 0 if it is the same file, -1 if not at all.
 */
gint ha_image_depth(const HaImage *top, const HaImage *below);

#endif
