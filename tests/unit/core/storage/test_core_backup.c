/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The catalog of a backup directory, what may be deleted from it, and the schedule. */
#include <string.h>

#include "agent/core/ground/ha_ground.h"
#include "agent/core/model/ha_group_start.h"
#include "agent/core/storage/ha_backup_due.h"
#include "agent/core/util/ha_sorted.h"
#include "tests/unit/support/core_fixture.h"

#define OURS "0b0a6f0e-3c1d-4c59-8a55-6f1f6a2f7a01"
#define OTHER "0b0a6f0e-3c1d-4c59-8a55-6f1f6a2f7a02"
#define DAY(n) "web 1/2027010" #n "-010000/"
#define FILE_IN(day, name) DAY(day) name "\t100\t7\n"
#define RECORD(day, number, uuid, time) FILE_IN(day, "hactl-backup." #number "." uuid "." #time)
#define FULL(day, time) RECORD(day, 0, OURS, time) FILE_IN(day, "vda.full.data") FILE_IN(day, "hactl-chain")
#define XML(day, number) DAY(day) "vmconfig.virtnbdbackup." #number ".xml\t9\t5" #number "\n"
#define HOUR_S 3600

static char *joined(GPtrArray *names)
{
    g_autoptr(GPtrArray) owned = names;
    g_ptr_array_add(names, NULL);
    return g_strjoinv(" ", (char **)names->pdata);
}

static void the_catalog_is_read_in_any_order(void **state)
{
    g_autoptr(HaBackups) catalog = ha_backups_parse(
        RECORD(2, 1, OURS, 30) FILE_IN(2, "vda.inc.virtnbdbackup.1.data") XML(2, 1) FULL(1, 10) FULL(2, 20) XML(2, 0)
            FILE_IN(2, "vdb.full.data") "web 1/notes/hactl-backup.0." OURS ".99\t0\t0\nrubbish\n");
    const HaBackup *last = ha_backups_at(catalog, "web 1", 0), *full = ha_backups_at(catalog, "web 1", 29);

    assert_int_equal(catalog->backups->len, 3);
    assert_true(last->number == 1 && last->time_s == 30 && last->bytes == 100 && !last->images);
    assert_true(full->number == 0 && full->time_s == 20 && full->bytes == 200);
    assert_null(ha_backups_at(catalog, "web 1", 9));
    assert_null(ha_backups_at(catalog, "web", 0));
}

static void a_backup_of_the_script_counts_only_if_it_was_finished(void **state)
{
    static const struct {
        const char *listing;
        guint n;
    } rows[] = {
        {XML(1, 0) FILE_IN(1, "hactl-chain") XML(1, 1), 2},
        {XML(1, 0), 0},
        {XML(1, 0) FILE_IN(1, "hactl-chain") XML(1, 1) FILE_IN(1, "hactl-unfinished." OURS), 1},
        {XML(1, 0) FILE_IN(1, "hactl-chain") XML(1, 1) FILE_IN(1, "vda.inc.virtnbdbackup.1.data.partial"), 1},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaBackups) catalog = ha_backups_parse(rows[i].listing);
        assert_int_equal(catalog->backups->len, rows[i].n);
    }
}

static void only_the_newest_sound_chain_is_continued(void **state)
{
    static const struct {
        const char *listing;
        gboolean may;
    } rows[] = {
        {FULL(1, 10), TRUE},
        {FULL(1, 10) RECORD(1, 5, OURS, 20), TRUE},
        {FULL(1, 10) RECORD(1, 6, OURS, 20), FALSE},
        {"", FALSE},
        {FULL(1, 10) FILE_IN(1, "hactl-unfinished." OURS), FALSE},
        {FULL(1, 10) FILE_IN(2, "hactl-unfinished." OURS), FALSE},
        {RECORD(1, 0, OURS, 10) FILE_IN(1, "vda.qcow2"), FALSE},
        {RECORD(1, 0, OTHER, 10), FALSE},
        {XML(1, 0) FILE_IN(1, "hactl-chain"), FALSE},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaBackups) catalog = ha_backups_parse(rows[i].listing);
        if (ha_backups_may_continue(catalog, "web 1", OURS) != rows[i].may)
            fail_msg("row %zu", i);
    }
}

static void only_this_vms_own_chains_are_deleted(void **state)
{
    g_autoptr(HaBackups) catalog =
        ha_backups_parse(FULL(1, 10) RECORD(2, 0, OTHER, 20) XML(3, 0) FILE_IN(3, "hactl-chain") FULL(4, 40)
                RECORD(4, 1, OTHER, 41) FULL(5, 50) FILE_IN(5, "hactl-unfinished." OURS) FILE_IN(6, "vda.qcow2")
                    FILE_IN(7, "hactl-unfinished." OURS) FILE_IN(8, "hactl-unfinished." OTHER) FULL(9, 90));
    static const char *const by_keep[] = {"", "20270101-010000 20270105-010000 20270109-010000",
        "20270101-010000 20270105-010000", "20270101-010000", ""};

    for (guint keep = 0; keep < G_N_ELEMENTS(by_keep); keep++) {
        g_autofree char *names = joined(ha_backups_outdated(catalog, "web 1", OURS, keep));
        assert_string_equal(names, by_keep[keep]);
    }
    g_autofree char *abandoned = joined(ha_backups_abandoned(catalog, "web 1", OURS));
    assert_string_equal(abandoned, "20270107-010000");
}

