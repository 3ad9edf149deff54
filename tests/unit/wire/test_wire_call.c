/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "agent/wire/wire_pack.h"
#include "tests/unit/support/wire_refusal.h"
#include "tests/unit/support/wire_samples.h"

static GBytes *pack_call(const Hactl__Call *call)
{
    GBytes *frame = wire_pack(&call->base, WIRE_FRAME_MAX, NULL);
    assert_non_null(frame);
    return frame;
}

static gboolean decode(GBytes *frame, WireCall *ret_call, GError **error)
{
    gsize len = 0;
    const guint8 *payload = sample_payload(frame, &len);
    return wire_call_decode(payload, len, ret_call, error);
}

static void every_sample_call_arrives(void **state)
{
    static const Hactl__CallKind kinds[] = {HACTL__CALL_KIND__CALL_VIEW, HACTL__CALL_KIND__CALL_PLAN,
        HACTL__CALL_KIND__CALL_REQUEST, HACTL__CALL_KIND__CALL_EVENTS, HACTL__CALL_KIND__CALL_DEFINITION,
        HACTL__CALL_KIND__CALL_EXPLAIN, HACTL__CALL_KIND__CALL_PLAN, HACTL__CALL_KIND__CALL_STORE,
        HACTL__CALL_KIND__CALL_EXPORT, HACTL__CALL_KIND__CALL_CAPACITY, HACTL__CALL_KIND__CALL_LAYOUT};
    g_autoptr(GPtrArray) calls = sample_calls();
    assert_int_equal(calls->len, G_N_ELEMENTS(kinds));
    for (guint i = 0; i < calls->len; i++) {
        g_auto(WireCall) call = {0};
        assert_true(decode(calls->pdata[i], &call, NULL));
        assert_int_equal(call.kind, kinds[i]);
        assert_int_equal(call.watch, i == 3);
        assert_int_equal(call.request != NULL, i == 1 || i == 2 || i == 6);
        assert_int_equal(call.xml != NULL, i == 2);
        assert_int_equal(call.vm != NULL, i == 4 || i == 5);
        assert_int_equal(call.node != NULL, i == 5);
        assert_int_equal(call.definitions != NULL, i == 7);
        assert_int_equal(call.lose, i == 9 ? 2 : 0);
    }
}

static void a_request_arrives_with_its_fields(void **state)
{
    Hactl__Request request = HACTL__REQUEST__INIT;
    Hactl__Call message = HACTL__CALL__INIT;
    message.kind = HACTL__CALL_KIND__CALL_REQUEST;
    message.request = &request;
    request.id = 12345; /* hactld's to give: dropped */
    request.kind = HA_REQUEST_MIGRATE;
    request.vm = (char *)"Windows Server 2022"; /* a libvirt name: the answer is the core's, not the wire's */
    request.node = (char *)"node2";
    request.by = (char *)"root@node1";
    g_autoptr(GBytes) frame = wire_call_encode(&message, NULL);
    assert_non_null(frame);
    g_auto(WireCall) call = {0};
    assert_true(decode(frame, &call, NULL));
    assert_int_equal(call.request->id, 0);
    assert_int_equal(call.request->kind, HA_REQUEST_MIGRATE);
    assert_string_equal(call.request->vm, "Windows Server 2022");
    assert_string_equal(call.request->node, "node2");
    assert_string_equal(call.request->by, "root@node1");
}

static void a_question_about_events_arrives(void **state)
{
    char *names[] = {(char *)"web1", (char *)"node2"};
    Hactl__Call message = HACTL__CALL__INIT;
    message.kind = HACTL__CALL_KIND__CALL_EVENTS;
    message.names = names;
    message.n_names = 2;
    message.has_since_s = message.has_until_s = message.has_lines = message.has_failovers = TRUE;
    message.since_s = 100;
    message.until_s = 900;
    message.lines = 7;
    message.failovers = TRUE;
    g_autoptr(GBytes) frame = wire_call_encode(&message, NULL);
    g_auto(WireCall) call = {0};
    assert_true(decode(frame, &call, NULL));
    assert_int_equal(call.query.since_s, 100);
    assert_int_equal(call.query.until_s, 900);
    assert_int_equal(call.query.lines, 7);
    assert_true(call.query.failovers);
    assert_string_equal(call.query.names->pdata[1], "node2");
    message.kind = HACTL__CALL_KIND__CALL_EXPORT;
    assert_null(wire_call_encode(&message, NULL)); /* it is no question of theirs */
}

