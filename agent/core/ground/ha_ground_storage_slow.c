/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground.h"

#include "agent/core/migration/ha_host_load.h"

/* Only idle hosts get quick answers, which they may also get from an overloaded server. */
static void judge_undecided(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    gboolean waits = FALSE, explained = FALSE;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_ground_report(view, i);
        const HaHostLoad *host = report ? ha_host_load_get(view, report->node) : NULL;
        waits |= host && ha_host_load_waits_for_server(host);
        explained |= host && ha_host_load_fills_path(host);
    }
    if (waits && !explained)
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, "storage",
            ha_remedy("check the load of the storage server; if it has room, migrate a busy VM to an idle host"),
            "the storage is slow for every host that uses it, so no VM is migrated automatically");
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    guint before = concerns->len;
    const HaReport *report = NULL; /* any will do: all hosts probe the same pools */
    for (guint i = 0; !report && i < view->config->nodes->len; i++)
        report = ha_ground_report(view, i);
    for (guint i = 0; report && i < report->storage->len; i++) {
        const char *key = ((const HaReportStorage *)report->storage->pdata[i])->key;
        guint delay_ms = ha_host_load_slow_for_all(view, key);
        if (delay_ms)
            ha_finding_add(concerns, self->id, HA_FINDING_WARNING, key,
                ha_remedy("check the load of the storage server and of its network; `hactl pool list` shows the pools"),
                "the storage is slow for all hosts (requests wait %u ms or more), so migrating VMs would not "
                "help",
                delay_ms);
    }
    if (concerns->len == before)
        judge_undecided(self, view, concerns);
}

const HaGround ha_ground_storage_slow = {.id = "storage-slow", .judge = judge};
