/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_child_work - what a child of io_child can do, and how it is asked. Internal to agent/io.
 *
 * A child is the program hactl-storage (io_child_main.c). Its standard input is a socket that keeps messages apart: a
 * question comes, the answer goes back, and the next one is waited for until the other end is closed.
 */
#ifndef IO_CHILD_WORK_H
#define IO_CHILD_WORK_H

#include "agent/probe/io_beat_work.h"
#include "agent/probe/io_lock_work.h"
#include "agent/probe/io_look_work.h"
#include "agent/probe/io_owner_work.h"

typedef enum {
    IO_CHILD_LOOK,  /* IoLookWork, IoLookFound */
    IO_CHILD_FILES, /* IoBeatWork, IoBeatFiles */
    IO_CHILD_SLOTS, /* IoBeatWork, IoBeatSlots */
    IO_CHILD_LOCK,  /* IoLockWork, IoLockFound */
    IO_CHILD_OWNER, /* IoLockWork, IoOwnerFound */
    IO_CHILD_WORKS
} IoChildWork;

typedef union {
    IoLookFound found;
    IoBeatFiles files;
    IoBeatSlots slots;
    IoLockFound lock;
    IoOwnerFound owner;
} IoChildResult;

typedef struct {
    guint64 work; /* IoChildWork */
    union {
        IoLookWork look;
        IoBeatWork beat;
        IoLockWork lock;
    } input; /* as long as the work's is */
} IoChildQuestion;

#endif
