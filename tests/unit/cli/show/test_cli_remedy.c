/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The commands that remedies name. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/commands/cli_verbs.h"
#include "agent/cli/show/cli_remedy.h"

#include <string.h>

static void commands_are_found(void **state)
{
    static const struct {
        const char *remedy, *commands;
    } rows[] = {
        {"run 'hactl vm show vm4' or 'crm_mon -1' to see why", "hactl vm show vm4|crm_mon -1"},
        {"restore the VM's storage, then run 'hactl vm resume \"Bob's VM\"'", "hactl vm resume \"Bob's VM\""},
        {"run 'hactl vm show 'a$b'' or 'crm_mon -1' to see why", "hactl vm show 'a$b'|crm_mon -1"},
        {"run 'hactl vm stop 'a$'\\''b' --force' first", "hactl vm stop 'a$'\\''b' --force"},
        /* Older versions do not put commands in quotes. */
        {"see why: hactl vm show vm4, crm_mon -1", "hactl vm show vm4|crm_mon -1"},
        {"restore its storage, then on node1: virsh resume vm1", "virsh resume vm1"},
        {"destroy the wrong copy now: virsh destroy vm2 on the host where Pacemaker does not have it (crm_mon -1)",
            "virsh destroy vm2|crm_mon -1"},
        {"see why: hactl fence check; mend it, then: crm_resource --cleanup -r DEVICE",
            "hactl fence check|crm_resource --cleanup -r DEVICE"},
        {"let it count for nothing with 'hactl alert mute node1'", "hactl alert mute node1"},
        {"the journal's: journalctl --vacuum-size=200M", "journalctl --vacuum-size=200M"},
        {"then: hactl vm start \"this or that, (old)\" if you like", "hactl vm start \"this or that, (old)\""},
        {"hactl arm when it is done; hactl disarm --for 30m.", "hactl arm|hactl disarm --for 30m"},
        {"cut off: 'hactl vm start \"a", "hactl vm start \"a"},
        {"hactl moves no VM there until then", ""},
        {"hactl asks before it brings VMs home; hactld opens it", ""},
        {"check the path from node1 to it", ""},
        {"", ""},
        {NULL, ""},
    };
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GPtrArray) commands = cli_remedy_commands(rows[i].remedy);
        g_ptr_array_add(commands, NULL);
        g_autofree char *text = g_strjoinv("|", (char **)commands->pdata);
        assert_string_equal(text, rows[i].commands);
    }
}

static void every_command_of_hactl_is_found(void **state)
{
    for (const CliVerb *const *verb = cli_verbs(); *verb; verb++) {
        g_autofree char *command = g_strconcat("hactl ", (*verb)->name, NULL);
        g_autofree char *remedy = g_strdup_printf("run '%s', or as before: %s", command, command);
        g_autoptr(GPtrArray) commands = cli_remedy_commands(remedy);
        assert_int_equal(commands->len, 2);
        assert_string_equal(commands->pdata[0], command);
        assert_string_equal(commands->pdata[1], command);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(commands_are_found),
        cmocka_unit_test(every_command_of_hactl_is_found),
    };
    cli_remedy_init(cli_verbs());
    return cmocka_run_group_tests(tests, NULL, NULL);
}
