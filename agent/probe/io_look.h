/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_look - probe a storage path, in a child process that may hang forever without harm (io_child.h).
 */
#ifndef IO_LOOK_H
#define IO_LOOK_H

#include "agent/core/model/ha_report.h"

/* Which disk a block device is. Raw, as the kernel tells it: io_look_device makes a HaDevice of it. */
typedef struct {
    char name[256];                 /* "KIND TEXT" (io_device_work.c); "" when it bears none */
    guint32 partition;              /* of that disk; 0: the whole */
    guint64 sectors;                /* of 512 bytes */
    guint64 instance;               /* another one when the path gets another disk while the host runs; 0 unknown */
    guint32 marks[HA_DEVICE_MARKS]; /* only where the name does not suffice */
} IoLookDevice;

/* What is there. Counts only where error is 0. */
typedef struct {
    int error;    /* errno; 0: it answers */
    guint32 mode; /* st_mode */
    guint32 took_us;
    guint32 read_only; /* its filesystem is mounted so */
    guint64 inode;
    gint64 born_s;                   /* Unix; 0: the filesystem does not say */
    guint64 total_bytes, free_bytes; /* of its filesystem; 0 for a device */
    IoLookDevice device;             /* of a block device */
} IoLookFound;

/* On the default main context, never inside io_look_begin. Either found, or overdue and then (perhaps never) returned;
 * after found or returned the IoLook is gone. With io_look_allow_late, found may follow overdue. */
typedef struct {
    void (*found)(const IoLookFound *found, gpointer data);
    void (*overdue)(gpointer data);
    void (*returned)(gpointer data);
} IoLookHandler;

typedef struct IoLook IoLook;

/**
 * io_look_begin - open the path and ask it and its filesystem; of a block device the first sector is read.
 * @path: absolute. @timeout_ms: above 0. @handler: borrowed, static.
 * Returns: borrowed; NULL and @error when the system gives no process.
 */
IoLook *io_look_begin(const char *path, guint timeout_ms, const IoLookHandler *handler, gpointer data, GError **error);

/** io_look_allow_late - see io_child_allow_late. */
void io_look_allow_late(IoLook *look, guint late_ms);

/** io_look_directory - what a look that found a directory tells of the storage there. Sets shared to free_bytes. */
void io_look_directory(const IoLookFound *found, const char *path, HaReportStorage *ret_said);
/** io_look_directory_on - the same for a caller that has io_mount_shared_type() already. @type: nullable. */
void io_look_directory_on(const IoLookFound *found, const char *type, HaReportStorage *ret_said);

/** io_look_device - what a look that found a block device tells of its identity. Returns: (transfer full). */
HaDevice *io_look_device(const IoLookFound *found);

/** io_look_drop - no callback any more; the child ends by itself, or hangs on. @look: nullable. */
void io_look_drop(IoLook *look);

#endif
