/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Properties of the cluster as admins type them: what each form means, what is named, and what holds meanwhile. */
#include "agent/core/model/ha_option.h"
#include "agent/core/plan/ha_balance.h"
#include "agent/core/plan/ha_capacity.h"

#include <string.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/core/rules/ha_return_home.h"
#include "agent/core/storage/ha_beat.h"
#include "agent/core/util/ha_sorted.h"

static HaConfig *config_of(const char *name, const char *value)
{
    HaConfig *config = ha_config_new();
    ha_config_add_setting(config->properties, name, value);
    ha_config_sort(config);
    return config;
}

/* "name: text -> fix" */
static char *problems_of(const HaConfig *config)
{
    GString *text = g_string_new(NULL);
    g_autoptr(GPtrArray) problems = ha_option_problems(config);
    for (guint i = 0; i < problems->len; i++) {
        const HaOptionProblem *problem = problems->pdata[i];
        g_string_append_printf(text, "%s: %s -> %s\n", problem->name, problem->text, problem->fix);
    }
    return g_string_free(text, FALSE);
}

static void ordinary_forms_are_understood(void **state)
{
    static const struct {
        HaOption option;
        const char *text;
        guint64 value;
    } rows[] = {
        {HA_OPTION_BALANCE_LEVEL, "OFF", 0},
        {HA_OPTION_BALANCE_LEVEL, "no", 0},
        {HA_OPTION_BALANCE_LEVEL, "false", 0},
        {HA_OPTION_BALANCE_LEVEL, "never", 0},
        {HA_OPTION_BALANCE_LEVEL, "0", 0},
        {HA_OPTION_BALANCE_LEVEL, "Moderate ", 3},
        {HA_OPTION_BALANCE_LEVEL, "\"aggressive\"", 5},
        {HA_OPTION_BALANCE_LEVEL, "1", 1},
        {HA_OPTION_BALANCE_CONSOLIDATE, "Suggest", 1},
        {HA_OPTION_BALANCE_CONSOLIDATE, "yes", 1},
        {HA_OPTION_BALANCE_CONSOLIDATE, "off", 0},
        {HA_OPTION_SPARE_HOSTS, "2 ", 2},
        {HA_OPTION_SPARE_HOSTS, "off", 0},
        {HA_OPTION_SPARE_HOSTS, "none", 0},
        {HA_OPTION_ALERT_DECAY, "1d", 86400},
        {HA_OPTION_ALERT_DECAY, "30 min", 1800},
        {HA_OPTION_ALERT_DECAY, "1800", 1800},
        {HA_OPTION_ALERT_DECAY, "1h30", 5400},
        {HA_OPTION_ALERT_RETURN, "ASK", HA_OPTION_RETURN_ASK},
        {HA_OPTION_ALERT_RETURN, "no", HA_OPTION_RETURN_NEVER},
        {HA_OPTION_ALERT_RETURN, "1 hour", 3600},
        {HA_OPTION_ALERT_RETURN, "0", 0},
        {HA_OPTION_MOVES_PER_CLUSTER, " 6 ", 6},
        {HA_OPTION_ALLOW_UNFENCED, "Yes", 1},
        {HA_OPTION_ALLOW_UNFENCED, "'true'", 1},
        {HA_OPTION_ALLOW_UNFENCED, "0", 0},
        {HA_OPTION_MIGRATION_LIMIT, "-1", 0},
        {HA_OPTION_MIGRATION_LIMIT, "3", 3},
        {HA_OPTION_STONITH_ENABLED, "FALSE", 0},
    };
    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaConfig) config = config_of(ha_option_name(rows[i].option), rows[i].text);
        g_autofree char *problems = problems_of(config);
        if (ha_option_of(config, rows[i].option) != rows[i].value || *problems)
            fail_msg("%s=%s is %" G_GUINT64_FORMAT "; %s", ha_option_name(rows[i].option), rows[i].text,
                ha_option_of(config, rows[i].option), problems);
    }
}

/* Nothing moves because of a typing error, and each is told with what to type. */
static void what_is_not_understood_is_told(void **state)
{
    static const struct {
        HaOption option;
        const char *text;
        guint64 value;
        const char *says;
    } rows[] = {
        {HA_OPTION_BALANCE_LEVEL, "of", 0, "load balancing is off"},
        {HA_OPTION_BALANCE_LEVEL, "9", 0, "moderate"},
        {HA_OPTION_BALANCE_LEVEL, "", 0, "moderate"},
        {HA_OPTION_BALANCE_CONSOLIDATE, "sugest", 0, "suggest"},
        {HA_OPTION_SPARE_HOSTS, "two", 1, "treated as 1"},
        {HA_OPTION_SPARE_HOSTS, "17", 3, "treated as 3"},
        {HA_OPTION_ALERT_DECAY, "a while", 600, "treated as 600"},
        {HA_OPTION_ALERT_DECAY, "1 week", 86400, "treated as 86400"},
        {HA_OPTION_ALERT_RETURN, "soon", HA_OPTION_RETURN_ASK, "hactl asks"},
        {HA_OPTION_MOVES_PER_CLUSTER, "many", 0, "the limit in hactl.conf applies"},
        {HA_OPTION_ALLOW_UNFENCED, "maybe", 0, "does not migrate VMs automatically"},
        {HA_OPTION_MIGRATION_LIMIT, "two", 0, "migration-limit 2"},
        {HA_OPTION_STONITH_ENABLED, "ture", 1, "treats it as true"},
        {HA_OPTION_MAINTENANCE_MODE, "ture", 0, "treats it as false"},
        {HA_OPTION_NO_QUORUM_POLICY, "freze", 0, "stops every VM"},
        {HA_OPTION_HEALTH_STRATEGY, "progresive", 0, "progressive"},
        {HA_OPTION_HEARTBEAT, "srv/a", 0, "absolute directory paths"},
        {HA_OPTION_HEARTBEAT, "/a,/b,/c", 0, "first two"},
    };
    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        const char *name = ha_option_name(rows[i].option);
        g_autoptr(HaConfig) config = config_of(name, rows[i].text);
        g_autofree char *problems = problems_of(config), *command = g_strdup_printf("hactl config set %s", name);
        if (ha_option_of(config, rows[i].option) != rows[i].value || !strstr(problems, rows[i].says) ||
            !strstr(problems, command))
            fail_msg("%s=%s is %" G_GUINT64_FORMAT "; %s", name, rows[i].text, ha_option_of(config, rows[i].option),
                problems);
    }
}

