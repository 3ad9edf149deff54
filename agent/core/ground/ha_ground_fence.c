/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Each host that may have to fence others has to be able to log in to their devices: Pacemaker tries one host alone
 * until it is needed. A slow device is the longest part of a recovery. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"

#include "agent/core/fencing/ha_sbd.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_wording.h"

#define SLOW_MS 5000

/* Does another host that is there log in to it? */
static gboolean another_can(const HaView *view, const HaReport *but, const char *device)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_ground_report(view, i);
        const HaFact *fact = report && report != but ? ha_facts_find(report->facts, "fence-login", device) : NULL;
        if (fact && !fact->text)
            return TRUE;
    }
    return FALSE;
}

static HaRemedy remedy_of(const char *node, const HaFact *fact)
{
    if (fact->cause == HA_LOGIN_NO_FILE)
        return ha_remedy(
            "copy the file from another host (owner root, mode 600), and %s will check again within a minute", node);
    if (fact->cause == HA_LOGIN_NO_SBD_AGENT)
        return ha_remedy("run `hactl fence watchdog enable`, which installs it");
    if (fact->cause == HA_LOGIN_NO_AGENT)
        return ha_remedy(
            "run `apt install fence-agents` on %s, or install the package that provides the fence agent", node);
    return ha_remedy("compare the device's password file and network access on %s with a host where it works, then run "
                     "`hactl fence check` there",
        node);
}

static void judge_login(
    const HaGround *self, const HaView *view, const HaReport *report, const HaFact *fact, GPtrArray *concerns)
{
    if (!fact->text || !ha_sorted_find(view->config->fences, fact->subject))
        return;
    gboolean covered = another_can(view, report, fact->subject);
    ha_finding_add(concerns, self->id, covered ? HA_FINDING_WARNING : HA_FINDING_ERROR, report->node,
        remedy_of(report->node, fact), "the host cannot use fence device %s: %s%s", fact->subject, fact->text,
        covered ? " (another host can use it, as long as that host is online)" : "");
}

/* For IPMI without a cipher suite ipmitool tries one after the other, at each call. */
static void judge_pace(
    const HaGround *self, const HaView *view, const char *device, gint64 took_ms, GPtrArray *concerns)
{
    const HaFenceDevice *known = ha_sorted_find(view->config->fences, device);
    gboolean guesses = known && known->access && !known->access->redfish && !known->access->cipher;
    HaRemedy remedy =
        guesses
            ? ha_remedy("set the device's cipher suite (17 or 3 on most BMCs) with `crm_resource --resource %s "
                        "--set-parameter cipher --parameter-value 3`",
                  device)
            : ha_remedy("check the device's network and load (a BMC that has been up for years may need a restart)");
    ha_finding_add(concerns, self->id, HA_FINDING_WARNING, device, remedy,
        "the fence device takes %.1f s to respond: fencing queries it several times, which delays the recovery of VMs",
        (double)took_ms / 1000);
}

/* The quickest host's: one alone may be busy. 0: nobody gets an answer. */
static gint64 pace_of(const HaView *view, const char *device)
{
    gint64 best_ms = 0;
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const HaReport *report = ha_ground_report(view, i);
        const HaFact *fact = report ? ha_facts_find(report->facts, "fence-login", device) : NULL;
        if (fact && !fact->text)
            best_ms = best_ms ? MIN(best_ms, fact->value) : fact->value;
    }
    return best_ms;
}

static void judge(const HaGround *self, const HaView *view, GPtrArray *concerns)
{
    for (guint i = 0; i < view->config->fences->len; i++) {
        const char *device = ((const HaFenceDevice *)view->config->fences->pdata[i])->name;
        gint64 took_ms = pace_of(view, device);
        if (took_ms > SLOW_MS)
            judge_pace(self, view, device, took_ms, concerns);
    }
}

const HaGround ha_ground_fence = {.id = "fence-login", .judge_fact = judge_login, .judge = judge};
