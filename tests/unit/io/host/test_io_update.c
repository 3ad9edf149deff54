/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a host knows of its own update, by the program that runs it and by the files that this leaves. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>
#include <glib/gstdio.h>
#include <unistd.h>
#include <utime.h>

#include "agent/io/host/io_update.h"

typedef struct {
    char *dir;
} World;

static int set_up(void **state)
{
    World *world = g_new0(World, 1);
    world->dir = g_dir_make_tmp("hactl-update-XXXXXX", NULL);
    assert_non_null(world->dir);
    *state = world;
    return 0;
}

static int tear_down(void **state)
{
    World *world = *state;
    g_autofree char *command = g_strdup_printf("rm -r '%s'", world->dir);
    assert_true(g_spawn_command_line_sync(command, NULL, NULL, NULL, NULL));
    g_free(world->dir);
    g_free(world);
    return 0;
}

static void put(const World *world, const char *name, const char *text)
{
    g_autofree char *path = g_build_filename(world->dir, name, NULL);
    assert_true(g_file_set_contents(path, text, -1, NULL));
}

/* @path: nullable: the programs that this host has. */
static void update_host(const World *world, const char *order, const char *command, const char *path)
{
    const char *argv[] = {HA_SOURCE_DIR "/packaging/host-update", order, NULL};
    put(world, "command", command);
    g_auto(GStrv) env = g_environ_setenv(g_get_environ(), "HACTL_UPDATE_DIR", world->dir, TRUE);
    env = g_environ_setenv(env, "HACTL_UPDATE_ROOT", world->dir, TRUE);
    if (path)
        env = g_environ_setenv(env, "PATH", path, TRUE);
    int status = -1;
    assert_true(g_spawn_sync(NULL, (char **)argv, env, 0, NULL, NULL, NULL, NULL, &status, NULL));
    assert_int_equal(status, 0);
    put(world, "order", order);
}

static void none_was_ordered(void **state)
{
    const World *world = *state;
    assert_null(io_update_read(world->dir));
}

static void one_that_ends_well(void **state)
{
    const World *world = *state;
    g_autofree char *command = g_strdup_printf("mkdir -p '%s/run'; touch '%s/run/reboot-required'; echo thing "
                                               ">'%s/run/reboot-required.pkgs'",
        world->dir, world->dir, world->dir);
    update_host(world, "7", command, NULL);
    g_autoptr(HaUpdateSaid) said = io_update_read(world->dir);
    assert_int_equal(said->order, 7);
    assert_int_equal(said->state, HA_UPDATE_SAID_DONE);
    assert_string_equal(said->reboot, "the system requests a reboot: thing");
}

static void one_that_fails_says_why(void **state)
{
    const World *world = *state;
    update_host(world, "8", "echo all is well; echo 'no space left' >&2; exit 100", NULL);
    g_autoptr(HaUpdateSaid) said = io_update_read(world->dir);
    assert_int_equal(said->state, HA_UPDATE_SAID_FAILED);
    assert_non_null(strstr(said->why, "status 100"));
    assert_non_null(strstr(said->why, "no space left"));
}

static void one_that_was_cut_off(void **state)
{
    const World *world = *state;
    update_host(world, "9", "true", NULL);
    put(world, "order", "10\n");
    g_autoptr(HaUpdateSaid) young = io_update_read(world->dir);
    assert_int_equal(young->state, HA_UPDATE_SAID_RUNS);
    assert_int_equal(young->order, 10);
    g_autofree char *path = g_build_filename(world->dir, "order", NULL);
    struct utimbuf long_ago = {1000, 1000};
    assert_int_equal(g_utime(path, &long_ago), 0);
    g_autoptr(HaUpdateSaid) said = io_update_read(world->dir);
    assert_int_equal(said->state, HA_UPDATE_SAID_FAILED);
    assert_non_null(strstr(said->why, "ended without a result"));
}

/* ---- other distributions ---- */

static void add_program(const char *dir, const char *name, const char *script)
{
    g_autofree char *program = g_build_filename(dir, name, NULL);
    g_autofree char *text = g_strconcat("#!/bin/sh\n", script, "\n", NULL);
    assert_true(g_file_set_contents_full(program, text, -1, G_FILE_SET_CONTENTS_NONE, 0700, NULL));
}

/* A host that has what host-update needs, and @manager as its package manager, which does as @script says. */
static char *path_with(const World *world, const char *manager, const char *script)
{
    static const char *const tools[] = {
        "sh", "cat", "flock", "grep", "sed", "awk", "sort", "tail", "head", "tr", "mv", "rm", "sync", "uname", "touch"};
    g_autofree char *dir = g_build_filename(world->dir, manager, NULL);
    assert_int_equal(g_mkdir(dir, 0700), 0);
    for (gsize i = 0; i < G_N_ELEMENTS(tools); i++) {
        g_autofree char *from = g_find_program_in_path(tools[i]), *to = g_build_filename(dir, tools[i], NULL);
        assert_int_equal(symlink(from, to), 0);
    }
    add_program(dir, manager, script);
    return g_steal_pointer(&dir);
}

