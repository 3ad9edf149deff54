/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <string.h>

#include "agent/core/settings/ha_policy.h"

static void text_and_back(void **state)
{
    g_autoptr(HaPolicy) policy = ha_policy_new("slow");
    policy->bandwidth_mibps = 100;
    policy->downtime_ms = 500;
    policy->downtime_max_ms = 2000;
    policy->deadline_s = 600;
    policy->auto_converge = FALSE;
    g_autofree char *text = ha_policy_format(policy);
    assert_string_equal(
        text, "bandwidth_mibps=100 downtime_ms=500 downtime_max_ms=2000 deadline_s=600 auto_converge=0");
    g_autoptr(HaPolicy) back = ha_policy_parse("slow", text);
    assert_true(ha_policy_equal(policy, back));
    g_autoptr(HaPolicy) copy = ha_policy_copy(policy);
    assert_true(ha_policy_equal(policy, copy));
}

/* What a later version writes, or an admin by hand. */
static void odd_text_leaves_the_defaults(void **state)
{
    static const char *const texts[] = {"", "deadline_s=soon", "deadline_s=-1 colour=red", "bandwidth_mibps", "  "};
    g_autoptr(HaPolicy) defaults = ha_policy_new("p");
    for (gsize i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autoptr(HaPolicy) policy = ha_policy_parse("p", texts[i]);
        assert_true(ha_policy_equal(policy, defaults));
    }
}

/* What it says for hosts of earlier versions is what its steps say. */
static void built_in_ones_are_texts_like_others(void **state)
{
    assert_null(ha_policy_builtin("default"));
    assert_null(ha_policy_builtin("slow"));
    for (guint i = HA_LADDER_DEFAULT + 1; i < HA_LADDERS; i++) {
        const char *name = ha_ladder_word((HaLadderName)i), *text = ha_policy_builtin(name);
        const HaLadder *ladder = ha_ladder_of((HaLadderName)i);
        g_autoptr(HaPolicy) policy = ha_policy_parse(name, text);
        g_autofree char *unread = ha_policy_unread(text);
        assert_null(unread);
        assert_int_equal(policy->like, i);
        assert_int_equal(policy->transport, HA_TRANSPORT_AUTO);
        assert_int_equal(policy->auto_converge, ha_ladder_slows(ladder));
        assert_true(policy->downtime_max_ms == 0 || policy->downtime_max_ms == ha_ladder_pause_ms(ladder));
    }
}

static void steps_read_as_a_sentence(void **state)
{
    g_autofree char *must = ha_ladder_text(ha_ladder_of(HA_LADDER_MUST_FINISH));
    g_autofree char *gentle = ha_ladder_text(ha_ladder_of(HA_LADDER_GENTLE));
    assert_string_equal(must, "throttle the guest, allow up to 2 s of downtime, post-copy, allow up to 30 s of downtime, abort");
    assert_string_equal(gentle, "allow up to 1 s of downtime, abort");
}

static HaConfig *config_with(const char *name, const char *text)
{
    HaConfig *config = ha_config_new();
    g_autofree char *property = g_strconcat(HA_POLICY_PROPERTY, name, NULL);
    ha_config_add_setting(config->properties, property, text);
    ha_config_sort(config);
    return config;
}

/* Read after the group's text, it leaves nothing of that. */
static void one_move_outranks_its_group(void **state)
{
    static const struct {
        const char *policy, *transport;
        HaLadderName like;
        HaTransport way;
        guint32 bandwidth_mibps;
    } rows[] = {
        {NULL, NULL, HA_LADDER_GENTLE, HA_TRANSPORT_AUTO, 50},
        {NULL, "xbzrle", HA_LADDER_GENTLE, HA_TRANSPORT_XBZRLE, 50},
        {"default", NULL, HA_LADDER_DEFAULT, HA_TRANSPORT_AUTO, 0},
        {"must-finish", NULL, HA_LADDER_MUST_FINISH, HA_TRANSPORT_AUTO, 0},
        {"fast", "zstd", HA_LADDER_FAST, HA_TRANSPORT_ZSTD, 0},
        {"never-throttle", NULL, HA_LADDER_DEFAULT, HA_TRANSPORT_PLAIN, 7}, /* the cluster's own of that name */
    };
    g_autoptr(HaConfig) config = config_with("never-throttle", "bandwidth_mibps=7");
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        char *why = NULL;
        g_autofree char *text = ha_policy_override(config, rows[i].policy, rows[i].transport, &why);
        assert_non_null(text);
        g_autofree char *both =
            g_strconcat("bandwidth_mibps=50 like=gentle transport=auto move=live admin since=5 by=root@n1 ", text, NULL);
        g_autoptr(HaPolicy) policy = ha_policy_parse("p", both);
        assert_int_equal(policy->like, rows[i].like);
        assert_int_equal(policy->transport, rows[i].way);
        assert_int_equal(policy->bandwidth_mibps, rows[i].bandwidth_mibps);
    }
}

/* What a move will be like, and whether somebody insists on its transport. */
static void a_vm_goes_by_its_group_unless_told_otherwise(void **state)
{
    g_autoptr(HaConfig) config = config_with("default", "bandwidth_mibps=7 transport=zstd");
    g_autoptr(HaPolicy) usual = ha_policy_of_vm(config, "vm1", NULL);
    g_autoptr(HaPolicy) told = ha_policy_of_vm(config, "vm1", "transport=plain");
    assert_int_equal(usual->transport, HA_TRANSPORT_ZSTD);
    assert_int_equal(told->transport, HA_TRANSPORT_PLAIN);
    assert_int_equal(told->bandwidth_mibps, 7);
    g_autoptr(HaConfig) bare = ha_config_new();
    assert_null(ha_policy_of_vm(bare, "vm1", ""));
    assert_int_equal(ha_policy_insists("live admin since=5 by=root@n1 transport=rdma"), HA_TRANSPORT_RDMA);
    assert_int_equal(ha_policy_insists("live admin since=5 by=root@n1"), HA_TRANSPORT_AUTO);
    assert_int_equal(ha_policy_insists(NULL), HA_TRANSPORT_AUTO);
}

static void what_does_not_exist_is_named_with_what_does(void **state)
{
    g_autoptr(HaConfig) config = config_with("slow", "bandwidth_mibps=7");
    g_autofree char *policy = NULL, *transport = NULL;
    assert_null(ha_policy_override(config, "quick", NULL, &policy));
    assert_string_equal(
        policy, "no migration policy named quick; "
                "the available policies are default, gentle, fast, must-finish, never-throttle, slow");
    assert_null(ha_policy_override(config, NULL, "mt", &transport));
    assert_non_null(strstr(transport, "xbzrle"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(built_in_ones_are_texts_like_others),
        cmocka_unit_test(steps_read_as_a_sentence),
        cmocka_unit_test(one_move_outranks_its_group),
        cmocka_unit_test(a_vm_goes_by_its_group_unless_told_otherwise),
        cmocka_unit_test(what_does_not_exist_is_named_with_what_does),
        cmocka_unit_test(text_and_back),
        cmocka_unit_test(odd_text_leaves_the_defaults),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
