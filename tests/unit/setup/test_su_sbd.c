/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sbd's files and the watchdog devices, in a made-up root. No sbd runs here. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/setup/su_invitation.h"
#include "agent/setup/su_sbd.h"
#include "tests/unit/support/tree.h"

#include <string.h>
#include <unistd.h>

static char *made(const char *root, const char *path)
{
    char *full = g_strconcat(root, path, NULL);
    g_autofree char *dir = g_path_get_dirname(full);
    assert_int_equal(g_mkdir_with_parents(dir, 0755), 0);
    return full;
}

static void put(const char *root, const char *path, const char *text)
{
    g_autofree char *full = made(root, path);
    assert_true(g_file_set_contents(full, text, -1, NULL));
}

static void put_link(const char *root, const char *path, const char *target)
{
    g_autofree char *full = made(root, path);
    assert_int_equal(symlink(target, full), 0);
}

static int make_root(void **state)
{
    *state = g_dir_make_tmp("sbd-XXXXXX", NULL);
    return *state ? 0 : -1;
}

static int remove_root(void **state)
{
    remove_tree(*state);
    g_free(*state);
    return 0;
}

static void an_admins_file_is_read_and_kept(void **state)
{
    const char *root = *state;
    put(root, "/usr/sbin/sbd", "");
    put(root, "/etc/default/sbd",
        "#SBD_DEVICE=\"/dev/old\"\r\nSBD_WATCHDOG_TIMEOUT=5\n  SBD_WATCHDOG_TIMEOUT='15'\r\nSBD_DELAY_START=no\n"
        "SBD_MOVE_TO_ROOT_CGROUP=auto\nSBD_TIMEOUT_ACTION=flush,reboot");
    g_autoptr(SuSbd) before = su_sbd_read(root);
    assert_true(before->installed && !before->enabled && !before->ours && !before->pid);
    assert_int_equal(before->settings.timeout_s, 15);
    assert_null(before->settings.disk);

    const SuSbdSettings settings = {30, 65, (char *)"/dev/disk/by-id/wwn-1"};
    assert_true(su_sbd_configure(root, &settings, "other-name", "/dev/watchdog1", FALSE, NULL));
    g_autoptr(SuSbd) after = su_sbd_read(root);
    assert_true(after->ours);
    assert_string_equal(before->node, g_get_host_name());
    assert_string_equal(after->node, "other-name");
    assert_int_equal(after->settings.timeout_s, 30);
    assert_int_equal(after->settings.delay_s, 65);
    assert_string_equal(after->settings.disk, settings.disk);
    assert_string_equal(after->device, "/dev/watchdog1");
    g_autofree char *path = made(root, "/etc/default/sbd"), *text = NULL;
    assert_true(g_file_get_contents(path, &text, NULL, NULL));
    assert_non_null(strstr(text, "\nSBD_MOVE_TO_ROOT_CGROUP=auto\n"));
}

static void a_removed_package_can_be_disabled(void **state)
{
    const char *root = *state;
    put_link(root, "/etc/systemd/system/corosync.service.requires/sbd.service", "/nowhere/sbd.service");
    g_autoptr(SuSbd) before = su_sbd_read(root);
    assert_true(before->enabled && !before->installed);
    assert_true(su_sbd_disable(root, NULL));
    g_autoptr(SuSbd) after = su_sbd_read(root);
    assert_false(after->enabled);
}

static void a_running_sbd_tells_its_watchdog(void **state)
{
    const char *root = *state;
    put(root, "/etc/default/sbd", "SBD_WATCHDOG_TIMEOUT=5\n");
    put(root, "/run/sbd.pid", "      77\n");
    put(root, "/proc/77/comm", "bash\n");
    g_autoptr(SuSbd) stale = su_sbd_read(root);
    assert_int_equal(stale->pid, 0);

    put(root, "/proc/77/comm", "sbd\n");
    g_autoptr(SuSbd) unarmed = su_sbd_read(root);
    assert_int_equal(unarmed->pid, 77);
    assert_null(unarmed->identity);

    put_link(root, "/proc/77/fd/4", "/dev/watchdog");
    put(root, "/sys/class/watchdog/watchdog0/state", "active\n");
    put(root, "/sys/class/watchdog/watchdog0/identity", "iTCO_wdt\n");
    put(root, "/sys/class/watchdog/watchdog0/timeout", "30\n");
    g_autoptr(SuSbd) armed = su_sbd_read(root);
    assert_string_equal(armed->identity, "iTCO_wdt");
    assert_int_equal(armed->timeout_s, 30);
}

