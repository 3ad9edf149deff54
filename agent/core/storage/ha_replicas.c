/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_replicas.h"

#include "agent/core/fencing/ha_votes.h"
#include "agent/core/model/ha_option.h"

#define FACT "replicas"   /* older versions do not report it */
#define ANSWER "answer"   /* text: HaReplicas.why; value: HaReplicas.reboot */
#define PRESENT "present" /* only if HaReplicas.present */
#define SAME_BOOT_S 5
#define TOO_OLD "its version of hactl cannot ask Ceph or DRBD, which other hosts run"

void ha_replicas_fill(const HaReplicas *replicas, HaReport *report)
{
    g_ptr_array_add(report->facts, ha_fact_new(FACT, ANSWER, replicas->why, replicas->reboot));
    if (replicas->present)
        g_ptr_array_add(report->facts, ha_fact_new(FACT, PRESENT, NULL, 0));
}

gint64 ha_replicas_reboot(const HaUpdate *update, const char *node, gint64 booted_s)
{
    if (!update || update->halted || update->step != HA_UPDATE_REBOOT || g_strcmp0(update->node, node) != 0)
        return 0;
    return !update->booted_s || ABS(update->booted_s - booted_s) <= SAME_BOOT_S ? update->since_s : 0;
}

gint64 ha_replicas_own_reboot(const HaView *view, const HaUpdate *update, gint64 booted_s)
{
    gint64 reboot = ha_replicas_reboot(update, view->self, booted_s);
    return reboot && ha_votes_spare(view, view->self) ? reboot : 0;
}

static const HaFact *fact_of(const HaView *view, const char *node, const char *subject)
{
    const HaReport *report = ha_view_report(view, node);
    return report ? ha_facts_find(report->facts, FACT, subject) : NULL;
}

static gboolean any_present(const HaView *view)
{
    for (guint i = 0; i < view->config->nodes->len; i++)
        if (fact_of(view, ((const HaConfigNode *)view->config->nodes->pdata[i])->node, PRESENT))
            return TRUE;
    return FALSE;
}

static gboolean is_checked(const HaView *view)
{
    return ha_option_of(view->config, HA_OPTION_CHECK_STORAGE) != 0;
}

static char *objection(const char *why, const char *remedy)
{
    return g_strdup_printf("the storage cannot spare the host: %s; %s, or turn this check off with 'hactl config "
                           "set %s false'",
        why, remedy, ha_option_name(HA_OPTION_CHECK_STORAGE));
}

/* A host that is too old to answer may begin, because its update can bring the version that does. */
char *ha_replicas_objection(const HaView *view, const char *node)
{
    const HaFact *answer = is_checked(view) ? fact_of(view, node, ANSWER) : NULL;
    return answer && answer->text ? objection(answer->text, "wait for the storage or repair it") : NULL;
}

gboolean ha_replicas_permit_reboot(const HaView *view, const HaUpdate *update, char **ret_why)
{
    const HaFact *answer = fact_of(view, update->node, ANSWER);
    if (!is_checked(view) || (answer ? !answer->text && answer->value == update->since_s : !any_present(view)))
        return TRUE;
    *ret_why = answer ? ha_replicas_objection(view, update->node) : objection(TOO_OLD, "upgrade hactl on that host");
    return FALSE;
}

char *ha_replicas_advice(const HaView *view, const GPtrArray *nodes)
{
    g_autoptr(GString) text = g_string_new(NULL);
    guint n_spared = 0;
    for (guint i = 0; is_checked(view) && i < nodes->len; i++) {
        const char *node = nodes->pdata[i], *blank = text->len ? " " : "";
        const HaFact *answer = fact_of(view, node, ANSWER);
        if (!answer && ha_view_report(view, node) && any_present(view)) {
            g_string_append_printf(text, "%sCheck the storage before you reboot %s: " TOO_OLD ".", blank, node);
        } else if (answer && answer->text) {
            g_string_append_printf(text, "%sDo not reboot or power off %s yet: %s.", blank, node, answer->text);
        } else if (fact_of(view, node, PRESENT)) {
            g_string_append_printf(text, "%sThe storage can spare %s.", blank, node);
            n_spared++;
        }
    }
    if (n_spared > 1)
        g_string_append(text, " That holds for one host at a time, not for these hosts together.");
    return text->len ? g_strdup(text->str) : NULL;
}
