/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_disk_events - report at once when a running domain switches to other images, or its definition hash in the
 * metadata changes.
 *
 * libvirt has no event for a disk-only snapshot, but it rewrites the domain's status file before the call returns. A
 * change to a paused domain is reported when it resumes: hactl's own commands update the definition during their pause.
 */
#ifndef IO_DISK_EVENTS_H
#define IO_DISK_EVENTS_H

#include <glib.h>

typedef struct IoDiskEvents IoDiskEvents;

/** io_disk_events_new - @directory: libvirt's, with a NAME.xml for each domain; it may appear later.
 * @changed: called from the main loop. Returns: (transfer full), or NULL. */
IoDiskEvents *io_disk_events_new(const char *directory, void (*changed)(gpointer data), gpointer data, GError **error);
void io_disk_events_free(IoDiskEvents *events);

#endif
