/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Definitions that are older than the storage, in chosen and in random histories. */
#include "tests/unit/disk/snapshot_world.h"

#include "agent/image/io_trail.h"

static gboolean rescan(World *world, const char *use)
{
    const DkSnapshotOrder order = order_for(world, "");
    g_autofree char *text = dk_snapshot_rescan(&order, use, &world->error);
    return text != NULL;
}

static gboolean may_start(const World *world)
{
    g_autoptr(IoLineage) lineage = io_lineage_read(world->xml);
    g_autofree char *refusal = ha_lineage_refusal(&lineage->model, "web");
    return refusal == NULL;
}

static void restore(World *world, const char *xml)
{
    g_free(world->xml);
    world->xml = g_strdup(xml);
}

static void an_older_definition_changes_no_image(void **state)
{
    World *world = *state;
    assert_done(world, create(world, "a"));
    write_step(world, "vda", 1);
    g_autofree char *backup = g_strdup(world->xml);
    assert_done(world, create(world, "b"));
    write_step(world, "vda", 2);
    g_autofree char *latest = g_strdup(world->xml), *top = top_of(world, "vda");
    restore(world, backup);
    assert_refused(world, erase(world, "a"), "snapshot rescan");
    assert_refused(world, revert(world, "a"), "snapshot rescan");
    assert_refused(world, create(world, "c"), "snapshot rescan");
    assert_done(world, rescan(world, NULL));
    assert_string_equal(world->xml, latest);

    /* hactl 0.10.0 wrote no marks. */
    assert_true(io_overlay_mark(top, HA_OVERLAY_UNMARKED, NULL, NULL));
    restore(world, backup);
    assert_refused(world, rescan(world, NULL), "cannot tell");
    assert_refused(world, rescan(world, world->dir), "not a version");
    assert_done(world, rescan(world, top));
    assert_done(world, erase(world, "a"));
    assert_steps(world, "vda", 2);
}

static void a_lost_overlay_is_not_replaced_by_its_image(void **state)
{
    World *world = *state;
    assert_done(world, create(world, "a"));
    g_autofree char *top = top_of(world, "vda");
    assert_int_equal(g_unlink(top), 0);
    assert_refused(world, rescan(world, NULL), "restore the file");
}

static void a_merged_overlay_never_prevents_a_start(void **state)
{
    World *world = *state;
    add_disk(world, "vdb", "qcow2");
    assert_done(world, create(world, "a"));
    write_step(world, "vda", 1);
    write_step(world, "vdb", 1);
    g_autofree char *backup = g_strdup(world->xml);
    world->dies_at = 2;
    world->dies_after = TRUE;
    assert_false(erase(world, "a"));
    assert_true(may_start(world));
    world->dies_at = 0;
    const DkSnapshotOrder order = order_for(world, "a");
    assert_done(world, dk_snapshot_forget(&order, &world->error));
    assert_true(may_start(world));
    write_step(world, "vda", 2);
    restore(world, backup);
    assert_false(may_start(world));
    assert_done(world, rescan(world, NULL));
    assert_steps(world, "vda", 2);
    assert_steps(world, "vdb", 1);
}

static void a_revert_changes_the_generation_id(void **state)
{
    World *world = *state;
    replace(world, "<devices>", "<genid>" UUID "</genid><devices>");
    assert_done(world, create(world, "a"));
    assert_non_null(strstr(world->xml, "<genid>" UUID));
    assert_done(world, revert(world, "a"));
    assert_null(strstr(world->xml, "<genid>" UUID));
    assert_true(g_regex_match_simple("<genid>[-0-9a-f]{36}<", world->xml, 0, 0));
}

/* ---- storage moves, and virsh ---- */

static void go_over(World *world, const char *to)
{
    g_autofree char *from = top_of(world, "vda");
    g_autofree char *xml = io_snapshots_set_chain(world->xml, "vda", (const char *const[]){to, NULL}, NULL);
    restore(world, xml);
    assert_true(io_trail_leave(UUID, (IoTrailImage){from, "qcow2"}, (IoTrailImage){to, "qcow2"}, NULL));
}

static void virsh_snapshot(World *world, const char *name)
{
    g_autofree char *top = top_of(world, "vda"), *overlay = g_build_filename(world->dir, name, NULL);
    TOOL("qemu-img", "create", "-q", "-f", "qcow2", "-F", "qcow2", "-b", top, overlay);
    go_over(world, overlay);
}

static void move(World *world, const char *name)
{
    g_autofree char *top = top_of(world, "vda"), *copy = g_build_filename(world->dir, name, NULL);
    TOOL("qemu-img", "convert", "-O", "qcow2", top, copy);
    go_over(world, copy);
    assert_int_equal(g_unlink(top), 0);
}

