/* SPDX-License-Identifier: GPL-2.0-or-later */
/* UEFI variables and TPM content: out of one host's files, into a copy, and into another host's. */
#include "agent/local/io_firmware.h"

#include <gio/gio.h>
#include <glib/gstdio.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <utime.h>

#include <cmocka.h>

#include "tests/unit/support/tree.h"

#define UUID "0a1b2c3d-0000-4000-8000-00000000000a"
#define VARIABLES_BYTES (528u * 1024u) /* as OVMF's */

typedef struct {
    char *dir, *copies;
    HaNeeds *one, *other; /* the VM on two hosts */
} World;

static HaNeeds *host(const char *dir, const char *name)
{
    HaNeeds *needs = ha_needs_new();

    needs->uuid = g_strdup(UUID);
    needs->nvram = g_build_filename(dir, name, "nvram", "win_VARS.fd", NULL);
    needs->tpm = g_build_filename(dir, name, "swtpm", UUID, NULL);
    return needs;
}

static int set_up(void **state)
{
    World *world = g_new0(World, 1);

    world->dir = g_dir_make_tmp("test_io_firmware.XXXXXX", NULL);
    world->copies = g_build_filename(world->dir, "copies", NULL);
    world->one = host(world->dir, "node1");
    world->other = host(world->dir, "node2");
    *state = world;
    return 0;
}

static int tear_down(void **state)
{
    World *world = *state;

    remove_tree(world->dir);
    ha_needs_free(world->one);
    ha_needs_free(world->other);
    g_free(world->copies);
    g_free(world->dir);
    g_free(world);
    return 0;
}

static void write_file(const char *dir, const char *name, const char *bytes, gsize len)
{
    g_autofree char *path = g_build_filename(dir, name, NULL), *parent = g_path_get_dirname(path);

    assert_int_equal(g_mkdir_with_parents(parent, 0755), 0);
    assert_true(g_file_set_contents(path, bytes, (gssize)len, NULL));
}

static void write_variables(const HaNeeds *needs, char first)
{
    g_autofree char *bytes = g_malloc(VARIABLES_BYTES);

    memset(bytes, 0xff, VARIABLES_BYTES);
    bytes[0] = first;
    write_file("/", needs->nvram, bytes, VARIABLES_BYTES);
}

static void write_tpm(const HaNeeds *needs, const char *text)
{
    write_file(needs->tpm, "tpm2/tpm2-00.permall", text, strlen(text));
    write_file(needs->tpm, "tpm2/.lock", "", 0);
    write_file(needs->tpm, "tpm2/TMP2-00.permall", "half", 4);
}

static HaFirmware *pack(const HaNeeds *needs, guint64 version)
{
    g_autofree char *hash = NULL;
    g_autoptr(GBytes) content = io_firmware_pack(needs, &hash, NULL);

    assert_non_null(content);
    return ha_firmware_new(UUID, version, "node1", hash, content);
}

static void assert_same_file(const char *a, const char *b)
{
    g_autofree char *x = NULL, *y = NULL;
    gsize x_len = 0, y_len = 0;

    assert_true(g_file_get_contents(a, &x, &x_len, NULL));
    assert_true(g_file_get_contents(b, &y, &y_len, NULL));
    assert_int_equal(x_len, y_len);
    assert_memory_equal(x, y, x_len);
}

static void files_reach_the_other_host(void **state)
{
    const World *world = *state;
    g_autofree char *from = g_build_filename(world->one->tpm, "tpm2", "tpm2-00.permall", NULL);
    g_autofree char *to = g_build_filename(world->other->tpm, "tpm2", "tpm2-00.permall", NULL);
    g_autofree char *lock = g_build_filename(world->other->tpm, "tpm2", ".lock", NULL);

    write_variables(world->one, 1);
    write_tpm(world->one, "sealed");
    write_variables(world->other, 2); /* of years ago */
    g_autoptr(HaFirmware) sent = pack(world->one, 7);
    assert_true(g_bytes_get_size(sent->content) < 4096);
    assert_true(io_firmware_write(world->copies, sent, NULL));
    g_autoptr(HaFirmware) copy = io_firmware_read(world->copies, UUID, NULL);
    assert_non_null(copy);
    assert_int_equal(copy->version, 7);
    assert_string_equal(copy->node, "node1");
    assert_true(io_firmware_unpack(world->other, copy, NULL));
    assert_same_file(world->one->nvram, world->other->nvram);
    assert_same_file(from, to);
    assert_false(g_file_test(lock, G_FILE_TEST_EXISTS));
    g_autoptr(HaFirmware) there = pack(world->other, 8);
    assert_string_equal(there->hash, sent->hash);
}

