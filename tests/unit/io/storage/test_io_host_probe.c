/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_host_probe.h"
#include "agent/base/io_pages.h"

#include <glib/gstdio.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

static void put(const char *root, const char *name, const char *text)
{
    g_autofree char *path = g_build_filename(root, name, NULL), *dir = g_path_get_dirname(path);

    assert_int_equal(g_mkdir_with_parents(dir, 0755), 0);
    assert_true(g_file_set_contents(path, text, -1, NULL));
}

static char *host_new(void)
{
    char *root = g_dir_make_tmp("hactl-host-XXXXXX", NULL);

    put(root, "sys/class/net/ovsbr0/mtu", "1500\n");
    put(root, "sys/bus/pci/devices/0000:65:00.0/config", "");
    put(root, "sys/bus/usb/devices/1-1/idVendor", "0529\n");
    put(root, "sys/bus/usb/devices/1-1/idProduct", "00aB\n");
    put(root, "sys/kernel/mm/hugepages/hugepages-2048kB/nr_hugepages", "512\n");
    put(root, "sys/kernel/mm/hugepages/hugepages-2048kB/free_hugepages", "256\n");
    put(root, "sys/kernel/mm/hugepages/hugepages-1048576kB/nr_hugepages", "4\n");
    put(root, "sys/kernel/mm/hugepages/hugepages-1048576kB/free_hugepages", "1\n");
    put(root, "sys/devices/system/cpu/online", "0-3,6\n");
    put(root, "sys/devices/system/node/online", "0\n");
    put(root, "proc/meminfo", "MemTotal: 33554432 kB\nHugepagesize:       2048 kB\n");
    return root;
}

static void what_a_host_has_and_lacks(void **state)
{
    g_autofree char *root = host_new();
    g_autofree char *iso = g_strdup_printf("local:%s/proc/meminfo", root);
    const struct {
        const char *key;
        const char *missing; /* NULL: it is there */
    } rows[] = {
        {iso, NULL},
        {"local:/nonexistent/x.iso", "eject"},
        {"link:ovsbr0", NULL},
        {"link:ovsbr1", "no interface ovsbr1"},
        {"local:/sys/bus/pci/devices/0000:65:00.0/config", NULL},
        {"local:/sys/bus/pci/devices/0000:65:00.1/config", "no PCI device 0000:65:00.1;"},
        {"usb:0529:00ab", NULL},
        {"usb:0529:0002", "0529:0002"},
        {"hugepages:0:1024", NULL},
        {"hugepages:0:1025", "1024 MiB"},
        {"hugepages:1048576:4096", NULL},
        {"hugepages:1048576:4097", "nr_hugepages"},
        {"hugepages:65536:1", "0 MiB"},
        {"processors:0-3,6", NULL},
        {"processors:0-7,^4,^5,^7", NULL},
        {"processors:2-5", "this host has 0-3,6"},
        {"processors:16", "pinned to CPUs 16"},
        {"numa:0", NULL},
        {"numa:0-1", "NUMA nodes 0-1"},
        {"local:/usr/libexec/qemu-kvm-of-another", "remove <emulator>"},
        {"program:sh", NULL},
        {"program:no-such-program", "not installed"},
        {"address:127.0.0.1", NULL},
        {"address:192.0.2.77", "another host's"},
    };

    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *missing = io_host_probe(root, rows[i].key);
        if ((missing != NULL) != (rows[i].missing != NULL) || (missing && !strstr(missing, rows[i].missing)))
            fail_msg("%s: %s", rows[i].key, missing ? missing : "there");
        if (missing)
            assert_non_null(strstr(missing, "; "));
    }
    guint64 total = 0, left = 0;
    io_host_probe_size(root, "hugepages:0:4096", &total, &left);
    assert_int_equal(total >> 20, 1024);
    assert_int_equal(left >> 20, 512);
    io_host_probe_size(root, "link:ovsbr0", &total, &left);
    assert_int_equal(total + left, 0);
    g_autofree char *sys = g_build_filename(root, "sys", NULL);
    assert_int_equal(io_pages_free_bytes(sys) >> 20, 512 + 1024);
    assert_int_equal(io_pages_free_bytes(root), 0);
    g_autofree char *command = g_strdup_printf("rm -rf '%s'", root);
    assert_true(g_spawn_command_line_sync(command, NULL, NULL, NULL, NULL));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(what_a_host_has_and_lacks)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