static void assert_found(World *world, const char *backup, guint step)
{
    restore(world, backup);
    assert_false(may_start(world));
    assert_done(world, rescan(world, NULL));
    assert_true(may_start(world));
    assert_steps(world, "vda", step);
}

static void a_rescan_follows_virsh_and_moves(void **state)
{
    World *world = *state;
    g_autofree char *first = g_strdup(world->xml), *base = top_of(world, "vda");
    virsh_snapshot(world, "nightly");
    write_step(world, "vda", 1);
    assert_found(world, first, 1);
    g_autofree char *second = g_strdup(world->xml), *overlay = top_of(world, "vda");
    TOOL("qemu-img", "commit", "-q", "-d", overlay);
    go_over(world, base);
    assert_true(may_start(world));
    write_step(world, "vda", 2);
    assert_found(world, second, 2);
    assert_done(world, create(world, "a"));
    const DkSnapshotOrder order = order_for(world, "a");
    assert_done(world, dk_snapshot_forget(&order, &world->error));
    move(world, "moved");
    write_step(world, "vda", 3);
    assert_found(world, first, 3);
    assert_found(world, second, 3);

    g_autofree char *moved = top_of(world, "vda");
    set_places(world, moved);
    restore(world, first);
    assert_refused(world, rescan(world, NULL), "the VM clone");
}

static void an_admin_can_return_to_a_former_image(void **state)
{
    World *world = *state;
    write_step(world, "vda", 1);
    g_autofree char *first = g_strdup(world->xml), *base = top_of(world, "vda");
    virsh_snapshot(world, "by-edit");
    assert_true(io_trail_end_all(world->xml, first, NULL));
    restore(world, first);
    assert_true(may_start(world));
    virsh_snapshot(world, "by-rescan");
    write_step(world, "vda", 2);
    restore(world, first);
    assert_done(world, rescan(world, base));
    assert_true(may_start(world));
    assert_steps(world, "vda", 1);
}

static void a_former_image_can_be_a_second_disk(void **state)
{
    World *world = *state;
    add_disk(world, "vdb", "raw");
    g_autofree char *current = top_of(world, "vda"), *former = top_of(world, "vdb");
    assert_true(io_trail_leave(UUID, (IoTrailImage){former, "raw"}, (IoTrailImage){current, "qcow2"}, NULL));
    assert_true(may_start(world));
}

static void a_rescan_takes_over_the_new_format(void **state)
{
    World *world = *state;
    add_disk(world, "vdb", "raw");
    g_autofree char *raw = top_of(world, "vdb"), *overlay = g_strconcat(raw, ".s1", NULL);
    TOOL("qemu-img", "create", "-q", "-f", "qcow2", "-F", "raw", "-b", raw, overlay);
    assert_true(io_trail_leave(UUID, (IoTrailImage){raw, "raw"}, (IoTrailImage){overlay, "qcow2"}, NULL));
    assert_false(may_start(world));
    assert_done(world, rescan(world, NULL));
    assert_non_null(strstr(world->xml, "vdb.raw.s1"));
    assert_null(strstr(world->xml, "type=\"raw\""));
}

/* ---- disks that are not files on shared storage ---- */

#define DISK(type, format, source)                                                                                     \
    "<disk type='" type "' device='disk'><driver name='qemu' type='" format "'/>" source "<target dev='vda'/></disk>"
#define VOLUME(name)                                                                                                   \
    DISK("network", "raw",                                                                                             \
        "<source protocol='rbd' name='vms/" name "'><host name='mon'/><auth username='" name "'/></source>")
#define DEVICE DISK("block", "raw", "<source dev='/dev/san/web 100%'/>")

static void record(const char *before, const char *after)
{
    g_auto(GStrv) used = io_trail_entries_used(before, after), left = io_trail_entries_left(before, after);
    assert_true(record_former(UUID, (const char *const *)used, NULL));
    assert_true(record_former(UUID, (const char *const *)left, NULL));
}

/* Returns: (transfer full) the new definition. */
static char *move_to(World *world, const char *disk)
{
    char *xml = dk_domain_with(world->xml, disk);
    record(world->xml, xml);
    restore(world, xml);
    assert_true(may_start(world));
    return xml;
}

static char *file_disk(const char *path)
{
    return g_markup_printf_escaped(DISK("file", "qcow2", "<source file='%s'/>"), path);
}

