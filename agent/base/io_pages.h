/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_pages - memory that a host has set aside as huge pages.
 */
#ifndef IO_PAGES_H
#define IO_PAGES_H

#include <glib.h>

/**
 * io_pages_free_bytes - huge pages of every size that nobody uses yet: no ordinary VM can have them. Those in use count
 * as the memory of the VMs that use them.
 * @sys: "/sys" but in tests.
 */
guint64 io_pages_free_bytes(const char *sys);

#endif
