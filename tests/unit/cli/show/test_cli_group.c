/* SPDX-License-Identifier: GPL-2.0-or-later */
/* group's settings on the command line: bad input, and every key there and back. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "agent/cli/show/cli_group.h"
#include "agent/cli/show/cli_json.h"
#include "agent/commands/cli_verbs.h"
#include "agent/core/util/ha_field.h"
#include "agent/wire/wire_manifest.h"
#include "tests/unit/support/cli_schema.h"

static gboolean apply(HaGroup *group, const char *words, GError **error)
{
    g_auto(GStrv) parts = g_strsplit(words, " ", -1);
    return cli_group_settings(group, parts, error);
}

#define ALL                                                                                                            \
    "tier=1 restarts=5 restart_window_s=0 evacuation=never affinity=apart affinity_strength=hard only_on=node2,node1 " \
    "only_on_strength=hard prefer=node1 prefer_strength=hard after=db,cache ready=tcp ready_port=80 ready_delay_s=3 "  \
    "migration=slow alert=report balance=suggest on_shutdown=stay-off on_storage_loss=fence storage_loss_delay_s=45 start_s=300 shutdown_s=1800 "      \
    "health=tcp:80,agent health_delay_s=0 health_every_s=30 health_misses=2 on_unhealthy=restart health_restarts=1 "   \
    "health_window_s=600 health_dump=yes apart_by=site prefer_site=West,east"

static void every_setting_is_taken(void **state)
{
    g_autoptr(HaGroup) group = ha_group_new("web");
    assert_true(apply(group, ALL, NULL));
    assert_int_equal(group->tier, 1);
    assert_int_equal(group->restarts, 5);
    assert_int_equal(group->restart_window_s, 0);
    assert_int_equal(group->evacuation, HA_EVACUATE_NEVER);
    assert_int_equal(group->affinity, HA_AFFINITY_APART);
    assert_int_equal(group->affinity_strength, HA_RULE_HARD);
    assert_int_equal(group->only_on->len, 2);
    assert_string_equal(group->only_on->pdata[0], "node1"); /* sorted */
    assert_string_equal(group->after->pdata[0], "cache");
    assert_int_equal(group->ready_port, 80);
    assert_string_equal(group->migration, "slow");
    assert_int_equal(group->balance, HA_BALANCE_SUGGEST);
    assert_int_equal(group->on_shutdown, HA_SHUTDOWN_STAY_OFF);
    assert_int_equal(group->on_storage_loss, HA_STORAGE_FENCE);
    assert_string_equal(group->health->pdata[0], "agent");
    assert_int_equal(group->on_unhealthy, HA_UNHEALTHY_RESTART);
    assert_string_equal(group->prefer_site->pdata[1], "west");
    assert_true(apply(group, "only_on= ready=started affinity=none", NULL));
    assert_int_equal(group->apart_by, HA_APART_BY_HOST);
    assert_int_equal(group->only_on->len, 0);
    assert_int_equal(group->ready_port, 0);
    assert_int_equal(group->prefer->len, 1); /* what is not named stays */
}

