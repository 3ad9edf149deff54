/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What an older export would take back. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "agent/commands/support/cli_revision.h"
#include "agent/core/requests/ha_apply.h"
#include "agent/core/ha_core.h"

#define ID(term, n) (((guint64)(term) << 32) + (n))

static void what_others_changed_since_is_named(void **state)
{
    (void)state;
    char *web[] = {(char *)"groups.web: tier 3 -> 2"}, *db[] = {(char *)"groups.db: tier 3 -> 1"};
    char *both[] = {(char *)"groups.web: tier 2 to 3", (char *)"groups.ci: tier 3 to 4"};
    Hactl__Note before = HACTL__NOTE__INIT, group = HACTL__NOTE__INIT, ours = HACTL__NOTE__INIT;
    Hactl__ApplyLine lines[3];
    Hactl__ApplyLine *pointers[] = {&lines[0], &lines[1], &lines[2]};
    Hactl__Apply apply = HACTL__APPLY__INIT;
    const char *const subjects[] = {"groups.web", "groups.db", "groups.ci"};
    for (guint i = 0; i < 3; i++) {
        hactl__apply_line__init(&lines[i]);
        lines[i].kind = HA_APPLY_CHANGE;
        lines[i].subject = (char *)subjects[i];
        lines[i].text = (char *)"tier";
    }
    apply.lines = pointers;
    apply.n_lines = 3;
    before.id = ID(7, 12), before.kind = HA_NOTE_GROUP, before.changes = db, before.n_changes = 1;
    before.text = (char *)"group db: tier 3 -> 1, by root@node1";
    ours.id = ID(7, 20), ours.kind = HA_NOTE_APPLIED, ours.changes = both, ours.n_changes = 2;
    ours.revision = (char *)"7.12";
    group.id = ID(8, 3), group.kind = HA_NOTE_GROUP, group.changes = web, group.n_changes = 1;
    group.text = (char *)"group web: tier 3 -> 2, by root@node2";
    Hactl__Note *notes[] = {&before, &ours, &group};

    g_autoptr(GPtrArray) conflicts = cli_revision_conflicts("7.12", notes, 3, &apply);
    assert_int_equal(conflicts->len, 1);
    assert_non_null(strstr(conflicts->pdata[0], "groups.web: "));
    assert_non_null(strstr(conflicts->pdata[0], "group web: tier 3 -> 2, by root@node2"));

    /* Taken back once, by the same file, it is no longer in the way: git is applied again and again. */
    ours.id = ID(8, 4);
    Hactl__Note *later[] = {&before, &group, &ours};
    g_autoptr(GPtrArray) none = cli_revision_conflicts("7.12", later, 3, &apply);
    assert_int_equal(none->len, 0);
    g_autoptr(GPtrArray) others = cli_revision_conflicts("7.11", later, 3, &apply); /* an export of another day */
    assert_int_equal(others->len, 3);
}

static void an_id_reads_as_events_print_it(void **state)
{
    (void)state;
    g_autofree char *revision = cli_revision_of(ID(7, 412));
    assert_string_equal(revision, "7.412");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_others_changed_since_is_named),
        cmocka_unit_test(an_id_reads_as_events_print_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
