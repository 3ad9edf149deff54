/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Certificates, hactl's and anybody's: with one that is not valid no VM moves, and with VNC's or SPICE's none starts.
 */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_certificates.h"

#define DAY_S 86400
#define ERROR_DAYS 60
#define WARNING_DAYS 180

/* Who can renew it. */
static HaRemedy remedy_of(const HaReport *report)
{
    const char *node = report->node;
    if (ha_facts_find(report->facts, HA_CERTIFICATES, HA_CERTIFICATES_KEYLESS))
        return ha_remedy("run `hactl join HOST` on %s to fetch the certificate authorities from another host", node);
    if (ha_facts_find(report->facts, HA_CERTIFICATES, HA_CERTIFICATES_DUE))
        return ha_remedy(
            "hactld renews certificates on one host at a time (to renew now, run `hactl pki renew` on %s)", node);
    return ha_remedy(
        "have the certificate authority renew the certificate, install it, then run `hactl pki keep` on %s", node);
}

typedef enum { WELL, SOON, VERY_SOON, ENDED } Urgency;

static Urgency urgency_of(const HaView *view, const HaReport *report, const HaFact *fact)
{
    gint64 days = (fact->value - view->now_s) / DAY_S;
    gboolean renewed = ha_facts_find(report->facts, HA_CERTIFICATES, HA_CERTIFICATES_DUE) != NULL;
    if (*fact->subject != '/')
        return WELL;
    if (fact->text || (fact->value && fact->value < view->now_s))
        return ENDED;
    return !fact->value || days >= WARNING_DAYS ? WELL : days < ERROR_DAYS ? VERY_SOON : renewed ? WELL : SOON;
}

/* One sentence a host: a host's certificates were mostly made on one day. */
static void judge_files(const HaGround *self, const HaView *view, const HaReport *report, GPtrArray *concerns)
{
    guint first, n = ha_facts_of(report->facts, self->id, &first), more = 0;
    Urgency worst = WELL;
    const HaFact *worst_fact = NULL;
    for (guint i = first; i < first + n; i++) {
        Urgency urgency = urgency_of(view, report, report->facts->pdata[i]);
        more += urgency > WELL;
        if (urgency <= worst)
            continue;
        worst = urgency;
        worst_fact = report->facts->pdata[i];
    }
    if (worst == WELL)
        return;
    HaRemedy remedy = remedy_of(report);
    g_autofree char *others =
        more > 1 ? g_strdup_printf(" (and %u more, see 'hactl pki show')", more - 1) : g_strdup("");
    gint64 days = (worst_fact->value - view->now_s) / DAY_S;
    g_autofree char *what = worst_fact->text ? g_strdup(worst_fact->text)
                            : worst == ENDED
                                ? g_strdup("expired")
                                : g_strdup_printf("expires in %" G_GINT64_FORMAT " day%s", days, days == 1 ? "" : "s");
    ha_finding_add(concerns, self->id, worst == SOON ? HA_FINDING_WARNING : HA_FINDING_ERROR, report->node, remedy,
        "certificate %s: %s%s, %s", worst_fact->subject, what, others,
        worst == ENDED ? "so VMs cannot migrate from or to the host, or cannot start on it"
                       : "after which VMs cannot migrate from or to the host, or cannot start on it");
}

static void judge_renewal(const HaGround *self, const HaReport *report, GPtrArray *concerns)
{
    const HaFact *due = ha_facts_find(report->facts, HA_CERTIFICATES, HA_CERTIFICATES_DUE);
    const HaFact *closed = ha_facts_find(report->facts, HA_CERTIFICATES, HA_CERTIFICATES_CLOSED);
    const HaFact *failed = due && due->text ? due : closed && closed->text ? closed : NULL;
    if (failed) {
        HaRemedy remedy = ha_remedy("fix the cause, then run `hactl pki keep` on %s", report->node);
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, report->node, remedy,
            "the host's certificates cannot be renewed: %s", failed->text);
    }
    if (ha_facts_find(report->facts, HA_CERTIFICATES, HA_CERTIFICATES_KEYLESS)) {
        HaRemedy remedy = remedy_of(report);
        ha_finding_add(concerns, self->id, HA_FINDING_WARNING, report->node, remedy,
            "the certificate authorities that renew the host's certificates are missing "
            "(/etc/hactl/pki/authorities.pem)");
    }
    if (closed) {
        HaRemedy remedy =
            ha_remedy("hactld enables listening on one host at a time (to enable it now, run `hactl pki keep` on %s)",
                report->node);
        ha_finding_add(concerns, self->id, HA_FINDING_ERROR, report->node, remedy,
            "libvirt is not listening for connections from the other hosts, so no VM can migrate to the host");
    }
}

static void judge_host(const HaGround *self, const HaView *view, const HaReport *report, GPtrArray *concerns)
{
    judge_files(self, view, report, concerns);
    judge_renewal(self, report, concerns);
}

/* The side that shows a certificate, and the one that is shown it, both have to be content. */
static char *forbids_move(const HaGroundMove *move)
{
    const HaFact *sends = move->from ? ha_facts_find(move->from->facts, HA_CERTIFICATES, HA_CERTIFICATES_SENDS) : NULL;
    const HaFact *takes = ha_facts_find(move->to->facts, HA_CERTIFICATES, HA_CERTIFICATES_TAKES);
    const HaFact *closed = ha_facts_find(move->to->facts, HA_CERTIFICATES, HA_CERTIFICATES_CLOSED);
    const HaReport *host = sends ? move->from : move->to;
    if (!sends && !takes && !closed)
        return NULL;
    g_autofree char *remedy = ha_remedy_finish(remedy_of(host), NULL, NULL);
    if (!sends && !takes)
        return g_strdup_printf(
            "libvirt on %s is not listening for connections from the other hosts; run 'hactl pki keep' on %s",
            host->node, host->node);
    return g_strdup_printf("%s's certificate %s; %s", host->node, sends ? sends->text : takes->text, remedy);
}

const HaGround ha_ground_certificates = {
    .id = HA_CERTIFICATES, .judge_host = judge_host, .alone = TRUE, .forbids_move = forbids_move};
