/* SPDX-License-Identifier: GPL-2.0-or-later */
/* su_setting - read a setting from libvirt's configuration files: libvirtd.conf, qemu.conf. */
#ifndef SU_SETTING_H
#define SU_SETTING_H

#include <glib.h>

#define SU_SETTING_QEMU_CONF "/etc/libvirt/qemu.conf"

/** su_setting - the value of KEY = "value" or KEY = 1; the last one counts. @text: nullable, of the file. Returns:
 * (transfer full); NULL: it is not set. */
char *su_setting(const char *text, const char *key);

#endif
