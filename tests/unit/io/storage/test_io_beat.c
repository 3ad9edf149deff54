/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Two hosts' heartbeats in one directory, and the slots of a quorum disk. */
#include "agent/io/storage/io_beat.h"

#include "agent/core/storage/ha_beat.h"
#include "quorum/rule/qd_slot.h"
#include "tests/unit/support/io_loop.h"

#include <fcntl.h>
#include <glib/gstdio.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#define PERIOD_MS 20u

static guint n_news;
static IoBeats *looked_at;
static const char *looked_for;

static void on_news(gpointer data)
{
    n_news++;
}

/* Returns: (transfer full) what @beats says of @node, NULL when nothing. */
static HaReportBeat *said(const IoBeats *beats, const char *node)
{
    g_autoptr(HaReport) report = ha_report_new("test", 1);
    io_beats_fill(beats, report);
    for (guint i = 0; i < report->beats->len; i++)
        if (strcmp(((const HaReportBeat *)report->beats->pdata[i])->node, node) == 0)
            return g_ptr_array_steal_index(report->beats, i);
    return NULL;
}

static gboolean is_seen(void)
{
    HaReportBeat *beat = said(looked_at, looked_for);
    gboolean seen = beat != NULL;
    g_clear_pointer(&beat, ha_report_beat_free);
    return seen;
}

static gboolean moves(void)
{
    HaReportBeat *beat = said(looked_at, looked_for);
    gboolean changed = beat && beat->moves;
    g_clear_pointer(&beat, ha_report_beat_free);
    return changed;
}

static gboolean hears_three(void)
{
    HaReportBeat *beat = said(looked_at, looked_for);
    gboolean three = beat && beat->heard == 3;
    g_clear_pointer(&beat, ha_report_beat_free);
    return three;
}

static void await(IoBeats *beats, const char *node, gboolean (*what)(void))
{
    looked_at = beats;
    looked_for = node;
    assert_true(io_loop_until(what, 30000));
}

static void set(IoBeats *beats, const char *place, const char *lost, guint32 lost_id, guint heard)
{
    g_autoptr(GPtrArray) places = g_ptr_array_new(),
                         hosts = g_ptr_array_new_with_free_func((GDestroyNotify)ha_member_free);
    g_ptr_array_add(places, (char *)place);
    if (lost)
        g_ptr_array_add(hosts, ha_member_new(lost_id, lost, 0));
    io_beats_set_places(beats, places);
    io_beats_set_hosts(beats, hosts, heard);
}

static void a_host_that_writes_is_seen_to_live(void **state)
{
    g_autofree char *dir = g_dir_make_tmp("hactl-beat-XXXXXX", NULL), *place = g_strconcat("file:", dir, NULL);
    g_autofree char *hidden = g_build_filename(dir, ".hactl-heartbeat", NULL);
    g_autofree char *own = g_build_filename(hidden, "a", NULL), *other = g_build_filename(hidden, "b", NULL);
    IoBeats *a = io_beats_new("a", 1, PERIOD_MS, on_news, NULL), *b = io_beats_new("b", 2, PERIOD_MS, on_news, NULL);
    struct stat st;

    set(a, place, NULL, 0, 2);
    set(b, place, NULL, 0, 2);
    await(a, "a", is_seen);
    await(b, "b", is_seen);
    assert_null(said(a, "b")); /* it is heard: nobody reads its file */
    assert_int_equal(n_news, 0);
    assert_int_equal(stat(own, &st), 0);
    assert_int_equal(st.st_size, 4096);
    assert_int_equal(st.st_mode & 0777, 0600);

    set(a, place, "b", 2, 1);
    set(b, place, "a", 1, 3);
    await(a, "b", moves);
    await(a, "b", hears_three);
    HaReportBeat *beat = said(a, "b");
    assert_string_equal(beat->place, place);
    assert_true(n_news > 0);
    ha_report_beat_free(beat);
    io_beats_free(b); /* it dies */
    io_loop_for(500);
    beat = said(a, "b");
    assert_true(beat->age_ms >= 300);
    assert_int_equal(beat->heard, 3);
    ha_report_beat_free(beat);

    assert_true(g_file_set_contents(other, "half a rec", -1, NULL)); /* what can't be read changes nothing */
    io_loop_for(100);
    beat = said(a, "b");
    assert_true(beat->age_ms >= 300);
    ha_report_beat_free(beat);
    io_loop_for(IO_BEAT_FORGET_MS + 100); /* and tells nothing for long */
    assert_null(said(a, "b"));
    await(a, "a", is_seen);
    set(a, place, NULL, 0, 2);
    assert_null(said(a, "b"));
    io_beats_free(a);
    io_loop_for(100);
    assert_int_equal(g_unlink(own) + g_unlink(other) + g_rmdir(hidden) + g_rmdir(dir), 0);
}

static void where_nothing_can_be_written_there_is_no_heartbeat(void **state)
{
    IoBeats *beats = io_beats_new("a", 1, PERIOD_MS, on_news, NULL);
    set(beats, "file:/nonexistent/pool", NULL, 0, 1);
    io_loop_for(200);
    assert_null(said(beats, "a"));
    assert_false(g_file_test("/nonexistent", G_FILE_TEST_EXISTS));
    io_beats_free(beats);
}

static void write_slot(const char *path, guint32 id, gint64 at_ms)
{
    guint8 block[QD_BLOCK_BYTES];
    QdSlot slot = {.node_id = id, .incarnation = 9, .written_ms = at_ms, .members = QD_NODE(1) | QD_NODE(2)};
    int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    qd_slot_encode(&slot, block);
    assert_int_equal(pwrite(fd, block, sizeof block, (off_t)id * QD_BLOCK_BYTES), sizeof block);
    close(fd);
}

static void slots_of_a_quorum_disk_are_heartbeats(void **state)
{
    g_autofree char *dir = g_dir_make_tmp("hactl-beat-XXXXXX", NULL), *path = g_build_filename(dir, "disk", NULL);
    g_autofree char *place = g_strconcat(IO_BEAT_QUORUM, path, NULL);
    IoBeats *beats = io_beats_new("a", 1, PERIOD_MS, on_news, NULL);
    write_slot(path, 1, 1000);
    write_slot(path, 2, 2000);
    int fd = open(path, O_RDONLY | O_DIRECT | O_CLOEXEC);
    if (fd < 0) { /* hactl-qdiskd would not take it either */
        g_unlink(path);
        g_rmdir(dir);
        skip();
    }
    close(fd);
    set(beats, place, "b", 2, 1);
    await(beats, "b", is_seen);
    assert_false(moves());
    write_slot(path, 2, 2300);
    await(beats, "b", moves);
    HaReportBeat *beat = said(beats, "b");
    assert_true(beat->life == 9 && beat->at_ms == 2300 && beat->heard == 2);
    ha_report_beat_free(beat);
    await(beats, "a", is_seen); /* what its own hactl-qdiskd writes */
    io_beats_free(beats);
    assert_int_equal(g_unlink(path) + g_rmdir(dir), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_host_that_writes_is_seen_to_live),
        cmocka_unit_test(where_nothing_can_be_written_there_is_no_heartbeat),
        cmocka_unit_test(slots_of_a_quorum_disk_are_heartbeats),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
