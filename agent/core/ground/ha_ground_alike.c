/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/ground/ha_ground_alike.h"

gboolean ha_ground_reports_alike(const HaReport *report, const HaFact *fact)
{
    const HaFact *own = report ? ha_facts_find(report->facts, fact->id, fact->subject) : NULL;
    return own && own->value == fact->value && g_strcmp0(own->text, fact->text) == 0;
}

char *ha_ground_hosts_of(const HaView *view, const HaFact *fact, const HaReport *first)
{
    g_autoptr(GString) hosts = g_string_new(NULL);
    for (guint i = 0; i < view->config->nodes->len; i++) {
        if (!ha_ground_reports_alike(ha_ground_report(view, i), fact))
            continue;
        if (!hosts->len && ha_ground_report(view, i) != first)
            return NULL;
        g_string_append_printf(hosts, "%s%s", hosts->len ? ", " : "", ha_ground_report(view, i)->node);
    }
    return g_strdup(hosts->str);
}