static void a_test_of_notifications_arrives(void **state)
{
    Hactl__Call message = HACTL__CALL__INIT;
    message.kind = HACTL__CALL_KIND__CALL_NOTIFY_TEST;
    message.node = (char *)"node2";
    message.by = (char *)"root@node1";
    g_autoptr(GBytes) frame = wire_call_encode(&message, NULL);
    g_auto(WireCall) call = {0};
    assert_true(decode(frame, &call, NULL));
    assert_string_equal(call.node, "node2");
    assert_string_equal(call.by, "root@node1");
}

/* From hactl to its hactld, and from there to the host that it is for. */
static void an_order_about_a_disk_arrives(void **state)
{
    char *words[] = {(char *)"begin", (char *)"Büro (2)", (char *)""};
    Hactl__Call message = HACTL__CALL__INIT;
    Hactl__DiskOrder order = HACTL__DISK_ORDER__INIT;
    message.kind = HACTL__CALL_KIND__CALL_DISK;
    message.disk_order = &order;
    assert_null(wire_call_encode(&message, NULL)); /* to do what? */
    order.words = words;
    order.n_words = G_N_ELEMENTS(words);
    order.node = (char *)"node2";
    g_autoptr(GBytes) frame = wire_call_encode(&message, NULL);
    g_auto(WireCall) call = {0};
    assert_true(decode(frame, &call, NULL));
    call.disk_order->request_id = 7;
    g_autoptr(GBytes) sent = wire_cast_disk_order(call.disk_order);
    g_auto(WireCast) cast = {0};
    gsize len = 0;
    const guint8 *data = g_bytes_get_data(sent, &len);
    assert_true(wire_cast_decode(data, len, &cast, NULL));
    assert_int_equal(cast.disk_order->request_id, 7);
    assert_string_equal(cast.disk_order->node, "node2");
    assert_int_equal(g_strv_length(cast.disk_order->words), 3);
    assert_string_equal(cast.disk_order->words[1], "Büro (2)");
    message.kind = HACTL__CALL_KIND__CALL_EXPORT;
    assert_null(wire_call_encode(&message, NULL));
}

typedef struct {
    Hactl__Call call;
    Hactl__Request request;
} Parts;

static guint8 big_xml[HA_DEFINITION_BYTES_MAX + 1];

static void ask(Parts *p, Hactl__CallKind kind, HaRequestKind request)
{
    hactl__call__init(&p->call);
    hactl__request__init(&p->request);
    p->call.kind = kind;
    p->call.request = &p->request;
    p->request.kind = request;
}

static void add(Parts *p, const guint8 *xml, gsize len)
{
    ask(p, HACTL__CALL_KIND__CALL_REQUEST, HA_REQUEST_VM_ADD);
    p->call.has_xml = TRUE;
    p->call.xml.data = (guint8 *)xml;
    p->call.xml.len = len;
}

#define HASH "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"

#define CASE(name, ...)                                                                                                \
    static void name(Parts *p)                                                                                         \
    {                                                                                                                  \
        __VA_ARGS__;                                                                                                   \
    }

#define REQUEST HACTL__CALL_KIND__CALL_REQUEST
#define PLAN HACTL__CALL_KIND__CALL_PLAN

