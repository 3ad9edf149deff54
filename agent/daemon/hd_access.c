/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hd_access - the control sockets, one for each role, and who asked.
 *
 * Root's is there from the start. The two others come when their groups are known, which may be a directory's: a group
 * is looked up aside, and again every minute while there is none of that name. Who asks is written by hactld, from what
 * the kernel says of the caller; every request is logged with it.
 */
#include "agent/daemon/hd_pending.h"

#include "agent/io/host/io_caller.h"
#include "agent/io/io_control_socket.h"
#include "agent/base/io_task.h"
#include "agent/wire/wire_access.h"

#define LOOKUP_MS 5000u
#define GROUP_AGAIN_MS 60000
#define CLIENTS_MAX 48u /* of each group */
#define NAMES_MAX 4096u
#define REFUSED_MAX 10u /* lines in the log a minute */

typedef struct HdAccess HdAccess;

typedef struct {
    HdAccess *access;
    HaAccess role;
    const char *path;
    HaConfKey key; /* which group */
    const char *usual;
    char *group;        /* nullable: that it is for, or is to be for */
    IoControl *control; /* NULL while the group is not known */
    IoTask *lookup;
    gint64 again_ms;
} Door;

/* A call whose caller's name is being looked up. */
typedef struct {
    Door *door;
    IoControlClient *client; /* NULL: it has gone */
    WireCall call;
    uid_t uid;
} Held;

struct HdAccess {
    HdDaemon *daemon;
    Door doors[HA_ACCESSES];
    GHashTable *names; /* uid -> char* */
    GPtrArray *held;   /* Held* */
    gint64 refused_ms; /* the minute that is counted began */
    guint refused;
};

/* ---- the log ---- */

/* Those of one who tries again and again leave room for others'. */
static void log_refused(HdAccess *access, const char *label)
{
    gint64 now_ms = hd_now_ms();
    if (now_ms - access->refused_ms >= 60000) {
        if (access->refused > REFUSED_MAX)
            g_message("%u more requests were refused because the caller's role does not permit them",
                access->refused - REFUSED_MAX);
        access->refused_ms = now_ms;
        access->refused = 0;
    }
    if (++access->refused <= REFUSED_MAX)
        g_message("%s: refused: the caller's role does not permit this command", label);
}

/* ---- a call ---- */

static char *refusal(const HdAccess *access, HaAccess needed)
{
    const Door *operators = &access->doors[HA_ACCESS_OPERATOR];
    if (needed == HA_ACCESS_OPERATOR)
        return g_strdup_printf(
            "this command requires the operator role; ask for membership in the group %s, or use sudo",
            operators->group ? operators->group : operators->usual);
    return g_strdup("this command requires root; use sudo");
}

static void sign(WireCall *call, const char *by)
{
    if (call->request) {
        g_free(call->request->by);
        call->request->by = g_strdup(by);
    }
    if (call->disk_order) {
        g_free(call->disk_order->by);
        call->disk_order->by = g_strdup(by);
    }
    if (call->kind == HACTL__CALL_KIND__CALL_NOTIFY_TEST) {
        g_free(call->by);
        call->by = g_strdup(by);
    }
}

static void dispatch(HdDaemon *daemon, IoControlClient *client, WireCall *call)
{
    for (const HdPart *const *part = daemon->parts; *part; part++)
        for (guint i = 0; i < HD_KINDS_MAX && (*part)->calls[i].answer; i++)
            if ((*part)->calls[i].kind == call->kind) {
                (*part)->calls[i].answer(daemon, client, call);
                return;
            }
    g_assert_not_reached(); /* unit.hd_parts */
}

