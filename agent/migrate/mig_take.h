/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_take - take a running VM in from any libvirt host: live, by a client on this host that reaches both.
 *
 * The other host need not reach this one's libvirt, only its migration ports. Whatever fails before the switch-over
 * leaves the VM there, running; after it the other host has no definition of the VM any more, and won't start it again.
 *
 * It arrives standing still, and goes on here once the other host has surely let it go: libvirt itself lets the source
 * go on whenever it misses the target's answer, and two copies would run.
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
