/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_access.h"

typedef struct {
    HaAccess access;
    const char *word;
} Row;

#define OPERATOR(word) ((Row){HA_ACCESS_OPERATOR, word})
#define ADMIN(word) ((Row){HA_ACCESS_ADMIN, word})

const char *wire_access_word(HaAccess access)
{
    static const char *const words[HA_ACCESSES] = {"viewer", "operator", "admin"};

    g_assert(access < HA_ACCESSES);
    return words[access];
}

static Row row_of_disk_order(const WireDiskOrder *order)
{
    const char *act = order ? order->words[0] : "";

    if (g_str_equal(act, "next") || g_str_equal(act, "state"))
        return (Row){HA_ACCESS_VIEWER, "storage list"};
    if (g_str_equal(act, "snapshots"))
        return (Row){HA_ACCESS_VIEWER, "snapshot list"};
    if (g_str_equal(act, "cancel-move"))
        return OPERATOR("job cancel");
    if (g_str_equal(act, "cancel-job"))
        return ADMIN("job cancel");
    return g_str_equal(act, "cancel") ? OPERATOR("storage cancel") : ADMIN("storage move");
}

static Row row_of(const WireCall *call)
{
    switch (call->kind) {
    case HACTL__CALL_KIND__CALL_VIEW:
        return (Row){HA_ACCESS_VIEWER, "status"};
    case HACTL__CALL_KIND__CALL_EVENTS:
        return (Row){HA_ACCESS_VIEWER, "events"};
    case HACTL__CALL_KIND__CALL_EXPLAIN:
        return (Row){HA_ACCESS_VIEWER, "explain"};
    case HACTL__CALL_KIND__CALL_CAPACITY:
        return (Row){HA_ACCESS_VIEWER, "capacity"};
    case HACTL__CALL_KIND__CALL_USAGE:
        return (Row){HA_ACCESS_VIEWER, "node load"};
    case HACTL__CALL_KIND__CALL_COMPAT:
        return (Row){HA_ACCESS_VIEWER, "compat"};
    case HACTL__CALL_KIND__CALL_BASELINE:
        return (Row){HA_ACCESS_VIEWER, "cpu baseline"};
    case HACTL__CALL_KIND__CALL_WHO:
        return (Row){HA_ACCESS_VIEWER, "version"};
    case HACTL__CALL_KIND__CALL_PLAN: /* a dry run; a manifest's comes with definitions */
        return call->request->kind == HA_REQUEST_APPLY ? ADMIN("apply --dry-run")
                                                       : (Row){HA_ACCESS_VIEWER, "a dry run"};
    case HACTL__CALL_KIND__CALL_REQUEST:
        return (Row){ha_request_row(call->request->kind)->role, ha_request_row(call->request->kind)->command};
    case HACTL__CALL_KIND__CALL_DEFINITION:
        return ADMIN("vm edit");
    case HACTL__CALL_KIND__CALL_STORE:
        return ADMIN("apply");
    case HACTL__CALL_KIND__CALL_EXPORT:
        return ADMIN("export");
    case HACTL__CALL_KIND__CALL_LAYOUT:
        return ADMIN("node add");
    case HACTL__CALL_KIND__CALL_TASK:
        return ADMIN("setup step");
    case HACTL__CALL_KIND__CALL_JOB: /* a log may name storage servers and their users */
        return OPERATOR("job show");
    case HACTL__CALL_KIND__CALL_JOB_SYNC:
        return ADMIN("job record");
    case HACTL__CALL_KIND__CALL_DISK:
        return row_of_disk_order(call->disk_order);
    case HACTL__CALL_KIND__CALL_NOTIFY_TEST:
        return ADMIN("notify test");
    case _HACTL__CALL_KIND_IS_INT_SIZE:
        break;
    }
    g_assert_not_reached();
}

HaAccess wire_access_needed(const WireCall *call)
{
    return row_of(call).access;
}

static gboolean cancels(const WireCall *call)
{
    return call->disk_order && g_str_has_prefix(call->disk_order->words[0], "cancel");
}

gboolean wire_access_is_logged(const WireCall *call)
{
    return call->kind == HACTL__CALL_KIND__CALL_REQUEST || cancels(call);
}

char *wire_access_what(const WireCall *call)
{
    const HaRequest *request = call->request;
    GString *text = g_string_new(row_of(call).word);
    const char *names[] = {request ? request->vm : call->vm, request ? request->node : call->node,
        request ? request->group_name : NULL, call->task ? call->task->name : NULL,
        call->task ? call->task->node : NULL, request ? request->setting : NULL, request ? request->value : NULL,
        cancels(call) ? call->disk_order->words[1] : NULL};

    for (guint i = 0; i < G_N_ELEMENTS(names); i++)
        if (names[i])
            g_string_append_printf(text, " %s", names[i]);
    for (guint i = 0; request && request->nodes && i < request->nodes->len; i++)
        g_string_append_printf(text, " %s", (const char *)request->nodes->pdata[i]);
    return g_string_free(text, FALSE);
}
