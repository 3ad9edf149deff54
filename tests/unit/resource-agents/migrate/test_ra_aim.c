/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_aim.h"

#include <libxml/parser.h>
#include <string.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#define PIN(vm, node) "<rsc_location id='hactl-pin-" vm "' rsc='" vm "' score='INFINITY' node='" node "'/>"
#define STANDBY(value)                                                                                                 \
    "<instance_attributes id='nodes-2'><nvpair id='s' name='standby' value='" value "'/></instance_attributes>"

static RaAim parse(const char *constraints, const char *node_attributes, const char *transient)
{
    g_autofree char *text = g_strdup_printf("<cib><configuration><nodes><node id='1' uname='node1'>" STANDBY(
                                                "on") "</node><node id='2' uname='node2'>%s</node>"
                                                      "</nodes><constraints>%s</constraints></configuration>"
                                                      "<status><node_state id='2' uname='node2'><transient_attributes "
                                                      "id='2'>%s</transient_attributes></node_state></status></cib>",
        node_attributes, constraints, transient);
    xmlDoc *cib = xmlReadMemory(text, (int)strlen(text), NULL, NULL, 0);
    RaAim aim = {0};

    assert_non_null(cib);
    ra_aim_parse(cib, "vm1", "node2", &aim);
    xmlFreeDoc(cib);
    return aim;
}

static void parsing(void **state)
{
    static const struct {
        const char *constraints, *attributes, *transient, *pin;
        gboolean standby;
    } rows[] = {
        {"", "", "", NULL, FALSE},
        {PIN("vm1", "node2"), "", "", "node2", FALSE},
        {PIN("vm1", "node2") PIN("vm2", "node3"), "", "", "node2", FALSE},
        {PIN("vm2", "node2"), "", "", NULL, FALSE},
        {"", STANDBY("on"), "", NULL, TRUE},
        {"", STANDBY("true"), "", NULL, TRUE},
        {"", STANDBY("off"), "", NULL, FALSE},
        {"", "", STANDBY("on"), NULL, TRUE},
        {PIN("vm1", "node3"), STANDBY("off"), STANDBY("off"), "node3", FALSE},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(RaAim) aim = parse(rows[i].constraints, rows[i].attributes, rows[i].transient);

        if (g_strcmp0(aim.pin, rows[i].pin) != 0 || aim.standby != rows[i].standby)
            fail_msg("row %zu: pin %s, standby %d", i, aim.pin ? aim.pin : "(none)", aim.standby);
    }
}

/* The leader that wrote it may be gone: it is read where the pin is. */
static void what_outranks_the_group_is_there(void **state)
{
    static const char text[] =
        "<cib><configuration><resources><primitive id='vm1'><meta_attributes id='a'><nvpair id='b' name='hactl-move' "
        "value='live admin since=5 by=root@node1 like=fast'/></meta_attributes></primitive></resources>"
        "</configuration></cib>";
    xmlDoc *cib = xmlReadMemory(text, sizeof text - 1, NULL, NULL, 0);
    g_auto(RaAim) aim = {0}, other = {0};

    ra_aim_parse(cib, "vm1", "node2", &aim);
    ra_aim_parse(cib, "vm2", "node2", &other);
    xmlFreeDoc(cib);
    assert_string_equal(aim.move, "live admin since=5 by=root@node1 like=fast");
    assert_null(other.move);
}

static void changes(void **state)
{
    static const struct {
        RaAim before, now;
        gboolean changed;
    } rows[] = {
        {{NULL, FALSE}, {NULL, FALSE}, FALSE},
        {{(char *)"node2", FALSE}, {(char *)"node2", FALSE}, FALSE},
        {{(char *)"node2", FALSE}, {NULL, FALSE}, TRUE},
        {{(char *)"node2", FALSE}, {(char *)"node3", FALSE}, TRUE},
        {{(char *)"node3", FALSE}, {NULL, FALSE}, FALSE}, /* it did not aim here in the first place */
        {{NULL, FALSE}, {(char *)"node2", FALSE}, FALSE},
        {{NULL, FALSE}, {NULL, TRUE}, TRUE},
        {{NULL, TRUE}, {NULL, TRUE}, TRUE},
        {{NULL, TRUE}, {NULL, FALSE}, FALSE},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        if ((ra_aim_changed(&rows[i].before, &rows[i].now, "node2") != NULL) != rows[i].changed)
            fail_msg("row %zu", i);
    }
    assert_non_null(ra_aim_elsewhere(&(RaAim){.pin = (char *)"node3"}, "node2"));
    assert_null(ra_aim_elsewhere(&(RaAim){.pin = (char *)"node2"}, "node2"));
    assert_null(ra_aim_elsewhere(&(RaAim){0}, "node2"));
}

