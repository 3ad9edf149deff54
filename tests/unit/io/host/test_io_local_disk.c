/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How much has to be copied when a VM leaves with its disks. */
#include "agent/io/host/io_local_disk.h"

#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define MIB (1u << 20)

static char *file_of(const char *dir, const char *name, gsize bytes)
{
    char *path = g_build_filename(dir, name, NULL);
    g_autofree char *content = g_malloc(bytes);

    memset(content, 'x', bytes);
    assert_true(g_file_set_contents(path, content, (gssize)bytes, NULL));
    return path;
}

static void its_own_images_and_what_they_are_based_on(void **state G_GNUC_UNUSED)
{
    g_autofree char *dir = g_dir_make_tmp("hactl-disks-XXXXXX", NULL);
    g_autofree char *top = file_of(dir, "top", MIB), *base = file_of(dir, "base", 2 * MIB),
                    *iso = file_of(dir, "iso", 4 * MIB);
    g_autofree char *xml = g_strdup_printf("<domain><devices>"
                                           "<disk type='file' device='disk'><source file='%s'/><backingStore "
                                           "type='file'><source file='%s'/><backingStore/>"
                                           "</backingStore><target dev='vda'/></disk>"
                                           "<disk type='file' device='cdrom'><source file='%s'/></disk>"
                                           "<disk type='file' device='disk'><source file='%s'/><readonly/></disk>"
                                           "<disk type='network' device='disk'><source protocol='nbd' name='a'/></disk>"
                                           "</devices></domain>",
        top, base, iso, iso);

    g_autofree char *line = g_strdup_printf("64 %s\n", dir);
    HaFact *fact = io_local_disk_fact("vm1", xml, 7002000);
    assert_int_equal(fact->value, 64);
    assert_string_equal(fact->text, line);
    ha_fact_free(fact);
    assert_int_equal(truncate(top, (off_t)100 * MIB), 0);
    fact = io_local_disk_fact("vm1", xml, 7002000);
    assert_int_equal(fact->value, 64);
    ha_fact_free(fact);
    fact = io_local_disk_fact("vm1", xml, 10000000); /* it fills the holes of raw images */
    assert_int_equal(fact->value, 128);
    ha_fact_free(fact);
    assert_null(io_local_disk_fact("vm1", "no domain", 0));
    g_unlink(top);
    g_unlink(base);
    g_unlink(iso);
    g_rmdir(dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(its_own_images_and_what_they_are_based_on)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
