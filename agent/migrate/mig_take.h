/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_take - live-migrate a running VM to this host from any libvirt host, with a client on this host that connects to
 * both.
 *
 * The other host needs to reach only this host's migration ports, not its libvirt. After a failure before the
 * switchover, the VM keeps running there. After the switchover, the other host no longer has a definition of the VM,
 * and will not start it again.
 *
 * The VM arrives paused, and is resumed here only once the other host has certainly released it. libvirt resumes the
 * source whenever it misses the target's answer, and two instances would then run.
 */
#pragma once

#include "agent/migrate/mig_watch.h"

typedef struct {
    const char *vm;
    const char *uri;        /* libvirt there */
    gboolean copies;        /* disks go along that this host doesn't see */
    gboolean encrypt;       /* by QEMU's certificates, which both hosts have */
    const char *certified;  /* nullable: a name that this host's certificate has, whatever its address there */
    const gint *stop;       /* see MigWatch */
    MigProgressFn progress; /* nullable */
    gpointer data;
    gboolean (*will_create)(const char *path, GError **error); /* nullable: before each image on this host */
} MigTake;

/* What is left on the other host. Lists are nullable, and have a blank between their paths. */
typedef struct {
    char *renamed;      /* the old images, under their new names (mig_moved.h) */
    char *unrenamed;    /* those that could not be renamed: only ssh can do that */
    gboolean stale;     /* it did not say that it has ended its copy of the VM, which is paused */
    gboolean unsettled; /* after a failure: the VM is paused on this host */
} MigTakeLeft;

void mig_take_left_clear(MigTakeLeft *left);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(MigTakeLeft, mig_take_left_clear)

/** mig_take - Returns: TRUE: it runs here. FALSE with the reason, and where it runs. */
gboolean mig_take(const MigTake *take, MigTakeLeft *ret_left, GError **error);