static void serve(const Door *door, IoControlClient *client, WireCall *call, const char *name)
{
    HdAccess *access = door->access;
    const char *role = wire_access_word(door->role);
    HaAccess needed = wire_access_needed(call);
    g_autofree char *what = wire_access_what(call), *by = g_strdup_printf("%s@%s", name, access->daemon->self);
    g_autofree char *label = g_strdelimit(g_strdup_printf("%s (%s): %s", by, role, what), "\r\n", ' ');
    g_strcanon(by, G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "_.@-", '_');
    if (needed > door->role) {
        g_autofree char *text = refusal(access, needed);
        log_refused(access, label);
        hd_answer_now(client, HA_ANSWER_FORBIDDEN, text);
        return;
    }
    if (call->kind == HACTL__CALL_KIND__CALL_WHO) {
        g_autofree char *who = g_strdup_printf("%s %s", role, name);
        hd_answer_now(client, HA_ANSWER_OK, who);
        return;
    }
    sign(call, by);
    if (wire_access_is_logged(call))
        io_control_set_label(client, g_steal_pointer(&label));
    dispatch(access->daemon, client, call);
}

/* ---- the caller's name ---- */

static void held_free(gpointer data)
{
    Held *held = data;
    wire_call_clear(&held->call);
    g_free(held);
}

static gpointer look_up_name(gpointer uid)
{
    return io_caller_name((uid_t)GPOINTER_TO_UINT(uid));
}

static void release(Held *held, const char *name)
{
    if (held->client)
        serve(held->door, held->client, &held->call, name);
    g_ptr_array_remove_fast(held->door->access->held, held);
}

static void on_name(gpointer result, gpointer data)
{
    Held *held = data;
    GHashTable *names = held->door->access->names;
    g_autofree char *name = result;
    if (g_hash_table_size(names) >= NAMES_MAX)
        g_hash_table_remove_all(names);
    g_hash_table_insert(names, GUINT_TO_POINTER(held->uid), g_strdup(name));
    release(held, name);
}

/* The directory does not answer: the call is served all the same. */
static void on_name_overdue(gpointer data)
{
    Held *held = data;
    g_autofree char *name = g_strdup_printf("uid-%u", (guint)held->uid);
    IoControlClient *client = g_steal_pointer(&held->client);
    if (client)
        serve(held->door, client, &held->call, name);
}

static void on_name_returned(gpointer data)
{
    Held *held = data;
    g_ptr_array_remove_fast(held->door->access->held, held);
}

static void hold(Door *door, IoControlClient *client, WireCall *call, uid_t uid)
{
    static const IoTaskHandler handler = {on_name, on_name_overdue, on_name_returned};
    Held *held = g_new0(Held, 1);
    *held = (Held){door, client, *call, uid};
    *call = (WireCall){.kind = call->kind};
    g_ptr_array_add(door->access->held, held);
    if (!io_task_run("caller", look_up_name, GUINT_TO_POINTER(uid), NULL, g_free, LOOKUP_MS, &handler, held, NULL)) {
        on_name_overdue(held);
        on_name_returned(held);
    }
}

static void on_call(IoControlClient *client, WireCall *call, guint peer, gpointer data)
{
    Door *door = data;
    uid_t uid = io_caller_uid("", peer, io_control_pid(client));
    g_autofree char *local = io_caller_local("/etc/passwd", uid);
    const char *name = local ? local : g_hash_table_lookup(door->access->names, GUINT_TO_POINTER(uid));
    if (name)
        serve(door, client, call, name);
    else
        hold(door, client, call, uid);
}

static void on_gone(IoControlClient *client, gpointer data)
{
    HdAccess *access = ((const Door *)data)->access;
    for (guint i = 0; i < access->held->len; i++) {
        Held *held = access->held->pdata[i];
        if (held->client == client)
            held->client = NULL;
    }
    HD_PARTS_CALL(access->daemon, client_gone, client);
}

static const IoControlHandler door_handler = {.call = on_call, .gone = on_gone};

/* ---- the doors ---- */

typedef struct {
    gboolean found;
    gid_t gid;
} Group;

static gpointer look_up_group(gpointer name)
{
    Group *group = g_new0(Group, 1);
    group->found = io_caller_group(name, &group->gid);
    return group;
}

