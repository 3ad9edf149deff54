/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_layout.h"

#include "agent/core/fencing/ha_layout.h"
#include "agent/core/model/ha_fact.h"
#include "agent/local/io_cmap.h"
#include "agent/setup/su_host.h"
#include "agent/setup/su_layout.h"

/* What corosync runs with. Asking it costs more than all else that hactld does when nothing happens, so it is asked
 * often only until it runs what the file says. */
typedef struct {
    char *digest; /* nullable: of the file at that time */
    gint64 version, asked_us;
    char *address; /* nullable */
} Running;

#define ASK_AGAIN_US (30 * G_USEC_PER_SEC)

static gboolean is_known(const Running *running, const char *digest, gint64 version)
{
    return running->asked_us && g_strcmp0(running->digest, digest) == 0 && running->version == version &&
           g_get_monotonic_time() - running->asked_us < ASK_AGAIN_US;
}

static void ask(Running *running, const char *digest)
{
    g_autoptr(IoCmap) cmap = io_cmap_read(NULL);

    g_free(running->digest);
    g_free(running->address);
    *running = (Running){
        .digest = g_strdup(digest),
        .version = (gint64)io_cmap_version(),
        .asked_us = g_get_monotonic_time(),
    };
    for (guint i = 0; cmap && i < cmap->nodes->len; i++) {
        const IoCmapNode *node = cmap->nodes->pdata[i];
        if (node->node_id == cmap->self_id && !running->address)
            running->address = g_strdup(node->address);
    }
}

void io_layout_look(GPtrArray *facts)
{
    static Running running; /* one look at a time */
    g_autofree char *conf = su_host_read(SU_CONF_PATH, NULL);
    g_autofree char *digest = conf ? su_layout_digest(conf) : NULL;
    gint64 version = conf ? (gint64)su_layout_version(conf) : 0;

    if (!is_known(&running, digest, version))
        ask(&running, digest);
    if (conf)
        g_ptr_array_add(facts, ha_fact_new(HA_LAYOUT, "", digest, version));
    g_ptr_array_add(facts, ha_fact_new(HA_LAYOUT, HA_LAYOUT_RUNS, NULL, running.version));
    if (running.address)
        g_ptr_array_add(facts, ha_fact_new(HA_LAYOUT, HA_LAYOUT_ADDRESS, running.address, 0));
}
