/* SPDX-License-Identifier: GPL-2.0-or-later */
/* mig_bitmap - removes a backup bitmap that no checkpoint names from a running VM's images. libvirt removes bitmaps
 * only with their checkpoints, so one is defined for the moment. Blocks on libvirt. */
#ifndef MIG_BITMAP_H
#define MIG_BITMAP_H

#include <glib.h>
#include <libvirt/libvirt.h>

/** mig_bitmap_remove - from the whole chain of @disk ("vda"). One that is not there is a success.
 * @only_broken: keep it if an incremental backup could go on from it. */
gboolean mig_bitmap_remove(
    virDomainPtr domain, const char *disk, const char *name, gboolean only_broken, GError **error);

#endif