CASE(kind_zero, ask(p, (Hactl__CallKind)0, HA_REQUEST_DRAIN))
CASE(kind_high, ask(p, (Hactl__CallKind)6, HA_REQUEST_DRAIN))
CASE(kind_huge, ask(p, (Hactl__CallKind)G_MAXINT, HA_REQUEST_DRAIN))
CASE(no_request, ask(p, REQUEST, HA_REQUEST_DRAIN); p->call.request = NULL)
CASE(plan_no_request, ask(p, PLAN, HA_REQUEST_DRAIN); p->call.request = NULL)
CASE(view_with_request, ask(p, HACTL__CALL_KIND__CALL_VIEW, HA_REQUEST_DRAIN))
CASE(view_with_vm, ask(p, HACTL__CALL_KIND__CALL_VIEW, HA_REQUEST_DRAIN); p->call.request = NULL;
     p->call.vm = (char *)"a")
CASE(drain_no_node, ask(p, REQUEST, HA_REQUEST_DRAIN))
CASE(drain_bad_node, ask(p, REQUEST, HA_REQUEST_DRAIN); p->request.node = (char *)"no such; rm")
CASE(undrain_no_node, ask(p, REQUEST, HA_REQUEST_UNDRAIN))
CASE(migrate_no_vm, ask(p, REQUEST, HA_REQUEST_MIGRATE))
CASE(remove_no_vm, ask(p, REQUEST, HA_REQUEST_VM_REMOVE))
CASE(start_no_vm, ask(p, REQUEST, HA_REQUEST_VM_START))
CASE(define_no_expected, add(p, (const guint8 *)"<a/>", 4); p->request.kind = HA_REQUEST_VM_DEFINE;
     p->request.vm = (char *)"a")
CASE(define_no_xml, ask(p, REQUEST, HA_REQUEST_VM_DEFINE); p->request.vm = (char *)"a";
     p->request.expected = (char *)HASH)
CASE(stop_no_vm, ask(p, REQUEST, HA_REQUEST_VM_STOP))
CASE(stop_utf8, ask(p, REQUEST, HA_REQUEST_VM_STOP); p->request.vm = (char *)"\xff")
CASE(plan_of_start, ask(p, PLAN, HA_REQUEST_VM_START); p->request.vm = (char *)"a")
CASE(plan_of_add, ask(p, PLAN, HA_REQUEST_VM_ADD))
CASE(add_no_xml, ask(p, REQUEST, HA_REQUEST_VM_ADD))
CASE(add_empty, add(p, (const guint8 *)"", 0))
CASE(add_big, add(p, big_xml, sizeof big_xml))
CASE(add_binary, add(p,
                     (const guint8 *)"\x7f"
                                     "ELF\xff",
                     5))
CASE(add_hash, add(p, (const guint8 *)"<a/>", 4); p->request.hash = (char *)"x")
CASE(drain_with_xml, add(p, (const guint8 *)"<a/>", 4); p->request.kind = HA_REQUEST_DRAIN;
     p->request.node = (char *)"n")
CASE(lose_for_a_view, ask(p, HACTL__CALL_KIND__CALL_VIEW, HA_REQUEST_DRAIN); p->call.request = NULL;
     p->call.has_lose = TRUE)
CASE(site_for_a_view, ask(p, HACTL__CALL_KIND__CALL_VIEW, HA_REQUEST_DRAIN); p->call.request = NULL;
     p->call.site = (char *)"east")
CASE(site_and_lose, ask(p, HACTL__CALL_KIND__CALL_CAPACITY, HA_REQUEST_DRAIN); p->call.request = NULL;
     p->call.site = (char *)"east"; p->call.has_lose = TRUE; p->call.lose = 1)
CASE(lose_too_many, ask(p, HACTL__CALL_KIND__CALL_CAPACITY, HA_REQUEST_DRAIN); p->call.request = NULL;
     p->call.has_lose = TRUE; p->call.lose = 4)
CASE(definition_no_vm, ask(p, HACTL__CALL_KIND__CALL_DEFINITION, HA_REQUEST_DRAIN); p->call.request = NULL)
CASE(definition_empty_vm, definition_no_vm(p); p->call.vm = (char *)"")
CASE(moves_no_vm, ask(p, HACTL__CALL_KIND__CALL_EXPLAIN, HA_REQUEST_DRAIN); p->call.request = NULL;
     p->call.node = (char *)"n"; p->call.has_moves = p->call.moves = TRUE)
