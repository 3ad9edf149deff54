/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/common/ra_env.h"

#include "agent/core/settings/ha_policy.h"
#include "resource-agents/migrate/ra_progress.h"

#include <glib/gstdio.h>
#include <string.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#define HASH "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"

static int fresh(void **state)
{
    g_auto(GStrv) names = g_listenv();

    for (char **name = names; *name; name++) {
        if (g_str_has_prefix(*name, "OCF_") || g_str_has_prefix(*name, "HACTL_"))
            g_unsetenv(*name);
    }
    g_setenv("HACTL_CONFIG", "/nonexistent/hactl.conf", TRUE);
    g_setenv("OCF_RESOURCE_INSTANCE", "web1", TRUE);
    g_setenv("OCF_RESKEY_definition", HASH, TRUE);
    return 0;
}

static void presets(void **state)
{
    g_auto(RaEnv) env = {0};

    assert_true(ra_env_read(&env, 1000, NULL));
    assert_string_equal(env.vm, "web1");
    assert_null(env.problem);
    assert_true(env.probe);
    assert_int_equal(env.on_io_error, RA_IO_RESUME);
    assert_int_equal(env.end_us, 1000 + 20000000);
    assert_string_equal(env.libvirt_uri, "qemu:///system");
    assert_string_equal(env.migration_uri, RA_MIGRATION_URI_DEFAULT);
    assert_int_equal(env.downtime_ms, 300);
    assert_int_equal(env.downtime_max_ms, 4000);
    assert_int_equal(env.deadline_ms, 0);
    assert_true(env.auto_converge);
    assert_null(env.migrate_target);
}

static void everything_given(void **state)
{
    g_auto(RaEnv) env = {0};

    g_setenv("OCF_RESKEY_CRM_meta_timeout", "120000", TRUE);
    g_setenv("OCF_RESKEY_CRM_meta_interval", "10000", TRUE);
    g_setenv("OCF_RESKEY_CRM_meta_migrate_target", "node2", TRUE);
    g_setenv("OCF_RESKEY_migration_uri", "qemu+tls://%s-mig/system", TRUE);
    g_setenv("OCF_RESKEY_on_io_error", "restart", TRUE);
    assert_true(ra_env_read(&env, 0, NULL));
    assert_null(env.problem);
    assert_false(env.probe);
    assert_int_equal(env.end_us, 120000000);
    assert_int_equal(env.on_io_error, RA_IO_RESTART);
    g_autofree char *uri = ra_env_target_uri(&env, env.migrate_target);
    assert_string_equal(uri, "qemu+tls://node2-mig/system");
}

static void names(void **state)
{
    static const struct {
        const char *name;
        gboolean good;
    } rows[] = {
        {"web1", TRUE},
        {"_a", TRUE},
        {"a.b-c_d", TRUE},
        {"a'b\"c$(d);e", TRUE},
        {"\xc3\xa4", TRUE},
        {"", FALSE},
        {"a/b", FALSE},
        {"..", FALSE},
        {"a\nb", FALSE},
        {"\xff", FALSE},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(RaEnv) env = {0};
        g_autoptr(GError) error = NULL;

        g_setenv("OCF_RESOURCE_INSTANCE", rows[i].name, TRUE);
        if (ra_env_read(&env, 0, &error) != rows[i].good)
            fail_msg("'%s'", rows[i].name);
    }
}

/* The domain's name comes beside the resource's, and files bear an id. */
static void a_name_may_be_another_than_the_resource(void **state)
{
    static const struct {
        const char *resource, *name, *vm, *file;
    } rows[] = {
        {"Windows_x0020_10", "Windows 10", "Windows 10", "/run/hactl/off/Windows_x0020_10"},
        {"Windows_x0020_10", NULL, "Windows_x0020_10", "/run/hactl/off/Windows_x0020_10"},
        {"web1", "web2", "web1", "/run/hactl/off/web1"},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(RaEnv) env = {0};

        g_setenv("OCF_RESOURCE_INSTANCE", rows[i].resource, TRUE);
        g_unsetenv("OCF_RESKEY_name");
        if (rows[i].name)
            g_setenv("OCF_RESKEY_name", rows[i].name, TRUE);
        assert_true(ra_env_read(&env, 0, NULL));
        g_autofree char *file = ra_env_file(&env, ST_OFF);
        assert_string_equal(env.resource, rows[i].resource);
        assert_string_equal(env.vm, rows[i].vm);
        assert_string_equal(file, rows[i].file);
    }
}

