/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What systemctl says of the units that stop VMs, or keep them. */
#include "agent/io/host/io_units.h"

#include <string.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

/* "id:subject id:subject" */
static char *read_units(const char *text)
{
    g_autoptr(GPtrArray) facts = ha_facts_new();
    GString *found = g_string_new(NULL);
    io_units_read(text, FALSE, facts);
    ha_facts_sort(facts);
    for (guint i = 0; i < facts->len; i++) {
        const HaFact *fact = facts->pdata[i];
        g_string_append_printf(found, "%s%s:%s", i ? " " : "", fact->id, fact->subject);
    }
    return g_string_free(found, FALSE);
}

#define WELL "Id=hactl-handover.service\nActiveState=active\n\nId=virt-guest-shutdown.target\nActiveState=active\n\n"

static void a_queued_start_counts_only_at_first(void **state)
{
    static const char text[] = "Id=hactl-handover.service\nActiveState=inactive\nJob=271\n";
    g_autoptr(GPtrArray) facts = g_ptr_array_new_with_free_func((GDestroyNotify)ha_fact_free);
    (void)state;
    io_units_read(text, TRUE, facts);
    assert_int_equal(facts->len, 0);
    io_units_read(text, FALSE, facts);
    assert_int_equal(facts->len, 1);
    io_units_read("Id=hactl-handover.service\nActiveState=inactive\nJob=\n", TRUE, facts);
    assert_int_equal(facts->len, 2);
}

static void units(void **state)
{
    static const struct {
        const char *text, *found;
    } rows[] = {
        {WELL "ActiveState=active\nEnvironment=\nId=libvirt-guests.service\nUnitFileState=enabled\n",
            "libvirt-guests:"},
        /* from the next boot on */
        {WELL "ActiveState=inactive\nId=libvirt-guests.service\nUnitFileState=enabled\n", "libvirt-guests:"},
        {WELL "ActiveState=active\nId=libvirt-guests.service\nUnitFileState=disabled\n", "libvirt-guests:"},
        {WELL "ActiveState=active\nEnvironment=PATH=/usr/lib/hactl/libvirt-guests:/usr/bin\nId=libvirt-guests.service\n"
              "UnitFileState=enabled\n",
            ""},
        {WELL "ActiveState=inactive\nId=libvirt-guests.service\nUnitFileState=disabled\n", ""},
        {WELL "ActiveState=inactive\nId=libvirt-guests.service\n", ""}, /* there is none */
        {"ActiveState=inactive\nId=hactl-handover.service\n\nId=virt-guest-shutdown.target\nActiveState=failed\n",
            "handover:hactl-handover.service handover:virt-guest-shutdown.target"},
        {"", ""},
    };
    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *found = read_units(rows[i].text);
        if (strcmp(found, rows[i].found) != 0)
            fail_msg("row %zu: %s", i, found);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_queued_start_counts_only_at_first), cmocka_unit_test(units)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
