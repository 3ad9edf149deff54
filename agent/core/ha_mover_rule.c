/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ha_mover_rule.h"

#include "agent/core/ha_core.h"

#define CANCELLED HA_MOVE_CANCELLED_PREFIX ": "

const char *ha_mover_obstacle(const HaMoverSight *sight, gboolean begun)
{
    if (!sight->quorate)
        return "the source host lost quorum";
    if (sight->target_lost)
        return "the target host left the cluster";
    if (!sight->known) /* Pacemaker may be restarting */
        return begun ? NULL
                     : "cannot read the cluster configuration; run 'systemctl status pacemaker' on the source host";
    if (!sight->marked)
        return CANCELLED "the migration was removed from the cluster configuration";
    if (sight->stopped)
        return CANCELLED "a stop of the VM was requested";
    if (sight->excluded)
        return "the target host is in standby, in maintenance mode or shutting down, or a constraint excludes it";
    if (sight->voided)
        return CANCELLED "Pacemaker was stopped on the target host after the migration was queued";
    return !begun && (sight->acting || sight->elsewhere) ? CANCELLED "Pacemaker is stopping or moving the VM" : NULL;
}

gboolean ha_mover_batch(HaMoverBatch *batch, HaMarkPhase phase, gint64 age_ms)
{
    batch->grows |= (phase == HA_MARK_ORDERED || phase == HA_MARK_COPYING) && age_ms < HA_MOVER_SHORT_MS;
    batch->due |= phase == HA_MARK_LEFT && age_ms >= HA_MOVER_BATCH_MS;
    return batch->grows && !batch->due;
}

/* A refresh during an action would erase that action's result. One without quorum would raise the CIB's epoch. */
HaMoverStep ha_mover_adopt(HaMoverAdoption *adoption, const HaMoverSight *sight, gboolean back, gint64 now_ms)
{
    gint64 idle_ms = adoption->idle_ms ? adoption->idle_ms : now_ms;

    adoption->idle_ms = 0;
    if (!sight->quorate || !sight->known || sight->pending)
        return HA_MOVER_WAIT;
    if (sight->on_source && !back) {
        if (adoption->probed_ms && now_ms - adoption->probed_ms < HA_MOVER_REPEAT_MS)
            return HA_MOVER_WAIT;
        adoption->probed_ms = now_ms;
        gboolean starts = sight->marked && !sight->stopped && !sight->excluded;
        return starts || sight->target_lost || sight->elsewhere ? HA_MOVER_PROBE_SOURCE : HA_MOVER_PROBE_BOTH;
    }
    if (sight->on_source || sight->elsewhere || !sight->marked)
        return HA_MOVER_DONE;
    gint64 wait_ms = sight->refused || sight->stopped ? HA_MOVER_REFUSED_MS : HA_MOVER_ADOPTION_MS;
    if (now_ms - idle_ms >= wait_ms << MIN(adoption->n_all, HA_MOVER_DOUBLINGS)) {
        adoption->n_all++;
        return HA_MOVER_PROBE_ALL;
    }
    adoption->idle_ms = idle_ms;
    return HA_MOVER_WAIT;
}
