/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * dk_apparmor - lets a block commit write to a backing file.
 *
 * Before libvirt 12.1, a VM's AppArmor profile explicitly denies writes to its backing files, only so that attempts are
 * not logged. That rule outranks the permission that libvirt appends for a commit, which then fails. Removing the rule
 * permits nothing by itself, and takes effect when libvirt appends that permission.
 */
#ifndef DK_APPARMOR_H
#define DK_APPARMOR_H

#include <glib.h>

#define DK_APPARMOR_DIR "/etc/apparmor.d/libvirt"

/** dk_apparmor_undeny - remove that rule for the file @image. Without a profile or such a rule, it does nothing. */
gboolean dk_apparmor_undeny(const char *directory, const char *uuid, const char *image, GError **error);

#endif
