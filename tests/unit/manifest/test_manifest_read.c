/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/manifest/mf_read.h"

#include <string.h>

#define HASH "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"

static MfText *read_text(const char *yaml, char **ret_problems)
{
    g_autoptr(MfProblems) problems = mf_problems_new();
    MfText *text = mf_read(yaml, strlen(yaml), problems);
    *ret_problems = mf_problems_text(problems, "c.yaml");
    return text;
}

static void everything_is_read(void **state)
{
    g_autofree char *problems = NULL;
    g_autoptr(MfText) text = read_text("version: 1\n"
                                       "migration_policies:\n"
                                       "  slow: {bandwidth_mibps: 100, downtime_ms: 500, auto_converge: no}\n"
                                       "groups:\n"
                                       "  db:\n"
                                       "    tier: 1\n"
                                       "    evacuation: never\n"
                                       "    affinity: apart\n"
                                       "    affinity_strength: hard\n"
                                       "    only_on: [node2, 1node]\n"
                                       "    ready: tcp\n"
                                       "    ready_port: 5432\n"
                                       "    migration: slow\n"
                                       "  web: {after: [db], balance: suggest}\n"
                                       "  plain:\n"
                                       "vms:\n"
                                       "  web2: {group: web, sha256: " HASH "}\n"
                                       "  web1:\n"
                                       "    group: web\n"
                                       "    running: yes\n"
                                       "    xml: web1.xml\n"
                                       "  db1:\n"
                                       "    running: no\n"
                                       "    definition: |\n"
                                       "      <domain/>\n",
        &problems);
    assert_string_equal(problems, "");
    assert_non_null(text);

    const HaManifest *manifest = text->manifest;
    assert_int_equal(manifest->policies->len, 1);
    const HaPolicy *slow = manifest->policies->pdata[0];
    assert_int_equal(slow->bandwidth_mibps, 100);
    assert_int_equal(slow->downtime_ms, 500);
    assert_false(slow->auto_converge);

    assert_int_equal(manifest->groups->len, 3);
    const HaGroup *db = manifest->groups->pdata[0], *plain = manifest->groups->pdata[1];
    g_autoptr(HaGroup) defaults = ha_group_new("plain");
    assert_true(ha_group_equal(plain, defaults));
    assert_int_equal(db->tier, 1);
    assert_int_equal(db->evacuation, HA_EVACUATE_NEVER);
    assert_int_equal(db->affinity, HA_AFFINITY_APART);
    assert_int_equal(db->affinity_strength, HA_RULE_HARD);
    assert_string_equal(db->only_on->pdata[0], "1node");
    assert_int_equal(db->ready_port, 5432);
    assert_string_equal(db->migration, "slow");

    assert_int_equal(manifest->vms->len, 3);
    const HaManifestVm *db1 = manifest->vms->pdata[0], *web1 = manifest->vms->pdata[1], *web2 = manifest->vms->pdata[2];
    assert_string_equal(db1->group, "default");
    assert_int_equal(db1->role, HA_ROLE_STOPPED);
    assert_int_equal(web1->role, HA_ROLE_RUNNING);
    assert_string_equal(web2->hash, HASH);
    assert_int_equal(web2->role, HA_ROLE_KEEP);

    assert_int_equal(text->sources->len, 2);
    const MfSource *first = text->sources->pdata[0], *second = text->sources->pdata[1];
    assert_string_equal(first->inline_xml, "<domain/>\n");
    assert_string_equal(second->path, "web1.xml");
    assert_int_equal(mf_text_place(text, "groups.web").line, 14);
    assert_int_equal(mf_text_place(text, "groups.web").column, 3);
    assert_int_equal(mf_text_place(text, "vms.nobody").line, 0);
}

