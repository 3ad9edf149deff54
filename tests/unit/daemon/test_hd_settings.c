/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What hactld makes of hactl.conf, and that it notices a change. */
#include "agent/daemon/hd_daemon.h"

#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/local/io_conf.h"

static void without_a_file_the_defaults_of_the_core(void **state)
{
    HaSettings core;
    g_autoptr(HaConf) none = io_conf_read("/nonexistent/hactl.conf");
    HdSettings settings = hd_settings_of(none);

    (void)state;
    ha_settings_init(&core);
    assert_int_equal(ha_conf_problems(none)->len, 0);
    assert_memory_equal(&settings.core, &core, sizeof core);
    assert_int_equal(settings.handover_s, 600);
    assert_int_equal(settings.reserve_bytes, 0);
    assert_string_equal(settings.metrics_path, "");
}

/* Each sensor has its own key. */
static void sensors_by_their_names(void **state)
{
    (void)state;
    for (SnKind kind = 0; kind < SN_KINDS; kind++) {
        g_autofree char *text = g_strdup_printf("[sensors]\n%s=off\n", sn_kind_name(kind));
        g_autoptr(HaConf) conf = ha_conf_parse(text, strlen(text));
        HdSettings settings = hd_settings_of(conf);
        for (SnKind other = 0; other < SN_KINDS; other++)
            assert_int_equal(settings.sensors_off[other], other == kind);
    }
}

static void put(const char *path, const char *text)
{
    assert_true(g_file_set_contents(path, text, -1, NULL));
}

/* A file that can't be understood keeps hactld from nothing, and a change is noticed. */
static void whatever_is_written_hactld_runs(void **state)
{
    g_autofree char *dir = g_dir_make_tmp("hd_settings.XXXXXX", NULL);
    g_autofree char *path = g_build_filename(dir, "hactl.conf", NULL);

    (void)state;
    put(path, "[drain]\nmoves_per_node=4 \n[sensors]\nkmsg=perhaps\nx\n");
    HdDaemon daemon = {.conf_path = path, .own.conf = g_malloc0(hd_part_conf.size)};
    hd_part_conf.start(&daemon);
    HdSettings settings = daemon.settings;
    assert_int_equal(settings.core.moves_per_node, 4);
    assert_false(settings.sensors_off[SN_KMSG]);
    assert_int_equal(ha_conf_problems(daemon.conf)->len, 2);
    put(path, "[drain]\nmoves_per_node=5 \n");
    daemon.core = ha_core_new(&settings.core, "node1", 1);
    hd_part_conf.tick(&daemon);
    assert_int_equal(daemon.settings.core.moves_per_node, 5);
    ha_core_free(daemon.core);
    hd_part_conf.stop(&daemon);
    g_free(daemon.own.conf);
    g_remove(path);
    assert_int_equal(symlink("/nonexistent/hactl.conf", path), 0);
    g_autoptr(HaConf) lost = io_conf_read(path);
    assert_int_equal(ha_conf_problems(lost)->len, 1);
    g_remove(path);
    g_rmdir(dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(without_a_file_the_defaults_of_the_core),
        cmocka_unit_test(sensors_by_their_names),
        cmocka_unit_test(whatever_is_written_hactld_runs),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