static void a_backup_is_due_after_its_interval(void **state)
{
    const gint64 now_s = 1000 * HOUR_S;
    static const struct {
        gint64 good_h, failed_h; /* 0: never */
        guint32 every_h;
        gboolean in_window, due;
    } rows[] = {
        {0, 0, 24, FALSE, TRUE}, {0, 0, 0, FALSE, FALSE}, {977, 0, 24, FALSE, FALSE}, {976, 0, 24, FALSE, TRUE},
        {977, 0, 24, TRUE, TRUE}, {996, 0, 24, TRUE, FALSE}, {856, 0, 168, TRUE, FALSE}, /* a day early */
        {900, 1000, 24, FALSE, FALSE}, {900, 999, 24, FALSE, TRUE},
        {5000, 5000, 24, FALSE, TRUE}, /* by a wrong clock */
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        HaBackupStanding standing = {.good_s = rows[i].good_h * HOUR_S, .failed_s = rows[i].failed_h * HOUR_S};
        if (ha_backup_is_due(&standing, rows[i].every_h, rows[i].in_window, now_s) != rows[i].due)
            fail_msg("row %zu", i);
    }
}

static void the_directory_decides_what_is_known(void **state)
{
    g_autoptr(GPtrArray) standings = ha_backup_standings_parse(OTHER " 5 15 it is full\n" OURS " 5 15 why\nrubbish\n");
    g_autoptr(HaBackups) catalog = ha_backups_parse(FULL(1, 10) FULL(2, 20));

    ha_backup_standings_learn(standings, catalog);
    g_autofree char *text = ha_backup_standings_format(standings);
    assert_string_equal(text, OURS " 20 0 \n" OTHER " 0 15 it is full\n");
}

static char *overdue_on(HaView *view, const char *self, gboolean leads, const char *file)
{
    g_autoptr(GPtrArray) standings = ha_backup_standings_parse(file);
    GPtrArray *facts = fixture_report(view, self)->facts;

    g_ptr_array_set_size(facts, 0);
    ha_backup_facts(view, self, leads, standings, view->now_s, facts);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    g_ptr_array_set_size(facts, 0);
    for (guint i = 0; i < concerns->len; i++)
        if (g_str_equal(((const HaFinding *)concerns->pdata[i])->id, HA_BACKUP_OVERDUE))
            return g_strdup(((const HaFinding *)concerns->pdata[i])->text);
    return NULL;
}

static void the_vms_host_reports_an_overdue_backup(void **state)
{
    g_autoptr(HaView) view = fixture_new(2);
    HaGroup *group = ha_group_new("default");

    view->now_s = 100 * HOUR_S;
    fixture_add(view, "web1", "node1", 64);
    g_free(fixture_needs(view, "web1")->uuid);
    fixture_needs(view, "web1")->uuid = g_strdup(OURS);
    ha_sorted_put(view->config->groups, group);
    assert_null(overdue_on(view, "node1", FALSE, NULL));
    group->backup_every_h = 24;
    assert_null(overdue_on(view, "node2", TRUE, NULL));
    assert_null(overdue_on(view, "node1", FALSE, OURS " 252000 0 \n"));
    g_autofree char *never = overdue_on(view, "node1", FALSE, NULL);
    g_autofree char *old = overdue_on(view, "node1", FALSE, OURS " 248400 300000 it is full\n");
    assert_string_equal(never, "no backup of the VM is known");
    assert_string_equal(old, "the last backup is 31 hours old, and the last attempt failed: it is full");
}

static void a_schedule_needs_hosts_that_know_it(void **state)
{
    g_autoptr(HaGroup) wanted = ha_group_new("db");

    wanted->backup_every_h = 24;
    g_autofree char *why = ha_group_start_too_old("node2", TRUE, FALSE, NULL, wanted);
    assert_non_null(strstr(why, "makes no backups"));
    assert_null(ha_group_start_too_old("node2", TRUE, TRUE, NULL, wanted));
    assert_null(ha_group_start_too_old("node2", TRUE, FALSE, wanted, wanted));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_catalog_is_read_in_any_order),
        cmocka_unit_test(a_backup_of_the_script_counts_only_if_it_was_finished),
        cmocka_unit_test(only_the_newest_sound_chain_is_continued),
        cmocka_unit_test(only_this_vms_own_chains_are_deleted),
        cmocka_unit_test(a_backup_is_due_after_its_interval),
        cmocka_unit_test(the_directory_decides_what_is_known),
        cmocka_unit_test(the_vms_host_reports_an_overdue_backup),
        cmocka_unit_test(a_schedule_needs_hosts_that_know_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
