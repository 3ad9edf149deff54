/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Snapshots of a stopped VM, with real images and a cluster that the test plays. Byte N of the pattern marks step N. */
#include "tests/unit/disk/snapshot_world.h"

/* ---- tests ---- */

static void each_position_is_deleted(void **state)
{
    World *world = *state;
    g_autofree char *first = top_of(world, "vda");
    three_snapshots(world);
    assert_done(world, create(world, "d"));
    write_step(world, "vda", 5);
    assert_done(world, erase(world, "b"));
    assert_done(world, erase(world, "d"));
    assert_done(world, erase(world, "a"));
    assert_steps(world, "vda", 5);
    assert_done(world, revert(world, "c"));
    assert_steps(world, "vda", 3);
    assert_done(world, erase(world, "c"));
    assert_steps(world, "vda", 3);
    g_autofree char *last = top_of(world, "vda");
    assert_string_equal(last, first);
    assert_int_equal(count_files(world), 1);
    assert_null(strstr(world->xml, "metadata"));
    assert_string_equal(world->remarks->str, "");
}

static void a_revert_keeps_a_later_disk(void **state)
{
    World *world = *state;
    write_step(world, "vda", 1);
    assert_done(world, create(world, "a"));
    add_disk(world, "vdb", "qcow2");
    write_step(world, "vdb", 1);
    assert_done(world, create(world, "b"));
    write_step(world, "vda", 2);
    write_step(world, "vdb", 2);
    const DkSnapshotOrder order = order_for(world, "a");
    assert_refused(world, dk_snapshot_revert(&order, 0, &world->error), "another snapshot");
    assert_done(world, revert(world, "a"));
    assert_steps(world, "vda", 1);
    assert_steps(world, "vdb", 2);
    assert_int_equal(count_files(world), 4);
    assert_false(erase(world, "b"));
    assert_int_equal(world->error->code, DK_COPY_ERROR_UNKNOWN);
}

/* Before and after each of its three writes, in turn. */
static void a_deletion_is_repeated_after_a_crash(void **state)
{
    World *world = *state;
    static const char *const names[] = {"c", "a"};
    three_snapshots(world);
    for (guint i = 0; i < G_N_ELEMENTS(names); i++) {
        for (guint crash = 0; crash < 5; crash++) {
            world->dies_at = 1;
            world->dies_after = crash % 2;
            assert_false(erase(world, names[i]));
            assert_steps(world, "vda", 4);
            if (crash > 0)
                assert_refused(world, revert(world, "b"), "was interrupted");
        }
        world->dies_at = 0;
        assert_done(world, erase(world, names[i]));
    }
    assert_done(world, revert(world, "b"));
    assert_steps(world, "vda", 2);
    assert_int_equal(count_files(world), 2);
}

static void overlays_outlive_an_uncertain_write(void **state)
{
    World *world = *state;
    write_step(world, "vda", 1);
    world->dies_at = 1;
    world->dies_after = TRUE;
    assert_false(create(world, "a"));
    write_step(world, "vda", 2);
    assert_steps(world, "vda", 2);
    assert_false(revert(world, "a"));
    assert_steps(world, "vda", 1);
    assert_int_equal(count_files(world), 3);
    world->dies_at = 0;
    assert_done(world, erase(world, "a"));
    assert_int_equal(count_files(world), 1);
}

static void the_base_of_another_vm_stays_as_it_is(void **state)
{
    World *world = *state;
    g_autofree char *first = top_of(world, "vda");
    assert_done(world, create(world, "a"));
    g_autofree char *second = top_of(world, "vda");
    assert_done(world, create(world, "b"));
    set_places(world, first);
    assert_refused(world, erase(world, "a"), "the VM clone uses");
    set_places(world, second);
    assert_refused(world, erase(world, "a"), "the VM clone uses");
    assert_refused(world, erase(world, "b"), "the VM clone uses");
    assert_refused(world, revert(world, "a"), "the VM clone uses");
    assert_done(world, revert(world, "b"));
}

