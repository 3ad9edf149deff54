/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_lock_work - test one image file for locks, in a child of io_child. Internal to io_lock. */
#ifndef IO_LOCK_WORK_H
#define IO_LOCK_WORK_H

#include <glib.h>

/* How QEMU will use the file, which decides whose locks conflict. */
typedef enum {
    IO_LOCK_WRITES, /* as its only writer */
    IO_LOCK_SHARES, /* as one of several writers: <shareable/> */
    IO_LOCK_READS,  /* a read-only disk, or a backing file */
} IoLockUse;

typedef struct {
    char path[4096];
    guint32 use;          /* IoLockUse */
    guint32 find_backing; /* it is a qcow2 image whose header is to be read */
} IoLockWork;

typedef struct {
    guint32 locked;
    guint32 backing_is_qcow2;
    char backing[1024]; /* as the header spells it; "" if there is none */
} IoLockFound;

/** io_lock_work - of IoLockWork and IoLockFound. Takes no lock, writes nothing, and leaves no file open. A file that
 * can't be opened counts as not locked: libvirt reports that better. If nobody has it locked, what a FUSE
 * mount has cached of it is dropped. */
void io_lock_work(gconstpointer input, gpointer ret_found);

#endif
