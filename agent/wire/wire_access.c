/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/wire/wire_access.h"

typedef struct {
    WireAccess access;
    const char *word;
} Row;

#define OPERATOR(word) ((Row){WIRE_ACCESS_OPERATOR, word})
#define ADMIN(word) ((Row){WIRE_ACCESS_ADMIN, word})

const char *wire_access_word(WireAccess access)
{
    static const char *const words[WIRE_ACCESSES] = {"viewer", "operator", "admin"};

    g_assert(access < WIRE_ACCESSES);
    return words[access];
}

static Row row_of_request(HaRequestKind kind)
{
    switch (kind) {
    case HA_REQUEST_DRAIN:
        return OPERATOR("drain");
    case HA_REQUEST_UNDRAIN:
        return OPERATOR("undrain");
    case HA_REQUEST_MIGRATE:
        return OPERATOR("migrate");
    case HA_REQUEST_CANCEL:
        return OPERATOR("migrate cancel");
    case HA_REQUEST_VM_START:
        return OPERATOR("vm start");
    case HA_REQUEST_VM_STOP:
        return OPERATOR("vm stop");
    case HA_REQUEST_VM_RESTART:
        return OPERATOR("vm restart");
    case HA_REQUEST_VM_RESUME:
        return OPERATOR("vm resume");
    case HA_REQUEST_BALANCE:
        return OPERATOR("balance");
    case HA_REQUEST_ALERT_ACK:
        return OPERATOR("alert ack");
    case HA_REQUEST_ALERT_MUTE:
        return OPERATOR("alert mute");
    case HA_REQUEST_PLAN_OFF:
        return (Row){WIRE_ACCESS_VIEWER, "balance --consolidate"};
    case HA_REQUEST_VM_ADD:
        return ADMIN("vm add");
    case HA_REQUEST_VM_REMOVE:
        return ADMIN("vm remove");
    case HA_REQUEST_VM_DEFINE:
        return ADMIN("vm edit");
    case HA_REQUEST_TUNE:
        return ADMIN("init");
    case HA_REQUEST_FENCE_ADD:
        return ADMIN("fence add");
    case HA_REQUEST_FENCE_REMOVE:
        return ADMIN("fence remove");
    case HA_REQUEST_FENCE_CONFIRM:
        return ADMIN("fence confirm");
    case HA_REQUEST_FENCE_TEST:
        return ADMIN("fence test");
    case HA_REQUEST_GROUP_SET:
        return ADMIN("group set");
    case HA_REQUEST_GROUP_DELETE:
        return ADMIN("group delete");
    case HA_REQUEST_GROUP_VMS:
        return ADMIN("group add");
    case HA_REQUEST_DISARM:
        return ADMIN("disarm");
    case HA_REQUEST_ARM:
        return ADMIN("arm");
    case HA_REQUEST_APPLY:
        return ADMIN("apply");
    case HA_REQUEST_DISK_MOVED:
        return ADMIN("storage move");
    case HA_REQUEST_AUTOSTART:
        return ADMIN("vm autostart");
    case HA_REQUEST_ALERT_RAISE:
        return ADMIN("alert raise");
    case HA_REQUEST_ALERT_CLEAR:
        return ADMIN("alert clear");
    case HA_REQUEST_UPDATE: /* its command runs as root */
        return ADMIN("update");
    case HA_REQUEST_UPDATE_STOP:
        return OPERATOR("update stop");
    case HA_REQUESTS:
        break;
    }
    g_assert_not_reached();
}

static Row row_of_disk_order(const WireDiskOrder *order)
{
    const char *act = order ? order->words[0] : "";

    if (g_str_equal(act, "next") || g_str_equal(act, "state"))
        return (Row){WIRE_ACCESS_VIEWER, "storage list"};
    return g_str_equal(act, "cancel") ? OPERATOR("storage cancel") : ADMIN("storage move");
}

static Row row_of(const WireCall *call)
{
    switch (call->kind) {
    case HACTL__CALL_KIND__CALL_VIEW:
        return (Row){WIRE_ACCESS_VIEWER, "status"};
    case HACTL__CALL_KIND__CALL_EVENTS:
        return (Row){WIRE_ACCESS_VIEWER, "events"};
    case HACTL__CALL_KIND__CALL_EXPLAIN:
        return (Row){WIRE_ACCESS_VIEWER, "explain"};
    case HACTL__CALL_KIND__CALL_CAPACITY:
        return (Row){WIRE_ACCESS_VIEWER, "capacity"};
    case HACTL__CALL_KIND__CALL_COMPAT:
        return (Row){WIRE_ACCESS_VIEWER, "compat"};
    case HACTL__CALL_KIND__CALL_BASELINE:
        return (Row){WIRE_ACCESS_VIEWER, "cpu baseline"};
    case HACTL__CALL_KIND__CALL_WHO:
        return (Row){WIRE_ACCESS_VIEWER, "version"};
    case HACTL__CALL_KIND__CALL_PLAN: /* a dry run; a manifest's comes with definitions */
        return call->request->kind == HA_REQUEST_APPLY ? ADMIN("apply --dry-run")
                                                       : (Row){WIRE_ACCESS_VIEWER, "a dry run"};
    case HACTL__CALL_KIND__CALL_REQUEST:
        return row_of_request(call->request->kind);
    case HACTL__CALL_KIND__CALL_DEFINITION:
        return ADMIN("vm edit");
    case HACTL__CALL_KIND__CALL_STORE:
        return ADMIN("apply");
    case HACTL__CALL_KIND__CALL_EXPORT:
        return ADMIN("export");
    case HACTL__CALL_KIND__CALL_LAYOUT:
        return ADMIN("node add");
    case HACTL__CALL_KIND__CALL_DISK:
        return row_of_disk_order(call->disk_order);
    case HACTL__CALL_KIND__CALL_NOTIFY_TEST:
        return ADMIN("notify test");
    case _HACTL__CALL_KIND_IS_INT_SIZE:
        break;
    }
    g_assert_not_reached();
}

WireAccess wire_access_needed(const WireCall *call)
{
    return row_of(call).access;
}

char *wire_access_what(const WireCall *call)
{
    const HaRequest *request = call->request;
    GString *text = g_string_new(row_of(call).word);
    const char *names[] = {
        request ? request->vm : call->vm, request ? request->node : call->node, request ? request->group_name : NULL};

    for (guint i = 0; i < G_N_ELEMENTS(names); i++)
        if (names[i])
            g_string_append_printf(text, " %s", names[i]);
    for (guint i = 0; request && request->nodes && i < request->nodes->len; i++)
        g_string_append_printf(text, " %s", (const char *)request->nodes->pdata[i]);
    return g_string_free(text, FALSE);
}
