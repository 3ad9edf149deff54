/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The dry run of the group commands, and a VM's devices, against a hactld that the test plays. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_error.h"
#include "agent/wire/wire_manifest.h"
#include "tests/unit/support/cli_film.h"
#include "tests/unit/support/cli_schema.h"

#include <glib/gstdio.h>
#include <json-glib/json-glib.h>
#include <string.h>

/* hactld answers a group's dry run as the leader would answer the request. */
static void play(CliServer *server, int fd, const WireCall *call, gpointer data)
{
    Film *film = data;
    if (call->kind != HACTL__CALL_KIND__CALL_PLAN) {
        film_play(server, fd, call, data);
        return;
    }
    g_autoptr(GBytes) answer = wire_answer_build(0, film->answer, film->answer_text, film->warning);
    cli_server_send(fd, g_bytes_get_data(answer, NULL), g_bytes_get_size(answer));
}

static void assert_json(const Run *run, const char *schema, const char *part)
{
    assert_int_equal(run->exit, CLI_EXIT_DONE);
    g_autofree char *wrong = cli_schema_check(schema, run->out);
    assert_string_equal(wrong ? wrong : "", "");
    g_autoptr(JsonNode) root = json_from_string(run->out, NULL);
    g_autofree char *line = json_to_string(root, FALSE);
    if (!strstr(line, part))
        fail_msg("%s does not contain %s", line, part);
}

static void a_dry_run_shows_the_changes_and_sends_no_request(void **state G_GNUC_UNUSED)
{
    g_auto(Film) film;
    film_init(&film);
    g_autoptr(WireArena) arena = wire_arena_new();
    g_autoptr(HaGroup) db = ha_group_new("db");
    db->tier = 1;
    Hactl__Group *groups[] = {wire_record_put(arena, &wire_group, db)};
    film.cluster->view.groups = groups;
    film.cluster->view.n_groups = 1;
    g_autoptr(CliServer) server = cli_server_new(play, &film);

    g_auto(Run) created = HACTL(server, "group", "create", "web", "only_on=node2,node1", "tier=3", "--dry-run");
    assert_string_equal(
        created.out, "group web would be created\n  only_on: none -> node1,node2\nnothing was written\n");
    g_auto(Run) same = HACTL(server, "group", "set", "db", "tier=1", "--dry-run", "--json");
    assert_json(&same, "group-plan.json", "\"changes\":false,\"settings\":[]");
    g_auto(Run) set = HACTL(server, "group", "set", "db", "tier=2", "--dry-run", "--json");
    assert_json(&set, "group-plan.json", "\"settings\":[{\"key\":\"tier\",\"from\":\"1\",\"to\":\"2\"}]");
    g_auto(Run) deleted = HACTL(server, "group", "delete", "db", "--dry-run");
    assert_string_equal(deleted.out, "group db would be deleted\nnothing was written\n");

    film.warning = "vm1 would have no host; add memory";
    g_auto(Run) added = HACTL(server, "group", "add", "db", "vm1", "vm1", "--dry-run", "--json");
    assert_json(&added, "group-plan.json",
        "\"vms\":[{\"vm\":\"vm1\",\"from\":\"default\",\"to\":\"db\"}],\"warning\":\"vm1 would have no host");
    g_auto(Run) warned = HACTL(server, "group", "add", "db", "vm1", "--dry-run");
    assert_non_null(strstr(warned.out, "  VM vm1: group default -> db\n"));
    assert_non_null(strstr(warned.err, "vm1 would have no host"));

    film.warning = NULL;
    film.answer = HA_ANSWER_REFUSED;
    film.answer_text = "vm1 and vm4 share a host; migrate one of them";
    g_auto(Run) refused = HACTL(server, "group", "add", "db", "vm1", "vm4", "--dry-run");
    run_assert_error(&refused, CLI_EXIT_REFUSED, "share a host");
    assert_int_equal(film.n_requests, 0);
}

#define DOMAIN                                                                                                         \
    "<domain><name>vm1</name><devices>"                                                                                \
    "<disk type='file'><driver type='qcow2'/><source file='/srv/a &amp; b.qcow2'/><target dev='vda' bus='virtio'/>"    \
    "</disk>"                                                                                                          \
    "<disk type='block'><source dev='/dev/gone'/><target dev='vdb'/></disk>"                                           \
    "<disk type='network'><source protocol='nbd' name='x'><host name='san' port='10809'/></source></disk>"             \
    "<disk type='volume'><source pool='p' volume='v'/><readonly/></disk>"                                              \
    "<disk device='cdrom'><target dev='sda'/></disk>"                                                                  \
    "<interface type='bridge'><mac address='52:54:00:00:00:01'/><source bridge='br0'/><model type='virtio'/>"          \
    "<vlan><tag id='42'/></vlan></interface>"                                                                          \
    "<graphics type='vnc' passwd='secret'/></devices></domain>"

/* It knows one image, and only in the format that the definition names. */
#define QEMU_IMG                                                                                                       \
    "#!/bin/sh\ncase \"$*\" in *'-f qcow2 /srv/a & b.qcow2') ;; *) exit 1 ;; esac\n"                                   \
    "echo '[{\"virtual-size\": 2147483648, \"actual-size\": 4096, \"format\": \"qcow2\"}]'\n"

static void devices_are_listed(void **state G_GNUC_UNUSED)
{
    g_auto(Film) film;
    film_init(&film);
    film.wanted = DOMAIN;
    g_autoptr(CliServer) server = cli_server_new(play, &film);
    g_autofree char *tool = g_build_filename(cli_server_dir(server), "qemu-img", NULL);
    g_autofree char *path = g_strconcat(cli_server_dir(server), ":", g_getenv("PATH"), NULL);
    assert_true(g_file_set_contents_full(tool, QEMU_IMG, -1, G_FILE_SET_CONTENTS_NONE, 0700, NULL));
    g_setenv("PATH", path, TRUE);

    g_auto(Run) json = HACTL(server, "vm", "devices", "vm1", "--json");
    static const char *const parts[] = {
        "\"source\":\"/srv/a & b.qcow2\",\"read_only\":false,\"size_bytes\":2147483648}",
        "\"source\":\"/dev/gone\",\"read_only\":false,\"size_bytes\":null}",
        "\"source\":\"nbd://san:10809/x\"",
        "\"source\":\"p/v\",\"read_only\":true",
        "\"source\":null,\"read_only\":true",
        "\"source\":\"br0\",\"vlan\":42}",
    };
    for (gsize i = 0; i < G_N_ELEMENTS(parts); i++)
        assert_json(&json, "vm-devices.json", parts[i]);
    assert_null(strstr(json.out, "secret"));
    g_auto(Run) text = HACTL(server, "vm", "devices", "vm1");
    assert_true(g_regex_match_simple("\nvda +disk +virtio +qcow2 +2(\\.0)? GiB +/srv/a & b", text.out, 0, 0));
    assert_true(g_regex_match_simple("\n52:54:00:00:00:01 +virtio +bridge +br0 +42\n", text.out, 0, 0));

    film.wanted = "<pool/>";
    g_auto(Run) damaged = HACTL(server, "vm", "devices", "vm1");
    run_assert_error(&damaged, CLI_EXIT_FAILED, "not a libvirt domain");
    assert_int_equal(g_unlink(tool), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_dry_run_shows_the_changes_and_sends_no_request),
        cmocka_unit_test(devices_are_listed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