/* ARM's firmware on some distributions: libvirt then makes NAME_VARS.qcow2, where the definition names no file. */
static void variables_keep_the_suffix_that_libvirt_looks_for(void **state)
{
    World *world = *state;
    g_autofree char *here = g_build_filename(world->dir, "node1", "nvram", "win_VARS.qcow2", NULL);
    g_autofree char *there = g_build_filename(world->dir, "node2", "nvram", "win_VARS.qcow2", NULL);

    write_file("/", here, "QFI\xfb variables", 14);
    g_autoptr(HaFirmware) sent = pack(world->one, 1);
    assert_true(io_firmware_unpack(world->other, sent, NULL));
    assert_same_file(here, there);
    assert_false(g_file_test(world->other->nvram, G_FILE_TEST_EXISTS));
    world->other->nvram_named = TRUE; /* the definition says where */
    assert_true(io_firmware_unpack(world->other, sent, NULL));
    assert_same_file(here, world->other->nvram);
}

static void a_host_without_files_has_nothing_to_tell(void **state)
{
    const World *world = *state;
    g_autofree char *hash = NULL;
    g_autoptr(GError) error = NULL;
    gint64 changed_ms = -1;
    g_autofree char *stamp = io_firmware_stamp(world->one, &changed_ms);

    assert_null(io_firmware_pack(world->one, &hash, &error));
    assert_null(error);
    assert_string_equal(stamp, "");
    assert_int_equal(changed_ms, 0);
    assert_null(io_firmware_read(world->copies, UUID, &error));
    assert_null(error);
    assert_true(io_firmware_remove(world->copies, UUID, NULL));
}

static void a_change_is_seen_without_reading(void **state)
{
    const World *world = *state;
    gint64 changed_ms = 0;

    write_tpm(world->one, "sealed");
    g_autofree char *before = io_firmware_stamp(world->one, &changed_ms);
    g_autofree char *again = io_firmware_stamp(world->one, &changed_ms);
    assert_string_equal(before, again);
    assert_true(changed_ms > 0);
    write_tpm(world->one, "sealed anew");
    g_autofree char *after = io_firmware_stamp(world->one, &changed_ms);
    assert_string_not_equal(before, after);
}

static void a_damaged_copy_is_told_from_a_good_one(void **state)
{
    const World *world = *state;
    g_autofree char *path = g_build_filename(world->copies, UUID, NULL), *bytes = NULL;
    g_autoptr(GError) error = NULL;
    gsize len = 0;

    write_tpm(world->one, "sealed");
    g_autoptr(HaFirmware) sent = pack(world->one, 7);
    assert_true(io_firmware_write(world->copies, sent, NULL));
    assert_true(g_file_get_contents(path, &bytes, &len, NULL));
    for (gsize at = 0; at < len; at += 7) {
        g_autofree char *spoilt = g_memdup2(bytes, len);
        spoilt[at] ^= 0x20;
        assert_true(g_file_set_contents(path, spoilt, (gssize)len, NULL));
        g_autoptr(HaFirmware) copy = io_firmware_read(world->copies, UUID, NULL);
        assert_null(copy);
    }
    assert_true(g_file_set_contents(path, bytes, (gssize)len / 2, NULL));
    assert_null(io_firmware_read(world->copies, UUID, &error));
    assert_non_null(error);
}

/* Files as another host may pack them, wrongly. */
static HaFirmware *packed_as(const char *name)
{
    g_auto(GVariantBuilder) builder = G_VARIANT_BUILDER_INIT(G_VARIANT_TYPE("a(say)"));
    g_autoptr(GConverter) zip = G_CONVERTER(g_zlib_compressor_new(G_ZLIB_COMPRESSOR_FORMAT_ZLIB, 6));
    guint8 out[1024];
    gsize read = 0, written = 0;

    g_variant_builder_add(&builder, "(s^ay)", name, "stray");
    g_autoptr(GVariant) files = g_variant_ref_sink(g_variant_builder_end(&builder));
    gsize len = g_variant_get_size(files);
    assert_int_equal(g_converter_convert(zip, g_variant_get_data(files), len, out, sizeof out, G_CONVERTER_INPUT_AT_END,
                         &read, &written, NULL),
        G_CONVERTER_FINISHED);
    g_autofree char *hash = g_compute_checksum_for_data(G_CHECKSUM_SHA256, g_variant_get_data(files), len);
    g_autoptr(GBytes) content = g_bytes_new(out, written);
    return ha_firmware_new(UUID, 7, "node1", hash, content);
}

