/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_arrival.h"

#include "agent/migrate/mig_host.h"
#include "agent/migrate/mig_side.h"

#define CALL_MS 3000

void mig_arrival_clear(MigArrival *arrival)
{
    g_clear_pointer(&arrival->amiss, g_free);
}

/* Returns: static; NULL: it is well there. */
static const char *amiss_there(MigSide side)
{
    switch (side) {
    case MIG_SIDE_RUNNING:
    case MIG_SIDE_LEAVING: /* somebody moves it on already */
    case MIG_SIDE_RETURNED:
        return NULL;
    case MIG_SIDE_HELD:
        return "the VM is paused on the target host; run 'virsh domstate --reason' there to see why";
    case MIG_SIDE_SPLIT:
        return "part of the VM's memory has not been transferred yet";
    case MIG_SIDE_STRANGER:
        return "the domain with this name on the target host has a different UUID";
    case MIG_SIDE_ABSENT:
    case MIG_SIDE_LOST:
        return "the VM has since stopped on the target host";
    case MIG_SIDE_ARRIVING:
    case MIG_SIDE_LEFT:
        return "the VM has not yet resumed on the target host";
    case MIG_SIDE_UNKNOWN:
        return "the VM's state could not be queried on the target host";
    }
    g_assert_not_reached();
}

/* Returns: static; NULL: the source no longer has it. */
static const char *amiss_here(MigSide side)
{
    if (side == MIG_SIDE_ABSENT || side == MIG_SIDE_STRANGER)
        return NULL;
    return side == MIG_SIDE_UNKNOWN ? "the source host could not be queried to confirm that the domain is gone"
                                    : "the domain still exists on the source host";
}

static MigSide side_of(MigHost *host, const char *vm, const char *uuid)
{
    MigLook look = {0};

    return host && mig_host_look(host, vm, &look, CALL_MS, NULL) ? mig_side_of(&look, uuid) : MIG_SIDE_UNKNOWN;
}

void mig_arrival_look(
    const char *vm, const char *uuid, const char *local_uri, const char *target_uri, MigArrival *ret_arrival)
{
    g_autoptr(MigHost) there = mig_host_open(target_uri, CALL_MS, NULL);
    g_autoptr(MigHost) here = mig_host_open(local_uri, CALL_MS, NULL);
    const char *wrong = amiss_there(side_of(there, vm, uuid)), *left = amiss_here(side_of(here, vm, uuid));

    *ret_arrival = (MigArrival){
        .amiss = wrong && left ? g_strdup_printf("%s; %s", wrong, left) : g_strdup(wrong ? wrong : left),
        .seen = !wrong && !left,
    };
    if (there)
        mig_host_figures(there, vm, &ret_arrival->figures, CALL_MS, NULL);
}
