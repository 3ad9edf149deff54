/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/requests/ha_shutdown_request.h"

#include "agent/core/ha_core_private.h"
#include "agent/core/plan/ha_park.h"
#include "agent/core/rules/ha_shutdown_run.h"

#define SAME_DEADLINE_S 15 /* a UPS calls on every host, some seconds apart */

static const char *by_of(const HaRequest *request)
{
    return request->by ? request->by : "admin";
}

/* As the leader after the next boot, such a host would start all VMs at once, and stay in maintenance mode. */
static const char *older_host(const HaView *view)
{
    for (guint i = 0; i < view->config->nodes->len; i++) {
        const char *node = ((const HaConfigNode *)view->config->nodes->pdata[i])->node;
        if (ha_view_report(view, node) && !ha_shutdown_reported_boot(view, node))
            return node;
    }
    return NULL;
}

/* A VM that an admin's drain has shut down stays off until the undrain. */
static gboolean stays_parked(const HaConfig *config, const HaConfigVm *vm)
{
    const HaConfigNode *with = vm->parked ? ha_config_find_node(config, vm->parked) : NULL;
    return !vm->wanted_running && (ha_shutdown_parked(vm) || (with && with->wish.kind == HA_WISH_DRAIN));
}

/* In maintenance mode this stops nothing. It records which VMs to start, even if power fails the next moment. */
static void park_all(const HaConfig *config, GPtrArray *changes)
{
    for (guint i = 0; i < config->vms->len; i++) {
        const HaConfigVm *vm = config->vms->pdata[i];
        if (ha_park_wanted(vm) && !stays_parked(config, vm))
            g_ptr_array_add(changes, ha_change_new(HA_CHANGE_PARK, vm->name, HA_SHUTDOWN_PARKED, NULL));
        else if (vm->wanted_running) /* 'hactl vm stop' is waiting for its guest */
            g_ptr_array_add(changes, ha_change_new(HA_CHANGE_ROLE_SET, vm->name, NULL, NULL));
    }
}

/* @before: nullable: the record that it replaces. */
static void begin(HaCore *core, const HaRequest *request, const HaShutdown *before, GPtrArray *effects)
{
    const HaView *view = core->view;
    g_autoptr(HaShutdown) shutdown = ha_shutdown_new();
    shutdown->since_s = view->now_s;
    shutdown->until_s = view->now_s + request->deadline_s;
    shutdown->by = g_strdup(by_of(request));
    shutdown->why = g_strdup(request->why);
    shutdown->maintenance = !view->config->maintenance || (before && before->maintenance);
    shutdown->unfenced = before && before->unfenced;
    ha_shutdown_run_enlist(shutdown, view);
    GPtrArray *changes = ha_change_list_new();
    if (!view->config->maintenance)
        g_ptr_array_add(changes, ha_shutdown_run_property("maintenance-mode", "true"));
    g_ptr_array_add(changes, ha_shutdown_run_save(shutdown));
    park_all(view->config, changes);
    char *text = g_strdup_printf("requested by %s, within %" G_GINT64_FORMAT " s%s%s", by_of(request),
        request->deadline_s, request->why ? ": " : "", request->why ? request->why : "");
    ha_write(core, effects, changes, FALSE, ha_shutdown_run_notes(text), request->id,
        g_strdup("the cluster is shutting down"));
}

/* Not a record from before this host's boot, which the leader has yet to move on. */
static gboolean is_under_way(const HaView *view, const HaShutdown *shutdown)
{
    return shutdown && shutdown->phase <= HA_SHUTDOWN_OFF &&
           g_strcmp0(ha_shutdown_boot(shutdown, view->self), ha_shutdown_reported_boot(view, view->self)) == 0;
}

void ha_shutdown_request_begin(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    const HaView *view = core->view;
    g_autoptr(HaShutdown) before = ha_shutdown_of(view->config);
    const char *older = older_host(view);
    if (request->deadline_s < HA_WITHIN_LEFT_MIN_S || request->deadline_s > HA_WITHIN_MAX_S)
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "the time must be between 1 minute and 24 hours; for example, run 'hactl shutdown --within 5m'");
    else if (is_under_way(view, before) && (before->phase == HA_SHUTDOWN_OFF ||
                                               view->now_s + request->deadline_s > before->until_s - SAME_DEADLINE_S))
        ha_answer(core, effects, request->id, HA_ANSWER_OK, HA_SHUTDOWN_ALREADY);
    else if (older)
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "%s runs an older version of hactl, which cannot take part; upgrade hactl on %s", older, older);
    else
        begin(core, request, before, effects);
}

/* @event: (transfer full). */
static void go_on(HaCore *core, const HaRequest *request, HaShutdown *shutdown, char *event, GPtrArray *effects)
{
    GPtrArray *changes = ha_change_list_new();
    shutdown->phase = MAX(shutdown->phase, HA_SHUTDOWN_WAITING);
    shutdown->impatient = TRUE;
    g_ptr_array_add(changes, ha_shutdown_run_save(shutdown));
    ha_write(core, effects, changes, FALSE, ha_shutdown_run_notes(event), request->id,
        g_strdup(request->kind == HA_REQUEST_SHUTDOWN_CANCEL
                     ? "the shutdown is canceled, and the VMs that it has stopped are being started again"
                     : "the cluster has stopped waiting; run 'hactl status' to see the progress"));
}

void ha_shutdown_request_cancel(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    g_autoptr(HaShutdown) shutdown = ha_shutdown_of(core->view->config);
    if (!shutdown || shutdown->phase > HA_SHUTDOWN_OFF)
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "the cluster is not shutting down");
    else if (shutdown->phase == HA_SHUTDOWN_OFF ||
             core->view->now_s >= shutdown->since_s + ha_shutdown_guests_s(shutdown->until_s - shutdown->since_s))
        ha_answer(core, effects, request->id, HA_ANSWER_REFUSED,
            "it is too late, the hosts are powering off; power them on again, and the VMs start by themselves");
    else
        go_on(core, request, shutdown, g_strdup_printf("canceled by %s", by_of(request)), effects);
}

void ha_shutdown_request_resume(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    g_autoptr(HaShutdown) shutdown = ha_shutdown_of(core->view->config);
    if (!shutdown)
        ha_answer(core, effects, request->id, HA_ANSWER_OK, "the cluster is not waiting for anything");
    else if (shutdown->phase <= HA_SHUTDOWN_OFF)
        ha_shutdown_request_refuse(core, request, effects);
    else
        go_on(core, request, shutdown, g_strdup_printf("%s ended the wait", by_of(request)), effects);
}

void ha_shutdown_request_refuse(HaCore *core, const HaRequest *request, GPtrArray *effects)
{
    g_autofree char *sentence = ha_shutdown_run_sentence(core->view);
    ha_answer(core, effects, request->id, HA_ANSWER_REFUSED, "%s", sentence);
}