CASE(definition_moves, definition_no_vm(p); p->call.vm = (char *)"a"; p->call.has_moves = p->call.moves = TRUE)
CASE(by_with_space, ask(p, REQUEST, HA_REQUEST_DRAIN); p->request.node = (char *)"n"; p->request.by = (char *)"a b")

static const struct {
    void (*make)(Parts *p);
    WireError code;
    const char *says;
} refusals[] = {
    {kind_zero, WIRE_ERROR_RANGE, "call.kind has the unknown value 0"},
    {kind_high, WIRE_ERROR_RANGE, "call.kind has the unknown value 6"},
    {kind_huge, WIRE_ERROR_RANGE, "call.kind has the unknown value 2147483647"},
    {no_request, WIRE_ERROR_MISMATCH, "call.request is required"},
    {plan_no_request, WIRE_ERROR_MISMATCH, "call.request is required"},
    {view_with_request, WIRE_ERROR_MISMATCH, "call.request is not allowed"},
    {view_with_vm, WIRE_ERROR_MISMATCH, "call.vm is not allowed"},
    {drain_no_node, WIRE_ERROR_MISMATCH, "request.node is required"},
    {drain_bad_node, WIRE_ERROR_TEXT, "request.node is not a valid host name"},
    {undrain_no_node, WIRE_ERROR_MISMATCH, "request.node is required"},
    {migrate_no_vm, WIRE_ERROR_MISMATCH, "request.vm is required"},
    {remove_no_vm, WIRE_ERROR_MISMATCH, "request.vm is required"},
    {start_no_vm, WIRE_ERROR_MISMATCH, "request.vm is required"},
    {define_no_expected, WIRE_ERROR_MISMATCH, "request.expected is required"},
    {define_no_xml, WIRE_ERROR_MISMATCH, "call.xml is missing"},
    {stop_no_vm, WIRE_ERROR_MISMATCH, "request.vm is required"},
    {stop_utf8, WIRE_ERROR_TEXT, "Call.request.vm is not valid UTF-8"},
    {plan_of_start, WIRE_ERROR_MISMATCH, "can be planned"},
    {plan_of_add, WIRE_ERROR_MISMATCH, "can be planned"},
    {add_no_xml, WIRE_ERROR_MISMATCH, "call.xml is missing"},
    {add_empty, WIRE_ERROR_TEXT, "call.xml is empty"},
    {add_big, WIRE_ERROR_TOO_MANY, "the limit is 262144"},
    {add_binary, WIRE_ERROR_TEXT, "call.xml is not valid UTF-8"},
    {add_hash, WIRE_ERROR_MISMATCH, "hactld computes it"},
    {drain_with_xml, WIRE_ERROR_MISMATCH, "call.xml is allowed only"},
    {lose_for_a_view, WIRE_ERROR_MISMATCH, "only in a capacity call"},
    {site_for_a_view, WIRE_ERROR_MISMATCH, "call.site"},
    {site_and_lose, WIRE_ERROR_MISMATCH, "call.site"},
    {lose_too_many, WIRE_ERROR_RANGE, "call.lose"},
    {definition_no_vm, WIRE_ERROR_MISMATCH, "call.vm is required"},
    {definition_empty_vm, WIRE_ERROR_TEXT, "call.vm has 0 bytes"},
    {moves_no_vm, WIRE_ERROR_MISMATCH, "call.moves requires call.vm"},
    {definition_moves, WIRE_ERROR_MISMATCH, "call.moves is allowed only in an explain call"},
    {by_with_space, WIRE_ERROR_TEXT, "request.by has white space"},
};

