/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_dry_run.h"

#include "agent/core/entry/ha_dry_run.h"
#include "agent/core/ha_core_private.h"
#include "agent/core/requests/ha_group_preview.h"
#include "agent/core/requests/ha_request.h"
#include "agent/sim/sim_daemon.h"
#include "agent/sim/sim_truth.h"
#include "agent/wire/wire_cast.h"

typedef enum {
    VERDICT_ACCEPTED,
    VERDICT_REFUSED,
    VERDICT_OPEN, /* the plan has obstacles, or is empty: the client decides whether to send the request */
} Verdict;

typedef struct {
    HaRequest *request;
    gint64 at_ms;
    guint64 epoch;   /* of the configuration, which a write can change within that millisecond */
    Verdict verdict; /* of the dry run at that time */
} Asked;

static void asked_free(gpointer data)
{
    Asked *asked = data;
    ha_request_free(asked->request);
    g_free(asked);
}

GPtrArray *sim_dry_run_list_new(void)
{
    return g_ptr_array_new_with_free_func(asked_free);
}

static gboolean balances(HaRequestKind kind)
{
    return kind == HA_REQUEST_BALANCE || kind == HA_REQUEST_EVEN_MEMORY;
}

static gboolean has_dry_run(HaRequestKind kind)
{
    return kind == HA_REQUEST_DRAIN || kind == HA_REQUEST_UNDRAIN || kind == HA_REQUEST_MIGRATE ||
           kind == HA_REQUEST_ALERT_RAISE || balances(kind) || ha_group_preview_takes(kind);
}

static Verdict dry_run(const HaCore *core, const HaRequest *request)
{
    if (ha_group_preview_takes(request->kind)) {
        g_auto(HaGroupPreview) preview = ha_group_preview(core, request);
        return preview.answer == HA_ANSWER_OK ? VERDICT_ACCEPTED : VERDICT_REFUSED;
    }
    g_autofree char *refusal = ha_dry_run_refusal(core, request);
    if (refusal)
        return VERDICT_REFUSED;
    g_autoptr(HaPlan) plan = ha_dry_run_plan(core, request);
    return plan->n_blocked || (balances(request->kind) && !plan->moves->len) ? VERDICT_OPEN : VERDICT_ACCEPTED;
}

static HaRequest *copy_of(const HaRequest *request)
{
    g_autoptr(GBytes) bytes = wire_cast_request(request, NULL);
    g_auto(WireCast) cast = {0};
    gsize len;
    const guint8 *data = g_bytes_get_data(bytes, &len);
    if (!wire_cast_decode(data, len, &cast, NULL))
        g_assert_not_reached(); /* it has come over the wire */
    return g_steal_pointer(&cast.request);
}

void sim_dry_run_ask(Sim *sim, guint node, const HaRequest *request)
{
    const HaCore *core = sim_daemon_core(sim, node);
    const HaView *view = ha_core_view(core);
    if (sim->imported || !has_dry_run(request->kind) || !ha_core_is_leader(core) || !view->config || view->awaited)
        return;
    Asked *asked = g_new0(Asked, 1);
    *asked = (Asked){copy_of(request), sim->now_ms, view->config->epoch, dry_run(core, request)};
    g_ptr_array_add(sim->truth->asked, asked);
}

/* A step answers requests before it looks at moves and failovers. If it has then found a failed migration, or the end
 * of a failover, the core is no longer in the state in which it refused. */
static gboolean note_follows(const Sim *sim, const HaCore *core, HaNoteKind kind)
{
    const GPtrArray *notes = ha_memory_notes(core->memory);
    for (guint i = notes->len; i-- > 0 && ((const HaNote *)notes->pdata[i])->id > sim->truth->last_note;)
        if (((const HaNote *)notes->pdata[i])->kind == kind)
            return TRUE;
    return FALSE;
}

/* A request may wait for its turn while the cluster changes. A refusal changes nothing, so the dry run is repeated. */
static void judge(Sim *sim, const HaCore *core, const Asked *asked, const char *refusal)
{
    const char *command = ha_request_row(asked->request->kind)->command;
    gboolean changed = (balances(asked->request->kind) && note_follows(sim, core, HA_NOTE_MOVE_FAILED)) ||
                       note_follows(sim, core, HA_NOTE_FAILOVER_DONE) ||
                       note_follows(sim, core, HA_NOTE_FAILOVER_PARTIAL);
    if (refusal && !changed && dry_run(core, asked->request) == VERDICT_ACCEPTED)
        sim_fail(sim, SIM_UNTRUE, "the dry run of 'hactl %s' shows no obstacle, but the request is refused: %s",
            command, refusal);
    const HaConfig *config = ha_core_view(core)->config;
    gboolean unchanged = asked->at_ms == sim->now_ms && config && (guint64)config->epoch == asked->epoch;
    if (!refusal && unchanged && asked->verdict == VERDICT_REFUSED)
        sim_fail(sim, SIM_UNTRUE, "the dry run of 'hactl %s' is refused, but the request is accepted", command);
}

void sim_dry_run_effect(Sim *sim, guint node, const HaEffect *effect)
{
    const HaCore *core = sim_daemon_core(sim, node);
    gboolean answers = effect->kind == HA_EFFECT_ANSWER;
    guint64 id = answers ? effect->request_id : effect->id == core->write_id ? core->write_request : 0;
    for (guint i = 0; id && i < sim->truth->asked->len; i++) {
        const Asked *asked = sim->truth->asked->pdata[i];
        if (asked->request->id != id)
            continue;
        if (!answers || effect->answer == HA_ANSWER_OK || effect->answer == HA_ANSWER_REFUSED)
            judge(sim, core, asked, answers && effect->answer == HA_ANSWER_REFUSED ? effect->text : NULL);
        g_ptr_array_remove_index(sim->truth->asked, i);
        return;
    }
}
