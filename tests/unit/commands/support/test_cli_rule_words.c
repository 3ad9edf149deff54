/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A placement rule as it is typed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "agent/commands/cmd.h"
#include "agent/commands/support/cli_rule_words.h"

/* @says: the rule's text afterward, or a part of the refusal. */
static void type(HaPlacement *rule, const char *line, const char *says)
{
    g_auto(GStrv) argv = g_strsplit(line, " ", -1);
    g_auto(CliOptions) options = {0};
    g_autoptr(GError) error = NULL;

    assert_true(cli_verb_parse(&cmd_verb_rule_set, argv, &options, NULL));
    g_autofree char *text = cli_rule_words_apply(rule, &options, &error) ? ha_placement_text(rule) : NULL;
    if (text ? !g_str_equal(text, says) : !strstr(error->message, says))
        fail_msg("%s: %s", line, text ? text : error->message);
}

static void add(const char *line, const char *says)
{
    g_autoptr(HaPlacement) rule = ha_placement_new("r", HA_PLACEMENT_KINDS);

    type(rule, line, says);
}

static void rules_are_added(void **state)
{
    add("r --apart db2 db1 db2 --hard", "db1, db2: hard, apart");
    add("r --apart @primaries @replicas --by site", "@primaries, @replicas: soft, apart by site");
    add("r --not-on node4,site:East @web", "@web: soft, not on node4, site east");
}

static void mistakes_are_named(void **state)
{
    add("r db1 db2", "has no kind");
    add("r --apart --together db1 db2", "--apart and --together exclude each other");
    add("r --apart db1", "at least two VMs");
    add("r --apart db1 db2 --hard --soft", "exclude each other");
    add("r --together db1 db2 --by site", "cannot go by site");
    add("r --apart db1 db2 --by rack", "use host or site");
    add("r --only-on node1,,node2 db1", "is not a host or site");
    add("r --only-on= db1", "needs hosts or sites");
    add("r --apart db1 @", "is not a valid name");
}

static void a_change_keeps_what_it_leaves_out(void **state)
{
    g_autoptr(HaPlacement) rule = ha_placement_new("r", HA_PLACEMENT_KINDS);

    type(rule, "r --apart a b --by site --hard", "a, b: hard, apart by site");
    type(rule, "r a c @g", "a, c, @g: hard, apart by site");
    type(rule, "r --prefer node1 --soft", "a, c, @g: soft, prefer node1");
    type(rule, "r --together", "a, c, @g: soft, together");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rules_are_added),
        cmocka_unit_test(mistakes_are_named),
        cmocka_unit_test(a_change_keeps_what_it_leaves_out),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
