/* SPDX-License-Identifier: GPL-2.0-or-later */
/* By which names others know this host. */
#include "agent/io/host/io_copied.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/core/ground/ha_ground_facts.h"
#include "agent/core/model/ha_fact.h"
#include "tests/unit/support/tree.h"

static void put(const char *root, const char *path, const char *text)
{
    g_autofree char *full = g_strconcat(root, path, NULL), *dir = g_path_get_dirname(full);
    g_mkdir_with_parents(dir, 0755);
    assert_true(g_file_set_contents(full, text, -1, NULL));
}

static void says(const char *root, const char *subject, const char *name)
{
    g_autoptr(GPtrArray) facts = ha_facts_new();
    io_copied_read(root, facts);
    ha_facts_sort(facts);
    const HaFact *fact = ha_facts_find(facts, HA_GROUND_COPIED, subject);
    if (name)
        assert_string_equal(fact ? fact->text : "", name);
    else
        assert_null(fact);
}

static void names_count_where_there_are_such_disks(void **state)
{
    (void)state;
    g_autofree char *root = g_dir_make_tmp("hactl-copied-XXXXXX", NULL);
    put(root, "/etc/machine-id", "0123\n");
    put(root, "/etc/iscsi/initiatorname.iscsi", "## DO NOT EDIT\nInitiatorName=iqn.1993-08.org.debian:01:aa\n");
    put(root, "/etc/nvme/hostnqn", "nqn.2014-08.org.nvmexpress:uuid:1\n");
    put(root, "/sys/class/nvme/nvme0/transport", "pcie\n");
    says(root, HA_GROUND_COPIED_MACHINE, "0123");
    says(root, HA_GROUND_COPIED_ISCSI, NULL);
    says(root, HA_GROUND_COPIED_NVME, NULL);
    put(root, "/sys/class/iscsi_session/session1/state", "LOGGED_IN\n");
    put(root, "/sys/class/nvme/nvme1/transport", "tcp\n");
    says(root, HA_GROUND_COPIED_ISCSI, "iqn.1993-08.org.debian:01:aa");
    says(root, HA_GROUND_COPIED_NVME, "nqn.2014-08.org.nvmexpress:uuid:1");
    remove_tree(root);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(names_count_where_there_are_such_disks)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
