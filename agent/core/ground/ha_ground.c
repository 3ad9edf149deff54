/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground.h"

#include "agent/core/model/ha_certificates.h"

#define ROW(name) extern const HaGround ha_ground_##name;
#include "agent/core/ground/ha_ground_rows.h"
#undef ROW

static const HaGround *const rows[] = {
#define ROW(name) &ha_ground_##name,
#include "agent/core/ground/ha_ground_rows.h"
#undef ROW
};

static void judge_host(const HaGround *row, const HaView *view, const HaReport *host, GPtrArray *concerns)
{
    guint first = 0, n = row->judge_fact ? ha_facts_of(host->facts, row->id, &first) : 0;
    for (guint i = first; i < first + n; i++)
        row->judge_fact(row, view, host, host->facts->pdata[i], concerns);
    if (row->judge_host)
        row->judge_host(row, view, host, concerns);
}

GPtrArray *ha_ground_judge(const HaView *view)
{
    GPtrArray *concerns = ha_findings_new();
    for (guint i = 0; view->config && i < G_N_ELEMENTS(rows); i++) {
        for (guint j = 0; j < view->config->nodes->len; j++) {
            const HaReport *host = ha_ground_report(view, j);
            if (host)
                judge_host(rows[i], view, host, concerns);
        }
        if (rows[i]->judge)
            rows[i]->judge(rows[i], view, concerns);
    }
    ha_findings_sort(concerns);
    return concerns;
}

GPtrArray *ha_ground_judge_alone(const HaView *view, const HaReport *host)
{
    GPtrArray *concerns = ha_findings_new();
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        if (rows[i]->alone)
            judge_host(rows[i], view, host, concerns);
        if (rows[i]->alone && rows[i]->judge && view->config)
            rows[i]->judge(rows[i], view, concerns);
    }
    ha_findings_sort(concerns);
    return concerns;
}

char *ha_ground_forbids(const HaView *view, const HaReport *host, const HaNeeds *needs)
{
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        char *why = rows[i]->forbids ? rows[i]->forbids(view, host, needs) : NULL;
        if (why)
            return why;
    }
    return NULL;
}

char *ha_ground_forbids_move(const HaGroundMove *move)
{
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        char *why = rows[i]->forbids_move ? rows[i]->forbids_move(move) : NULL;
        if (why)
            return why;
    }
    return NULL;
}

GPtrArray *ha_ground_warns_move(const HaGroundMove *move)
{
    GPtrArray *said = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        char *what = rows[i]->warns_move ? rows[i]->warns_move(move) : NULL;
        if (what)
            g_ptr_array_add(said, what);
    }
    return said;
}

/* Most hosts have nothing of their own that keeps VMs from leaving. */
const char *ha_ground_move_key(const HaReport *from)
{
    guint first;
    gboolean own = from && (ha_facts_find(from->facts, HA_CERTIFICATES, HA_CERTIFICATES_SENDS) ||
                               ha_facts_of(from->facts, HA_GROUND_PORTS, &first) > 1);
    return own ? from->node : "";
}