/* What dnf 4.14 and zypper 1.14.42 said and how they ended, on a repository of three packages. */
static void other_package_managers(void **state)
{
    static const struct {
        const char *manager, *script;
        HaUpdateSaidState state;
        gboolean reboots;
    } rows[] = {
        {"dnf", "[ $1 != needs-restarting ] || { echo 'Reboot is required to fully utilize these updates.'; exit 1; }",
            HA_UPDATE_SAID_DONE, TRUE},
        {"dnf", "[ $1 != needs-restarting ] || { echo 'No such command: needs-restarting.' >&2; exit 1; }",
            HA_UPDATE_SAID_DONE, FALSE},
        {"dnf", "[ $1 = needs-restarting ] || exit 1", HA_UPDATE_SAID_FAILED, FALSE},
        {"zypper", "[ $2 != needs-rebooting ] || exit 102", HA_UPDATE_SAID_DONE, TRUE},
        {"zypper", "exit 0", HA_UPDATE_SAID_DONE, FALSE},
        {"zypper", "[ $2 != refresh ] || exit 4", HA_UPDATE_SAID_FAILED, FALSE},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        World world = {.dir = g_strdup_printf("%s/%zu", ((const World *)*state)->dir, i)};
        g_autofree char *dir = world.dir;
        assert_int_equal(g_mkdir(dir, 0700), 0);
        g_autofree char *path = path_with(&world, rows[i].manager, rows[i].script);
        update_host(&world, "7", "", path);
        g_autoptr(HaUpdateSaid) said = io_update_read(world.dir);
        if (said->state != rows[i].state || (said->reboot != NULL) != rows[i].reboots)
            fail_msg("row %zu: %d, %s, reboot %s", i, said->state, said->why, said->reboot);
    }
}

/* On a repository with a newer version that lacks something, one whose newest version is in another package's way, and
 * one that is held. */
#define APT_3_0                                                                                                        \
    "[ $1 = list ] || exit 0; cat <<'EOF'\n"                                                                           \
    "Listing...\n"                                                                                                     \
    "broken/unknown 1:2-1~deb13u1 all [upgradable from: 1:1-1]\n"                                                      \
    "held/stable,stable-security 2 amd64 [upgradable from: 1]\n"                                                       \
    "EOF"
#define DNF_4_14                                                                                                       \
    "[ \"$3\" = repoquery ] || exit 0; cat <<'EOF'\n"                                                                  \
    "broken 2-1\n\nlib 3-1\n\n"                                                                                        \
    "EOF"
#define ZYPPER_1_14                                                                                                    \
    "[ \"$4\" = list-updates ] || exit 0; cat <<'EOF'\n"                                                               \
    "<?xml version='1.0'?>\n<stream>\n<message type=\"info\">Loading repository data...</message>\n"                   \
    "<update-status version=\"0.6\">\n<update-list>\n"                                                                 \
    "<update kind=\"package\" name=\"broken\" edition=\"2-1\" arch=\"noarch\" edition-old=\"1-1\">"                    \
    "<summary>x</summary><description>x</description><license/><source url=\"file:/repo\" alias=\"t\"/></update>"      \
    "<update kind=\"package\" name=\"lib\" edition=\"3-1\" arch=\"noarch\" edition-old=\"2-1\">"                       \
    "<summary>x</summary><description>x</description><license/><source url=\"file:/repo\" alias=\"t\"/></update>"      \
    "</update-list>\n</update-status>\n</stream>\n"                                                                    \
    "EOF"

