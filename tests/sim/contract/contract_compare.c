/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/sim/contract/contract_compare.h"

#include "agent/sim/sim_schedule.h"
#include "tests/sim/contract/contract_cib.h"
#include "tests/unit/support/cib_lab.h"

#include <stdio.h>

/* ---- the real one ---- */

static xmlDoc *simulate(const char *cib)
{
    g_autofree char *path = NULL;
    g_autofree char *out = NULL;
    int fd = g_file_open_tmp("hactl-contract-XXXXXX", &path, NULL);
    assert_true(fd >= 0 && g_close(fd, NULL));
    assert_true(g_file_set_contents(path, cib, -1, NULL));
    const char *argv[] = {"crm_simulate", "--xml-file", path, "--run", "--output-as=xml", NULL};
    int status = -1;
    assert_true(g_spawn_sync(NULL, (char **)argv, NULL, G_SPAWN_SEARCH_PATH | G_SPAWN_STDERR_TO_DEV_NULL, NULL, NULL,
        &out, NULL, &status, NULL));
    assert_int_equal(status, 0);
    g_unlink(path);
    xmlDoc *answer = xmlReadDoc(BAD_CAST out, NULL, NULL, 0);
    assert_non_null(answer);
    return answer;
}

static char *attr(const xmlNode *node, const char *name)
{
    xmlChar *value = xmlGetProp((xmlNode *)node, BAD_CAST name);
    char *copy = g_strdup((const char *)value);
    xmlFree(value);
    return copy;
}

static const xmlNode *child(const xmlNode *node, const char *name)
{
    for (const xmlNode *each = node ? node->children : NULL; each; each = each->next)
        if (each->type == XML_ELEMENT_NODE && strcmp((const char *)each->name, name) == 0)
            return each;
    return NULL;
}

/* In the words that sim_schedule_next_text() has, so that the two can be compared. */
static char *action_text(const xmlNode *action)
{
    g_autofree char *what = attr(action, "action");
    g_autofree char *node = attr(action, "node");
    g_autofree char *source = attr(action, "source");
    g_autofree char *dest = attr(action, "dest");
    if (strcmp(what, "start") == 0)
        return g_strdup_printf("start on %s", node);
    if (strcmp(what, "stop") == 0)
        return g_strdup_printf("stop on %s", node);
    if (strcmp(what, "migrate") == 0)
        return g_strdup_printf("migrate from %s to %s", source, dest);
    if (strcmp(what, "move") == 0 || strcmp(what, "recover") == 0 || strcmp(what, "restart") == 0)
        return g_strdup_printf("reboot on %s", dest ? dest : source ? source : node);
    return g_strdup_printf("%s?", what);
}

/* Returns: (transfer full) what the scheduler does with @vm, "nothing" for nothing. */
static char *real_next(xmlDoc *answer, const char *vm)
{
    const xmlNode *actions = child(xmlDocGetRootElement(answer), "actions");
    for (const xmlNode *each = actions ? actions->children : NULL; each; each = each->next) {
        if (each->type != XML_ELEMENT_NODE || strcmp((const char *)each->name, "rsc_action") != 0)
            continue;
        g_autofree char *resource = attr(each, "resource");
        g_autofree char *blocked = attr(each, "blocked");
        if (g_strcmp0(resource, vm) == 0 && g_strcmp0(blocked, "true") != 0)
            return action_text(each);
    }
    return g_strdup("nothing");
}

/* ---- the fake ---- */

char *contract_fake_next(const Sim *sim, const guint *chosen, guint index)
{
    const SimVm *vm = &sim->vms[index];
    SimNext next = sim_schedule_next(sim, vm, chosen[index]);
    switch (next.kind) {
    case SIM_NEXT_NOTHING:
        return g_strdup("nothing");
    case SIM_NEXT_START:
        return g_strdup_printf("start on %s", sim_node_name(sim, next.to));
    case SIM_NEXT_STOP:
        return g_strdup_printf("stop on %s", sim_node_name(sim, next.from));
    case SIM_NEXT_MIGRATE:
    case SIM_NEXT_GO_ON:
        return g_strdup_printf("migrate from %s to %s", sim_node_name(sim, next.from), sim_node_name(sim, next.to));
    case SIM_NEXT_MOVE:
    case SIM_NEXT_RESTART:
    case SIM_NEXT_FENCING:
        return next.to == SIM_NOBODY ? g_strdup_printf("stop on %s", sim_node_name(sim, next.from))
                                     : g_strdup_printf("reboot on %s", sim_node_name(sim, next.to));
    }
    g_assert_not_reached();
}

guint contract_compare(const Sim *sim, const char *what)
{
    guint chosen[SIM_VMS_MAX], differences = 0;
    g_autofree char *cib = contract_cib(sim);
    xmlDoc *answer = simulate(cib);
    sim_schedule(sim, NULL, chosen);
    for (guint i = 0; i < sim->n_vms; i++) {
        g_autofree char *real = real_next(answer, sim->vms[i].name);
        g_autofree char *fake = contract_fake_next(sim, chosen, i);
        if (strcmp(real, fake) == 0)
            continue;
        print_message("%s: %s: Pacemaker says \"%s\", the fake \"%s\"\n", what, sim->vms[i].name, real, fake);
        differences++;
    }
    xmlFreeDoc(answer);
    if (differences)
        puts(cib); /* print_message() would cut it */
    return differences;
}
