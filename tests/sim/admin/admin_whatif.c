/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/sim/admin/admin.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <json-glib/json-glib.h>
#include <string.h>
#include <unistd.h>

#include "agent/sim/program/sim_cmd.h"
#include "agent/sim/sim_host.h"
#include "agent/sim/sim_loss.h"
#include "agent/sim/sim_outcome.h"
#include "agent/sim/sim_schedule.h"

/* Returns: (transfer full) whatif's JSON; NULL if the run has failed. */
static JsonNode *predict(Admin *admin, guint node)
{
    g_auto(AdminResult) status = admin_terminal_run(admin, "hactl status --json");
    g_autoptr(GString) text = g_string_new(status.output);
    g_autoptr(GError) error = NULL;
    g_autofree char *path = NULL, *command = g_strdup_printf("power off %s", sim_node_name(admin->sim, node));
    if (admin->plant == ADMIN_PLANT_FORGETFUL)
        g_string_replace(text, "\"groups\"", "\"unread\"", 0);
    int fd = g_file_open_tmp("hactl-status-XXXXXX", &path, &error);
    if (fd < 0 || write(fd, text->str, text->len) != (gssize)text->len || close(fd) != 0)
        g_error("cannot save the status: %s", error ? error->message : g_strerror(errno));

    char *argv[] = {(char *)"whatif", (char *)"--json", (char *)"--from", path, command, NULL};
    g_auto(AdminResult) result = admin_terminal_capture(sim_cmd_whatif, argv);
    g_unlink(path);
    if (result.exit <= CLI_EXIT_FAILED)
        return json_from_string(result.output, NULL);
    sim_fail(admin->sim, SIM_UNTRUE, "whatif '%s' exits with %d", command, (int)result.exit);
    sim_trace(admin->sim, "%s", result.output);
    return NULL;
}

/* The status does not include the constraints that an admin has written (sim_import.h). */
static gboolean has_constraints(const Sim *sim)
{
    for (guint i = 0; i < sim->n_vms; i++)
        for (guint node = 0; node < sim->n_nodes; node++)
            if (sim->vms[i].life.locations[node])
                return TRUE;
    return FALSE;
}

/* Nor does it have the order of the VMs in the CIB, or their failures. Both decide between equally good hosts. */
static gboolean hosts_are_predictable(const Sim *sim)
{
    for (guint i = 0; i < sim->n_vms; i++) {
        if (i > 0 && strcmp(sim->vms[i - 1].name, sim->vms[i].name) > 0)
            return FALSE;
        for (guint node = 0; node < sim->n_nodes; node++)
            if (sim_schedule_barred(sim, &sim->vms[i], node))
                return FALSE;
    }
    return TRUE;
}

static void compare_host(Sim *sim, const char *lost, JsonObject *prediction)
{
    const char *name = json_object_get_string_member(prediction, "name");
    const char *to = json_object_get_string_member(prediction, "to");
    guint at = sim_host_where(sim, sim_find_vm(sim, name));
    if (g_strcmp0(json_object_get_string_member(prediction, "from"), lost) == 0 && sim_find_node(sim, to) != at)
        sim_fail(sim, SIM_UNTRUE, "whatif said that %s runs on %s if %s fails, but it runs on %s", name,
            to ? to : "no host", lost, at == SIM_NOBODY ? "no host" : sim_node_name(sim, at));
}

/* Where memory is short, the starts race for it: it is open which VMs stay down, but not whether some do. */
static void compare(Sim *sim, const char *lost, JsonObject *prediction, gboolean hosts)
{
    JsonArray *vms = json_object_get_array_member(prediction, "vms");
    guint predicted = (guint)json_object_get_int_member(prediction, "vms_down"), down = sim_outcome_down(sim);
    if (!predicted != !down)
        sim_fail(sim, SIM_UNTRUE, "whatif said that %u VMs stay down if %s fails, but %u do", predicted, lost, down);
    for (guint i = 0; hosts && !down && i < json_array_get_length(vms); i++)
        compare_host(sim, lost, json_array_get_object_element(vms, i));
}

void admin_whatif(Admin *admin, guint node)
{
    Sim *sim = admin->sim;
    admin_judge_rest(admin);
    if (sim->failed || !sim_loss_is_possible(sim, node))
        return;
    gboolean hosts = hosts_are_predictable(sim);
    g_autoptr(JsonNode) prediction = has_constraints(sim) ? NULL : predict(admin, node);
    sim_loss_play(sim, node);
    if (prediction)
        compare(sim, sim_node_name(sim, node), json_node_get_object(prediction), hosts);
}
