/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who speaks for a VM's UEFI variables and TPM content, and what is put in place before a start. */
#include "agent/core/storage/ha_firmware.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#define UUID "0a1b2c3d-0000-4000-8000-00000000000a"

typedef struct {
    const char *what;
    guint64 version; /* 0: nothing was heard of */
    const char *node, *hash;
    HaFirmwareLook look; /* of node1 */
    guint64 next;
} NextRow;

static HaFirmware *known_of(guint64 version, const char *node, const char *hash)
{
    return version ? ha_firmware_new(UUID, version, node, hash, NULL) : NULL;
}

static void the_host_that_runs_it_speaks(void **state)
{
    static const NextRow rows[] = {
        {"no files", 0, NULL, NULL, {.now_ms = 900, .runs_here = TRUE}, 0},
        {"the first word", 0, NULL, NULL, {.hash = "a", .changed_ms = 300, .now_ms = 900, .runs_here = TRUE}, 900},
        {"files of before", 0, NULL, NULL, {.hash = "a", .changed_ms = 300, .now_ms = 900}, 300},
        {"files of tomorrow", 0, NULL, NULL, {.hash = "a", .changed_ms = 3000, .now_ms = 900}, 900},
        {"nothing new", 500, "node1", "a", {.hash = "a", .now_ms = 900, .runs_here = TRUE}, 0},
        {"a change", 500, "node1", "a", {.hash = "b", .now_ms = 900, .runs_here = TRUE}, 900},
        {"a clock that was set back", 5000, "node1", "a", {.hash = "b", .now_ms = 900, .runs_here = TRUE}, 5001},
        {"it came from node2", 500, "node2", "a", {.hash = "a", .now_ms = 900, .runs_here = TRUE}, 900},
        {"the last words", 500, "node1", "a", {.hash = "b", .now_ms = 900, .ran_here = TRUE}, 900},
        {"back after a fence", 500, "node1", "a", {.hash = "b", .now_ms = 900}, 0},
        {"it went to node2", 500, "node2", "a", {.hash = "b", .now_ms = 900, .ran_here = TRUE}, 0},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaFirmware) known = known_of(rows[i].version, rows[i].node, rows[i].hash);
        HaFirmwareLook look = rows[i].look;
        look.self = "node1";
        guint64 next = ha_firmware_next(known, &look);
        if (next != rows[i].next)
            fail_msg("%s: %" G_GUINT64_FORMAT ", not %" G_GUINT64_FORMAT, rows[i].what, next, rows[i].next);
    }
}

static void a_start_takes_the_newest(void **state)
{
    static const struct {
        const char *what, *node, *hash, *own;
        gboolean restores;
    } rows[] = {
        {"another host's, and none here", "node2", "b", NULL, TRUE},
        {"another host's, and an old one here", "node2", "b", "a", TRUE},
        {"another host's, and the same here", "node2", "b", "b", FALSE},
        {"its own, and a newer one here", "node1", "a", "b", FALSE},
        {"its own, and its disk is new", "node1", "a", NULL, TRUE},
    };
    assert_false(ha_firmware_restores(NULL, "node1", "a"));
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaFirmware) known = known_of(7, rows[i].node, rows[i].hash);
        if (ha_firmware_restores(known, "node1", rows[i].own) != rows[i].restores)
            fail_msg("%s", rows[i].what);
    }
}

/* node1 is cut off and writes on; node2 starts the VM with what was heard last, and from then on its word counts. */
static void a_version_never_goes_back(void **state)
{
    g_autoptr(HaFirmware) first = known_of(500, "node1", "a");
    HaFirmwareLook node2 = {.self = "node2", .hash = "a", .now_ms = 800, .runs_here = TRUE};
    g_autoptr(HaFirmware) second = known_of(ha_firmware_next(first, &node2), "node2", "a");
    HaFirmwareLook back = {.self = "node1", .hash = "unheard", .now_ms = 900};

    assert_true(ha_firmware_is_newer(second, first));
    assert_false(ha_firmware_is_newer(first, second));
    assert_int_equal(ha_firmware_next(first, &back), 0);
    assert_int_equal(ha_firmware_next(second, &back), 0);
    assert_true(ha_firmware_restores(second, "node1", "unheard"));
}

static void two_of_one_moment_have_an_order(void **state)
{
    g_autoptr(HaFirmware) one = known_of(500, "node1", "a"), two = known_of(500, "node2", "b");

    assert_true(ha_firmware_is_newer(two, one));
    assert_false(ha_firmware_is_newer(one, two));
    assert_false(ha_firmware_is_newer(one, one));
    assert_true(ha_firmware_is_newer(one, NULL));
}

static void a_uuid_names_a_file(void **state)
{
    assert_true(ha_firmware_uuid_check(UUID));
    assert_false(ha_firmware_uuid_check(NULL));
    assert_false(ha_firmware_uuid_check("0A1B2C3D-0000-4000-8000-00000000000A"));
    assert_false(ha_firmware_uuid_check("../another-vm"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_host_that_runs_it_speaks),
        cmocka_unit_test(a_start_takes_the_newest),
        cmocka_unit_test(a_version_never_goes_back),
        cmocka_unit_test(two_of_one_moment_have_an_order),
        cmocka_unit_test(a_uuid_names_a_file),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