static void packages_that_were_left_out(void **state)
{
    static const struct {
        const char *manager, *script, *command, *kept;
    } rows[] = {
        {"apt-get", "exit 0", "", "broken: 1:1-1 -> 1:2-1~deb13u1, held: 1 -> 2"},
        {"dnf", DNF_4_14, "", "broken: 1-1 -> 2-1, lib: 2-1 -> 3-1"},
        {"zypper", ZYPPER_1_14, "", "broken: 1-1 -> 2-1, lib: 2-1 -> 3-1"},
        {"zypper", ZYPPER_1_14, "true", ""}, /* an admin's own command may mean to */
        {"dnf", "[ \"$3\" = repoquery ] || exit 0; echo 'No such command' >&2; exit 1", "", ""},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        World world = {.dir = g_strdup_printf("%s/%zu", ((const World *)*state)->dir, i)};
        g_autofree char *dir = world.dir;
        assert_int_equal(g_mkdir(dir, 0700), 0);
        g_autofree char *path = path_with(&world, rows[i].manager, rows[i].script);
        add_program(path, "apt", APT_3_0);
        add_program(path, "rpm", "echo 'broken 1-1'; echo 'lib 2-1'");
        update_host(&world, "7", rows[i].command, path);
        g_autoptr(HaUpdateSaid) said = io_update_read(world.dir);
        assert_int_equal(said->state, HA_UPDATE_SAID_DONE);
        g_ptr_array_add(said->kept, NULL);
        g_autofree char *kept = g_strjoinv(", ", (char **)said->kept->pdata);
        if (strcmp(kept, rows[i].kept) != 0)
            fail_msg("row %zu: %s", i, kept);
    }
}

static void odd_files(void **state G_GNUC_UNUSED)
{
    assert_null(io_update_parse(""));
    assert_null(io_update_parse("order x\nreboot y\n"));
    g_autoptr(HaUpdateSaid) said =
        io_update_parse("nonsense\norder 5\nchange a: 1 -> 2\nchange \nchange b: \xff\nfuture 1");
    assert_int_equal(said->order, 5);
    assert_int_equal(said->changes->len, 2);
    assert_true(g_utf8_validate(said->changes->pdata[1], -1, NULL));
}

static void os_release_chooses_the_package_manager(void **state)
{
    static const struct {
        const char *release, *used;
    } rows[] = {
        {"ID=\"opensuse-leap\"\nID_LIKE=\"suse opensuse\"\n", "zypper"},
        {"VERSION_ID=9\nID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\n", "dnf"},
        {"ID=debian\n", "apt-get"},
        {"ID=other\n", "apt-get"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        World world = {.dir = g_strdup_printf("%s/%zu", ((const World *)*state)->dir, i)};
        g_autofree char *dir = world.dir, *etc = g_build_filename(dir, "etc", NULL);
        assert_int_equal(g_mkdir_with_parents(etc, 0700), 0);
        put(&world, "etc/os-release", rows[i].release);
        g_autofree char *path = path_with(&world, "apt-get", "echo used apt-get; exit 1");
        add_program(path, "dnf", "echo used dnf; exit 1");
        add_program(path, "zypper", "echo used zypper; exit 1");
        update_host(&world, "7", "", path);
        g_autoptr(HaUpdateSaid) said = io_update_read(world.dir);
        g_autofree char *wanted = g_strconcat("used ", rows[i].used, NULL);
        if (!strstr(said->why, wanted))
            fail_msg("row %zu: %s", i, said->why);
    }
}

/* The file "held" has a line for each time that the lock is still held. */
static void the_lock_of_apts_lists_is_waited_for(void **state)
{
    static const char apt_get[] = "[ -s \"$HACTL_UPDATE_DIR/held\" ] || exit 0; sed -i 1d \"$HACTL_UPDATE_DIR/held\"\n"
                                  "echo 'E: Could not get lock /var/lib/apt/lists/lock. It is held by process 7' >&2\n"
                                  "echo 'E: Unable to lock directory /var/lib/apt/lists/' >&2; exit 100";
    const World *world = *state;
    g_autofree char *path = path_with(world, "apt-get", apt_get), *for_ever = g_strnfill(100, '\n');
    add_program(path, "sleep", "exit 0");
    put(world, "held", "\n\n\n");
    update_host(world, "7", "", path);
    g_autoptr(HaUpdateSaid) done = io_update_read(world->dir);
    assert_int_equal(done->state, HA_UPDATE_SAID_DONE);
    put(world, "held", for_ever);
    update_host(world, "8", "", path);
    g_autoptr(HaUpdateSaid) failed = io_update_read(world->dir);
    assert_int_equal(failed->state, HA_UPDATE_SAID_FAILED);
    assert_non_null(strstr(failed->why, "status 100"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(none_was_ordered, set_up, tear_down),
        cmocka_unit_test_setup_teardown(one_that_ends_well, set_up, tear_down),
        cmocka_unit_test_setup_teardown(one_that_fails_says_why, set_up, tear_down),
        cmocka_unit_test_setup_teardown(one_that_was_cut_off, set_up, tear_down),
        cmocka_unit_test_setup_teardown(other_package_managers, set_up, tear_down),
        cmocka_unit_test_setup_teardown(packages_that_were_left_out, set_up, tear_down),
        cmocka_unit_test(odd_files),
        cmocka_unit_test_setup_teardown(os_release_chooses_the_package_manager, set_up, tear_down),
        cmocka_unit_test_setup_teardown(the_lock_of_apts_lists_is_waited_for, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
