/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A host comes or goes: every hactld takes the same corosync.conf. `hactl __layout` writes it and `hactl __leave` ends
 * this host's part, since hactld itself may not write below /etc, and would end with its own service. */
#include "agent/daemon/hd_daemon.h"

#include "agent/core/fencing/ha_layout.h"
#include "agent/base/io_tool.h"
#include "agent/base/io_transient.h"

#include <string.h>

#define TAKE_MS 60000u

typedef struct HdLayout {
    IoTool *tool;     /* nullable: it is at work */
    WireLayout *next; /* nullable: waits for the tool */
    char *failure;    /* nullable: of the last one */
} HdLayout;

static void stop(HdDaemon *daemon)
{
    HdLayout *layout = daemon->own.layout;
    if (layout->tool)
        io_tool_cancel(layout->tool);
    wire_layout_free(layout->next);
    g_free(layout->failure);
}

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    if (daemon->own.layout->failure)
        g_ptr_array_add(report->facts, ha_fact_new(HA_LAYOUT, HA_LAYOUT_FAILURE, daemon->own.layout->failure, 0));
}

static void begin(HdDaemon *daemon);

static void on_taken(const IoToolResult *result, gpointer data)
{
    HdDaemon *daemon = data;
    HdLayout *layout = daemon->own.layout;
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
        begin(daemon);
}

static void begin(HdDaemon *daemon)
{
    static const IoTransient write = {.name = "hactl-layout", .wait = TRUE, .fallback = IO_TRANSIENT_CHILD};
    static const IoTransient leave = {.name = "hactl-leave", .fallback = IO_TRANSIENT_CHILD};
    WireLayout *wanted = g_steal_pointer(&daemon->own.layout->next);
    gboolean leaves = g_strcmp0(wanted->leaves, daemon->self) == 0;
    g_autoptr(GBytes) input = leaves ? NULL : g_bytes_new(wanted->conf, strlen(wanted->conf));
    const char *const words[] = {"hactl", leaves ? "__leave" : "__layout", NULL};
    g_auto(GStrv) argv = io_transient_command(leaves ? &leave : &write, words);
    daemon->own.layout->tool = io_tool_run((const char *const *)argv, input, TAKE_MS, on_taken, daemon);
    wire_layout_free(wanted);
}

static void take_layout(HdDaemon *daemon, guint32 from, WireCast *cast)
{
    HdLayout *layout = daemon->own.layout;
    wire_layout_free(layout->next);
    layout->next = g_steal_pointer(&cast->layout);
    if (!layout->tool)
        begin(daemon);
}

const HdPart hd_part_layout = {
    .size = sizeof(HdLayout), .stop = stop, .fill_report = fill_report, .casts = {{WIRE_CAST_LAYOUT, take_layout}}};