static void assert_watchdog(const char *root, const char *path, const char *holder)
{
    g_autoptr(SuWatchdog) watchdog = su_sbd_watchdog(root);
    assert_string_equal(watchdog->path, path);
    assert_int_equal(g_strcmp0(watchdog->holder, holder), 0);
}

static void hardware_comes_before_softdog(void **state)
{
    const char *root = *state;
    assert_null(su_sbd_watchdog(root));
    put(root, "/dev/watchdog", ""); /* ipmi_watchdog has no other name */
    assert_watchdog(root, "/dev/watchdog", NULL);
    put(root, "/dev/watchdog0", "");
    put(root, "/sys/class/watchdog/watchdog0/identity", "Software Watchdog\n");
    assert_watchdog(root, "/dev/watchdog0", NULL);
    put(root, "/dev/watchdog1", "");
    put(root, "/sys/class/watchdog/watchdog1/identity", "wdat_wdt\n");
    put(root, "/proc/9/comm", "sbd\n");
    put_link(root, "/proc/9/fd/3", "/dev/watchdog1");
    assert_watchdog(root, "/dev/watchdog1", NULL);
    g_autoptr(SuWatchdog) late = su_sbd_watchdog(root);
    assert_true(late->behind_softdog);
    put(root, "/proc/9/comm", "systemd\n");
    assert_watchdog(root, "/dev/watchdog1", "systemd");
}

static void an_invitation_carries_the_settings(void **state G_GNUC_UNUSED)
{
    static const guint8 zeros[256];
    g_autoptr(GBytes) key = g_bytes_new_static(zeros, sizeof zeros);
    g_autofree char *line = su_sbd_settings_format(&(SuSbdSettings){30, 65, (char *)"/dev/mapper/sbd"});
    const SuInvitation sent = {.conf = (char *)"totem {\ncluster_name: a\n}\nnodelist {\nnode {\nname: a\nring0_addr: "
                                               "10.0.0.1\n}\nnode {\nname: b\nring0_addr: 10.0.0.2\n}\n}\n",
        .key = key,
        .sbd = line};
    g_autofree char *text = su_invitation_format(&sent);
    g_autoptr(SuInvitation) read = su_invitation_parse(text, strlen(text), NULL);
    g_auto(SuSbdSettings) settings = {0};
    assert_true(su_sbd_settings_parse(read->sbd, &settings, NULL));
    assert_int_equal(settings.timeout_s, 30);
    assert_string_equal(settings.disk, "/dev/mapper/sbd");
    strstr(text, "\nsbd=")[6] ^= 1;
    assert_null(su_invitation_parse(text, strlen(text), NULL));

    const char *const bad[] = {"", "10 25", "0 25 -", "10 25 /dev/a\"b", "10 25 /etc/passwd", "10 x -"};
    for (guint i = 0; i < G_N_ELEMENTS(bad); i++)
        assert_false(su_sbd_settings_parse(bad[i], &settings, NULL));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(an_admins_file_is_read_and_kept, make_root, remove_root),
        cmocka_unit_test_setup_teardown(a_removed_package_can_be_disabled, make_root, remove_root),
        cmocka_unit_test_setup_teardown(a_running_sbd_tells_its_watchdog, make_root, remove_root),
        cmocka_unit_test_setup_teardown(hardware_comes_before_softdog, make_root, remove_root),
        cmocka_unit_test(an_invitation_carries_the_settings),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
