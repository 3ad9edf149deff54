/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Named pools as admins type them, and as the CIB holds them. Neither text can be trusted. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/core/model/ha_option.h"
#include "agent/core/settings/ha_pool_spec.h"

#include <string.h>

static void assert_has(const char *text, const char *part)
{
    if (!text || !strstr(text, part))
        fail_msg("expected \"%s\" in \"%s\"", part, text ? text : "(nothing)");
}

static void typed_pools_survive_the_property(void **state)
{
    static const struct {
        HaPoolKind kind;
        const char *where, *path, *options, *described;
    } rows[] = {
        {HA_POOL_KIND_NFS, "nas1:/vms", NULL, NULL, "nfs nas1:/vms at /srv/hactl/a"},
        {HA_POOL_KIND_NFS, "10.0.0.9:/", NULL, "", "nfs 10.0.0.9:/ at /srv/hactl/a"},
        {HA_POOL_KIND_NFS, "[fd00::9]:/a//b/", "/mnt//x/", "vers=4.2,softreval",
            "nfs [fd00::9]:/a/b at /mnt/x with vers=4.2,softreval"},
        {HA_POOL_KIND_DIR, "/srv/my 100% \"VMs\", ä/", NULL, NULL, "dir /srv/my 100% \"VMs\", ä"},
        {HA_POOL_KIND_CLONE, "fs-clone", "/srv/gfs", NULL, "clone fs-clone at /srv/gfs"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *fault = NULL;
        g_autoptr(HaPoolSpec) pool =
            ha_pool_spec_typed("a", rows[i].kind, rows[i].where, rows[i].path, rows[i].options, &fault);
        assert_null(fault);
        g_autofree char *described = ha_pool_spec_describe(pool);
        assert_string_equal(described, rows[i].described);
        pool->id = g_strdup("1f-2e");
        g_autofree char *line = ha_pool_spec_line(pool);
        g_autoptr(HaPoolSpec) back = ha_pool_spec_parse_line(line, TRUE, NULL);
        assert_true(back && ha_record_equal(&ha_pool_spec_record, pool, back));
    }
}

static void bad_input_is_named(void **state)
{
    static const struct {
        const char *name;
        HaPoolKind kind;
        const char *where, *path, *options, *fault;
    } rows[] = {
        {"1st", HA_POOL_KIND_NFS, "nas1:/vms", NULL, NULL, "pool name"},
        {"a/../b", HA_POOL_KIND_NFS, "nas1:/vms", NULL, NULL, "pool name"},
        {"a", HA_POOL_KIND_NFS, "nas1", NULL, NULL, "SERVER:/PATH"},
        {"a", HA_POOL_KIND_NFS, "", NULL, NULL, "SERVER:/PATH"},
        {"a", HA_POOL_KIND_NFS, "nfs://nas1/vms", NULL, NULL, "SERVER:/PATH"},
        {"a", HA_POOL_KIND_NFS, "fd00::9:/vms", NULL, NULL, "brackets"},
        {"a", HA_POOL_KIND_NFS, "-o:/vms", NULL, NULL, "SERVER:/PATH"},
        {"a", HA_POOL_KIND_NFS, "nas1:/my vms", NULL, NULL, "--dir"},
        {"a", HA_POOL_KIND_NFS, "nas1:/%H", NULL, NULL, "--dir"},
        {"a", HA_POOL_KIND_NFS, "nas1:/vms", "srv", NULL, "mount point"},
        {"a", HA_POOL_KIND_NFS, "nas1:/vms", "/", NULL, "mount point"},
        {"a", HA_POOL_KIND_NFS, "nas1:/vms", "/srv/../etc", NULL, "mount point"},
        {"a", HA_POOL_KIND_NFS, "nas1:/vms", "/etc/x", NULL, "operating system"},
        {"a", HA_POOL_KIND_NFS, "nas1:/vms", NULL, "vers=4,soft", "corrupt"},
        {"a", HA_POOL_KIND_NFS, "nas1:/vms", NULL, "bg", "option bg"},
        {"a", HA_POOL_KIND_NFS, "nas1:/vms", NULL, "x-systemd.automount", "cannot be used"},
        {"a", HA_POOL_KIND_NFS, "nas1:/vms", NULL, "hard, rw", "commas"},
        {"a", HA_POOL_KIND_DIR, "vms", NULL, NULL, "absolute"},
        {"a", HA_POOL_KIND_DIR, "/srv/\xff", NULL, NULL, "directory"},
        {"a", HA_POOL_KIND_DIR, "/srv/vms", "/mnt", NULL, "no mount point"},
        {"a", HA_POOL_KIND_DIR, "/srv/vms", NULL, "rw", "only NFS"},
        {"a", HA_POOL_KIND_LVM, "sdb", NULL, NULL, "by-id"},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *fault = NULL;
        assert_null(
            ha_pool_spec_typed(rows[i].name, rows[i].kind, rows[i].where, rows[i].path, rows[i].options, &fault));
        assert_has(fault, rows[i].fault);
        assert_has(fault, "; ");
    }
}

static void a_damaged_property_is_a_problem_and_no_pool(void **state)
{
    static const char *const values[] = {
        "",
        "kind=ceph path=/srv/a id=1",
        "kind=dir path=/srv/a",
        "kind=dir path=/srv/a id=../1",
        "kind=dir path=/srv/a%00b id=1",
        "kind=nfs source=nas1:/a%0AType=ext4 path=/srv/a id=1",
        "kind=nfs source=nas1:/a path=/srv/a options=rw%0A[Unit] id=1",
        "kind=nfs source=nas1:/a path=/srv/a options=%zz id=1",
        "kind=nfs source=nas1:/a path=/usr id=1",
    };
    for (guint i = 0; i < G_N_ELEMENTS(values); i++) {
        g_autoptr(HaConfig) config = ha_config_new();
        ha_config_add_setting(config->properties, "hactl-pool-bad", values[i]);
        ha_config_add_setting(config->properties, "hactl-pool-good", "kind=dir later=1 path=/srv/vms id=1");
        g_autoptr(GPtrArray) pools = ha_pool_specs_read(config);
        g_autoptr(GPtrArray) problems = ha_option_problems(config);
        assert_int_equal(pools->len, 1);
        assert_string_equal(((const HaPoolSpec *)pools->pdata[0])->name, "good");
        assert_int_equal(problems->len, 1);
        assert_string_equal(((const HaOptionProblem *)problems->pdata[0])->name, "hactl-pool-bad");
    }
}

static void pools_do_not_overlap(void **state)
{
    static const struct {
        const char *line, *conflict;
    } rows[] = {
        {"nas kind=dir path=/mnt/x id=1", "already exists"},
        {"b kind=nfs source=nas1:/vms path=/mnt/x id=1", "overlaps"},
        {"b kind=dir path=/srv/vms/inner id=1", "overlaps"},
        {"b kind=dir path=/srv id=1", "overlaps"},
        {"b kind=dir path=/srv/vms2 id=1", NULL},
    };
    g_autoptr(GPtrArray) pools = ha_pool_specs_new();
    g_ptr_array_add(pools, ha_pool_spec_parse("nas", "kind=nfs source=nas1:/vms path=/srv/vms id=1", NULL));
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaPoolSpec) pool = ha_pool_spec_parse_line(rows[i].line, TRUE, NULL);
        g_autofree char *conflict = ha_pool_spec_conflict(pool, pools);
        if (rows[i].conflict)
            assert_has(conflict, rows[i].conflict);
        else
            assert_null(conflict);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(typed_pools_survive_the_property),
        cmocka_unit_test(bad_input_is_named),
        cmocka_unit_test(a_damaged_property_is_a_problem_and_no_pool),
        cmocka_unit_test(pools_do_not_overlap),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
