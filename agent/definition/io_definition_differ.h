/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_definition_differ - find the changes that were made to a running VM outside the cluster, such as by virsh
 * attach-disk, detach-interface or setvcpus. They are lost at the next start, possibly on another host, which uses the
 * cluster's definition. Disks that a snapshot or a block copy moved are handled by io_definition_follow.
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
