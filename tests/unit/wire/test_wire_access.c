/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who may ask what (wire_access.h). */
#include "agent/wire/wire_access.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

/* What changes a cluster's definitions, groups, fencing or hosts, or tells a definition, is root's. */
static void test_requests(void **state)
{
    static const HaRequestKind operators[] = {HA_REQUEST_DRAIN, HA_REQUEST_UNDRAIN, HA_REQUEST_MIGRATE,
        HA_REQUEST_VM_START, HA_REQUEST_VM_STOP, HA_REQUEST_VM_RESTART, HA_REQUEST_BALANCE, HA_REQUEST_ALERT_ACK,
        HA_REQUEST_ALERT_MUTE, HA_REQUEST_CANCEL, HA_REQUEST_VM_RESUME, HA_REQUEST_UPDATE_STOP, HA_REQUEST_EVEN_MEMORY};

    (void)state;
    for (HaRequestKind kind = 0; kind < HA_REQUESTS; kind++) {
        HaRequest request = {.kind = kind};
        WireCall call = {.kind = HACTL__CALL_KIND__CALL_REQUEST, .request = &request};
        HaAccess expected = kind == HA_REQUEST_PLAN_OFF ? HA_ACCESS_VIEWER : HA_ACCESS_ADMIN;
        for (guint i = 0; i < G_N_ELEMENTS(operators); i++)
            expected = kind == operators[i] ? HA_ACCESS_OPERATOR : expected;
        assert_int_equal(wire_access_needed(&call), expected);
        const HaRequestRow *row = ha_request_row(kind);
        assert_true(!row->run != !row->run_vm);
        for (guint i = 0; i < G_N_ELEMENTS(row->needs) && row->needs[i]; i++)
            assert_non_null(
                protobuf_c_message_descriptor_get_field_by_name(&hactl__request__descriptor, row->needs[i]));
    }
}

static void test_calls(void **state)
{
    static const struct {
        Hactl__CallKind kind;
        HaRequestKind request;
        HaAccess needed;
    } rows[] = {
        {HACTL__CALL_KIND__CALL_VIEW, 0, HA_ACCESS_VIEWER},
        {HACTL__CALL_KIND__CALL_EVENTS, 0, HA_ACCESS_VIEWER},
        {HACTL__CALL_KIND__CALL_EXPLAIN, 0, HA_ACCESS_VIEWER},
        {HACTL__CALL_KIND__CALL_USAGE, 0, HA_ACCESS_VIEWER},
        {HACTL__CALL_KIND__CALL_CAPACITY, 0, HA_ACCESS_VIEWER},
        {HACTL__CALL_KIND__CALL_PLAN, HA_REQUEST_DRAIN, HA_ACCESS_VIEWER},
        {HACTL__CALL_KIND__CALL_PLAN, HA_REQUEST_APPLY, HA_ACCESS_ADMIN},
        {HACTL__CALL_KIND__CALL_DEFINITION, 0, HA_ACCESS_ADMIN},
        {HACTL__CALL_KIND__CALL_EXPORT, 0, HA_ACCESS_ADMIN},
        {HACTL__CALL_KIND__CALL_STORE, 0, HA_ACCESS_ADMIN},
        {HACTL__CALL_KIND__CALL_LAYOUT, 0, HA_ACCESS_ADMIN},
    };

    (void)state;
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        HaRequest request = {.kind = rows[i].request};
        WireCall call = {.kind = rows[i].kind, .request = &request};
        assert_int_equal(wire_access_needed(&call), rows[i].needed);
    }
}

static void test_what(void **state)
{
    HaRequest request = {.kind = HA_REQUEST_MIGRATE, .vm = (char *)"web1", .node = (char *)"node2"};
    WireCall call = {.kind = HACTL__CALL_KIND__CALL_REQUEST, .request = &request};

    (void)state;
    g_autofree char *what = wire_access_what(&call);
    assert_string_equal(what, "migrate web1 node2");
}

static void test_cancellations(void **state)
{
    static const struct {
        const char *act, *what;
        HaAccess needed;
    } rows[] = {{"cancel", "storage cancel x", HA_ACCESS_OPERATOR}, {"cancel-move", "job cancel x", HA_ACCESS_OPERATOR},
        {"cancel-job", "job cancel x", HA_ACCESS_ADMIN}};

    (void)state;
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        WireDiskOrder order = {.words = (char *[]){(char *)rows[i].act, (char *)"x", NULL}};
        WireCall call = {.kind = HACTL__CALL_KIND__CALL_DISK, .disk_order = &order};
        g_autofree char *what = wire_access_what(&call);
        assert_string_equal(what, rows[i].what);
        assert_int_equal(wire_access_needed(&call), rows[i].needed);
        assert_true(wire_access_is_logged(&call));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_requests),
        cmocka_unit_test(test_calls),
        cmocka_unit_test(test_what),
        cmocka_unit_test(test_cancellations),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
