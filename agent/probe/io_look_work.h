/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_look_work - the system calls of io_look's storage probe, which run in a child of io_child. Internal to io_look.
 */
#ifndef IO_LOOK_WORK_H
#define IO_LOOK_WORK_H

#include "agent/probe/io_look.h"

typedef struct {
    char path[4096];
} IoLookWork;

/** io_look_work - look. Of IoLookWork and IoLookFound. Leaves no file open. */
void io_look_work(gconstpointer input, gpointer ret_found);

#endif