static void a_chain_that_was_changed_by_hand_is_left_alone(void **state)
{
    World *world = *state;
    g_autofree char *first = top_of(world, "vda");
    assert_done(world, create(world, "a"));
    g_autofree char *overlay = top_of(world, "vda"), *xml = world->xml;
    TOOL("qemu-img", "commit", "-q", overlay);
    world->xml = io_snapshots_set_chain(xml, "vda", (const char *const[]){first, NULL}, NULL);
    assert_refused(world, revert(world, "a"), "outside hactl");
    assert_refused(world, erase(world, "a"), "--keep-files");
    const DkSnapshotOrder order = order_for(world, "a");
    assert_done(world, dk_snapshot_forget(&order, &world->error));
    assert_null(strstr(world->xml, "snapshot name"));
    assert_int_equal(count_files(world), 2);
}

static void only_own_files_are_deleted(void **state)
{
    World *world = *state;
    g_autofree char *other = g_build_filename(world->dir, "other.qcow2", NULL);
    assert_true(g_file_set_contents(other, "", 0, NULL));
    assert_done(world, create(world, "a"));
    g_autofree char *in_use = top_of(world, "vda"), *xml = NULL;
    assert_done(world, create(world, "b"));
    g_autoptr(IoSnapshots) record = io_snapshots_read(xml = world->xml);
    g_ptr_array_add(record->leftovers, g_strdup(other));
    g_ptr_array_add(record->leftovers, g_strdup(in_use));
    world->xml = io_snapshots_write(xml, record);
    assert_done(world, erase(world, "b"));
    assert_int_equal(count_files(world), 3);
    assert_non_null(strstr(world->remarks->str, "hactl did not create it"));
    assert_non_null(strstr(world->remarks->str, "the VM still uses it"));
}

static void a_refusal_leaves_no_file(void **state)
{
    World *world = *state;
    assert_done(world, create(world, "a"));
    assert_refused(world, create(world, "a"), "already has");
    g_autofree char *filler = g_strnfill(230000, 'x'), *large = g_strdup_printf("<title>%s</title><devices>", filler);
    replace(world, "<devices>", large);
    assert_refused(world, create(world, "b"), "too large");
    add_disk(world, "vdb", "raw");
    assert_refused(world, create(world, "b"), "format raw");
    assert_int_equal(count_files(world), 3);
}

static char *bitmaps_of(const World *world)
{
    g_autofree char *top = top_of(world, "vda");
    g_autoptr(GPtrArray) chain = dk_chain_read(top, NULL);
    const GPtrArray *bitmaps = ((const DkLink *)chain->pdata[0])->bitmaps;
    GString *names = g_string_new(NULL);
    for (guint i = 0; i < bitmaps->len; i++) {
        assert_true(((const DkBitmap *)bitmaps->pdata[i])->valid);
        g_string_append(names, ((const DkBitmap *)bitmaps->pdata[i])->name);
    }
    return g_string_free(names, FALSE);
}

static void bitmaps_continue_but_not_across_a_revert(void **state)
{
    World *world = *state;
    g_autofree char *first = top_of(world, "vda");
    TOOL("qemu-img", "bitmap", "--add", first, "1");
    assert_done(world, create(world, "a"));
    g_autofree char *continued = bitmaps_of(world), *overlay = top_of(world, "vda");
    assert_string_equal(continued, "1");
    TOOL("qemu-img", "bitmap", "--add", overlay, "2");
    assert_done(world, erase(world, "a"));
    g_autofree char *merged = bitmaps_of(world);
    assert_true(g_str_equal(merged, "12") || g_str_equal(merged, "21"));
    assert_done(world, create(world, "b"));
    assert_done(world, revert(world, "b"));
    assert_done(world, erase(world, "b"));
    g_autofree char *reverted = bitmaps_of(world);
    assert_string_equal(reverted, "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(each_position_is_deleted, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_revert_keeps_a_later_disk, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_deletion_is_repeated_after_a_crash, set_up, tear_down),
        cmocka_unit_test_setup_teardown(overlays_outlive_an_uncertain_write, set_up, tear_down),
        cmocka_unit_test_setup_teardown(the_base_of_another_vm_stays_as_it_is, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_chain_that_was_changed_by_hand_is_left_alone, set_up, tear_down),
        cmocka_unit_test_setup_teardown(only_own_files_are_deleted, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_refusal_leaves_no_file, set_up, tear_down),
        cmocka_unit_test_setup_teardown(bitmaps_continue_but_not_across_a_revert, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