static void bad_settings_are_refused(void **state)
{
    static const struct {
        const char *words, *says;
    } table[] = {
        {"tier", "use KEY=VALUE"},
        {"health=tcp", "tcp:PORT"},
        {"health=tcp:0", "tcp:PORT"},
        {"health=web", "http:PORT/PATH"},
        {"teir=1", "did you mean tier"},
        {"colour=red", "valid settings are tier, restarts"},
        {"tier=6", "use a number from 1 to 5"},
        {"tier=-1", "use a number from 1 to 5"},
        {"tier=", "use a number from 1 to 5"},
        {"tier=1 tier=2", "specified twice"},
        {"affinity=close", "use one of none, together, apart"},
        {"only_on=node1,", "not a valid name"},
        {"only_on=node1,node1", "listed twice"},
        {"prefer_site=a/b", "not a valid site name"},
        {"prefer_site=a,A", "listed twice"},
        {"after=1st", "not a valid name"},
        {"migration=a/b", "invalid name"},
        {"ready=tcp", "requires a port"},
        {"ready_port=80", "requires ready=tcp"},
        {"ready=tcp ready_port=70000", "use a number from 0 to 65535"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(table); i++) {
        g_autoptr(HaGroup) group = ha_group_new("web");
        g_autoptr(GError) error = NULL;
        assert_false(apply(group, table[i].words, &error));
        assert_true(g_error_matches(error, CLI_ERROR, CLI_EXIT_USAGE));
        if (!strstr(error->message, table[i].says))
            fail_msg("%s: %s", table[i].words, error->message);
    }
}

static void a_group_is_shown_with_its_vms(void **state)
{
    g_autoptr(WireArena) arena = wire_arena_new();
    g_autoptr(HaGroup) web = ha_group_new("web");
    assert_true(apply(web, ALL, NULL));
    Hactl__Group message;
    Hactl__ViewVm vm = HACTL__VIEW_VM__INIT, loose = HACTL__VIEW_VM__INIT;
    Hactl__View view = HACTL__VIEW__INIT;
    Hactl__Group *groups[] = {&message};
    Hactl__ViewVm *vms[] = {&loose, &vm};
    hactl__group__init(&message);
    wire_record_put_into(arena, &wire_group, web, &message);
    vm.name = (char *)"web1";
    vm.group = (char *)"web";
    loose.name = (char *)"loose";
    view.groups = groups;
    view.vms = vms;
    view.n_groups = 1;
    view.n_vms = G_N_ELEMENTS(vms);

    g_autoptr(GString) list = g_string_new(NULL), one = g_string_new(NULL);
    CliStyle style = {.width = 200};
    cli_group_show_list(&style, &view, list);
    assert_non_null(strstr(list->str, "hard apart by site; hard only-on node1, node2; hard prefer node1; hard prefer site east, west; after cache, db"));
    g_autoptr(HaGroup) found = cli_group_find(&view, "web", NULL);
    assert_true(ha_group_equal(found, web));
    cli_group_show(&style, &view, found, one);
    assert_non_null(strstr(one->str, "web1"));
    assert_null(strstr(one->str, "loose"));
    g_autoptr(GError) error = NULL;
    assert_null(cli_group_find(&view, "db", &error));
    assert_true(g_error_matches(error, CLI_ERROR, CLI_EXIT_UNKNOWN));

    g_autoptr(JsonBuilder) json = json_builder_new();
    cli_group_json(json, &view, found);
    g_autofree char *text = cli_json_take(json, FALSE);
    assert_null(cli_schema_check("group.json", text));
    assert_non_null(strstr(text, "\"affinity_strength\":\"hard\""));
    assert_non_null(strstr(text, "\"vms\":[\"web1\"]"));
}

/* The table in ha_group.c is the one list: who adds a key there is told here where else admins read of it. */
static void every_key_is_explained(void **state)
{
    static const char *const pages[] = {"docs/groups.md", "docs/man/hactl.8", "docs/schema/group.json"};
    char *const create[] = {"group", "create", NULL};
    guint words;
    const CliVerb *verb = cli_verb_find(cli_verbs(), create, &words, NULL);
    for (const HaField *field = ha_group_fields; field->key; field++) {
        g_autofree char *pattern = g_strdup_printf("\\b%s\\b", field->key);
        if (!g_regex_match_simple(pattern, verb->about, 0, 0))
            fail_msg("hactl group create --help does not explain %s", field->key);
        for (gsize i = 0; i < G_N_ELEMENTS(pages); i++) {
            g_autofree char *path = g_build_filename(HA_SOURCE_DIR, pages[i], NULL), *text = NULL;
            assert_true(g_file_get_contents(path, &text, NULL, NULL));
            if (!g_regex_match_simple(pattern, text, 0, 0))
                fail_msg("%s does not explain the group key %s", pages[i], field->key);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_setting_is_taken),
        cmocka_unit_test(bad_settings_are_refused),
        cmocka_unit_test(a_group_is_shown_with_its_vms),
        cmocka_unit_test(every_key_is_explained),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