static void problems_are_noted(void **state)
{
    static const struct {
        const char *name, *value, *want;
    } rows[] = {
        {"OCF_RESKEY_definition", "", "invalid definition ''"},
        {"OCF_RESKEY_definition", "abc", "invalid definition 'abc'"},
        {"OCF_RESKEY_definition", "0123456789ABCDEF0123456789abcdef0123456789abcdef0123456789abcdef", "definition"},
        {"OCF_RESKEY_definition", HASH "0", "definition"},
        {"OCF_RESKEY_definition", "../../../../etc/passwd", "definition"},
        {"OCF_RESKEY_on_io_error", "explode", "invalid on_io_error 'explode'"},
        {"OCF_RESKEY_migration_uri", "qemu+tcp://node/system", "exactly one %s"},
        {"OCF_RESKEY_migration_uri", "qemu+tcp://%s/%s", "exactly one %s"},
        {"OCF_RESKEY_migration_uri", "qemu+tcp://%n/system", "exactly one %s"},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(RaEnv) env = {0};

        fresh(state);
        g_setenv(rows[i].name, rows[i].value, TRUE);
        assert_true(ra_env_read(&env, 0, NULL));
        if (env.problem == NULL || !strstr(env.problem, rows[i].want))
            fail_msg("%s=%s: %s", rows[i].name, rows[i].value, env.problem);
        assert_true(ra_env_is_uri_template(env.migration_uri));
    }
}

static void odd_numbers_fall_back(void **state)
{
    static const char *const rows[] = {"", "-1", "abc", "99999999999999999999", "20s"};

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(RaEnv) env = {0};

        g_setenv("OCF_RESKEY_CRM_meta_timeout", rows[i], TRUE);
        assert_true(ra_env_read(&env, 0, NULL));
        assert_int_equal(env.end_us, 20000000);
    }
}

static char *write_config(const char *text)
{
    char *path = g_strdup("/tmp/test_ra_env.XXXXXX");
    int fd = g_mkstemp(path);

    assert_true(fd >= 0);
    g_close(fd, NULL);
    assert_true(g_file_set_contents(path, text, -1, NULL));
    g_setenv("HACTL_CONFIG", path, TRUE);
    return path;
}

static void config_file(void **state)
{
    g_auto(RaEnv) env = {0};
    g_autofree char *path =
        write_config("[migration]\nuri=qemu+tls://%s/system\ndowntime_ms=500\nbandwidth_mibps=100\n[other]\nx=y\n");

    assert_true(ra_env_read(&env, 0, NULL));
    remove(path);
    assert_null(env.problem);
    assert_string_equal(env.migration_uri, "qemu+tls://%s/system");
    assert_int_equal(env.downtime_ms, 500);
    assert_int_equal(env.bandwidth_mibps, 100);
}

/* Whatever the file says, a VM starts; what is encrypted by default stays so. */
static void no_config_file_keeps_a_vm_from_starting(void **state)
{
    static const char *const rows[] = {
        "this is no key file",
        "; old\n[migration]\ndowntime_ms=300",
        "\xef\xbb\xbf[migration]\ndowntime_ms: 300",
        "[migration]\nuri=qemu+tcp://node2/system",
        "[migration]\nencrypt=maybe\nbandwidth_mibps=fast",
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(RaEnv) env = {0};
        g_autofree char *path = write_config(rows[i]);

        assert_true(ra_env_read(&env, 0, NULL));
        remove(path);
        assert_null(env.problem);
        assert_string_equal(env.migration_uri, RA_MIGRATION_URI_DEFAULT);
        assert_int_equal(env.downtime_ms, 300);
    }
}

