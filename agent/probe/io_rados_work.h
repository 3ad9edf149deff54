/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_rados_work - one visit to a Ceph cluster through librados, which comes with QEMU's RBD driver: log in, and read or
 * write one object. It uses only the C library, so that it can run in a child of io_child. Internal to io_rados.
 */
#ifndef IO_RADOS_WORK_H
#define IO_RADOS_WORK_H

#include <glib.h>

typedef enum {
    IO_RADOS_LOGIN, /* nothing more */
    IO_RADOS_READ,  /* the object, through its OSD; and the pool's free space */
    IO_RADOS_WRITE,
    IO_RADOS_REMOVE
} IoRadosAct;

/* An empty text leaves Ceph's default. */
typedef struct {
    char conf[512], monitors[1024], user[128], key_file[512], key[256];
    char pool[128], object[128];
    guint32 act; /* IoRadosAct */
    guint32 timeout_s;
    guint32 asks_blocklist; /* it changes nothing in Ceph, but is logged there */
} IoRadosWork;

typedef enum {
    IO_RADOS_AT_LIBRARY,
    IO_RADOS_AT_CONF,
    IO_RADOS_AT_LOGIN,
    IO_RADOS_AT_POOL,
    IO_RADOS_AT_OSD
} IoRadosStep;

typedef struct {
    int error;    /* errno; 0: all steps succeeded */
    guint32 step; /* IoRadosStep: the one that failed */
    guint32 took_us;
    guint32 missing; /* the object does not exist, which is no error */
    guint32 may_blocklist;
    guint64 total_bytes, free_bytes; /* both 0 if Ceph does not know, as without a manager */
} IoRadosFound;

/** io_rados_work - of IoRadosWork and a zeroed IoRadosFound. Blocks for up to the timeout at each step. */
void io_rados_work(gconstpointer input, gpointer ret_found);

/** io_rados_work_space - set the sizes of @ret_found from @df, the compact JSON of 'ceph df'. Pure. */
void io_rados_work_space(const char *df, const char *pool, IoRadosFound *ret_found);

#endif