/* Every problem has its line and column, and its remedy. */
static void problems_have_places(void **state)
{
    static const struct {
        const char *yaml, *problems;
    } rows[] = {
        {"", "c.yaml:1:1: the file is empty; a manifest begins with \"version: 1\"\n"},
        {"# nothing\n", "c.yaml:1:1: the file is empty; a manifest begins with \"version: 1\"\n"},
        {"groups: {}\n", "c.yaml:1:1: the manifest has no version; begin it with \"version: 1\"\n"},
        {"~\n", "c.yaml:1:1: the manifest has no version; begin it with \"version: 1\"\n"},
        {"version: 2\n", "c.yaml:1:10: version is \"2\"; expected 1\n"},
        {"- a\n", "c.yaml:1:1: the manifest is a list; expected a mapping (KEY: VALUE)\n"},
        {"version: 1\ngroup: {}\n", "c.yaml:2:1: the manifest: unknown key \"group\"; did you mean groups?\n"},
        {"version: 1\nstorage_pools: {}\n", "c.yaml:2:1: the manifest: unknown key \"storage_pools\"; valid keys are version, "
                                            "migration_policies, groups, health, networks, hosts, pools, vms, rules\n"},
        {"version: 1\ngroups:\n  db:\n    teir: 1\n", "c.yaml:4:5: group db: unknown key \"teir\"; did you mean tier?\n"},
        {"version: 1\ngroups:\n  db: {tier: high}\n",
            "c.yaml:3:14: group db: tier is \"high\"; expected a number from 1 to 5\n"},
        {"version: 1\ngroups:\n  db: {tier: 1m}\n", "c.yaml:3:14: group db: tier is \"1m\"; expected a number from 1 to 5\n"},
        {"version: 1\ngroups:\n  db: {health_delay_s: 1.200}\n",
            "c.yaml:3:24: group db: health_delay_s is \"1.200\"; expected a number from 0 to 3600 seconds, which may be "
            "written like 90s or 5m\n"},
        {"version: 1\ngroups:\n  db: {tier: [1]}\n",
            "c.yaml:3:14: group db: tier is a list; expected a number from 1 to 5\n"},
        {"version: 1\ngroups:\n  db: {tier: }\n", "c.yaml:3:14: group db: tier is empty; expected a number from 1 to 5\n"},
        {"version: 1\ngroups:\n  db: {balance: sugest}\n",
            "c.yaml:3:17: group db: balance is \"sugest\"; did you mean suggest? Expected one of auto, suggest, never\n"},
        {"version: 1\ngroups:\n  db: {balance: sometimes}\n",
            "c.yaml:3:17: group db: balance is \"sometimes\"; expected one of auto, suggest, never\n"},
        {"version: 1\ngroups:\n  db: {only_on: {node1: x}}\n",
            "c.yaml:3:17: group db: only_on is a mapping; expected a list such as [NAME, NAME]\n"},
        {"version: 1\ngroups:\n  db: {only_on: [node1, node1]}\n",
            "c.yaml:3:25: group db: only_on lists node1 twice; remove the duplicate\n"},
        {"version: 1\ngroups:\n  db: {only_on: [\"a b\"]}\n",
            "c.yaml:3:18: group db: only_on is \"a b\", which is not a valid name; a name must start with a letter "
            "and contain only letters, "
            "digits, \"_\", \".\" and \"-\"\n"},
        {"version: 1\ngroups:\n  db: {tier: 1}\n  web: {}\n  db: {tier: 2}\n",
            "c.yaml:5:3: groups has the key \"db\" twice, first on line 3; remove the duplicate\n"},
        {"version: 1\ngroups:\n  db: {ready: tcp}\n",
            "c.yaml:3:3: group db: ready is tcp, but no port is set; add ready_port\n"},
        {"version: 1\ngroups:\n  db: {ready_port: 80}\n",
            "c.yaml:3:3: group db: ready_port is set, but ready is started; set \"ready: tcp\", or remove ready_port\n"},
        {"version: 1\ngroups:\n  [a]: {}\n", "c.yaml:3:3: groups: a key is a list; expected a name\n"},
        {"version: 1\ngroups:\n  a: {after: [c]}\n  b: {after: [a]}\n  c: {after: [b, d]}\n  d: {}\n",
            "c.yaml:3:3: group a has a circular dependency: a after c after b after a; remove one of these \"after\" entries\n"},
        {"version: 1\ngroups:\n  a: {after: [a]}\n",
            "c.yaml:3:3: group a has a circular dependency: a after a; remove one of these \"after\" entries\n"},
        {"version: 1\ngroups:\n  a: {only_on: [node1], only_on_strength: hard, prefer: [node1, node2]}\n",
            "c.yaml:3:3: group a: prefer lists node2, which the hard only_on rule excludes; remove the host from "
            "prefer, or add it to only_on\n"},
        {"version: 1\nmigration_policies:\n  slow: {downtime_ms: 900, downtime_max_ms: 300}\n",
            "c.yaml:3:3: migration policy slow: downtime_ms 900 is greater than downtime_max_ms 300; lower "
            "downtime_ms, or raise downtime_max_ms\n"},
        {"version: 1\ngroups:\n  1st: {}\n",
            "c.yaml:3:3: groups: \"1st\" is not a valid name; a name must start with a letter and contain only "
            "letters, digits, \"_\", \".\" "
            "and \"-\"\n"},
        {"version: 1\nvms:\n  a/b: {}\n",
            "c.yaml:3:3: vms: \"a/b\" is not a valid VM name; use 1 to 240 bytes of text without \"/\" or control "
            "characters\n"},
        {"version: 1\nvms:\n  web1: {running: maybe}\n",
            "c.yaml:3:19: VM web1: running is \"maybe\"; expected yes or no\n"},
        {"version: 1\nvms:\n  web1: {xml: a.xml, sha256: " HASH "}\n",
            "c.yaml:3:22: VM web1 has both xml and sha256; a VM has only one definition, so remove one of them\n"},
        {"version: 1\nvms:\n  web1: {sha256: 12ab}\n",
            "c.yaml:3:18: VM web1: sha256 is not a valid SHA-256 checksum; expected 64 lowercase hexadecimal digits\n"},
        {"version: 1\nhealth:\n  temprature: {critical: failing}\n",
            "c.yaml:3:3: health: unknown key \"temprature\"; did you mean temperature?\n"},
        {"version: 1\nhealth:\n  fan: {warning: bad}\n", "c.yaml:3:18: health of fan: warning is \"bad\"; expected one of "
                                                         "default, healthy, watch, degraded, failing\n"},
        {"version: 1\nnetworks:\n  node3: {br-guest: br lan}\n",
            "c.yaml:3:11: networks of node3: br-guest is \"br lan\"; both the key and the value must be names of "
            "bridges or libvirt networks, without spaces, \"/\" or \"=\"\n"},
        {"version: 1\nnetworks: {\"a b\": {}}\n",
            "c.yaml:2:12: networks: \"a b\" is not a valid host name; run 'hactl node list' to see the names\n"},
        {"version: 1\nvms: [web1]\n", "c.yaml:2:6: vms is a list; expected a mapping (KEY: VALUE)\n"},
        {"version: 1\ngroups: {a: &x {tier: 1}, b: *x}\n",
            "c.yaml:2:13: anchors (&) and tags (!) are not supported; write the value itself\n"},
        {"version: 1\ngroups: *x\n", "c.yaml:2:9: aliases (*) are not supported; write the value itself\n"},
        {"version: !!int 1\n", "c.yaml:1:10: anchors (&) and tags (!) are not supported; write the value itself\n"},
        {"version: 1\n---\nversion: 1\n",
            "c.yaml:2:1: found a second YAML document; a manifest must be a single document, so remove the \"---\"\n"},
        {"version: 1\ngroups:\n\tdb: {}\n", "c.yaml:3:1: found a tab, which YAML does not allow here; use spaces instead\n"},
        {"```yaml\nversion: 1\n```\n",
            "c.yaml:1:1: found a \"`\", perhaps copied from a Markdown page; remove the line, or put the value "
            "in quotes\n"},
        {"", "c.yaml:1:1: the file is empty; a manifest begins with \"version: 1\"\n"},
        {"\xef\xbb\xbf", "c.yaml:1:1: the file is empty; a manifest begins with \"version: 1\"\n"},
        {"version:1\ngroups:\n  db: {tier: 1}\n",
            "c.yaml:1:1: missing space after the colon; write \"version: 1\"\n"},
        {"version: 1\ngroups:\n  db:\n    tier:1\n    restarts: 3\n",
            "c.yaml:4:5: missing space after the colon; write \"tier: 1\"\n"},
        {"version: 1\ngroups:\n  db:\n    tier:1\n",
            "c.yaml:4:5: group db is a single value: missing space after the colon; write \"tier: 1\"\n"},
        {"version: 1\ngroups:\n  db: {tier:1}\n",
            "c.yaml:3:8: group db: unknown key \"tier:1\": missing space after the colon; write \"tier: 1\"\n"},
        {"version: 1\n\n    groups:\n      db:\n",
            "c.yaml:3:5: unexpected indentation: this line is indented by 4, but the previous line, indented by 0, "
            "already has a value; indent all keys of one level equally\n"},
        {"  version: 1\ngroups:\n  db: {}\n",
            "c.yaml:2:1: inconsistent indentation: this line is indented by 0, but the block that it continues by 2; "
            "indent all keys of one level equally\n"},
        {"version: [1\n", "c.yaml:2:1: invalid YAML: did not find expected ',' or ']', while parsing a flow sequence\n"},
        {"version: \"\\0\"\n", "c.yaml:1:10: a string contains a NUL character; remove the \"\\0\"\n"},
        {"version: 1\nvms:\n  gr\xc3\xbc\x66\xff: {}\n",
            "c.yaml:3:7: invalid UTF-8: byte 0xff; save the file as UTF-8\n"},
        {"\xff\xfev\0", "c.yaml:1:1: invalid UTF-8: byte 0xff; save the file as UTF-8\n"},
        {"a: {a: {a: {a: {a: {a: {a: {a: {a: {a: {a: {a: {a: {a: {a: {a: {a: {}}}}}}}}}}}}}}}}}\n",
            "c.yaml:1:64: nested too deeply; a manifest needs no more than four levels\n"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *problems = NULL;
        assert_null(read_text(rows[i].yaml, &problems));
        assert_string_equal(problems, rows[i].problems);
    }
}

/* Notepad's mark, PowerShell's UTF-16, Windows' line ends, Ansible's words: each gives what the clean file gives. */
static void files_as_people_save_them(void **state)
{
    static const char clean[] = "version: 1\ngroups:\n  db: {only_on: [node1]}\nvms:\n  web1: {running: yes}\n";
    static const char other[] = "version: 1\r\ngroups:\r\n  db: {only_on: node1}\r\nvms:\r\n  web1: {running: Yes}\r\n";
    static const char *const encodings[] = {"UTF-8", "UTF-16LE", "UTF-16BE"};
    for (guint i = 0; i < 4 * G_N_ELEMENTS(encodings); i++) {
        g_autoptr(MfProblems) problems = mf_problems_new();
        g_autofree char *marked = g_strconcat(i & 2 ? "\xef\xbb\xbf" : "", i & 1 ? other : clean, NULL);
        gsize len = 0;
        g_autofree char *bytes = g_convert(marked, -1, encodings[i / 4], "UTF-8", NULL, &len, NULL);
        g_autoptr(MfText) text = mf_read(bytes, len, problems);
        g_autofree char *said = mf_problems_text(problems, "c.yaml");
        assert_string_equal(said, "");
        const HaGroup *db = text->manifest->groups->pdata[0];
        const HaManifestVm *web1 = text->manifest->vms->pdata[0];
        assert_string_equal(db->only_on->pdata[0], "node1");
        assert_int_equal(web1->role, HA_ROLE_RUNNING);
    }
    g_autoptr(MfProblems) problems = mf_problems_new();
    assert_null(mf_read(NULL, 0, problems)); /* as GBytes has an empty file */
}

static void all_problems_at_once_in_order(void **state)
{
    g_autofree char *problems = NULL;
    assert_null(read_text("version: 1\n"
                          "vms:\n"
                          "  web1: {runing: yes}\n"
                          "groups:\n"
                          "  db: {ready_port: 80, tier: 9}\n",
        &problems));
    assert_string_equal(problems,
        "c.yaml:3:10: VM web1: unknown key \"runing\"; did you mean running?\n"
        "c.yaml:5:3: group db: ready_port is set, but ready is started; set \"ready: tcp\", or remove ready_port\n"
        "c.yaml:5:30: group db: tier is \"9\"; expected a number from 1 to 5\n");
}

static void the_number_of_problems_is_capped(void **state)
{
    g_autoptr(GString) yaml = g_string_new("version: 1\nvms:\n");
    for (guint i = 0; i < MF_PROBLEMS_MAX + 7; i++)
        g_string_append_printf(yaml, "  vm%u: {grup: web}\n", i);
    g_autofree char *problems = NULL;
    assert_null(read_text(yaml->str, &problems));
    g_auto(GStrv) lines = g_strsplit(problems, "\n", -1);
    assert_int_equal(g_strv_length(lines), MF_PROBLEMS_MAX + 2);
    assert_string_equal(lines[MF_PROBLEMS_MAX], "c.yaml: and 7 more; fix the problems above first");
}

static char *rewritten(const char *yaml)
{
    g_autofree char *problems = NULL;
    g_autoptr(MfText) text = read_text(yaml, &problems);
    assert_string_equal(problems, "");
    const HaManifest *manifest = text->manifest;
    g_autoptr(HaGroup) fresh = ha_group_new("db");
    g_autofree char *group = ha_field_changes(ha_group_fields, fresh, manifest->groups->pdata[0]);
    g_autofree char *policy = ha_policy_format(manifest->policies->pdata[0]);
    g_autofree char *grading = ha_grading_format(manifest->health->pdata[0]);
    return g_strdup_printf(
        "%s\n%s\n%s\n%d", group, policy, grading, ((const HaManifestVm *)manifest->vms->pdata[0])->role);
}

static void other_spellings_mean_the_same(void **state)
{
    g_autofree char *plain = rewritten(
        "version: 1\n"
        "migration_policies: {slow: {bandwidth_mibps: 1024, downtime_ms: 500, auto_converge: no, like: must-finish}}\n"
        "groups:\n"
        "  db: {tier: 1, affinity: apart, balance: never, shutdown_s: 300, restart_window_s: 5400, health_dump: yes,\n"
        "       on_shutdown: stay-off, health: [agent, 'http:80/Ready']}\n"
        "health: {fan: {warning: healthy, failing_after_s: 3600}}\n"
        "vms: {vm1: {running: no}}\n");
    g_autofree char *typed = rewritten(
        "version: 1\n"
        "migration_policies: {slow: {bandwidth_mibps: 1G, downtime_ms: 0.5s, auto_converge: 'Off', like: Must_Finish}}\n"
        "groups:\n"
        "  db: {tier: '1', affinity: Apart, balance: off, shutdown_s: 5m, restart_window_s: 1h 30min, health_dump: ON,\n"
        "       on_shutdown: STAY-OFF, health: [Agent, 'HTTP:80/Ready']}\n"
        "health: {fan: {warning: Healthy, failing_after_s: \"1h\"}}\n"
        "vms: {vm1: {running: \"NO\"}}\n");
    assert_string_equal(typed, plain);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(everything_is_read),
        cmocka_unit_test(other_spellings_mean_the_same),
        cmocka_unit_test(problems_have_places),
        cmocka_unit_test(files_as_people_save_them),
        cmocka_unit_test(all_problems_at_once_in_order),
        cmocka_unit_test(the_number_of_problems_is_capped),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
