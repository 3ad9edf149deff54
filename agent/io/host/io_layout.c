/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_layout.h"

#include "agent/core/fencing/ha_layout.h"
#include "agent/core/model/ha_fact.h"
#include "agent/io/corosync/io_recent.h"
#include "agent/local/io_cmap.h"
#include "agent/setup/su_host.h"
#include "agent/setup/su_layout.h"

/* What corosync runs with. It is asked every time until that is what the file says. */
typedef struct {
    gint64 version;
    char *address; /* nullable */
} Running;

static void ask(Running *running)
{
    g_autoptr(IoCmap) cmap = io_cmap_read(NULL);

    g_free(running->address);
    *running = (Running){.version = (gint64)io_cmap_version()};
    for (guint i = 0; cmap && i < cmap->nodes->len; i++) {
        const IoCmapNode *node = cmap->nodes->pdata[i];
        if (node->node_id == cmap->self_id && !running->address)
            running->address = g_strdup(node->address);
    }
}

void io_layout_look(GPtrArray *facts)
{
    static IoRecent recent; /* one look at a time */
    static Running running;
    static char *digest; /* nullable: of the file */
    static gint64 version;

    if (!io_recent_holds(&recent) || running.version != version) {
        g_autofree char *conf = su_host_read(SU_CONF_PATH, NULL);
        g_free(digest);
        digest = conf ? su_layout_digest(conf) : NULL;
        version = conf ? (gint64)su_layout_version(conf) : 0;
        ask(&running);
    }
    if (digest)
        g_ptr_array_add(facts, ha_fact_new(HA_LAYOUT, "", digest, version));
    g_ptr_array_add(facts, ha_fact_new(HA_LAYOUT, HA_LAYOUT_RUNS, NULL, running.version));
    if (running.address)
        g_ptr_array_add(facts, ha_fact_new(HA_LAYOUT, HA_LAYOUT_ADDRESS, running.address, 0));
}
