/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_child_work - the operations that a child of io_child offers, and the protocol for requesting them. Internal to
 * agent/io.
 *
 * A child is the program hactl-storage (io_child_main.c). Its standard input is a socket that preserves message
 * boundaries. It answers one request after another until the other end is closed.
 */
#ifndef IO_CHILD_WORK_H
#define IO_CHILD_WORK_H

#include "agent/probe/io_beat_work.h"
#include "agent/probe/io_lock_work.h"
#include "agent/probe/io_look_work.h"
#include "agent/probe/io_owner_work.h"
#include "agent/probe/io_rados_work.h"
#include "agent/probe/io_stale_work.h"

typedef enum {
    IO_CHILD_LOOK,  /* IoLookWork, IoLookFound */
    IO_CHILD_FILES, /* IoBeatWork, IoBeatFiles */
    IO_CHILD_SLOTS, /* IoBeatWork, IoBeatSlots */
    IO_CHILD_LOCK,  /* IoLockWork, IoLockFound */
    IO_CHILD_OWNER, /* IoLockWork, IoOwnerFound */
    IO_CHILD_RADOS, /* IoRadosWork, IoRadosFound */
    IO_CHILD_STALE, /* IoStaleWork, gboolean */
    IO_CHILD_WORKS
} IoChildWork;

typedef union {
    IoLookFound found;
    IoBeatFiles files;
    IoBeatSlots slots;
    IoLockFound lock;
    IoOwnerFound owner;
    IoRadosFound rados;
    gboolean stale;
} IoChildResult;

typedef struct {
    guint64 work; /* IoChildWork */
    union {
        IoLookWork look;
        IoBeatWork beat;
        IoLockWork lock;
        IoRadosWork rados;
        IoStaleWork stale;
    } input; /* as long as the work's is */
} IoChildQuestion;

#endif