static guint count_files(const char *path)
{
    g_autoptr(GDir) dir = g_dir_open(path, 0, NULL);
    guint n = dir == NULL && g_file_test(path, G_FILE_TEST_EXISTS);

    for (const char *name; dir && (name = g_dir_read_name(dir));) {
        g_autofree char *child = g_build_filename(path, name, NULL);
        n += count_files(child);
    }
    return n;
}

/* Another host's word is checked before it names a file here. */
static void nothing_is_written_beside_the_vm(void **state)
{
    static const char *const strays[] = {"tpm/../stray.permall", "tpm/tpm2/../stray.permall", "tpm/.a/stray.permall",
        "tpm/tpm2/stray", "tpm/stray.permall", "stray.permall", ""};
    const World *world = *state;
    HaNeeds *plain = ha_needs_new(); /* the definition has neither any more */

    for (gsize i = 0; i < G_N_ELEMENTS(strays); i++) {
        g_autoptr(HaFirmware) stray = packed_as(strays[i]);
        assert_true(io_firmware_unpack(world->other, stray, NULL));
        assert_int_equal(count_files(world->dir), 0);
    }
    g_autoptr(HaFirmware) good = packed_as("tpm/tpm2/tpm2-00.permall");
    assert_true(io_firmware_unpack(plain, good, NULL));
    assert_int_equal(count_files(world->dir), 0);
    assert_true(io_firmware_unpack(world->other, good, NULL));
    assert_int_equal(count_files(world->dir), 1);
    ha_needs_free(plain);
}

/* The version that was replaced is not lost. */
static void what_lay_there_is_kept(void **state)
{
    const World *world = *state;
    g_autofree char *aside = g_strconcat(world->other->nvram, ".replaced", NULL);

    write_variables(world->one, 1);
    write_variables(world->other, 2);
    g_autoptr(HaFirmware) before = pack(world->other, 6), sent = pack(world->one, 7);
    assert_true(io_firmware_unpack(world->other, sent, NULL));
    assert_int_equal(g_rename(aside, world->other->nvram), 0);
    g_autoptr(HaFirmware) again = pack(world->other, 8);
    assert_string_equal(again->hash, before->hash);
}

static void a_host_vouches_for_a_while(void **state)
{
    const World *world = *state;
    g_autofree char *path = g_build_filename(world->dir, "firmware-current", NULL);
    struct utimbuf old = {.actime = 1000000000, .modtime = 1000000000};

    assert_false(io_firmware_is_vouched(path));
    io_firmware_vouch(path, TRUE);
    assert_true(io_firmware_is_vouched(path));
    assert_int_equal(g_utime(path, &old), 0);
    assert_false(io_firmware_is_vouched(path));
    io_firmware_vouch(path, TRUE);
    assert_true(io_firmware_is_vouched(path));
    io_firmware_vouch(path, FALSE);
    assert_false(io_firmware_is_vouched(path));
}

static void what_is_too_big_is_said(void **state)
{
    const World *world = *state;
    g_autofree char *bytes = g_malloc0(IO_FIRMWARE_FILE_MAX + 1), *hash = NULL;
    g_autoptr(GError) error = NULL;

    write_file("/", world->one->nvram, bytes, IO_FIRMWARE_FILE_MAX + 1);
    assert_null(io_firmware_pack(world->one, &hash, &error));
    assert_true(g_error_matches(error, IO_FIRMWARE_ERROR, IO_FIRMWARE_ERROR_SIZE));
    assert_non_null(strstr(error->message, "shared storage"));
}

#define WORLD_TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        WORLD_TEST(files_reach_the_other_host),
        WORLD_TEST(variables_keep_the_suffix_that_libvirt_looks_for),
        WORLD_TEST(a_host_without_files_has_nothing_to_tell),
        WORLD_TEST(a_change_is_seen_without_reading),
        WORLD_TEST(a_damaged_copy_is_told_from_a_good_one),
        WORLD_TEST(nothing_is_written_beside_the_vm),
        WORLD_TEST(what_lay_there_is_kept),
        WORLD_TEST(a_host_vouches_for_a_while),
        WORLD_TEST(what_is_too_big_is_said),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