static void yes_is_yes(void **state)
{
    static const struct {
        const char *text;
        gboolean encrypt;
    } rows[] = {
        {"[migration]\nencrypt=yes\n", TRUE},
        {"[migration]\nencrypt=True\n", TRUE},
        {"[migration]\nencrypt=on # always\n", TRUE},
        {"[migration]\nencrypt=1\n", TRUE},
        {"[migration]\nencrypt=no\n", FALSE},
        {"", FALSE},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(RaEnv) env = {0};
        g_autofree char *path = write_config(rows[i].text);

        g_setenv("HACTL_MEMORY_DIR", "/nonexistent", TRUE);
        assert_true(ra_env_read(&env, 0, NULL));
        remove(path);
        if (env.encrypt != rows[i].encrypt)
            fail_msg("%s", rows[i].text);
    }
}

static void the_parameter_beats_the_config_file(void **state)
{
    g_auto(RaEnv) env = {0};
    g_autofree char *path = write_config("[migration]\nuri=qemu+tls://%s/system\ndowntime_ms=999999\n");

    g_setenv("OCF_RESKEY_migration_uri", "qemu+ssh://%s/system", TRUE);
    assert_true(ra_env_read(&env, 0, NULL));
    remove(path);
    assert_string_equal(env.migration_uri, "qemu+ssh://%s/system");
    assert_true(env.downtime_ms <= 4000);
}

static void a_group_s_policy_beats_the_config_file(void **state)
{
    g_auto(RaEnv) env = {0};
    g_autofree char *path = write_config("[migration]\ndowntime_ms=500\nbandwidth_mibps=100\n");

    g_setenv("OCF_RESKEY_CRM_meta_hactl_migration",
        "bandwidth_mibps=0 downtime_ms=900 downtime_max_ms=700 deadline_s=60 auto_converge=0", TRUE);
    assert_true(ra_env_read(&env, 0, NULL));
    remove(path);
    assert_null(env.problem);
    assert_int_equal(env.bandwidth_mibps, 100);
    assert_int_equal(env.downtime_ms, 900);
    assert_int_equal(env.downtime_max_ms, 900); /* never below the first */
    assert_int_equal(env.deadline_ms, 60000);
    assert_false(env.auto_converge);
}

static void one_move_s_policy_beats_both(void **state)
{
    g_auto(RaEnv) env = {0};
    g_autofree char *path = write_config("[migration]\ndowntime_ms=500\nbandwidth_mibps=100\n");

    g_setenv("OCF_RESKEY_CRM_meta_hactl_migration", ha_policy_builtin("gentle"), TRUE);
    assert_true(ra_env_read(&env, 0, NULL));
    remove(path);
    assert_int_equal(env.downtime_max_ms, 1000);
    assert_false(env.auto_converge);
    ra_env_outrank(&env, "live admin since=1 by=root@n1 bandwidth_mibps=0 downtime_ms=0 downtime_max_ms=0 deadline_s=0 "
                         "auto_converge=1 like=must-finish transport=auto transport=xbzrle");
    assert_string_equal(env.ladder->name, "must-finish");
    assert_int_equal(env.transport, HA_TRANSPORT_XBZRLE);
    assert_int_equal(env.bandwidth_mibps, 100);
    assert_int_equal(env.downtime_ms, 500);
    assert_int_equal(env.downtime_max_ms, 2000);
    assert_true(env.auto_converge);
    ra_env_outrank(&env, "live drain since=1 by=hactl");
    assert_string_equal(env.ladder->name, "gentle");
    g_setenv("OCF_RESKEY_CRM_meta_hactl_migration", "bandwidth_mibps=5", TRUE);
    ra_env_outrank(&env, NULL);
    assert_int_equal(env.transport, HA_TRANSPORT_PLAIN);
    g_unsetenv("OCF_RESKEY_CRM_meta_hactl_migration");
    ra_env_outrank(&env, "live drain since=1 by=hactl");
    assert_int_equal(env.transport, HA_TRANSPORT_AUTO);
}