static void assert_rescan_finds(World *world, const char *backup, const char *part)
{
    restore(world, backup);
    assert_false(may_start(world));
    assert_true(io_lineage_has_strays(backup, backup));
    assert_done(world, rescan(world, NULL));
    assert_true(may_start(world));
    assert_non_null(strstr(world->xml, part));
}

static void a_disk_is_followed_across_devices_and_servers(void **state)
{
    World *world = *state;
    g_autofree char *on_file = g_strdup(world->xml), *first = move_to(world, VOLUME("first"));
    g_autofree char *on_device = move_to(world, DEVICE), *second = move_to(world, VOLUME("second"));
    const char *const backups[] = {on_file, first, on_device, second};
    for (guint i = 0; i < 3; i++) {
        assert_rescan_finds(world, backups[i], "username=\"second\"");
        assert_null(strstr(world->xml, "first"));
    }
    g_autofree char *path = g_build_filename(world->dir, "last", NULL), *disk = file_disk(path);
    TOOL("qemu-img", "create", "-q", "-f", "qcow2", path, "4M");
    g_free(move_to(world, disk));
    write_step(world, "vda", 1);
    for (guint i = 0; i < G_N_ELEMENTS(backups); i++) {
        assert_rescan_finds(world, backups[i], "/last\"");
        assert_null(strstr(world->xml, "<auth"));
        assert_steps(world, "vda", 1);
    }
}

static void a_former_volume_can_be_used_again(void **state)
{
    World *world = *state;
    g_autofree char *first = move_to(world, VOLUME("first")), *second = move_to(world, VOLUME("second"));
    g_free(move_to(world, VOLUME("first")));
    assert_rescan_finds(world, second, "vms/first");
    restore(world, second);
    assert_done(world, rescan(world, "rbd://mon/vms/second"));
    assert_string_equal(world->xml, second);
    assert_true(may_start(world));
}

static void a_local_image_counts_as_former_until_it_is_written(void **state)
{
    World *world = *state;
    g_autofree char *local = g_strdup(world->xml);
    g_free(move_to(world, DEVICE));
    restore(world, local);
    assert_false(may_start(world));
    g_autofree char *path = top_of(world, "vda");
    TOOL("touch", "-d", "1 hour", path);
    assert_true(may_start(world));
}

static void the_list_of_former_disks_is_bounded(void **state)
{
    g_autofree char *list = g_strdup("%zz 0  /dev/damaged \n\nshort 0");
    IoNoteLeft note = {.format = "", .to = "/dev/next"};
    for (guint i = 0; i <= IO_FORMER_ENTRIES_MAX; i++) {
        g_autofree char *name = g_strdup_printf("/dev/%u", i), *entry = io_former_entry(name, &note), *before = list;
        list = io_former_apply(before, (const char *const[]){entry, NULL});
    }
    g_auto(GStrv) lines = g_strsplit(list, "\n", -1), oldest = io_former_find(list, "/dev/1", &note);
    assert_int_equal(g_strv_length(lines), IO_FORMER_ENTRIES_MAX);
    assert_non_null(oldest);
    assert_null(io_former_find(list, "/dev/0", &note));
}

/* ---- random histories ---- */

/* A snapshot's name is "STEP-SERIAL". */
typedef struct {
    GRand *random;
    GPtrArray *backups;
    guint step, serial;
    char *clone, *clone_copy;
} History;

static gpointer draw(const History *history, const GPtrArray *array)
{
    return array->len ? array->pdata[g_rand_int_range(history->random, 0, (gint)array->len)] : NULL;
}

static gboolean is_done_unless_cloned(const World *world, const History *history, gboolean ok)
{
    if (!ok)
        assert_refused(world, ok, history->clone);
    return ok;
}

static void toggle_clone(const History *history, const IoSnapshot *snapshot)
{
    if (g_file_test(history->clone, G_FILE_TEST_EXISTS)) {
        TOOL("qemu-img", "compare", history->clone, history->clone_copy);
        assert_int_equal(g_unlink(history->clone), 0);
    } else if (snapshot) {
        const char *image = io_snapshot_disk(snapshot, "vda")->image;
        g_autofree char *other_path = g_strconcat(".", strrchr(image, '/'), NULL);
        TOOL("qemu-img", "create", "-q", "-f", "qcow2", "-F", "qcow2", "-b", other_path, history->clone);
        TOOL("qemu-img", "convert", history->clone, history->clone_copy);
    }
}

static void restore_and_rescan(World *world, const History *history)
{
    g_autofree char *listed = io_snapshots_summary(world->xml);
    restore(world, draw(history, history->backups));
    if (may_start(world))
        assert_steps(world, "vda", history->step);
    assert_done(world, rescan(world, NULL));
    g_autofree char *recovered = io_snapshots_summary(world->xml);
    assert_string_equal(recovered, listed);
}