static void on_group(gpointer result, gpointer data)
{
    Door *door = data;
    g_autofree Group *group = result;
    g_autoptr(GError) error = NULL;
    door->lookup = NULL;
    if (!group->found)
        return;
    door->control = io_control_new_for(door->path, group->gid, CLIENTS_MAX, &door_handler, door, &error);
    if (!door->control)
        g_warning("members of the group %s cannot use hactl without root: %s", door->group, error->message);
}

static void on_group_overdue(gpointer data)
{
    const Door *door = data;
    g_warning("the lookup of the group %s timed out after %u s; its members cannot use hactl without root yet",
        door->group, LOOKUP_MS / 1000);
}

static void on_group_returned(gpointer data)
{
    ((Door *)data)->lookup = NULL;
}

/* Returns: borrowed; NULL: what is written can't be read, and nobody gets in by it. */
static const char *group_of(const Door *door, const HaConf *conf)
{
    switch (ha_conf_state(conf, door->key)) {
    case HA_CONF_UNSET:
        return door->usual;
    case HA_CONF_SET:
        return ha_conf_text(conf, door->key);
    case HA_CONF_UNREAD:
        return NULL;
    }
    g_assert_not_reached();
}

static void look_at(Door *door, const HaConf *conf)
{
    static const IoTaskHandler handler = {on_group, on_group_overdue, on_group_returned};
    const char *group = group_of(door, conf);
    if (g_strcmp0(group, door->group) != 0) {
        io_task_drop(g_steal_pointer(&door->lookup));
        g_clear_pointer(&door->control, io_control_free);
        g_free(door->group);
        door->group = g_strdup(group);
        door->again_ms = 0;
    }
    if (!door->group || door->control || door->lookup || hd_now_ms() < door->again_ms)
        return;
    door->again_ms = hd_now_ms() + GROUP_AGAIN_MS;
    door->lookup =
        io_task_run("group", look_up_group, g_strdup(door->group), g_free, g_free, LOOKUP_MS, &handler, door, NULL);
}

static void tick(HdDaemon *daemon)
{
    look_at(&daemon->own.access->doors[HA_ACCESS_VIEWER], daemon->conf);
    look_at(&daemon->own.access->doors[HA_ACCESS_OPERATOR], daemon->conf);
}

static gboolean listen_for_root(HdDaemon *daemon, GError **error)
{
    Door *root = &daemon->own.access->doors[HA_ACCESS_ADMIN];
    root->control = io_control_new(ST_SOCKET, &door_handler, root, error);
    return root->control != NULL;
}

static void start(HdDaemon *daemon)
{
    HdAccess *access = daemon->own.access;
    access->daemon = daemon;
    access->names = g_hash_table_new_full(NULL, NULL, NULL, g_free);
    access->held = g_ptr_array_new_with_free_func(held_free);
    access->doors[HA_ACCESS_VIEWER] = (Door){.path = ST_VIEW_SOCKET, .key = HA_CONF_VIEW_GROUP, .usual = "hactl-view"};
    access->doors[HA_ACCESS_OPERATOR] =
        (Door){.path = ST_OPERATE_SOCKET, .key = HA_CONF_OPERATE_GROUP, .usual = "hactl-operate"};
    for (HaAccess role = 0; role < HA_ACCESSES; role++) {
        access->doors[role].access = access;
        access->doors[role].role = role;
    }
}

static void stop(HdDaemon *daemon)
{
    HdAccess *access = daemon->own.access;
    for (HaAccess role = 0; role < HA_ACCESSES; role++) {
        io_task_drop(access->doors[role].lookup);
        io_control_free(access->doors[role].control);
        g_free(access->doors[role].group);
    }
    g_ptr_array_unref(access->held);
    g_hash_table_unref(access->names);
}

const HdPart hd_part_access = {
    .size = sizeof(HdAccess), .open = listen_for_root, .start = start, .stop = stop, .tick = tick};