/* The example in a remedy is understood itself. */
static void remedies_are_right(void **state)
{
    (void)state;
    for (HaOption option = 0; option < HA_OPTIONS; option++) {
        const char *name = ha_option_name(option);
        g_autoptr(HaConfig) config = config_of(name, "?!");
        g_autofree char *problems = problems_of(config), *command = g_strdup_printf("hactl config set %s ", name);
        const char *example = strstr(problems, command);
        assert_non_null(example);
        example += strlen(command);
        g_autofree char *value = g_strndup(example, strcspn(example, "'"));
        g_auto(GStrv) words = NULL;
        assert_true(g_shell_parse_argv(value, NULL, &words, NULL));
        assert_null(words[1]);
        g_autoptr(HaConfig) mended = config_of(name, words[0]);
        g_autofree char *none = problems_of(mended);
        assert_string_equal(none, "");
    }
}

static void quiet_while_it_can_t_be_read(void **state)
{
    (void)state;
    g_autoptr(HaConfig) odd = config_of("hactl-balance-quiet", "at night");
    g_autoptr(HaConfig) empty = ha_config_new();
    HaQuiet quiet = ha_option_quiet(odd), none = ha_option_quiet(empty);
    assert_true(ha_quiet_now(&quiet, 0) && ha_quiet_now(&quiet, 43200));
    assert_false(ha_quiet_now(&none, 0) || ha_quiet_now(&none, 43200));
}

static void strangers_are_named(void **state)
{
    static const struct {
        const char *name, *value, *says;
    } rows[] = {
        {"hactl-spare-host", "2", "did you mean hactl-spare-hosts?"},
        {"hactl_balance_quiet", "22-6", "did you mean hactl-balance-quiet?"},
        {"hactl-colour", "red", "hactl config unset hactl-colour"},
        {"hactl-migration-slow", "bandwith_mibps=100", "bandwith_mibps=100"},
        {"hactl-health-fan", "warning=fine", "warning=fine"},
        {"hactl-health-fans", "warning=healthy", "\"fans\""},
        {"hactl-term", "7:node1", NULL},
        {"hactl-migration-slow", "bandwidth_mibps = 100 MiB/s, auto_converge=off deadline_s=10min", NULL},
        {"hactl-health-fan", "warning=Healthy, failing_after_s=1h", NULL},
        {"cluster-name", "hactl", NULL},
    };
    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaConfig) config = config_of(rows[i].name, rows[i].value);
        g_autofree char *problems = problems_of(config);
        if (rows[i].says ? !strstr(problems, rows[i].says) : *problems != '\0')
            fail_msg("%s=%s: %s", rows[i].name, rows[i].value, problems);
    }
}

static void places(void **state)
{
    static const char *const texts[] = {
        "/srv/a,/srv/b", "/srv/a /srv/b", " file:/srv/a ; /srv/b", "\"/srv/a, /srv/b\""};
    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autoptr(GPtrArray) found = ha_option_places(texts[i], NULL);
        assert_int_equal(found->len, 2);
        assert_string_equal(found->pdata[0], "/srv/a");
        assert_string_equal(found->pdata[1], "/srv/b");
    }
    g_autoptr(GPtrArray) none = ha_option_places("Off", NULL);
    assert_int_equal(none->len, 0);
}

/* The floors above have the same bounds and words. */
static void the_table_and_the_planner_agree(void **state)
{
    (void)state;
    assert_int_equal(ha_option_read(HA_OPTION_SPARE_HOSTS, "99"), HA_CAPACITY_LOSE_MAX);
    assert_int_equal(ha_option_read(HA_OPTION_ALERT_RETURN, "99999999"), HA_RETURN_HOME_MAX_S);
    assert_int_equal(HA_BEAT_PLACES_MAX, 2);
    assert_int_equal(ha_option_read(HA_OPTION_BALANCE_LEVEL, NULL), HA_BALANCE_LEVEL_DEFAULT);
    for (guint level = HA_BALANCE_LEVEL_MIN; level <= HA_BALANCE_LEVEL_MAX; level++)
        assert_int_equal(ha_option_read(HA_OPTION_BALANCE_LEVEL, ha_balance_level(level)->word), level);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(ordinary_forms_are_understood),
        cmocka_unit_test(what_is_not_understood_is_told),
        cmocka_unit_test(remedies_are_right),
        cmocka_unit_test(quiet_while_it_can_t_be_read),
        cmocka_unit_test(strangers_are_named),
        cmocka_unit_test(places),
        cmocka_unit_test(the_table_and_the_planner_agree),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
