/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which GlusterFS clients cache the attributes of a VM's disk. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_fact.h"
#include "agent/io/host/io_gluster.h"

static void only_a_mount_with_a_disk_and_a_cache_is_reported(void **state)
{
    static const struct {
        const char *line;
        gboolean reported;
    } rows[] = {
        {"glusterfs --process-name fuse --volfile-server=nas --volfile-id=/vms /srv/vms", TRUE},
        {"glusterfs --volfile-id=/vms /srv/vms/", TRUE},
        {"glusterfs --attribute-timeout=0.5 --volfile-id=/vms /srv/vms", TRUE},
        {"glusterfs --attribute-timeout=0 --volfile-id=/vms /srv/vms", FALSE},
        {"glusterfs --volfile-id=/vms /srv/vm", FALSE},
        {"glusterfs -s localhost --volfile-id shd/vms --client-pid=-6", FALSE},
        {"", FALSE},
    };
    g_autoptr(HkPlaces) places = hk_places_new("boot", "node1");

    g_ptr_array_add(hk_places_add(places, "web1", "1", HK_PLACE_AWAY, "node2")->disks, g_strdup("/srv/vms/a.qcow2"));
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GPtrArray) facts = ha_facts_new();
        g_auto(GStrv) argv = g_strsplit(rows[i].line, " ", -1);

        io_gluster_find(places, (const char *const *)argv, facts);
        assert_int_equal(facts->len, rows[i].reported);
        assert_int_equal(ha_facts_find(facts, HA_GROUND_GLUSTER, "/srv/vms") != NULL, rows[i].reported);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(only_a_mount_with_a_disk_and_a_cache_is_reported)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