/* A backup is made while the deletion is interrupted. */
static void erase_with_crash(World *world, const History *history, const char *name)
{
    world->dies_at = (guint)g_rand_int_range(history->random, 0, 3);
    world->dies_after = g_rand_boolean(history->random);
    gboolean ok = erase(world, name);
    world->dies_at = 0;
    if (world->dead) {
        assert_true(may_start(world));
        g_ptr_array_add(history->backups, g_strdup(world->xml));
        ok = erase(world, name);
    }
    is_done_unless_cloned(world, history, ok);
}

/* A revert keeps the overlays from virsh, which would then be in the way of a merge. */
static gboolean revert_and_tidy(World *world, const History *history, const char *name)
{
    g_autofree char *top = top_of(world, "vda");
    g_autoptr(GPtrArray) before = dk_chain_read(top, NULL), cloned = dk_chain_read(history->clone, NULL);
    if (!revert(world, name))
        return FALSE;
    g_autofree char *new_top = top_of(world, "vda");
    g_autoptr(GPtrArray) after = dk_chain_read(new_top, NULL);
    for (guint i = 0; i < before->len; i++) {
        const char *path = ((const DkLink *)before->pdata[i])->path;
        if (!io_overlay_is(path) && dk_chain_index(after, path) < 0 && !(cloned && dk_chain_index(cloned, path) >= 0))
            assert_int_equal(g_unlink(path), 0);
    }
    return TRUE;
}

static void take_random_step(World *world, History *history)
{
    g_autoptr(IoSnapshots) record = io_snapshots_read(world->xml);
    const IoSnapshot *snapshot = draw(history, record->list);
    g_autofree char *name = g_strdup_printf("%u-%u", history->step, history->serial++);
    gint kind = g_rand_int_range(history->random, 0, 12);
    print_message("%s: kind %d, snapshot %s\n", name, kind, snapshot ? snapshot->name : "none");
    if (kind == 11 && !snapshot)
        move(world, name);
    else if (kind >= 10)
        virsh_snapshot(world, name);
    else if (kind < 3)
        restore_and_rescan(world, history);
    else if (!snapshot || (kind < 6 && record->list->len < 5))
        assert_done(world, create(world, name));
    else if (kind < 8)
        erase_with_crash(world, history, snapshot->name);
    else if (kind == 8)
        toggle_clone(history, snapshot);
    else if (is_done_unless_cloned(world, history, revert_and_tidy(world, history, snapshot->name)))
        history->step = (guint)g_ascii_strtoull(snapshot->name, NULL, 10);
}

/* HACTL_HISTORIES runs more seeds. */
static void no_history_loses_data(void **state)
{
    const char *wanted = g_getenv("HACTL_HISTORIES");
    for (guint32 seed = 1; seed <= (wanted ? g_ascii_strtoull(wanted, NULL, 10) : 3); seed++) {
        set_up(state);
        World *world = *state;
        g_autoptr(GRand) random = g_rand_new_with_seed(seed);
        g_autoptr(GPtrArray) backups = g_ptr_array_new_with_free_func(g_free);
        g_autofree char *clone = g_build_filename(world->dir, "clone", NULL);
        g_autofree char *copy = g_build_filename(world->root, "copy", NULL);
        History history = {.random = random, .backups = backups, .clone = clone, .clone_copy = copy};
        print_message("seed %u\n", seed);
        for (guint i = 0; i < 24; i++) {
            g_ptr_array_add(backups, g_strdup(world->xml));
            take_random_step(world, &history);
            assert_true(may_start(world));
            assert_steps(world, "vda", history.step);
            if (g_rand_boolean(random))
                write_step(world, "vda", ++history.step);
        }
        toggle_clone(&history, NULL);
        tear_down(state);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(an_older_definition_changes_no_image, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_lost_overlay_is_not_replaced_by_its_image, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_merged_overlay_never_prevents_a_start, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_revert_changes_the_generation_id, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_rescan_follows_virsh_and_moves, set_up, tear_down),
        cmocka_unit_test_setup_teardown(an_admin_can_return_to_a_former_image, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_former_image_can_be_a_second_disk, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_rescan_takes_over_the_new_format, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_disk_is_followed_across_devices_and_servers, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_former_volume_can_be_used_again, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_local_image_counts_as_former_until_it_is_written, set_up, tear_down),
        cmocka_unit_test_setup_teardown(the_list_of_former_disks_is_bounded, set_up, tear_down),
        cmocka_unit_test(no_history_loses_data),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
