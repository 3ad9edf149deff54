/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A quorum disk in a file: what is refused, and what comes back. */
#include "quorum/qd_io.h"

#include <glib/gstdio.h>
#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

static char *path;

static void write_file(gsize bytes, int content)
{
    g_autofree char *text = g_malloc(bytes);
    memset(text, content, bytes);
    assert_true(g_file_set_contents(path, text, (gssize)bytes, NULL));
}

static int setup(void **state)
{
    path = g_strdup_printf(
        "%s/quorum-%d", HA_BINARY_DIR, (int)getpid()); /* a file system with direct I/O, other than /tmp may be */
    write_file(QD_DISK_BYTES, 0);
    return 0;
}

static int teardown(void **state)
{
    g_unlink(path);
    g_free(path);
    return 0;
}

static void refused(QdDisk *disk, const char *text)
{
    QdLabel label;
    g_autoptr(GError) error = NULL;
    assert_false(qd_disk_read_label(disk, &label, &error));
    assert_true(g_error_matches(error, QD_ERROR, QD_ERROR_CONTENT));
    assert_non_null(strstr(error->message, text));
}

static void each_fault_has_its_message(void **state)
{
    g_autoptr(GError) error = NULL;
    write_file(QD_DISK_BYTES - 1, 0);
    assert_null(qd_disk_open(path, TRUE, &error));
    assert_non_null(strstr(error->message, "use a disk of at least 1 MiB"));
    g_clear_error(&error);
    assert_null(qd_disk_open("/nowhere/disk", TRUE, &error));
    assert_non_null(strstr(error->message, "check that the storage is connected"));

    write_file(QD_DISK_BYTES, 0);
    g_autoptr(QdDisk) disk = qd_disk_open(path, TRUE, NULL);
    assert_true(qd_disk_is_empty(disk, NULL));
    refused(disk, "is empty");
    qd_disk_free(g_steal_pointer(&disk));
    write_file(QD_DISK_BYTES, 'x');
    disk = qd_disk_open(path, TRUE, NULL);
    assert_false(qd_disk_is_empty(disk, NULL));
    refused(disk, "contains data that is not a quorum disk");
}

static void a_round_writes_and_reads(void **state)
{
    QdLabel label = {.generation = 4, .cluster = "pair"}, read = {0};
    QdSlot slot = {.generation = 4, .node_id = 2, .incarnation = 9, .seq = 1, .lease_ms = 5};
    QdView view;
    g_autoptr(GError) error = NULL;
    QdDisk *disk = qd_disk_open(path, TRUE, NULL); /* its thread's, to the end */
    assert_true(qd_disk_format(disk, &label, NULL));
    assert_true(qd_disk_read_label(disk, &read, NULL));
    assert_string_equal(read.cluster, "pair");

    QdIo *io = qd_io_new(disk);
    for (slot.seq = 1; slot.seq <= 3; slot.seq++) {
        struct pollfd over = {qd_io_fd(io), POLLIN, 0};
        qd_io_begin(io, &slot);
        assert_true(qd_io_busy(io));
        assert_int_equal(poll(&over, 1, 60000), 1);
        assert_int_equal(qd_io_end(io, &view, &error), QD_IO_DONE);
        assert_false(qd_io_busy(io));
        assert_int_equal(view.before.block, slot.seq == 1 ? QD_BLOCK_EMPTY : QD_BLOCK_OK);
        assert_int_equal(view.nodes[1].slot.seq, slot.seq);
        assert_int_equal(view.nodes[0].block, QD_BLOCK_EMPTY);
    }
    slot.generation = 3; /* a daemon from before the disk was made anew */
    struct pollfd over = {qd_io_fd(io), POLLIN, 0};
    qd_io_begin(io, &slot);
    assert_int_equal(poll(&over, 1, 60000), 1);
    assert_int_equal(qd_io_end(io, &view, &error), QD_IO_FAILED);
    assert_non_null(strstr(error->message, "reinitialized"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(each_fault_has_its_message, setup, teardown),
        cmocka_unit_test_setup_teardown(a_round_writes_and_reads, setup, teardown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
