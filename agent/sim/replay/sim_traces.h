/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim_traces - recorded load, as plain text or xz. Either a line for each VM, with its name and its CPU usage for each
 * 5 minutes in percent of a core; or a table with all resources, which begins with SIM_TRACE_HEADER. */
#ifndef SIM_TRACES_H
#define SIM_TRACES_H

#include "agent/core/model/ha_resource.h"

#define SIM_TRACE_STEP_S 300
#define SIM_TRACE_PERCENT_MAX 100000.0
#define SIM_TRACE_HEADER "vm,step,vcpus,cpu_percent,mem_mib,mem_used_mib,disk_kb_s,net_kb_s"

/* One VM in five minutes. The first format has only the CPU, and a table has its network traffic as outbound. */
typedef struct {
    gfloat use[HA_RESOURCES]; /* in the resources' units, but the CPU in percent of a core */
    guint32 vcpus, mem_mib;
} SimSample;

typedef struct {
    GPtrArray *names;  /* char* */
    GHashTable *index; /* name -> its number + 1; for look-ups only */
    GPtrArray *series; /* GArray* of SimSample; idle after its end */
    guint n_steps;     /* of the longest */
    gboolean all_resources; /* a file was a table */
} SimTraces;

SimTraces *sim_traces_new(void);
void sim_traces_free(SimTraces *traces);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(SimTraces, sim_traces_free)

/**
 * sim_traces_add - the VMs of one more file, which is taken for the time after the files before: a VM that was there
 * goes on, a new one was idle until then. Returns: FALSE and @error, which names file and line.
 */
gboolean sim_traces_add(SimTraces *traces, const char *path, GError **error);

/** sim_traces_at - Returns: percent of a core in @step; 0 after the series' end. */
gdouble sim_traces_at(const SimTraces *traces, guint vm, guint step);

/** sim_traces_sample - Returns: borrowed; zeroed after the series' end. */
const SimSample *sim_traces_sample(const SimTraces *traces, guint vm, guint step);

#endif
