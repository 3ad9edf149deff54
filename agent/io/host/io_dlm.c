/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_dlm.h"

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_fact.h"

#define LOCKSPACES_MAX 8u /* one is enough to refuse `hactl disarm` */

void io_dlm_look_in(const char *directory, GPtrArray *facts)
{
    g_autoptr(GDir) dir = g_dir_open(directory, 0, NULL); /* missing unless the kernel module is loaded */
    const char *name = NULL;
    g_ptr_array_add(facts, ha_fact_new(HA_DLM, "", NULL, 0));
    for (guint n = 0; dir && n < LOCKSPACES_MAX && (name = g_dir_read_name(dir)); n++) {
        g_autofree char *plain = g_strcanon(g_strdup(name), G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "_-.:", '?');
        g_ptr_array_add(facts, ha_fact_new(HA_DLM, plain, NULL, 0));
    }
}

void io_dlm_look(GPtrArray *facts)
{
    io_dlm_look_in("/sys/kernel/dlm", facts);
}
