/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a host notes of a VM that moves with its disks. */
#include "resource-agents/migrate/ra_carry_mark.h"

#include "agent/image/io_local_images.h"
#include "resource-agents/common/ra_disk_host.h"
#include "resource-agents/migrate/ra_carry_files.h"

#include <glib/gstdio.h>
#include <string.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

typedef struct {
    RaEnv env;
    char *dir;
} World;

static int set_up(void **state)
{
    World *world = g_new0(World, 1);

    world->dir = g_dir_make_tmp("hactl-carry-XXXXXX", NULL);
    world->env.definitions_dir = g_build_filename(world->dir, "definitions", NULL);
    world->env.vm = g_strdup("web 1");
    world->env.node = g_strdup("node1");
    *state = world;
    return 0;
}

static int tear_down(void **state)
{
    World *world = *state;
    g_autofree char *notes = g_build_filename(world->dir, "carried", NULL);

    assert_int_equal(g_rmdir(notes), 0); /* so each test has cleared up */
    assert_int_equal(g_rmdir(world->dir), 0);
    ra_env_clear(&world->env);
    g_free(world->dir);
    g_free(world);
    return 0;
}

static void assert_first(const RaEnv *env, RaCarryMark mark, const char *node)
{
    RaCarryMark found = RA_CARRY_MARKS;
    g_autofree char *other = ra_carry_mark_find(env, &found);

    assert_int_equal(found, mark);
    if (node)
        assert_string_equal(other, node);
    else
        assert_null(other);
}

/* A copy that is still to go elsewhere must not hide where the VM goes now. */
static void what_matters_comes_first(void **state)
{
    const RaEnv *env = &((World *)*state)->env;

    assert_first(env, RA_CARRY_MARKS, NULL);
    assert_true(ra_carry_mark_put(env, RA_CARRY_STAYS, "node2", "", NULL));
    assert_first(env, RA_CARRY_STAYS, "node2");
    assert_true(ra_carry_mark_put(env, RA_CARRY_TO, "node3", "", NULL));
    assert_first(env, RA_CARRY_TO, "node3");
    ra_carry_mark_drop(env, RA_CARRY_TO, "node3");
    assert_first(env, RA_CARRY_STAYS, "node2");
    ra_carry_mark_drop(env, RA_CARRY_STAYS, "node2");
    ra_carry_mark_drop(env, RA_CARRY_STAYS, "node2");
    assert_first(env, RA_CARRY_MARKS, NULL);
}

static void others_are_not_meant(void **state)
{
    RaEnv *env = &((World *)*state)->env;
    RaEnv other = *env;

    other.vm = (char *)"web 10";
    assert_true(ra_carry_mark_put(&other, RA_CARRY_LEFT, "node2", "", NULL));
    assert_first(env, RA_CARRY_MARKS, NULL);
    assert_first(&other, RA_CARRY_LEFT, "node2");
    ra_carry_mark_drop(&other, RA_CARRY_LEFT, "node2");
}

static void a_host_may_be_a_uri(void **state)
{
    const RaEnv *env = &((World *)*state)->env;
    const char *uri = "qemu+ssh://root@[fd00::1]:22/system?no_verify=1";
    g_autofree char *there = ra_carry_mark_there(env, RA_CARRY_FROM, uri, "/srv/vms/web.img");
    g_autofree char *member = ra_carry_mark_there(env, RA_CARRY_FROM, "node2", "/srv/vms/web.img");

    assert_true(ra_carry_mark_put(env, RA_CARRY_TO, uri, "", NULL));
    assert_first(env, RA_CARRY_TO, uri);
    ra_carry_mark_drop(env, RA_CARRY_TO, uri);
    assert_true(g_str_has_prefix(there, "/srv/vms/.hactl:"));
    assert_non_null(strstr(member, "/carried/"));
    assert_true(g_str_has_suffix(member, ":from:node1"));
}

static char *file_in(const World *world, const char *name)
{
    char *path = g_build_filename(world->dir, name, NULL);

    assert_true(g_file_set_contents(path, name, -1, NULL));
    return path;
}

static RaCarryFiles *record_with(const RaEnv *env, const char *path)
{
    g_autofree char *xml =
        g_markup_printf_escaped("<domain><name>a</name><devices><disk type='file'><source file='%s'/>"
                                "<target dev='vda'/></disk></devices></domain>",
            path);
    g_autoptr(MigDomain) domain = mig_domain_parse(xml, strlen(xml), NULL);
    g_autoptr(RaCarryFiles) files = ra_carry_files_new(env, domain, NULL);
    g_autofree char *text = ra_carry_files_format(files);

    assert_true(ra_carry_mark_put(env, RA_CARRY_LEFT, "node2", text, NULL));
    g_autofree char *read = ra_carry_mark_read(env, RA_CARRY_LEFT, "node2");
    ra_carry_mark_drop(env, RA_CARRY_LEFT, "node2");
    return ra_carry_files_parse(read);
}

