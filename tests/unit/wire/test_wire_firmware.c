/* SPDX-License-Identifier: GPL-2.0-or-later */
/* UEFI variables and TPM content on the wire: what is taken, and what is refused. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "agent/wire/wire_pack.h"
#include "tests/unit/support/wire_samples.h"

#define UUID "0a1b2c3d-0000-4000-8000-00000000000a"

static gboolean decode(GBytes *frame, WireCast *cast)
{
    gsize len = 0;
    const guint8 *data = g_bytes_get_data(frame, &len);

    return wire_cast_decode(data, len, cast, NULL);
}

static void both_kinds_arrive(void **state)
{
    g_autofree char *hash = sample_hash("files");
    g_autoptr(GBytes) content = g_bytes_new_static("\x78\x9c\xff", 3);
    g_autoptr(GPtrArray) list = g_ptr_array_new_with_free_func((GDestroyNotify)ha_firmware_free);
    g_auto(WireCast) cast = {0};

    g_ptr_array_add(list, ha_firmware_new(UUID, 7, "node1", hash, content));
    g_ptr_array_add(list, ha_firmware_new(UUID, 0, NULL, NULL, NULL)); /* nothing here: tell me */
    g_autoptr(GBytes) frame = wire_cast_firmwares(list);
    assert_true(decode(frame, &cast));
    assert_int_equal(cast.kind, WIRE_CAST_FIRMWARES);
    assert_int_equal(cast.firmwares->len, 2);
    const HaFirmware *full = cast.firmwares->pdata[0], *empty = cast.firmwares->pdata[1];
    assert_int_equal(full->version, 7);
    assert_string_equal(full->node, "node1");
    assert_string_equal(full->hash, hash);
    assert_true(g_bytes_equal(full->content, content));
    assert_int_equal(empty->version, 0);
    assert_null(empty->node);
    assert_null(empty->content);
}

typedef struct {
    const char *what;
    Hactl__Firmware firmware;
    gsize content_len;
} Refused;

#define FIRMWARE(...)                                                                                                  \
    {                                                                                                                  \
        PROTOBUF_C_MESSAGE_INIT(&hactl__firmware__descriptor), __VA_ARGS__                                             \
    }

static void what_makes_no_sense_is_refused(void **state)
{
    g_autofree char *hash = sample_hash("files");
    g_autofree guint8 *big = g_malloc0(HA_FIRMWARE_BYTES_MAX + 1);
    char path[] = "../another-vm", uuid[] = UUID, node[] = "node1", bad[] = "a b";
    const Refused rows[] = {
        {"a path for a uuid", FIRMWARE(.uuid = path, .version = 7, .node = node, .hash = hash), 0},
        {"no node", FIRMWARE(.uuid = uuid, .version = 7, .hash = hash), 0},
        {"no node's name", FIRMWARE(.uuid = uuid, .version = 7, .node = bad, .hash = hash), 0},
        {"no hash", FIRMWARE(.uuid = uuid, .version = 7, .node = node), 0},
        {"no time", FIRMWARE(.uuid = uuid, .version = G_MAXUINT64, .node = node, .hash = hash), 0},
        {"content without version", FIRMWARE(.uuid = uuid, .has_content = TRUE), 3},
        {"empty content", FIRMWARE(.uuid = uuid, .version = 7, .node = node, .hash = hash, .has_content = TRUE), 0},
        {"too much", FIRMWARE(.uuid = uuid, .version = 7, .node = node, .hash = hash, .has_content = TRUE),
            HA_FIRMWARE_BYTES_MAX + 1},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        Hactl__Firmware one = rows[i].firmware, *list[] = {&one};
        Hactl__Firmwares all = HACTL__FIRMWARES__INIT;
        Hactl__Cast message = HACTL__CAST__INIT;
        g_auto(WireCast) cast = {0};

        one.content.data = big;
        one.content.len = rows[i].content_len;
        all.n_firmwares = 1;
        all.firmwares = list;
        message.body_case = HACTL__CAST__BODY_FIRMWARES;
        message.firmwares = &all;
        g_autoptr(GBytes) frame = wire_pack(&message.base, WIRE_FRAME_MAX, NULL);
        if (decode(frame, &cast))
            fail_msg("%s was taken", rows[i].what);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(both_kinds_arrive),
        cmocka_unit_test(what_makes_no_sense_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
