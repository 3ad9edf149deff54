/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * dk_copy - the persistent record of one disk's move to other storage: what a process needs to resume the move.
 *
 * It is the key file DIR/ID, where ID is the VM's (ha_vm_name_id), so a VM has one such copy at a time. Every host of
 * the cluster has the file, because the host that does the work may fail. It records what was requested and created,
 * but not the progress, which is read from libvirt and the cluster's configuration (dk_rule.h). It is written
 * atomically.
 */
#ifndef DK_COPY_H
#define DK_COPY_H

#include "agent/disk/dk_image.h"

#define DK_COPY_ERROR dk_copy_error_quark()
GQuark dk_copy_error_quark(void);
typedef enum {
    DK_COPY_ERROR_FAILED,
    DK_COPY_ERROR_REFUSED, /* nothing was begun */
    DK_COPY_ERROR_UNKNOWN  /* no such VM, disk or copy */
} DkCopyError;

/* What becomes of a source that is a file, when the copy has taken its place. */
typedef enum {
    DK_SOURCE_RENAME, /* NAME.moved-DATE: no start finds it, an admin does */
    DK_SOURCE_KEEP,   /* stays under its name */
    DK_SOURCE_REMOVE,
    DK_SOURCES
} DkSource;

typedef struct {
    char *id; /* of this copy, not the VM's */
    char *vm, *uuid;
    char *by;                        /* who asked for it */
    char *node;                      /* whose host does the work */
    char *disk;                      /* as the guest has it: vda */
    gboolean off;                    /* the VM does not run: a copy by qemu-img */
    char *from, *to;                 /* as ha_disk.h spells them */
    char *from_path, *to_path;       /* nullable: of files */
    guint64 from_inode;              /* of from_path: another file may get its name */
    char *from_address, *to_address; /* what qemu-img takes for them */
    char *from_secret, *to_secret;   /* nullable: libvirt's, by their names */
    char *xml;                       /* the <disk> with its target storage */
    char *format;                    /* the target's: raw, qcow2 */
    char *from_format;               /* nullable in the record of an earlier version */
    guint64 size_bytes;              /* as the guest sees it */
    gboolean bitmaps;                /* the source has those of incremental backups */
    gboolean made;                   /* the target is a file that was made for this */
    guint64 bandwidth_mibps;         /* 0: no limit */
    DkSource source;
    char *published;  /* nullable: the definition with the copy, which every host has already */
    gboolean begun;   /* libvirt was asked to copy */
    gboolean in_step; /* each write of the guest waits until both images have it */
    gboolean stopped; /* the guest stands still, for the moment of the switch */
} DkCopy;

void dk_copy_free(DkCopy *copy);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(DkCopy, dk_copy_free)

/** dk_copy_target - Returns: its texts are borrowed. */
DkImageAt dk_copy_target(const DkCopy *copy);

/** dk_copy_source - "rename", "keep", "remove". dk_copy_source_word - the inverse. Returns: DK_SOURCES for another
 * word.
 */
DkSource dk_copy_source(const char *word);
const char *dk_copy_source_word(DkSource source);

/** dk_copy_format, dk_copy_parse - the file's text; pure. Returns: (transfer full); NULL and @error for what is not
 * whole.
 */
char *dk_copy_format(const DkCopy *copy);
/** dk_copy_note - the text that the other hosts keep. To them it was begun, whatever its own host has come to: who
 * takes it up after a loss clears up, and never copies into a file that the lost host may remove when it is back. */
char *dk_copy_note(const DkCopy *copy);
/** dk_copy_summary - what a viewer may know of it: no XML, addresses or secrets. dk_copy_parse reads it. */
char *dk_copy_summary(const DkCopy *copy);
DkCopy *dk_copy_parse(const char *text, GError **error);

/** dk_copy_read - Returns: (transfer full); NULL without @error: there is none. @vm: its name. */
DkCopy *dk_copy_read(const char *dir, const char *vm, GError **error);
/** dk_copy_write - makes @dir. */
gboolean dk_copy_write(const char *dir, const DkCopy *copy, GError **error);
/** dk_copy_remove - if it still is that of @id; one that isn't there is a success. */
void dk_copy_remove(const char *dir, const char *vm, const char *id);
/** dk_copy_list - Returns: (transfer full) DkCopy*: those that can be read. */
GPtrArray *dk_copy_list(const char *dir);

/** dk_copy_run_path - "ID.KIND" below @run_dir. Returns: (transfer full). */
char *dk_copy_run_path(const char *run_dir, const char *vm, const char *kind);

/** dk_copy_lock - be the one who does it. Returns: a descriptor to keep open; -1: somebody else is at it. */
int dk_copy_lock(const char *run_dir, const char *vm);
/** dk_copy_is_locked - is somebody at it? */
gboolean dk_copy_is_locked(const char *run_dir, const char *vm);

#endif