#define CLI(rsc, node, score) "<rsc_location id='cli' rsc='" rsc "' node='" node "' score='" score "'/>"
#define CLI_RULE(node, score)                                                                                          \
    "<rsc_location id='cli' rsc='vm1'><rule id='r' score='" score "'><expression id='e' attribute='#uname' "           \
    "operation='eq' value='" node "'/></rule></rsc_location>"
#define HEALTH(value)                                                                                                  \
    "<instance_attributes id='n'><nvpair id='fan' name='#health-fan' value='" value "'/></instance_attributes>"

/* Pacemaker would stop the VM where it has just landed (tests/unit/io/cib/test_cib_moves.c). */
static void what_rules_the_target_out(void **state)
{
    static const struct {
        const char *constraints, *attributes, *transient;
        gboolean changed;
    } rows[] = {
        {"", "", "", FALSE},
        {CLI("vm1", "node2", "-INFINITY"), "", "", TRUE},
        {CLI("vm1", "node2", "-50"), "", "", FALSE},
        {CLI("vm2", "node2", "-INFINITY"), "", "", FALSE},
        {CLI("vm1", "node3", "-INFINITY"), "", "", FALSE},
        {CLI("vm1", "node3", "INFINITY"), "", "", TRUE},
        {CLI("vm1", "node2", "INFINITY"), "", "", FALSE},
        {CLI_RULE("node2", "-INFINITY"), "", "", TRUE},
        {CLI_RULE("node3", "-INFINITY"), "", "", FALSE},
        {CLI_RULE("node3", "INFINITY"), "", "", TRUE},
        {CLI_RULE("node2", "INFINITY"), "", "", FALSE},
        {PIN("vm1", "node3"), "", "", FALSE}, /* that is the pin's business */
        {"", HEALTH("red"), "", TRUE},
        {"", HEALTH("yellow"), "", FALSE},
        {"", "", HEALTH("red"), TRUE},
    };
    const RaAim before = {0};

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(RaAim) now = parse(rows[i].constraints, rows[i].attributes, rows[i].transient);

        if ((ra_aim_changed(&before, &now, "node2") != NULL) != rows[i].changed)
            fail_msg("row %zu: %s", i, now.against ? now.against : "(none)");
        if (ra_aim_changed(&now, &now, "node2"))
            fail_msg("row %zu: it was so before", i);
    }
}

/* What cibadmin is asked for is all that the whole CIB says about it. */
static void the_excerpt_says_the_same(void **state)
{
    static const struct {
        const char *vm, *target, *pin, *against;
        gboolean standby;
    } rows[] = {
        {"vm1", "node2", "node2", "by-tag by-template by-name by-set fan ", FALSE},
        {"vm2", "node2", NULL, "by-tag fan ", FALSE},
        {"vm3", "node2", NULL, "by-set fan ", FALSE},
        {"vm1", "node1", "node2", NULL, TRUE},
        {"vm1", "node3", "node2", NULL, TRUE},
        {"vm9", "node9", NULL, NULL, FALSE},
    };

    g_setenv("CIB_file", HA_SOURCE_DIR "/tests/unit/resource-agents/common/cib.xml", TRUE);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(RaAimQuestion) question = {0};

        ra_aim_ask(&question, rows[i].vm, rows[i].target, 60000);
        const RaAim *aim = ra_aim_answer(&question);
        if (!question.known || g_strcmp0(aim->pin, rows[i].pin) != 0 || aim->standby != rows[i].standby ||
            g_strcmp0(aim->against, rows[i].against) != 0 || !aim->move != !aim->pin)
            fail_msg("row %zu: %s", i, aim->against ? aim->against : "(none)");
    }
    g_unsetenv("CIB_file");
}

static void names_with_quotes_are_not_asked_for(void **state)
{
    g_auto(RaAimQuestion) vm = {0}, node = {0};

    ra_aim_ask(&vm, "vm'1", "node2", 1000);
    ra_aim_ask(&node, "vm1", "node\"2", 1000);
    assert_null(vm.thread);
    assert_null(node.thread);
    assert_null(ra_aim_answer(&vm)->pin);
    assert_false(vm.known);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(parsing),
        cmocka_unit_test(what_outranks_the_group_is_there),
        cmocka_unit_test(changes),
        cmocka_unit_test(what_rules_the_target_out),
        cmocka_unit_test(the_excerpt_says_the_same),
        cmocka_unit_test(names_with_quotes_are_not_asked_for),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
