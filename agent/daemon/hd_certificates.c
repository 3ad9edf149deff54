/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Certificates renew themselves: ha_certificates.h says when, `hactl pki keep` does it. hactld itself may not write
 * below /etc (hactld.service), so that systemd starts it outside. */
#include "agent/daemon/hd_daemon.h"

#include "agent/core/model/ha_certificates.h"
#include "agent/base/io_tool.h"
#include "agent/daemon/hd_outside.h"

#define KEEP_MS 400000u /* it waits until no VM is on the move */
#define AGAIN_MS 600000
#define AFTER_FAILURE_MS 3600000

typedef struct HdCertificates {
    gboolean turn;   /* claimed */
    IoTool *tool;    /* nullable: it is at work */
    gint64 again_ms; /* not before */
    char *failure;   /* nullable: of the last attempt */
} HdCertificates;

static void stop(HdDaemon *daemon)
{
    HdCertificates *certificates = daemon->own.certificates;
    if (certificates->tool)
        io_tool_cancel(certificates->tool);
    g_free(certificates->failure);
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    static const char *const subjects[] = {HA_CERTIFICATES_DUE, HA_CERTIFICATES_CLOSED, NULL};
    const HdCertificates *certificates = daemon->own.certificates;
    if (certificates->turn)
        g_ptr_array_add(report->facts, ha_fact_new(HA_CERTIFICATES, HA_CERTIFICATES_TURN, NULL, 1));
    for (guint i = 0; certificates->failure && i < report->facts->len; i++) {
        HaFact *fact = report->facts->pdata[i];
        if (g_str_equal(fact->id, HA_CERTIFICATES) && g_strv_contains(subjects, fact->subject) && !fact->text)
            fact->text = g_strdup(certificates->failure);
    }
}

static void on_kept(const IoToolResult *result, gpointer data)
{
    HdDaemon *daemon = data;
    HdCertificates *certificates = daemon->own.certificates;
    certificates->tool = NULL;
    certificates->turn = FALSE;
    certificates->again_ms = hd_now_ms() + (result->error ? AFTER_FAILURE_MS : AGAIN_MS);
    g_free(certificates->failure);
    certificates->failure = g_strdup(result->error);
    if (result->error)
        g_warning("certificates: %s", result->error);
    else if (*result->out)
        g_message("%s", result->out);
    io_facts_again(daemon->facts, "certificates");
    hd_report_soon(daemon);
}

static void begin(HdDaemon *daemon)
{
    static const char *const words[] = {"pki", "keep", NULL};
    daemon->own.certificates->tool = hd_outside_run("--unit=hactl-pki-keep", words, NULL, KEEP_MS, on_kept, daemon);
}

/* When this host's own report has come back from the group, it may be its turn to renew. */
static void take_report(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    HdCertificates *certificates = daemon->own.certificates;
    if (from != daemon->self_id || certificates->tool || hd_now_ms() < certificates->again_ms)
        return;
    gboolean claimed = certificates->turn;
    HaCertificatesStep next = ha_certificates_next(ha_core_view(daemon->core));
    certificates->turn = next != HA_CERTIFICATES_REST;
    if (next == HA_CERTIFICATES_RENEW && claimed)
        begin(daemon);
    if (certificates->turn != claimed)
        hd_report_soon(daemon);
}

const HdPart hd_part_certificates = {
    .size = sizeof(HdCertificates),
    .stop = stop,
    .fill_report = fill_report,
    .casts = {{WIRE_CAST_REPORT, take_report}},
};
