/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/guard/ra_stale.h"

#include "agent/base/io_run.h"
#include "agent/base/io_task.h"
#include "agent/base/io_xml.h"
#include "agent/io/corosync/io_cpg.h"
#include "agent/io/corosync/io_quorum.h"
#include "agent/local/io_cmap.h"
#include "resource-agents/guard/ra_daemons.h"

#include <gio/gio.h>
#include <string.h>

#define GROUP "hactl-starting"
#define STARTING "starting"
#define WITHDRAWN "withdrawn %u" /* with the node id of the host that starts */
#define ATTRIBUTE "shutdown"
#define TOOL_MS 5000U
#define ANNOUNCE_MS 5000U
#define QUERIES 20U
#define QUERY_PAUSE_US 50000UL

static gboolean has_request(const char *node)
{
    const char *const argv[] = {
        "attrd_updater", "--output-as=xml", "--query", "--name", ATTRIBUTE, "--node", node, NULL};
    g_autofree char *xml = io_run_output(argv, NULL, TOOL_MS, NULL); /* also fails if no host ever had the attribute */
    g_autoptr(xmlDoc) doc = xml ? io_xml_parse_whole(xml) : NULL;
    const char *value = io_xml_attr(io_xml_child(io_xml_root(doc), "attribute"), "value");

    return value && *value && !g_str_equal(value, "0");
}

/* The attribute manager applies the deletion when corosync delivers it, which orders it before whatever follows. */
gboolean ra_stale_withdraw(const char *node, GError **error)
{
    const char *const argv[] = {"attrd_updater", "--delete", "--name", ATTRIBUTE, "--node", node, NULL};

    if (!has_request(node))
        return TRUE;
    g_autofree char *out = io_run_output(argv, NULL, TOOL_MS, error);
    if (!out)
        return FALSE;
    for (guint i = 0; i < QUERIES; i++) {
        if (!has_request(node)) {
            g_printerr("the shutdown request of %s was left from a Pacemaker that has ended; it is withdrawn\n", node);
            return TRUE;
        }
        g_usleep(QUERY_PAUSE_US);
    }
    g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED,
        "cannot withdraw the outdated shutdown request of %s; if Pacemaker stops there, start it again", node);
    return FALSE;
}

static gboolean says(const guint8 *bytes, gsize len, const char *text)
{
    return len == strlen(text) && memcmp(bytes, text, len) == 0;
}

/* ---- the other hosts ---- */

static gpointer withdraw_in_thread(gpointer node_id)
{
    g_autoptr(IoCmap) cmap = io_cmap_read(NULL);
    const char *node = cmap ? io_cmap_name(cmap, GPOINTER_TO_UINT(node_id)) : NULL;
    g_autoptr(GError) error = NULL;

    if (node && cmap->self_id != GPOINTER_TO_UINT(node_id) && !ra_stale_withdraw(node, &error))
        g_printerr("%s\n", error->message);
    return node_id;
}

/* @cpg: NULL if nobody waits for the answer. */
static void on_withdrawn(gpointer node_id, gpointer cpg)
{
    g_autofree char *text = g_strdup_printf(WITHDRAWN, GPOINTER_TO_UINT(node_id));
    g_autoptr(GError) error = NULL;

    if (cpg && !io_cpg_send(cpg, (const guint8 *)text, strlen(text), &error))
        g_printerr("%s\n", error->message);
}

static void on_overdue(gpointer unused)
{
    g_printerr("Pacemaker's attribute manager is slow to respond\n");
}

static void withdraw(guint32 node_id, IoCpg *cpg)
{
    static const IoTaskHandler handler = {on_withdrawn, on_overdue};
    g_autoptr(GError) error = NULL;

    if (!io_task_run(
            "stale", withdraw_in_thread, GUINT_TO_POINTER(node_id), NULL, NULL, ANNOUNCE_MS, &handler, cpg, &error))
        g_printerr("%s\n", error->message);
}

static void on_member(guint32 node_id, gboolean member, gpointer unused)
{
    if (!member)
        withdraw(node_id, NULL);
}

static void on_announcement(guint32 from_node_id, const guint8 *bytes, gsize len, gpointer data)
{
    if (says(bytes, len, STARTING))
        withdraw(from_node_id, *(IoCpg **)data);
}

void ra_stale_watch(void)
{
    static IoCpg *cpg;

    cpg = io_cpg_new(GROUP, &(IoCpgHandler){.message = on_announcement}, (gpointer)&cpg);
    io_quorum_new(&(IoQuorumHandler){.member = on_member}, NULL);
}

/* ---- the host that starts ---- */

typedef struct {
    IoCpg *cpg;
    GHashTable *awaited; /* the node ids of the hosts that run Pacemaker, and have not answered */
    gboolean sent, late;
    GError *error;
} Announcement;

/* A host that is not in the group has no guard, or an earlier one. */
static void on_listeners(const guint32 *node_ids, guint n, guint64 ring_seq, gpointer data)
{
    Announcement *announcement = data;
    GHashTable *awaited = g_hash_table_new(NULL, NULL);

    for (guint i = 0; i < n; i++)
        if (g_hash_table_contains(announcement->awaited, GUINT_TO_POINTER(node_ids[i])))
            g_hash_table_add(awaited, GUINT_TO_POINTER(node_ids[i]));
    g_hash_table_unref(announcement->awaited);
    announcement->awaited = awaited;
    if (!announcement->sent)
        io_cpg_send(announcement->cpg, (const guint8 *)STARTING, strlen(STARTING), &announcement->error);
    announcement->sent = TRUE;
}

static void on_answer(guint32 from_node_id, const guint8 *bytes, gsize len, gpointer data)
{
    Announcement *announcement = data;
    g_autofree char *text = g_strdup_printf(WITHDRAWN, io_cpg_self_id(announcement->cpg));

    if (says(bytes, len, text))
        g_hash_table_remove(announcement->awaited, GUINT_TO_POINTER(from_node_id));
}

static gboolean on_late(gpointer data)
{
    ((Announcement *)data)->late = TRUE;
    return G_SOURCE_CONTINUE;
}

gboolean ra_stale_announce(GError **error)
{
    g_autoptr(GHashTable) controllers = ra_daemons_read(RA_DAEMONS_CONTROLLERS);

    if (g_hash_table_size(controllers) == 0 ||
        g_hash_table_contains(controllers, GUINT_TO_POINTER(ra_daemons_self_id())))
        return TRUE;
    Announcement announcement = {.awaited = g_steal_pointer(&controllers)};
    guint timer = g_timeout_add(ANNOUNCE_MS, on_late, &announcement);

    announcement.cpg = io_cpg_new(GROUP, &(IoCpgHandler){NULL, on_listeners, on_answer}, &announcement);
    while (g_hash_table_size(announcement.awaited) && !announcement.late && !announcement.error)
        g_main_context_iteration(NULL, TRUE);
    g_source_remove(timer);
    io_cpg_free(announcement.cpg);
    g_hash_table_unref(announcement.awaited);
    if (announcement.error)
        g_propagate_error(error, announcement.error);
    else if (announcement.late)
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_TIMED_OUT,
            "not all hosts have confirmed that they hold no shutdown request of this host; starting all the same");
    return !announcement.error && !announcement.late;
}
