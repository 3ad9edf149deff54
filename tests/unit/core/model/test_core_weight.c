/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The CPU weight of a tier. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/core/model/ha_weight.h"

static void each_tier_has_twice_the_weight_of_the_next(void **state G_GNUC_UNUSED)
{
    static const guint32 weights[] = {400, 400, 200, 100, 50, 25, 25};
    for (guint32 tier = 0; tier < G_N_ELEMENTS(weights); tier++)
        assert_int_equal(ha_weight_of_tier(tier), weights[tier]);
}

static void add_vm(HaConfig *config, const char *name, const char *group)
{
    HaConfigVm *vm = ha_config_vm_new(name);
    g_free(vm->group);
    vm->group = g_strdup(group);
    g_ptr_array_add(config->vms, vm);
}

static HaGroup *add_group(HaConfig *config, const char *name, guint32 tier)
{
    HaGroup *group = ha_group_new(name);
    group->tier = tier;
    g_ptr_array_add(config->groups, group);
    ha_config_sort(config);
    return group;
}

static void one_tier_needs_no_weights(void **state G_GNUC_UNUSED)
{
    g_autoptr(HaConfig) config = ha_config_new();
    add_group(config, "db", 1);
    add_group(config, "empty", 5);
    HaGroup *web = add_group(config, "web", 1);
    assert_false(ha_weight_is_used(config));
    add_vm(config, "db1", "db");
    add_vm(config, "web1", "web");
    assert_false(ha_weight_is_used(config));
    web->tier = 2;
    assert_true(ha_weight_is_used(config));
    web->tier = 1;
    add_vm(config, "zone1", NULL);
    assert_true(ha_weight_is_used(config));
}

static void only_the_weight_of_a_tier_is_removed(void **state G_GNUC_UNUSED)
{
    static const struct {
        guint32 current, wanted, next;
    } rows[] = {{0, 0, 0}, {0, 400, 400}, {400, 25, 25}, {400, 0, 0}, {25, 0, 0}, {300, 0, 300}, {300, 50, 50}};
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++)
        assert_int_equal(ha_weight_next(rows[i].current, rows[i].wanted), rows[i].next);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_tier_has_twice_the_weight_of_the_next),
        cmocka_unit_test(one_tier_needs_no_weights),
        cmocka_unit_test(only_the_weight_of_a_tier_is_removed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