static void only_recorded_images_are_renamed(void **state)
{
    const World *world = *state;
    g_autofree char *copied = file_in(world, "copied 1\n.img"), *pending = file_in(world, "pending.img");
    g_autoptr(RaCarryFiles) files = record_with(&world->env, pending), none = ra_carry_files_parse("");
    g_autoptr(GPtrArray) defined = g_ptr_array_new();

    g_ptr_array_add(defined, copied);
    g_autofree char *replaced = file_in(world, "pending.img"); /* another file of the recorded name */
    assert_null(ra_carry_files_set_aside(&world->env, files, defined));
    g_autofree char *name = ra_carry_files_set_aside(&world->env, none, defined); /* as earlier versions did */
    assert_true(g_str_has_prefix(name, copied));
    assert_int_equal(g_unlink(name), 0);

    g_autoptr(RaCarryFiles) again = record_with(&world->env, replaced);
    g_autofree char *moved = ra_carry_files_set_aside(&world->env, again, defined);
    assert_true(g_str_has_prefix(moved, replaced));
    assert_int_equal(g_unlink(moved), 0);
}

static void a_target_discards_only_what_was_made_for_it(void **state)
{
    const World *world = *state;
    g_autofree char *copy = file_in(world, "copy.img"), *other = file_in(world, "other.img");
    g_autofree char *made = ra_carry_mark_image(&world->env, copy), *dir = g_path_get_dirname(made);
    g_autoptr(GPtrArray) defined = g_ptr_array_new();

    g_ptr_array_add(defined, copy);
    g_ptr_array_add(defined, other);
    assert_false(ra_carry_files_discard(&world->env, defined));
    assert_int_equal(g_mkdir(dir, 0700), 0);
    assert_true(g_file_set_contents(made, "", 0, NULL));
    assert_true(ra_carry_files_discard(&world->env, defined));
    assert_int_equal(g_unlink(other), 0);

    g_autoptr(GDir) left = g_dir_open(world->dir, 0, NULL);
    guint kept = 0;
    for (const char *name = g_dir_read_name(left); name; name = g_dir_read_name(left)) {
        g_autofree char *path = g_build_filename(world->dir, name, NULL);
        kept += g_str_has_prefix(name, "copy.img.moved-") && g_unlink(path) == 0;
    }
    assert_int_equal(kept, 1);
}

static void another_hosts_file_is_not_started(void **state)
{
    World *world = *state;
    RaEnv *env = &world->env;
    g_autofree char *image = file_in(world, "a b.img"), *notes = g_build_filename(world->dir, "carried", NULL);
    g_autoptr(GPtrArray) paths = g_ptr_array_new();

    assert_int_equal(g_mkdir(notes, 0700), 0);
    g_ptr_array_add(paths, image);
    env->peers = g_strdup("node2-");
    g_autofree char *unrecorded = ra_disk_host_check(env, NULL, paths);
    assert_non_null(strstr(unrecorded, "node2 may have a disk of the same name"));
    g_autofree char *record = io_local_images_record("node2", paths, NULL);
    assert_null(ra_disk_host_check(env, record, paths)); /* the very same file */
    g_free(file_in(world, "a b.img"));
    g_autofree char *why = ra_disk_host_check(env, record, paths), *proof = ra_disk_host_proof(env, record),
                    *dir = g_path_get_dirname(proof);
    assert_non_null(strstr(why, "the VM's disk is on node2"));

    assert_int_equal(g_mkdir(dir, 0700), 0);
    assert_true(g_file_set_contents(proof, "", 0, NULL));
    assert_null(ra_disk_host_check(env, record, paths)); /* it has just arrived */
    record[strlen("node")] = '3';
    g_autofree char *later = ra_disk_host_check(env, record, paths);
    assert_non_null(later);
    record[strlen("node")] = '1';
    assert_null(ra_disk_host_check(env, record, paths)); /* restored from a backup on its own host */
    ra_disk_host_forget(env);
    assert_int_equal(g_rmdir(dir), 0);
    assert_int_equal(g_unlink(image), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(what_matters_comes_first, set_up, tear_down),
        cmocka_unit_test_setup_teardown(others_are_not_meant, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_host_may_be_a_uri, set_up, tear_down),
        cmocka_unit_test_setup_teardown(only_recorded_images_are_renamed, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_target_discards_only_what_was_made_for_it, set_up, tear_down),
        cmocka_unit_test_setup_teardown(another_hosts_file_is_not_started, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
