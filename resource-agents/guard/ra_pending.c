/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/guard/ra_pending.h"

#include "agent/base/io_run.h"
#include "agent/io/cib/io_cib_client.h"
#include "agent/io/cib/io_cib_pending.h"
#include "agent/io/cib/io_controller.h"
#include "agent/local/io_cmap.h"
#include "resource-agents/common/ra_cib.h"
#include "resource-agents/common/ra_witness.h"
#include "resource-agents/guard/ra_daemons.h"

#define POLL_S 5U
#define GRACE_POLLS 2U  /* an ordinary boot needs no entry */
#define FENCE_POLLS 36U /* longer than sbd delays the start of Pacemaker */
#define FENCE_MS 600000U
#define NO_MATCH 105                   /* CRM_EX_NOSUCH */
#define WAKE_ATTRIBUTE "hactl-pending" /* after "#", which becomes "." in an id */
#define PRIMITIVES "/cib/configuration/resources//primitive"
#define PENDING                                                                                                        \
    "/cib[@dc-uuid][@have-quorum='1' or @have-quorum='true']/status/node_state[@id='%u']"                              \
    "[@in_ccm='true' or @in_ccm>0][@crmd='offline' or @crmd='0'][" PRIMITIVES "[@provider='hactl']]"

/* A host that was neither fenced nor shut down may run anything, and only hactl's VMs have a start guard. */
char *ra_pending_condition(guint32 node_id)
{
    return g_strdup_printf(PENDING "[@expected='down' or not(@expected or " PRIMITIVES
                                   "[not(@provider='hactl' or @class='stonith')])]"
                                   "[not(lrm/lrm_resources/lrm_resource[lrm_rsc_op][not(" RA_CIB_STOPPED ")])]",
        node_id);
}

char *ra_pending_unseen(guint32 node_id)
{
    return g_strdup_printf(PENDING
        "[not(@expected)][not(" RA_CIB_MAINTENANCE ")]"
        "[not(" RA_CIB_PROPERTIES
        "[@name='stonith-enabled' or @name='fencing-enabled' or @name='startup-fencing'][not(" RA_CIB_TRUE ")])]",
        node_id);
}

char *ra_pending_unjoined(guint32 node_id)
{
    return g_strdup_printf("/cib[@dc-uuid]/status/node_state[@id='%u'][not(@join='member')]", node_id);
}

static gboolean succeeds(const char *const *argv)
{
    g_autoptr(IoRun) run = io_run(argv, NULL, IO_RUN_QUICK_MS);

    if (run->error && run->exit_code != NO_MATCH)
        g_printerr("%s\n", run->error);
    return run->error == NULL;
}

gboolean ra_pending_record(guint32 node_id, GError **error)
{
    g_autofree char *path = ra_pending_condition(node_id);
    g_autofree char *state = g_strdup_printf("<node_state id='%u' in_ccm='" IO_CIB_PENDING "'/>", node_id);

    return io_cib_client_modify(path, state, error);
}

static gboolean matches(const char *path)
{
    return succeeds((const char *const[]){"cibadmin", "--query", "--local", "--no-children", "--xpath", path, NULL});
}

static void fence_if_unseen(const IoCmapNode *node)
{
    g_autofree char *path = ra_pending_unseen(node->node_id);

    if (!matches(path))
        return;
    g_printerr("%s has run corosync without Pacemaker since the cluster started; fencing it, so that VMs can start\n",
        node->name);
    g_autoptr(IoRun) run = io_run(
        (const char *const[]){"stonith_admin", "--reboot", node->name, "--tag", "hactl-guard", NULL}, NULL, FENCE_MS);
    if (run->error)
        g_printerr("%s\n", run->error);
}

/* The query spares all hosts a write that matches nothing. libcib needs the main thread, so it gets a process. */
static gboolean record_offline(const IoCmapNode *node)
{
    g_autofree char *path = ra_pending_condition(node->node_id), *id = g_strdup_printf("%u", node->node_id);
    const char *const modify[] = {RA_WITNESS_PROGRAM, "offline", id, NULL};

    if (!matches(path) || !succeeds(modify))
        return FALSE;
    g_printerr("%s runs corosync without Pacemaker; it counts as offline, so that VMs can start\n", node->name);
    return TRUE;
}

