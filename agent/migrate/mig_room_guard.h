/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * mig_room_guard - watch the target's free disk space while disks are copied into or out of the cluster. For copies
 * within the cluster, the leader does that from the hosts' reports.
 */
#pragma once

#include "agent/migrate/mig_domain.h"

typedef struct MigRoomGuard MigRoomGuard;

/** mig_room_guard_new - @uri: the target's libvirt. @disks: those that are copied. Returns: (transfer full). */
MigRoomGuard *mig_room_guard_new(const char *uri, const MigDomain *disks);
void mig_room_guard_free(MigRoomGuard *guard);

/**
 * mig_room_guard_veto - a MigVetoFn. Asks the target once a second, and waits for it for a few seconds at most.
 * Returns: (transfer full) why the copy must stop; NULL: it may go on, or the target does not answer.
 */
char *mig_room_guard_veto(gpointer guard);
