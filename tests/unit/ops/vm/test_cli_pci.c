/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which PCI device a command records when the hosts have different ones at an address. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/ops/vm/cli_pci.h"

#include <string.h>

#define GPU "10de:2204"
#define HBA "1000:0097"

/* G: the GPU. h: a disk controller that is set aside. H: one that the host uses. -: nothing. ?: no answer. */
static CliPciSeen seen_as(const char *node, char kind)
{
    const char *id = kind == 'G' ? GPU : g_ascii_tolower(kind) == 'h' ? HBA : NULL;
    return (CliPciSeen){node, kind != '?', (char *)id, kind == 'H'};
}

static void the_device_is_recorded_only_if_it_is_clear(void **state)
{
    static const struct {
        const char *hosts; /* the first is where the VM runs, or where the command is typed */
        const char *id, *refusal;
    } rows[] = {
        {"GH-", GPU},
        {"G??", GPU},
        {"hG-", HBA},
        {"-G-", GPU},
        {"-G?", GPU},
        {"HHH", HBA},
        {"--?", NULL},
        {"HG-", NULL, "node1 itself uses " HBA ", node2 has " GPU},
        {"-Gh", NULL, "node2 has " GPU ", node3 has " HBA},
        {"H?-", NULL, "node2 cannot be asked"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        const char *hosts = rows[i].hosts, *id = NULL;
        const CliPciSeen seen[] = {seen_as("node1", hosts[0]), seen_as("node2", hosts[1]), seen_as("node3", hosts[2])};
        g_autoptr(GError) error = NULL;
        gboolean chosen = cli_pci_choose(seen, G_N_ELEMENTS(seen), "0000:65:00.0", "node1", &id, &error);
        if (rows[i].refusal ? chosen || !strstr(error->message, rows[i].refusal)
                            : !chosen || g_strcmp0(id, rows[i].id) != 0)
            fail_msg("%s: %s", hosts, error ? error->message : id ? id : "no record");
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_device_is_recorded_only_if_it_is_clear)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
