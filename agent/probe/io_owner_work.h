/* SPDX-License-Identifier: GPL-2.0-or-later */
/* io_owner_work - make QEMU's user the owner of one image file, in a child of io_child. Internal to io_owner. */
#ifndef IO_OWNER_WORK_H
#define IO_OWNER_WORK_H

#include "agent/probe/io_lock_work.h"

typedef struct {
    gint32 error;          /* errno of opening it as QEMU's user; 0: QEMU can use it */
    gint32 chown_error;    /* errno; 0: it belongs to QEMU's user now */
    guint32 has_data_file; /* a qcow2 image whose data is in another file */
    IoLockFound header;    /* its backing file */
} IoOwnerFound;

/** io_owner_work - of IoLockWork and IoOwnerFound. Leaves no file open. */
void io_owner_work(gconstpointer input, gpointer ret_found);

#endif