static void progress_lines(void **state)
{
    const MigSample sample = {100, 60, 40, 7, 9, 300, 1500, 2};
    g_autofree char *running = ra_progress_line("web1", "running", &sample, NULL);
    g_autofree char *failed = ra_progress_line("web1", "failed", &sample, "a \"b\"\nc");

    assert_string_equal(running,
        "vm=web1 phase=running total=100 remaining=60 processed=40 dirty_bps=7 bandwidth_bps=9 downtime_ms=300 "
        "iteration=2 elapsed_ms=1500\n");
    assert_non_null(strstr(failed, " elapsed_ms=1500 reason=\"a \\\"b\\\"\\nc\"\n"));
}

static void the_step_is_told_when_there_is_one(void **state)
{
    const MigSample longer = {.step = MIG_STEP_PAUSE, .permitted_ms = 600}, holding = {.step = MIG_STEP_HOLDING};
    g_autofree char *first = ra_progress_line("web1", "running", &longer, NULL);
    g_autofree char *second = ra_progress_line("web1", "running", &holding, NULL);

    assert_non_null(strstr(first, " step=\"longer pause, 600 ms\"\n"));
    assert_non_null(strstr(second, " step=\"waits for its turn\"\n"));
}

static void what_a_migration_took(void **state)
{
    g_autoptr(HaTransfer) transfer = ha_transfer_new("web1", "node2");
    transfer->pause_ms = 312;
    transfer->sent_bytes = 5ull << 32;
    transfer->amiss = g_strdup("it said \"no\"");
    transfer->seen = TRUE;
    g_autofree char *took = ra_progress_took(transfer);

    assert_string_equal(took, " to=\"node2\" pause_ms=312 sent=21474836480 seen=1 amiss=\"it said \\\"no\\\"\"");
}

static void a_step_is_told_at_once_and_numbers_seldom(void **state)
{
    RaProgress progress;

    ra_progress_open(&progress, "/nonexistent", "web1");
    ra_progress_sample(&progress, &(MigSample){0}, 1000);
    ra_progress_sample(&progress, &(MigSample){.processed_bytes = 1}, 51000);
    assert_int_equal(progress.told_us, 1000);
    assert_int_equal(progress.prepared_ms, 51);
    ra_progress_sample(&progress, &(MigSample){.step = MIG_STEP_HOLDING}, 101000);
    assert_int_equal(progress.told_us, 101000);
    ra_progress_sample(&progress, &(MigSample){.step = MIG_STEP_HOLDING}, 601000);
    assert_int_equal(progress.told_us, 601000);
    ra_progress_close(&progress);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_step_is_told_at_once_and_numbers_seldom),
        cmocka_unit_test_setup(presets, fresh),
        cmocka_unit_test_setup(everything_given, fresh),
        cmocka_unit_test_setup(names, fresh),
        cmocka_unit_test_setup(a_name_may_be_another_than_the_resource, fresh),
        cmocka_unit_test_setup(problems_are_noted, fresh),
        cmocka_unit_test_setup(odd_numbers_fall_back, fresh),
        cmocka_unit_test_setup(config_file, fresh),
        cmocka_unit_test_setup(no_config_file_keeps_a_vm_from_starting, fresh),
        cmocka_unit_test_setup(yes_is_yes, fresh),
        cmocka_unit_test_setup(the_parameter_beats_the_config_file, fresh),
        cmocka_unit_test_setup(a_group_s_policy_beats_the_config_file, fresh),
        cmocka_unit_test_setup(one_move_s_policy_beats_both, fresh),
        cmocka_unit_test(progress_lines),
        cmocka_unit_test(the_step_is_told_when_there_is_one),
        cmocka_unit_test(what_a_migration_took),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
