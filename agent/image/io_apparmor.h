/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_apparmor - lets a block commit, or the deletion of a checkpoint, write to a backing file.
 *
 * Before libvirt 12.1, a VM's AppArmor profile explicitly denies writes to its backing files, only so that attempts are
 * not logged. That rule outranks the permission that libvirt appends for a commit, which then fails. Removing the rule
 * permits nothing by itself, and takes effect when libvirt appends that permission.
 */
#ifndef IO_APPARMOR_H
#define IO_APPARMOR_H

#include <glib.h>

#define IO_APPARMOR_DIR "/etc/apparmor.d/libvirt"

/** io_apparmor_undeny - remove that rule for the file @image. Without a profile or such a rule, it does nothing. */
gboolean io_apparmor_undeny(const char *directory, const char *uuid, const char *image, GError **error);

/** io_apparmor_undeny_snapshots - the same for the images of the VM's own snapshots, which hold backup bitmaps. libvirt
 * puts the rules back after each backup. Fails with G_FILE_ERROR_AGAIN while libvirt has the profile open. */
gboolean io_apparmor_undeny_snapshots(const char *directory, const char *uuid, GError **error);

#endif
