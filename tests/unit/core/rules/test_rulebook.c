/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The rules' table: what the docs say of it, and what a rule remembers. */
#include "agent/core/ha_recall.h"
#include "agent/core/rules/ha_rulebook.h"
#include "tests/unit/support/core_fixture.h"

static const char *const conditions[] = {
    "can write", "no write", "nothing moves", "Pacemaker idle", "no VM restarts", "no host lost", "queue empty"};

static char *when_text(const HaRuleRow *row)
{
    GString *text = g_string_new(row->rule->act && !row->when ? "always" : "");
    for (guint i = 0; i < G_N_ELEMENTS(conditions); i++)
        if (row->when & (1u << i))
            g_string_append_printf(text, "%s%s", text->len ? ", " : "", conditions[i]);
    return g_string_free(text, FALSE);
}

/* Row by row, in the order in which they act. */
static void the_docs_have_the_table(void **state G_GNUC_UNUSED)
{
    g_autofree char *page = NULL;
    assert_true(g_file_get_contents(HA_SOURCE_DIR "/docs/internals/decisions.md", &page, NULL, NULL));
    guint n = 0;
    const HaRuleRow *rows = ha_rulebook_rows(&n);
    const char *at = page;
    for (guint i = 0; i < n; i++) {
        g_autofree char *when = when_text(&rows[i]);
        g_autofree char *line = g_strdup_printf("\n| `%s` | %s%s", rows[i].name, when, *when ? " |" : "|");
        at = strstr(at, "\n| `");
        if (!at || !g_str_has_prefix(at, line))
            fail_msg("docs/internals/decisions.md: row %u is not: %s", i + 1, line + 1);
        at++;
    }
    assert_null(strstr(at, "\n| `"));
}

/* Each rule of states.md is found from the table, and the other way round. */
static void the_docs_know_the_same_rules(void **state G_GNUC_UNUSED)
{
    g_autofree char *table = NULL, *states = NULL;
    assert_true(g_file_get_contents(HA_SOURCE_DIR "/docs/internals/decisions.md", &table, NULL, NULL));
    assert_true(g_file_get_contents(HA_SOURCE_DIR "/docs/internals/states.md", &states, NULL, NULL));
    guint found = 0;
    for (guint i = 1; i < 100; i++) {
        g_autofree char *heading = g_strdup_printf("\n- **R%u ", i), *pattern = g_strdup_printf("\\bR%u\\b", i);
        gboolean is_rule = strstr(states, heading) != NULL;
        if (is_rule != g_regex_match_simple(pattern, table, 0, 0))
            fail_msg("R%u is in only one of docs/internals/states.md and docs/internals/decisions.md", i);
        found += is_rule;
    }
    assert_true(found > 15);
}

typedef struct {
    char *name;
    guint count;
    char *text;
} Thing;

static void clear(void *thing)
{
    g_free(((Thing *)thing)->text);
}

static void what_is_gone_is_forgotten(void **state G_GNUC_UNUSED)
{
    static const HaRecallKind vms = {HA_RECALL_VMS, sizeof(Thing), clear},
                              nodes = {HA_RECALL_NODES, sizeof(Thing), NULL},
                              all = {HA_RECALL_CLUSTER, sizeof(Thing), NULL};
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "web1", "node1", 1024);
    fixture_add(view, "web3", "node1", 1024);
    HaRecall *recall = ha_recall_new();
    static const char *const names[] = {"web4", "web1", "web2", "web3", "aaa"};
    for (guint i = 0; i < G_N_ELEMENTS(names); i++) {
        Thing *thing = ha_recall_of(recall, &vms, names[i]);
        assert_int_equal(thing->count, 0);
        thing->count = i + 1;
        thing->text = g_strdup(names[i]);
    }
    ((Thing *)ha_recall_of(recall, &nodes, "web1"))->count = 7; /* a node may be called so */
    ((Thing *)ha_recall_own(recall, &all))->count = 8;
    assert_false(ha_recall_fits(recall, 4, 1));
    assert_true(ha_recall_fits(recall, 5, 1));

    ha_recall_forget(recall, view->config);
    const GPtrArray *left = ha_recall_all(recall, &vms);
    assert_int_equal(left->len, 2);
    assert_string_equal(((const Thing *)left->pdata[0])->name, "web1");
    assert_int_equal(((const Thing *)left->pdata[1])->count, 4);
    assert_int_equal(ha_recall_all(recall, &nodes)->len, 0);
    assert_int_equal(((Thing *)ha_recall_own(recall, &all))->count, 8);
    ha_recall_free(recall);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_docs_have_the_table),
        cmocka_unit_test(the_docs_know_the_same_rules),
        cmocka_unit_test(what_is_gone_is_forgotten),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
