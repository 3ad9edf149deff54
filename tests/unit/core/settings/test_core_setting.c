/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `hactl config`: the names and values that it accepts, and what the leader does with them. */
#include "tests/unit/support/core_bench.h"

#include "agent/core/settings/ha_setting.h"
#include "agent/core/util/ha_sorted.h"

#include <string.h>

static void names_and_values_are_made_canonical(void **state)
{
    static const char *const rows[][4] = {
        {"spare-hosts", " 2 ", "hactl-spare-hosts", "2"},
        {"HACTL_Spare_Hosts", "off", "hactl-spare-hosts", "0"},
        {"alert-decay", "5m", "hactl-alert-decay", "300"},
        {"alert-return", "1h30m", "hactl-alert-return", "5400"},
        {"alert-return", "OFF", "hactl-alert-return", "never"},
        {"alert-return", "0", "hactl-alert-return", "0"},
        {"balance-level", "5", "hactl-balance-level", "aggressive"},
        {"balance-consolidate", "Yes", "hactl-balance-consolidate", "suggest"},
        {"balance-quiet", "Off", "hactl-balance-quiet", "none"},
        {"heartbeat", "/srv/A, /srv/b", "hactl-heartbeat", "/srv/A /srv/b"},
        {"nfs-release", "NO", "hactl-nfs-release", "false"},
        {"moves", "Pacemaker", "hactl-moves", "pacemaker"},
        {"fencing-enabled", "Enabled", "stonith-enabled", "true"},
        {"no-quorum-policy", "Freeze", "no-quorum-policy", "freeze"},
        {"migration-limit", "none", "migration-limit", "-1"},
        {"priority-fencing-delay", "1m", "priority-fencing-delay", "60s"},
        {"Networks-Node_3", "b = c, a=d", "hactl-networks-Node_3", "a=d b=c"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *why = NULL, *name = ha_setting_name(rows[i][0], NULL, &why);
        g_autofree char *value = name ? ha_setting_value(name, rows[i][1], &why) : NULL;
        if (why)
            fail_msg("%s: %s", rows[i][0], why);
        assert_string_equal(name, rows[i][2]);
        assert_string_equal(value, rows[i][3]);
    }
}

static void assert_accepted(HaOption option, const char *text)
{
    g_autofree char *stored = ha_option_canonical(option, text);
    if (!stored)
        fail_msg("%s refuses %s", ha_option_name(option), text);
    assert_null(ha_option_fault(option, stored));
    assert_int_equal(ha_option_read(option, stored), ha_option_read(option, text));
}

static void the_help_of_every_option_is_true(void **state)
{
    g_autoptr(HaConfig) config = ha_config_new();
    ha_config_add_setting(config->properties, "node-health-base", "10000");
    for (HaOption option = 0; option < HA_OPTIONS; option++) {
        HaOptionHelp help = ha_option_help(option);
        assert_non_null(help.meaning);
        assert_accepted(option, help.example);
        assert_null(ha_setting_risk(config, ha_option_name(option), help.example));
        for (const char *const *word = help.words; word && *word; word++)
            assert_accepted(option, *word);
        if (help.unset) {
            assert_accepted(option, help.unset);
            assert_int_equal(ha_option_read(option, help.unset), ha_option_read(option, NULL));
        }
    }
}

static void store(Bench *bench, const char *name, const char *value)
{
    GPtrArray *properties = bench->world->config->properties;
    guint index = 0;
    if (ha_sorted_index(properties, name, &index))
        g_ptr_array_remove_index(properties, index);
    ha_config_add_setting(properties, name, value);
    ha_config_sort(bench->world->config);
    bench->world->config->epoch++;
    give_config(bench);
}

/* @value: NULL unsets. */
static void ask_setting(Bench *bench, const char *name, const char *value, gboolean force)
{
    HaRequest *request = ha_request_new(value ? HA_REQUEST_CONFIG_SET : HA_REQUEST_CONFIG_UNSET, 7);
    request->setting = g_strdup(name);
    request->value = g_strdup(value);
    request->force = force;
    request->by = g_strdup("anna@node2");
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
}

static void requests_that_write_nothing(void **state)
{
    static const struct {
        const char *name, *value;
        HaAnswer answer;
        const char *text;
    } rows[] = {
        {"spare-hosts", "2", HA_ANSWER_OK, "nothing to change"},
        {"probes", NULL, HA_ANSWER_OK, "nothing to change"},
        {"spare-host", "1", HA_ANSWER_REFUSED, "did you mean hactl-spare-hosts?"},
        {"window", "none", HA_ANSWER_REFUSED, "did you mean hactl-update-window?"},
        {"hactl-term", NULL, HA_ANSWER_REFUSED, "hactl config list"},
        {"hactl-pool-nas", NULL, HA_ANSWER_REFUSED, "hactl pool remove"},
        {"migration-slow", "x=1", HA_ANSWER_REFUSED, "hactl apply"},
        {"spare-hosts", "4", HA_ANSWER_REFUSED, "use 0 to 3"},
        {"alert-decay", "2 days", HA_ANSWER_REFUSED, "up to a day"},
        {"balance-level", "agressive", HA_ANSWER_REFUSED, "did you mean aggressive?"},
        {"balance-quiet", " ", HA_ANSWER_REFUSED, "hactl config unset hactl-balance-quiet"},
        {"heartbeat", "/srv/a\033[2J", HA_ANSWER_REFUSED, "/srv/a?[2J"},
        {"networks-node9", "a=b", HA_ANSWER_UNKNOWN, "no host named node9"},
        {"networks-node1", "a", HA_ANSWER_REFUSED, "pairs"},
        {"stonith-enabled", "Off", HA_ANSWER_REFUSED, "--force"},
        {"stop-all-resources", "yes", HA_ANSWER_REFUSED, "--force"},
        {"placement-strategy", "balanced", HA_ANSWER_REFUSED, "--force"},
        {"node-health-strategy", "progressive", HA_ANSWER_REFUSED, "node-health-base"},
    };
    Bench bench = bench_leading();
    store(&bench, "hactl-spare-hosts", "2");
    store(&bench, "hactl-pool-nas", "kind=dir path=/srv/nas id=1");
    store(&bench, "node-health-strategy", "none");
    store(&bench, "node-health-base", "0");
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        ask_setting(&bench, rows[i].name, rows[i].value, FALSE);
        const HaEffect *said = effect(&bench, HA_EFFECT_ANSWER);
        assert_non_null(said);
        if (said->answer != rows[i].answer || !strstr(said->text, rows[i].text))
            fail_msg("%s: %s", rows[i].name, said->text);
        assert_null(effect(&bench, HA_EFFECT_CHANGE));
    }
    bench_free(&bench);
}

