/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_differ - what was changed in a VM past the cluster: by virsh attach-disk, detach-interface,
 * setvcpus. Its next start, perhaps on another host, takes the cluster's definition, and that does not have it.
 * Disks that a snapshot or a block copy moved are io_definition_follow's.
 */
#ifndef IO_DEFINITION_DIFFER_H
#define IO_DEFINITION_DIFFER_H

#include <glib.h>

/**
 * io_definition_differ - compare.
 * @next: the definition for its next start. @started: the one that it was started with; often the same.
 * @now: the running domain's XML.
 * Returns: (transfer full) "disk vdb (/srv/logs.img) was attached; the VM has 4 vCPUs instead of 2"; NULL when nothing
 * would be lost, or a text can't be read.
 */
char *io_definition_differ(const char *next, const char *started, const char *now);

#endif
