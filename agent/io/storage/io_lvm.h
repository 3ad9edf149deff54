/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_lvm - the volumes of LVM pools on this host: which are active, and their activation. Nothing here changes a
 * volume group, so nothing needs the cluster's lock, quorum or a daemon. All calls block.
 */
#ifndef IO_LVM_H
#define IO_LVM_H

#include <glib.h>

/* An active volume. */
typedef struct {
    char *volume;
    char *uuid; /* the device mapper's: "LVM-", then those of group and volume without hyphens */
    guint64 size_bytes;
} IoLvmMapping;

void io_lvm_mapping_free(IoLvmMapping *mapping);

/** io_lvm_mappings - @root: "", or where a copy of /sys is. Does not touch the LUN.
 * Returns: (transfer full) IoLvmMapping*; NULL with @error if the kernel's list cannot be read. */
GPtrArray *io_lvm_mappings(const char *root, const char *pool, GError **error);

/**
 * io_lvm_run - run an LVM command that sees only @device, whatever lvm.conf, the devices file and the hints say.
 * @before: nullable: a command that executes the rest of its arguments. @words: "lvcreate", "--name", ..., NULL.
 * Returns: (transfer full) its output; NULL with LVM's own words in @error.
 */
char *io_lvm_run(
    const char *const *before, const char *pool, const char *device, const char *const *words, GError **error);

/** io_lvm_device - @root: as above. Returns: (transfer full) the pool's LUN, by its link in ST_LVM. */
char *io_lvm_device(const char *root, const char *pool, GError **error);

/** io_lvm_activate - make the volume active, with the size and extents that it has now, even if it was active before.
 * @device: nullable: io_lvm_device. */
gboolean io_lvm_activate(const char *root, const char *pool, const char *device, const char *volume, GError **error);
/** io_lvm_refresh - the same without activating an inactive one. */
gboolean io_lvm_refresh(const char *root, const char *pool, const char *volume, GError **error);
/** io_lvm_is_active - FALSE also if that cannot be told. */
gboolean io_lvm_is_active(const char *root, const char *pool, const char *volume);
/** io_lvm_deactivate - succeeds if it is inactive already, fails while it is open. It works while the LUN hangs. */
gboolean io_lvm_deactivate(const char *root, const char *pool, const char *volume, GError **error);

/** io_lvm_activate_path, io_lvm_deactivate_path - the same for a disk's path. Other paths and NULL succeed. */
gboolean io_lvm_activate_path(const char *root, const char *path, GError **error);
gboolean io_lvm_deactivate_path(const char *root, const char *path, GError **error);

/* A disk's path that can be opened for as long as this is kept. */
typedef struct IoLvmLoan IoLvmLoan;

/** io_lvm_borrow - activate @path if it is an inactive volume. Returns: (transfer full), also for any other path. */
IoLvmLoan *io_lvm_borrow(const char *root, const char *path, GError **error);
/** io_lvm_return - deactivate what io_lvm_borrow has activated. A failure is logged. */
void io_lvm_return(IoLvmLoan *loan);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(IoLvmLoan, io_lvm_return)

/** io_lvm_paths - Returns: (transfer full) char*: the block devices of a domain's disks, or of one <disk>; volumes or
 * not. */
GPtrArray *io_lvm_paths(const char *xml, GError **error);
/** io_lvm_prepare, io_lvm_release - activate or deactivate those that are volumes, for libvirt's hook. The first ends
 * at a failure; the second goes on, and reports the first one. */
gboolean io_lvm_prepare(const char *root, const char *xml, GError **error);
gboolean io_lvm_release(const char *root, const char *xml, GError **error);

#endif