/* A change of a node attribute starts a transition, and one of in_ccm does not. */
static gboolean wake_scheduler(void)
{
    g_autofree char *now = g_strdup_printf("%" G_GINT64_FORMAT, g_get_real_time() / G_USEC_PER_SEC);
    const char *name = "#" WAKE_ATTRIBUTE;

    return succeeds((const char *const[]){"attrd_updater", "--name", name, "--update", now, NULL});
}

/* The DC holds an election when cibadmin replaces anything in the status section. @unjoined is part of the write, so
 * nothing happens once the host has joined. Returns: FALSE also if wake_scheduler has not set the attribute yet. */
static gboolean cause_election(const char *unjoined, guint32 self_id)
{
    g_autofree char *path = g_strconcat(unjoined, "//nvpair[@name='#" WAKE_ATTRIBUTE "']", NULL);
    g_autofree char *pair = g_strdup_printf("<nvpair id='status-%u-." WAKE_ATTRIBUTE "' name='#" WAKE_ATTRIBUTE
                                            "' value='%" G_GINT64_FORMAT "'/>",
        self_id, g_get_real_time());

    return matches(path) &&
           succeeds((const char *const[]){"cibadmin", "--replace", "--xpath", path, "--xml-text", pair, NULL});
}

typedef struct {
    GHashTable *polls; /* node id -> how many in a row it was a member without Pacemaker */
    gboolean changed;  /* since the scheduler was last woken */
    guint controller;  /* process id, on this host */
    guint join_polls;  /* since it has started, or since the last election */
    gboolean joined;
} Watch;

static guint count_poll(const Watch *watch, guint32 node_id, gboolean pending)
{
    guint polls = pending ? GPOINTER_TO_UINT(g_hash_table_lookup(watch->polls, GUINT_TO_POINTER(node_id))) + 1 : 0;

    g_hash_table_insert(watch->polls, GUINT_TO_POINTER(node_id), GUINT_TO_POINTER(polls));
    return polls;
}

static gboolean has_joined(guint32 self_id)
{
    g_autofree char *path = g_strdup_printf("/cib/status/node_state[@id='%u'][@join='member']", self_id);

    return matches(path);
}

/* A DC that is idle is not going to complete the join. */
static void poll_own_join(Watch *watch, guint32 self_id, guint controller)
{
    if (controller != watch->controller) {
        watch->controller = controller;
        watch->join_polls = 0;
        watch->joined = FALSE;
    }
    if (watch->joined || ++watch->join_polls <= GRACE_POLLS)
        return;
    watch->joined = has_joined(self_id);
    g_autofree char *unjoined = ra_pending_unjoined(self_id);
    g_autofree char *dc_state = !watch->joined && matches(unjoined) ? io_controller_dc_state() : NULL;
    if (g_strcmp0(dc_state, "S_IDLE") != 0)
        return;
    if (!cause_election(unjoined, self_id)) {
        watch->changed = TRUE;
        return;
    }
    g_printerr("the DC has dropped this host's join; an election has been requested, so that VMs can start\n");
    watch->join_polls = 0;
}

static void poll_members(Watch *watch)
{
    g_autoptr(IoCmap) cmap = io_cmap_read(NULL);
    g_autoptr(GHashTable) controllers = ra_daemons_read(RA_DAEMONS_CONTROLLERS);
    gboolean able = cmap && g_hash_table_contains(controllers, GUINT_TO_POINTER(cmap->self_id));

    if (!able)
        g_hash_table_remove_all(watch->polls);
    for (guint i = 0; able && i < cmap->nodes->len; i++) {
        const IoCmapNode *node = cmap->nodes->pdata[i];
        guint polls = count_poll(
            watch, node->node_id, node->member && !g_hash_table_contains(controllers, GUINT_TO_POINTER(node->node_id)));
        if (polls > GRACE_POLLS && record_offline(node))
            watch->changed = TRUE;
        else if (polls && polls % FENCE_POLLS == 0 && ra_daemons_is_first(controllers, cmap->self_id))
            fence_if_unseen(node);
    }
    if (able)
        poll_own_join(
            watch, cmap->self_id, GPOINTER_TO_UINT(g_hash_table_lookup(controllers, GUINT_TO_POINTER(cmap->self_id))));
    if (able && watch->changed)
        watch->changed = !wake_scheduler();
}

gpointer ra_pending_watch(gpointer unused)
{
    Watch watch = {.polls = g_hash_table_new(NULL, NULL)};

    for (;;) {
        poll_members(&watch);
        g_usleep((gulong)POLL_S * G_USEC_PER_SEC);
    }
}
