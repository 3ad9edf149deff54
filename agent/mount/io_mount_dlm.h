/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_mount_dlm - can a cluster file system recover from a host failure?
 *
 * DLM blocks it until dlm_stonith has confirmed the fencing. That helper loads Pacemaker's library by a name from the
 * time of its build. On Debian 13 it asks for libstonithd.so.26, while Pacemaker 3.0 installs libstonithd.so.56.
 */
#pragma once

#include <glib.h>

/** io_mount_uses_dlm - @options: with a comma before and after each. */
gboolean io_mount_uses_dlm(const char *type, const char *options);

/** io_mount_dlm_is_broken - is dlm_stonith installed, and its library is not? @root: "" for this host. */
gboolean io_mount_dlm_is_broken(const char *root);
