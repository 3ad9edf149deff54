/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Output that has a column or a paragraph for each host stays readable with 16 of them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include <string.h>

#include "agent/cli/show/cli_findings.h"
#include "agent/cli/show/cli_pool.h"

#define HOSTS 16U

static void assert_has(const GString *out, const char *part)
{
    if (!strstr(out->str, part))
        fail_msg("\"%s\" is not in:\n%s", part, out->str);
}

static void the_pool_list_names_only_the_hosts_with_a_problem(void **state)
{
    Hactl__ReportStorage storage[HOSTS], *storages[HOSTS];
    Hactl__Report report[HOSTS];
    Hactl__ViewNode node[HOSTS], *nodes[HOSTS];
    char names[HOSTS][sizeof "node16"];
    Hactl__View view = HACTL__VIEW__INIT;
    g_autoptr(GString) out = g_string_new(NULL);

    for (guint i = 0; i < HOSTS; i++) {
        hactl__report_storage__init(storages[i] = &storage[i]);
        hactl__report__init(&report[i]);
        hactl__view_node__init(nodes[i] = &node[i]);
        g_snprintf(names[i], sizeof names[i], "node%u", i + 1);
        storage[i].key = (char *)"file:/srv/vms";
        storage[i].ok = i != 2;
        storage[i].slow = i == 6 || i == 7;
        report[i].storage = &storages[i];
        report[i].n_storage = 1;
        node[i].node = names[i];
        node[i].report = i < HOSTS - 1 ? &report[i] : NULL;
    }
    view.nodes = nodes;
    view.n_nodes = HOSTS;
    cli_pool_show(&(CliStyle){0}, &view, out);
    assert_has(out, "file:/srv/vms  12 of 16  lost on node3; slow on node7, node8; unknown on node16\n");
    assert_has(out, "node3 cannot reach file:/srv/vms");

    cli_pool_show(&(CliStyle){.no_headings = TRUE}, &view, g_string_truncate(out, 0));
    g_autofree char *row = g_strndup(out->str, strcspn(out->str, "\n"));
    g_auto(GStrv) words = g_regex_split_simple("\\s+", g_strstrip(row), 0, 0);
    assert_int_equal(g_strv_length(words), 1 + HOSTS);
}

static GString *findings_of(guint hosts, gboolean named, gboolean alike)
{
    g_autoptr(GPtrArray) findings = g_ptr_array_new_with_free_func((GDestroyNotify)ha_finding_free);
    GString *out = g_string_new(NULL);
    for (guint i = 1; i <= hosts; i++) {
        g_autofree char *host = g_strdup_printf("node%u", i);
        ha_finding_add(findings, "fence-tested", HA_FINDING_NOTE, host,
            ha_remedy("test %s%s", named ? host : "the hosts", alike || i % 2 ? "" : " twice"), "not tested");
    }
    cli_findings_show(&(CliStyle){0}, findings, out);
    return out;
}

static void a_finding_of_many_hosts_is_shown_once(void **state)
{
    g_autoptr(GString) named = findings_of(HOSTS, TRUE, TRUE);
    g_autoptr(GString) same = findings_of(HOSTS, FALSE, TRUE);
    g_autoptr(GString) few = findings_of(3, TRUE, TRUE);
    g_autoptr(GString) different = findings_of(HOSTS, TRUE, FALSE);

    assert_has(named, "node15, node16: not tested  [fence-tested]\n        -> test node1 (likewise for the others)\n");
    assert_has(named, "16 notes");
    assert_has(same, "node16: not tested  [fence-tested]\n        -> test the hosts\n");
    assert_has(few, "-> test node3\n");
    assert_has(different, "-> test node16 twice\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_pool_list_names_only_the_hosts_with_a_problem),
        cmocka_unit_test(a_finding_of_many_hosts_is_shown_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