/* Returns: the ID of the write. */
static guint64 assert_writes(Bench *bench, const char *name, const char *value)
{
    const HaEffect *write = effect(bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    const HaChange *change = write->changes->pdata[0];
    assert_int_equal(change->kind, value ? HA_CHANGE_PROPERTY_SET : HA_CHANGE_PROPERTY_DROP);
    assert_string_equal(change->name, name);
    assert_int_equal(g_strcmp0(change->value, value), 0);
    return write->id;
}

static void a_change_has_one_event_that_names_the_admin(void **state)
{
    for (guint seen_first = 0; seen_first < 2; seen_first++) {
        Bench bench = bench_leading();
        ask_setting(&bench, "alert-decay", "5m", FALSE);
        guint64 id = assert_writes(&bench, "hactl-alert-decay", "300");
        if (seen_first)
            store(&bench, "hactl-alert-decay", "300");
        assert_int_equal(notes_of(&bench, HA_NOTE_TUNED), 0);
        give_done(&bench, id, HA_DONE_OK);
        assert_int_equal(notes_of(&bench, HA_NOTE_TUNED), 1);
        assert_string_equal(
            effect(&bench, HA_EFFECT_NOTE)->note->text, "hactl-alert-decay not set -> 300, by anna@node2");
        store(&bench, "hactl-alert-decay", "300");
        assert_int_equal(notes_of(&bench, HA_NOTE_TUNED), 0);
        store(&bench, "hactl-alert-decay", "10min"); /* with Pacemaker's tools */
        assert_int_equal(notes_of(&bench, HA_NOTE_TUNED), 1);
        bench_free(&bench);
    }
}

static void properties_without_effect_can_be_unset(void **state)
{
    static const char *const names[] = {"hactl_spare_hosts", "hactl-colour", "hactl-pool-broken"};
    for (gsize i = 0; i < G_N_ELEMENTS(names); i++) {
        Bench bench = bench_leading();
        store(&bench, names[i], "2");
        ask_setting(&bench, names[i], NULL, FALSE);
        assert_writes(&bench, names[i], NULL);
        bench_free(&bench);
    }
}

static void maintenance_mode_can_be_ended(void **state)
{
    Bench bench = bench_leading();
    bench.world->config->maintenance = TRUE;
    store(&bench, "maintenance-mode", "true");
    ask_setting(&bench, "maintenance-mode", NULL, FALSE);
    assert_writes(&bench, "maintenance-mode", NULL);
    bench_free(&bench);
}

static void fencing_is_switched_by_the_name_that_counts(void **state)
{
    Bench bench = bench_leading();
    bench.world->config->fencing_renamed = TRUE;
    store(&bench, "stonith-enabled", "true");
    ask_setting(&bench, "stonith-enabled", "no", TRUE);
    assert_writes(&bench, "fencing-enabled", "false");
    bench_free(&bench);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(names_and_values_are_made_canonical),
        cmocka_unit_test(the_help_of_every_option_is_true),
        cmocka_unit_test(requests_that_write_nothing),
        cmocka_unit_test(a_change_has_one_event_that_names_the_admin),
        cmocka_unit_test(properties_without_effect_can_be_unset),
        cmocka_unit_test(maintenance_mode_can_be_ended),
        cmocka_unit_test(fencing_is_switched_by_the_name_that_counts),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
