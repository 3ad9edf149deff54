/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Row "transport": who types a transport that a host lacks is refused it before anything is begun; a policy gives way.
 */
#include "agent/core/ground/ha_ground.h"
#include "agent/core/ground/ha_ground_transport.h"
#include "agent/core/plan/ha_compat.h"
#include "agent/core/settings/ha_policy.h"
#include "tests/unit/support/plan_fixture.h"

static HaView *two_releases(void)
{
    static const char *const hypervisors[] = {
        "QEMU 10.0.13, libvirt 11.3.0", "QEMU 7.2.22, libvirt 9.0.0", "QEMU 10.0.13, libvirt 11.3.0"};
    HaView *view = fixture_new(3);
    fixture_add(view, "web1", "node1", 512);
    for (guint i = 0; i < 3; i++) {
        g_autofree char *node = g_strdup_printf("node%u", i + 1);
        HaReport *report = fixture_report(view, node);
        g_free(report->hypervisor);
        report->hypervisor = g_strdup(hypervisors[i]);
        g_ptr_array_add(report->facts, ha_fact_new(HA_GROUND_TRANSPORT, "rdma", NULL, i != 2));
    }
    return view;
}

#define ZSTD "zstd needs libvirt 9.4 or later on both hosts, and node2 has 9.0"
#define RDMA "node3 has no RDMA adapter"

static void what_is_typed_is_refused_beforehand(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *policy, *transport, *to, *why, *remedy;
    } rows[] = {
        {NULL, "zstd", "node2", ZSTD, "use --transport xbzrle"}, {NULL, "zstd", "node3", NULL, NULL},
        {"night", NULL, "node2", ZSTD, "use --transport xbzrle"}, {"night", "xbzrle", "node2", NULL, NULL},
        {NULL, "rdma", "node3", RDMA, "use --transport plain"}, {NULL, "rdma", "node2", NULL, NULL},
        {NULL, "auto", "node2", NULL, NULL},
        {NULL, NULL, "node2", NULL, NULL}, /* its group's policy names it, and gives way */
    };
    g_autoptr(HaView) view = two_releases();
    ha_config_add_setting(view->config->properties, "hactl-migration-default", "transport=zstd");
    ha_config_add_setting(view->config->properties, "hactl-migration-night", "transport=zstd");
    ha_config_sort(view->config);
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *unknown = NULL;
        g_autofree char *instead = ha_policy_override(view->config, rows[i].policy, rows[i].transport, &unknown);
        HaLimits asked = limits;
        asked.instead = instead;
        g_autoptr(HaPlan) plan = ha_plan_migrate(view, &asked, "web1", rows[i].to, NULL);
        g_autoptr(HaCompat) compat = ha_compat_new(view, &asked, "web1", rows[i].to);
        const HaPlanMove *move = plan->moves->pdata[0];
        const HaCompatCase *one = compat->cases->len ? compat->cases->pdata[0] : NULL;
        gboolean checked = one && one->block != HA_BLOCK_NONE;
        if ((move->block != HA_BLOCK_NONE) != (rows[i].why != NULL) || checked != (rows[i].why != NULL))
            fail_msg("row %u: %s", i, move->detail);
        if (!rows[i].why)
            continue;
        assert_non_null(strstr(move->detail, rows[i].why));
        assert_string_equal(move->remedy, rows[i].remedy);
        assert_non_null(strstr(one->reason, rows[i].why));
        assert_string_equal(one->remedy, rows[i].remedy);
    }
}

static void a_free_choice_passes_over_who_lacks_it(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = two_releases();
    HaLimits asked = limits;
    asked.instead = "transport=zstd";
    g_autoptr(HaPlan) plan = ha_plan_migrate(view, &asked, "web1", NULL, NULL);
    assert_string_equal(((const HaPlanMove *)plan->moves->pdata[0])->to, "node3");
}

static void a_policy_that_gives_way_is_a_note(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaView) view = two_releases();
    ha_config_add_setting(view->config->properties, "hactl-migration-night", "transport=zstd");
    ha_config_sort(view->config);
    g_autoptr(GPtrArray) concerns = ha_ground_judge(view);
    const HaFinding *found = NULL;
    for (guint i = 0; i < concerns->len; i++)
        if (strcmp(((const HaFinding *)concerns->pdata[i])->id, HA_GROUND_TRANSPORT) == 0)
            found = concerns->pdata[i];
    assert_non_null(found);
    assert_int_equal(found->severity, HA_FINDING_NOTE);
    assert_string_equal(found->text, "migration policy night uses transport zstd, which is not available on node2: "
                                     "migrations from and to there use another transport");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_is_typed_is_refused_beforehand),
        cmocka_unit_test(a_free_choice_passes_over_who_lacks_it),
        cmocka_unit_test(a_policy_that_gives_way_is_a_note),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
