/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a host remembers of the cluster's storage (ha_pools.h). */
#include "agent/core/storage/ha_pools.h"

#include "agent/core/storage/ha_pool_known.h"
#include "tests/unit/support/core_fixture.h"

#define KEY "block:/dev/vg0/web1"

static const HaDevice *none(const char *key, gpointer data)
{
    (void)key;
    return data;
}

/* @name: nullable: the path leads nowhere. */
static void says(HaView *view, const char *node, const char *name, gboolean used)
{
    HaReport *report = fixture_report(view, node);
    HaReportStorage *storage = ha_report_storage_new(KEY, name != NULL, name ? NULL : "no such file");

    if (name) {
        storage->device = g_new0(HaDevice, 1);
        storage->device->name = g_strdup(name);
        storage->device->sectors = 2048;
        storage->device->used = used;
    }
    g_ptr_array_add(report->storage, storage);
    ha_report_sort(report);
}

static HaDeviceMemory later(const char *text, const char *name)
{
    HaDevice own = {.name = (char *)name, .sectors = 2048, .instance = 7};
    g_autoptr(HaDevice) right = NULL;

    return ha_device_recall(text, KEY, &own, &right);
}

/* The disk is attached here only when the host that had it is dead. */
static void test_disk_of_another_host(void **state)
{
    g_autoptr(HaView) view = fixture_new(2);
    g_autoptr(GPtrArray) keys = g_ptr_array_new();

    (void)state;
    g_ptr_array_add(keys, (char *)KEY);
    says(view, "node1", NULL, FALSE);
    says(view, "node2", "naa.600a1", TRUE);
    g_autofree char *text = ha_pools_text(view, keys, "", none, NULL);
    assert_non_null(text);
    assert_int_equal(later(text, "naa.600a1"), HA_DEVICE_RIGHT);
    assert_int_equal(later(text, "naa.600a2"), HA_DEVICE_FOREIGN);
    g_autofree char *again = ha_pools_text(view, keys, text, none, NULL);
    assert_string_equal(again, text);
}

static void test_nobody_knows(void **state)
{
    g_autoptr(HaView) view = fixture_new(2);
    g_autoptr(GPtrArray) keys = g_ptr_array_new();

    (void)state;
    g_ptr_array_add(keys, (char *)KEY);
    says(view, "node1", NULL, FALSE);
    says(view, "node2", "naa.600a1", FALSE);
    g_autofree char *text = ha_pools_text(view, keys, "", none, NULL);
    assert_string_equal(text, "");
    view->quorate = FALSE;
    assert_null(ha_pools_text(view, keys, "", none, NULL));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_disk_of_another_host),
        cmocka_unit_test(test_nobody_knows),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
