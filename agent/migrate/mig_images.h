/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_images - the target images of a migration that copies disks: select the disks, and create the files on the other
 * host, thin and of the exact size. libvirt would create them fully allocated, and would leave them behind.
 */
#pragma once

#include "agent/migrate/mig_domain.h"
#include "agent/migrate/mig_host.h"

/**
 * mig_images_of - the disks that one host alone has: files that the VM writes to, below no directory that is shared
 * here.
 * @xml: nullable.
 * Returns: (transfer full) with those disks alone; NULL: it can't be read.
 */
MigDomain *mig_images_of(const char *xml);

/** mig_images_against - why they can't be copied. @next: nullable: the XML of the VM's next start. Returns: (transfer
 * full); NULL: they can. */
char *mig_images_against(const MigDomain *domain, const char *next);

/* A move with disks: within the cluster, out of it, or into it. All borrowed. */
typedef struct {
    MigHost *source, *target;
    const char *where;       /* the target's name, for messages */
    const MigDomain *disks;  /* mig_images_of the running domain */
    const char *next;        /* nullable: the XML of the VM's next start */
    gboolean source_is_here; /* so that its images can be read */
    const char *source_uri;  /* otherwise */
} MigImagesMove;

/** mig_images_plan - would all that the disks hold arrive, replace no file, and fit? Changes nothing. */
gboolean mig_images_plan(const MigImagesMove *move, GError **error);

/** mig_images_layout - the elements of libvirt's volume XML that give a copy the same cluster size, qcow2 features and
 * file mode. Pure. Returns: (transfer full). */
char *mig_images_layout(const char *volume_xml);

/** mig_images_make - @here: has the VM, running. Nothing is left of a failure, as far as @there answers. */
gboolean mig_images_make(MigHost *here, MigHost *there, const MigDomain *domain, GError **error);

/** mig_images_drop - the first @n. */
gboolean mig_images_drop(MigHost *there, const MigDomain *domain, guint n, GError **error);

/** mig_images_targets - vda, vdb, and a NULL at the end, as MigDisks has them. Returns: (transfer full) char*. */
GPtrArray *mig_images_targets(const MigDomain *domain);

/** mig_images_xml - @xml with disks that are based on nothing. Returns: (transfer full); NULL: they are so already. */
char *mig_images_xml(const MigDomain *domain, const char *xml);
