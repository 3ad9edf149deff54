/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_look_fence.h"

#include <string.h>

#include "agent/base/io_run.h"
#include "agent/core/fencing/ha_sbd.h"
#include "agent/core/model/ha_fact.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_wording.h"
#include "agent/io/storage/io_fence_login.h"
#include "agent/io/storage/io_fence_round.h"
#include "agent/state/st_file.h"

#define BUSY_US (8 * G_USEC_PER_SEC) /* no login begins after so long: the rest has its turn at the next look */

/* What is known of a device. */
typedef struct {
    char *id;     /* first: sorted by it */
    char *stamp;  /* when it was tried */
    char *reason; /* nullable: it answers */
    HaLoginCause cause;
    gint64 took_ms, tried_us;
    gboolean listed; /* by the look at hand */
} Known;

static void known_free(gpointer data)
{
    Known *known = data;
    g_free(known->id);
    g_free(known->stamp);
    g_free(known->reason);
    g_free(known);
}

/* A host is not asked to fence itself while another can. */
static gboolean is_for_others(const IoFenceLogin *device, const char *node)
{
    const HaFenceParameter *hosts = ha_sorted_find(device->parameters, "pcmk_host_list");
    return !hosts || g_ascii_strcasecmp(hosts->value, node) != 0;
}

static gboolean is_ours(const IoFenceLogin *device, const char *node)
{
    gboolean banned = g_ptr_array_find_with_equal_func(device->banned, node, g_str_equal, NULL);
    return !banned && !device->disabled && is_for_others(device, node) && device->agent &&
           g_str_has_prefix(device->agent, "fence_") && strcmp(device->agent, "fence_watchdog") != 0;
}

/* @reason: the agent's own output, if it is installed. */
static HaLoginCause cause_of(const IoFenceLogin *device, const char *reason)
{
    g_autofree char *path = NULL;
    g_autofree const char **argv = io_fence_login_argv(device, &path);
    if (!argv)
        return g_strcmp0(device->agent, HA_SBD_AGENT) == 0 ? HA_LOGIN_NO_SBD_AGENT : HA_LOGIN_NO_AGENT;
    return strstr(reason, "No such file") ? HA_LOGIN_NO_FILE : HA_LOGIN_OTHER;
}

static HaFact *fact_of(const Known *known)
{
    HaFact *fact = ha_fact_new("fence-login", known->id, known->reason, known->took_ms);
    fact->cause = known->cause;
    return fact;
}

static void try_it(const IoFenceLogin *device, Known *known)
{
    g_free(known->stamp);
    known->stamp = io_fence_login_stamp(device);
    g_free(known->reason);
    known->reason = io_fence_login_poll(device, ST_LOGINS, &known->took_ms);
    known->cause = known->reason ? cause_of(device, known->reason) : HA_LOGIN_UNKNOWN;
    known->tried_us = g_get_monotonic_time();
}

static IoFenceTry list(GPtrArray *all, const IoFenceLogin *device, gint64 now_us)
{
    Known *known = ha_sorted_find(all, device->id);
    g_autofree char *stamp = io_fence_login_stamp(device);
    if (!known) {
        known = g_new0(Known, 1);
        known->id = g_strdup(device->id);
        ha_sorted_put(all, known);
    }
    known->listed = TRUE;
    if (g_strcmp0(stamp, known->stamp) != 0)
        return (IoFenceTry){.state = IO_FENCE_UNTRIED};
    return (IoFenceTry){known->reason ? IO_FENCE_FAILED : IO_FENCE_WORKS, (now_us - known->tried_us) / G_USEC_PER_SEC};
}

static void look_at(GPtrArray *all, const GPtrArray *devices, const char *node)
{
    g_autoptr(GPtrArray) ours = g_ptr_array_new();
    g_autofree IoFenceTry *tries = g_new(IoFenceTry, devices->len);
    gint64 begun_us = g_get_monotonic_time();
    for (guint i = 0; i < devices->len; i++) {
        if (!is_ours(devices->pdata[i], node))
            continue;
        tries[ours->len] = list(all, devices->pdata[i], begun_us);
        g_ptr_array_add(ours, devices->pdata[i]);
    }
    g_autoptr(GArray) due = io_fence_round(tries, ours->len, g_str_hash(node));
    for (guint i = 0; i < due->len && g_get_monotonic_time() - begun_us < BUSY_US; i++) {
        const IoFenceLogin *device = ours->pdata[g_array_index(due, guint, i)];
        try_it(device, ha_sorted_find(all, device->id));
    }
}

void io_look_fence(GPtrArray *facts)
{
    static GPtrArray *all; /* of one thread at a time: a look begins when the last has come back */
    const char *name_argv[] = {"crm_node", "--name", NULL};
    const char *cib_argv[] = {"cibadmin", "--query", "--local", "--xpath", io_fence_login_xpath(), NULL};
    g_autofree char *node = io_run_output(name_argv, NULL, IO_RUN_QUICK_MS, NULL);
    g_autofree char *xml = node ? io_run_output(cib_argv, NULL, IO_RUN_QUICK_MS, NULL) : NULL;
    if (!xml) /* no cluster, or no fence device */
        return;
    g_strchomp(node);
    all = all ? all : g_ptr_array_new_with_free_func(known_free);
    for (guint i = 0; i < all->len; i++)
        ((Known *)all->pdata[i])->listed = FALSE;
    g_autoptr(GPtrArray) devices = io_fence_login_read(xml);
    look_at(all, devices, node);
    for (guint i = all->len; i-- > 0;) {
        const Known *known = all->pdata[i];
        if (!known->listed)
            g_ptr_array_remove_index(all, i);
        else if (known->stamp)
            g_ptr_array_add(facts, fact_of(known));
    }
}
