/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One path, and the disk that each host has there (ha_device.h, ha_pool_device.h). */
#include <string.h>

#include "agent/core/model/ha_device.h"
#include "agent/core/model/ha_pool_device.h"
#include "agent/core/storage/ha_pool_known.h"
#include "tests/unit/support/core_fixture.h"

#define KEY "block:/dev/sdb"
#define GIB_SECTORS (1ull << 21)

/* ---- hosts ---- */

typedef struct {
    HaDevice device; /* its name is static */
    HaPoolFault fault;
} Host;

#define NAMED(NAME) .name = (char *)(NAME), .sectors = GIB_SECTORS
#define MARKED(...) .sectors = GIB_SECTORS, .marks = {__VA_ARGS__}

static HaReportStorage *said_by(const HaDevice *device)
{
    HaReportStorage *storage = ha_report_storage_new(KEY, TRUE, NULL);
    storage->device = ha_device_copy(device);
    return storage;
}

static void who_has_another_disk_is_found(void **state)
{
    static const Host cases[][4] = {
        {{{NAMED("naa.1")}, HA_POOL_SOUND}, {{NAMED("naa.1")}, HA_POOL_SOUND}},
        /* right is where the VM runs, and not what most have */
        {{{NAMED("naa.1"), .used = TRUE}, HA_POOL_SOUND}, {{NAMED("naa.2")}, HA_POOL_FOREIGN},
            {{NAMED("naa.2")}, HA_POOL_FOREIGN}},
        {{{MARKED(1, 2), .used = TRUE}, HA_POOL_SOUND}, {{MARKED(1, 3)}, HA_POOL_FOREIGN}},
        /* while none runs, what it ran on last */
        {{{NAMED("naa.1"), .memory = HA_DEVICE_RIGHT}, HA_POOL_SOUND}, {{NAMED("naa.2")}, HA_POOL_FOREIGN}},
        /* its host is lost, and those that are left agree on another disk */
        {{{NAMED("naa.2"), .memory = HA_DEVICE_FOREIGN}, HA_POOL_FOREIGN},
            {{NAMED("naa.2"), .memory = HA_DEVICE_FOREIGN}, HA_POOL_FOREIGN}},
        /* it runs on there, by an admin's will */
        {{{NAMED("naa.2"), .memory = HA_DEVICE_FOREIGN, .used = TRUE}, HA_POOL_SOUND},
            {{NAMED("naa.2"), .memory = HA_DEVICE_FOREIGN}, HA_POOL_SOUND}},
        /* nobody knows better: most hosts; as many of each */
        {{{NAMED("naa.1")}, HA_POOL_SOUND}, {{NAMED("naa.2")}, HA_POOL_FOREIGN}, {{NAMED("naa.1")}, HA_POOL_SOUND}},
        {{{NAMED("naa.1")}, HA_POOL_FOREIGN}, {{NAMED("naa.2")}, HA_POOL_FOREIGN}},
        /* without names: nothing in common to tell by, and it was told before */
        {{{MARKED(0), .used = TRUE}, HA_POOL_SOUND}, {{MARKED(7)}, HA_POOL_SOUND}},
        {{{MARKED(0), .used = TRUE}, HA_POOL_SOUND}, {{MARKED(7), .memory = HA_DEVICE_FOREIGN}, HA_POOL_FOREIGN}},
        {{{MARKED(0), .used = TRUE}, HA_POOL_SOUND}, {{.sectors = 8}, HA_POOL_FOREIGN}},
    };

    for (guint i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(GPtrArray) said = g_ptr_array_new_with_free_func((GDestroyNotify)ha_report_storage_free);
        for (guint k = 0; k < G_N_ELEMENTS(cases[i]) && cases[i][k].device.sectors; k++)
            g_ptr_array_add(said, said_by(&cases[i][k].device));
        ha_pool_device_judge(said);
        for (guint k = 0; k < said->len; k++)
            if (((HaReportStorage *)said->pdata[k])->fault != cases[i][k].fault)
                fail_msg("case %u, host %u: fault %d", i, k, (int)((HaReportStorage *)said->pdata[k])->fault);
    }
}

/* ---- a guest that writes ---- */

typedef struct {
    HaDeviceWatch watch;
    HaDevice seen; /* as reported */
} Host2;

static void look(Host2 *host, gint64 now_ms, const guint32 *disk)
{
    host->seen = (HaDevice){.sectors = GIB_SECTORS, .instance = 1};
    memcpy(host->seen.marks, disk, sizeof host->seen.marks);
    ha_device_watch(&host->watch, now_ms, &host->seen);
}

/* Each host looks every 2 s, at its own moments. The guest writes at any. */
static void no_disk_is_foreign_because_its_guest_writes(void **state)
{
    g_autoptr(GRand) random = g_rand_new_with_seed(7);
    for (guint run = 0; run < 200; run++) {
        Host2 hosts[2] = {0};
        guint32 disk[HA_DEVICE_MARKS] = {1, 2, 3, 4};
        gint64 next_ms[2] = {g_rand_int_range(random, 1, 2000), g_rand_int_range(random, 1, 2000)};
        gint rarely = g_rand_int_range(random, 2, 300);
        for (gint64 now_ms = 1; now_ms < 60000; now_ms += 100) {
            if (g_rand_int_range(random, 0, rarely) == 0) /* two values in turn are the hardest to tell */
                disk[g_rand_int_range(random, 0, 4)] ^= 0x100;
            for (guint i = 0; i < 2; i++)
                if (now_ms >= next_ms[i]) {
                    look(&hosts[i], now_ms, disk);
                    next_ms[i] += 2200;
                }
            if (ha_device_compare(&hosts[0].seen, &hosts[1].seen) == HA_DEVICE_OTHER)
                fail_msg("run %u, after %d ms", run, (int)now_ms);
        }
    }
}

