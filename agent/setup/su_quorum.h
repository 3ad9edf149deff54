/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * su_quorum - configure a quorum disk in corosync.conf. Pure.
 */
#ifndef SU_QUORUM_H
#define SU_QUORUM_H

#include "agent/setup/su_cluster.h"

/* Corosync reads wait_for_all when it starts, and not when its file changes. */
#define SU_QUORUM_WAIT_FIX                                                                                             \
    "remove wait_for_all from /etc/corosync/corosync.conf on every host, then for one host at a time run 'hactl "      \
    "drain HOST', 'systemctl restart corosync pacemaker' on that host, and 'hactl undrain HOST --return'"

typedef struct {
    const char *model; /* quorum.device.model */
    const char *disk;  /* a path, the same on every host */
    guint timeout_ms, sync_timeout_ms;
} SuQuorumDisk;

/**
 * su_quorum_times - the device's times that belong to corosync's detection of a lost host.
 * @detect_ms: token + consensus. A survivor then has the disk's vote before corosync gives up waiting for it.
 */
void su_quorum_times(guint detect_ms, SuQuorumDisk *ret_disk);

/**
 * su_quorum_conf - @conf with the disk as its quorum device, in place of any other, and without what excludes one:
 * two_node, auto_tie_breaker, last_man_standing, allow_downscale, wait_for_all. Everything else stays as it is,
 * comments too.
 *
 * Returns: (transfer full) text; NULL with SU_ERROR_CONTENT when it has no quorum section.
 */
char *su_quorum_conf(const char *conf, const SuQuorumDisk *disk, GError **error);

/** su_quorum_with_device - the same for any device. @section: whole lines, which go to the end of "quorum". */
char *su_quorum_with_device(const char *conf, const char *section, GError **error);

#endif
