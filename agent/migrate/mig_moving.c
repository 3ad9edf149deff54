/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_moving.h"

#include "agent/migrate/mig_side.h"

static gboolean moves(MigSide side)
{
    switch (side) {
    case MIG_SIDE_LEAVING:
    case MIG_SIDE_ARRIVING:
    case MIG_SIDE_SPLIT:
    case MIG_SIDE_LEFT:
        return TRUE;
    case MIG_SIDE_UNKNOWN:
    case MIG_SIDE_ABSENT:
    case MIG_SIDE_RUNNING:
    case MIG_SIDE_HELD:
    case MIG_SIDE_STRANGER:
    case MIG_SIDE_RETURNED:
    case MIG_SIDE_LOST:
        return FALSE;
    }
    g_assert_not_reached();
}

char *mig_moving(const char *uri)
{
    g_autoptr(MigHost) host = mig_host_open_patient(uri, NULL, NULL);
    g_autoptr(GPtrArray) domains = host ? mig_host_domains(host, MIG_HOST_CALL_MS, NULL) : NULL;

    for (guint i = 0; domains && i < domains->len; i++) {
        const MigHostDomain *domain = g_ptr_array_index(domains, i);
        MigLook look = {0};

        if (!mig_host_look(host, domain->name, &look, MIG_HOST_CALL_MS, NULL))
            return NULL;
        if (moves(mig_side_of(&look, NULL)))
            return g_strdup(domain->name);
    }
    return NULL;
}