/* The client's encoder and the server's decoder refuse the same, in the same words. */
static void incomplete_calls_are_refused_on_both_sides(void **state)
{
    memset(big_xml, 'x', sizeof big_xml);
    for (guint i = 0; i < G_N_ELEMENTS(refusals); i++) {
        Parts parts;
        refusals[i].make(&parts);
        g_autoptr(GError) by_server = NULL;
        g_autoptr(GError) by_client = NULL;
        g_autoptr(GBytes) frame = pack_call(&parts.call);
        WireCall call = {.kind = (Hactl__CallKind)99};
        if (decode(frame, &call, &by_server))
            fail_msg("accepted, and \"%s\" was expected", refusals[i].says);
        assert_int_equal(call.kind, 99);
        assert_reason(by_server, refusals[i].code, refusals[i].says);
        assert_null(wire_call_encode(&parts.call, &by_client));
        assert_string_equal(by_client->message, by_server->message);
    }
}

/* Of any size: the words are those of the manifest, not of the frame. */
static void a_manifest_too_large_is_called_that(void **state)
{
    static const guint sizes[] = {10000, 20000};
    for (guint n = 0; n < G_N_ELEMENTS(sizes); n++) {
        g_autofree Hactl__ManifestVm *vms = g_new0(Hactl__ManifestVm, sizes[n]);
        g_autofree Hactl__ManifestVm **list = g_new0(Hactl__ManifestVm *, sizes[n]);
        for (guint i = 0; i < sizes[n]; i++) {
            hactl__manifest_vm__init(&vms[i]);
            vms[i].name = (char *)"a-name-of-a-vm";
            vms[i].hash = (char *)"0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";
            list[i] = &vms[i];
        }
        Hactl__Manifest manifest = HACTL__MANIFEST__INIT;
        Hactl__Request request = HACTL__REQUEST__INIT;
        Hactl__Call call = HACTL__CALL__INIT;
        g_autoptr(GError) error = NULL;
        manifest.vms = list;
        manifest.n_vms = sizes[n];
        request.kind = HA_REQUEST_APPLY;
        request.manifest = &manifest;
        call.kind = HACTL__CALL_KIND__CALL_PLAN;
        call.request = &request;
        assert_null(wire_call_encode(&call, &error));
        assert_reason(error, WIRE_ERROR_TOO_MANY, "split its VMs into several files");
    }
}

static void a_call_beyond_the_frame_is_not_sent(void **state)
{
    g_autofree guint8 *xml = g_malloc0(WIRE_FRAME_MAX);
    Parts parts;
    add(&parts, xml, WIRE_FRAME_MAX);
    g_autoptr(GError) error = NULL;
    assert_null(wire_call_encode(&parts.call, &error));
    assert_reason(error, WIRE_ERROR_TOO_MANY, "the limit of 1048576");
}

static void cut_calls_are_refused(void **state)
{
    g_autoptr(GPtrArray) calls = sample_calls();
    for (guint i = 0; i < calls->len; i++) {
        gsize len = 0;
        const guint8 *payload = sample_payload(calls->pdata[i], &len);
        g_autoptr(GError) error = NULL;
        WireCall call = {0};
        assert_false(wire_call_decode(payload, 0, &call, &error));
        assert_reason(error, WIRE_ERROR_SYNTAX, "not a valid hactl Call");
        for (gsize n = 1; n < len; n++) {
            g_autoptr(GError) refusal = NULL;
            g_auto(WireCall) cut = {0};
            /* A cut between two fields may leave a smaller valid call; all else has its reason. */
            gboolean accepted = wire_call_decode(payload, n, &cut, &refusal);
            assert_int_equal(accepted, refusal == NULL);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_sample_call_arrives),
        cmocka_unit_test(a_request_arrives_with_its_fields),
        cmocka_unit_test(a_question_about_events_arrives),
        cmocka_unit_test(a_test_of_notifications_arrives),
        cmocka_unit_test(an_order_about_a_disk_arrives),
        cmocka_unit_test(incomplete_calls_are_refused_on_both_sides),
        cmocka_unit_test(a_manifest_too_large_is_called_that),
        cmocka_unit_test(a_call_beyond_the_frame_is_not_sent),
        cmocka_unit_test(cut_calls_are_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
