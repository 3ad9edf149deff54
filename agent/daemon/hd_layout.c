/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host comes or goes: every hactld takes the same corosync.conf. `hactl __layout` writes it and `hactl __leave` ends
 * this host's part, since hactld itself may not write below /etc, and would end with its own service. */
#include "agent/daemon/hd_daemon.h"

#include "agent/core/model/ha_layout.h"
#include "agent/base/io_tool.h"
#include "agent/setup/su_service.h"

#include <string.h>

#define TAKE_MS 60000u
#define OUTSIDE "systemd-run", "--quiet", "--collect"

struct HdLayout {
    IoTool *tool;     /* nullable: it is at work */
    WireLayout *next; /* nullable: came meanwhile */
    char *failure;    /* nullable: of the last one */
};

HdLayout *hd_layout_new(void)
{
    return g_new0(HdLayout, 1);
}

void hd_layout_free(HdLayout *layout)
{
    if (!layout)
        return;
    if (layout->tool)
        io_tool_cancel(layout->tool);
    wire_layout_free(layout->next);
    g_free(layout->failure);
    g_free(layout);
}

void hd_layout_fill(const HdDaemon *daemon, HaReport *report)
{
    if (daemon->layout->failure)
        g_ptr_array_add(report->facts, ha_fact_new(HA_LAYOUT, HA_LAYOUT_FAILURE, daemon->layout->failure, 0));
}

static void on_taken(const IoToolResult *result, gpointer data)
{
    HdDaemon *daemon = data;
    HdLayout *layout = daemon->layout;
    layout->tool = NULL;
    g_free(layout->failure);
    layout->failure = g_strdup(result->error);
    if (result->error)
        g_warning("corosync.conf: %s", result->error);
    else if (*result->out)
        g_message("%s", result->out);
    io_facts_again(daemon->facts, HA_LAYOUT);
    hd_report_soon(daemon);
    if (layout->next)
        hd_layout_take(daemon, g_steal_pointer(&layout->next));
}

static void begin(HdDaemon *daemon, const WireLayout *wanted)
{
    static const char *const write[] = {OUTSIDE, "--wait", "--pipe", "--unit=hactl-layout", "hactl", "__layout", NULL};
    static const char *const leave[] = {OUTSIDE, "--unit=hactl-leave", "hactl", "__leave", NULL};
    gboolean leaves = g_strcmp0(wanted->leaves, daemon->self) == 0;
    const char *const *argv = leaves ? leave : write;
    g_autoptr(GBytes) input = leaves ? NULL : g_bytes_new(wanted->conf, strlen(wanted->conf));
    const char *const plain[] = {"hactl", leaves ? "__leave" : "__layout", NULL};
    daemon->layout->tool = io_tool_run(su_service_has_systemd() ? argv : plain, input, TAKE_MS, on_taken, daemon);
}

void hd_layout_take(HdDaemon *daemon, WireLayout *wanted)
{
    HdLayout *layout = daemon->layout;
    if (layout->tool) {
        wire_layout_free(layout->next);
        layout->next = wanted;
        return;
    }
    begin(daemon, wanted);
    wire_layout_free(wanted);
}