static void two_disks_are_told_apart_though_guests_write(void **state)
{
    guint32 web[HA_DEVICE_MARKS] = {1, 2}, shop[HA_DEVICE_MARKS] = {1, 9};
    Host2 hosts[2] = {0};
    for (gint64 now_ms = 1; now_ms <= 12001; now_ms += 2000) {
        web[0]++;
        shop[0] += 2;
        look(&hosts[0], now_ms, web);
        look(&hosts[1], now_ms, shop);
        assert_int_equal(hosts[1].seen.settled, now_ms > HA_DEVICE_STEADY_MS);
    }
    assert_int_equal(ha_device_compare(&hosts[0].seen, &hosts[1].seen), HA_DEVICE_OTHER);
    hosts[1].seen.instance = 2; /* another disk takes the path: what was known counts no more */
    ha_device_watch(&hosts[1].watch, 14001, &hosts[1].seen);
    assert_false(hosts[1].seen.settled);
}

/* ---- what a host remembers ---- */

typedef struct {
    HaDevice right, own_then;
    gboolean foreign;
    HaDevice own_now;
    HaDeviceMemory memory;
} Recall;

#define LVM_GROUP "LVM-aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"

static void what_is_known_outlives_the_host_that_knew_it(void **state)
{
    static const Recall cases[] = {
        {{NAMED("naa.1")}, {NAMED("naa.1"), .instance = 5}, FALSE, {NAMED("naa.1")}, HA_DEVICE_RIGHT},
        /* after a boot the path is another disk's */
        {{NAMED("naa.1")}, {NAMED("naa.1"), .instance = 5}, FALSE, {NAMED("naa.2"), .instance = 6}, HA_DEVICE_FOREIGN},
        {{NAMED("naa.1")}, {NAMED("naa.2")}, TRUE, {NAMED("naa.1")}, HA_DEVICE_RIGHT},
        /* a volume made anew, and one of another group */
        {{NAMED(LVM_GROUP "1")}, {NAMED(LVM_GROUP "1")}, FALSE, {NAMED(LVM_GROUP "2")}, HA_DEVICE_RIGHT},
        {{NAMED(LVM_GROUP "1")}, {NAMED(LVM_GROUP "1")}, FALSE, {NAMED("LVM-b")}, HA_DEVICE_FOREIGN},
        /* no name: as long as it is the same device, whatever the guest wrote since */
        {{MARKED(1, 2)}, {MARKED(1, 2), .instance = 5}, FALSE, {MARKED(3, 4), .instance = 5}, HA_DEVICE_RIGHT},
        {{MARKED(1, 2)}, {MARKED(3, 4), .instance = 5}, TRUE, {MARKED(3, 4), .instance = 5}, HA_DEVICE_FOREIGN},
        /* after a boot: a guest has hardly changed everything */
        {{MARKED(1, 2)}, {MARKED(1, 2), .instance = 5}, FALSE, {MARKED(3, 2), .instance = 6}, HA_DEVICE_RIGHT},
        {{MARKED(1, 2)}, {MARKED(1, 2), .instance = 5}, FALSE, {MARKED(3, 4), .instance = 6}, HA_DEVICE_FOREIGN},
        /* hosts differed, and nobody knew which one was right */
        {{0}, {NAMED("naa.1"), .instance = 5}, TRUE, {NAMED("naa.1"), .instance = 5}, HA_DEVICE_FOREIGN},
        {{0}, {NAMED("naa.1"), .instance = 5}, TRUE, {NAMED("naa.1"), .instance = 6}, HA_DEVICE_NEW},
    };

    for (guint i = 0; i < G_N_ELEMENTS(cases); i++) {
        const Recall *row = &cases[i];
        g_autoptr(GString) text = g_string_new("2 0 100 file:/srv\n"), kept = g_string_new(NULL);
        g_autoptr(HaDevice) right = NULL;
        const HaDevice *known = row->right.sectors ? &row->right : NULL;
        ha_device_remember(text, "block:/dev/my disk", &row->own_then, row->foreign, known);
        ha_pool_known_keep(kept, text->str, "block:/dev/my disk");
        assert_int_equal(ha_device_recall(kept->str, "block:/dev/my", &row->own_now, &right), HA_DEVICE_NEW);
        if (ha_device_recall(kept->str, "block:/dev/my disk", &row->own_now, &right) != row->memory)
            fail_msg("case %u", i);
        assert_int_equal(right != NULL, known != NULL);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(who_has_another_disk_is_found),
        cmocka_unit_test(no_disk_is_foreign_because_its_guest_writes),
        cmocka_unit_test(two_disks_are_told_apart_though_guests_write),
        cmocka_unit_test(what_is_known_outlives_the_host_that_knew_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
