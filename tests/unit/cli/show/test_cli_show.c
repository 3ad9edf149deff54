/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What hactl prints of a view, byte by byte: tests/unit/cli/show/golden. HACTL_UPDATE_GOLDEN=1 writes the files anew. Every
 * JSON text must also obey its schema.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/cli/cli_track.h"
#include "agent/cli/show/cli_json.h"
#include "agent/cli/show/cli_moves.h"
#include "agent/cli/show/cli_pool.h"
#include "agent/cli/show/cli_progress.h"
#include "agent/cli/show/cli_show.h"
#include "agent/cli/show/cli_updates.h"
#include "agent/core/ha_fence.h"
#include "agent/core/migration/ha_move_pairs.h"
#include "tests/unit/support/cli_fixture.h"
#include "tests/unit/support/cli_schema.h"

#include <string.h>

static const CliStyle plain = {0};

static void assert_golden(const char *name, const char *text)
{
    g_autofree char *path = g_build_filename(HA_SOURCE_DIR, "tests/unit/cli/show/golden", name, NULL);
    if (g_getenv("HACTL_UPDATE_GOLDEN"))
        assert_true(g_file_set_contents(path, text, -1, NULL));
    g_autofree char *expected = NULL;
    g_autoptr(GError) error = NULL;
    if (!g_file_get_contents(path, &expected, NULL, &error))
        fail_msg("%s; write it with HACTL_UPDATE_GOLDEN=1", error->message);
    assert_string_equal(text, expected);
    assert_null(strchr(text, '\033'));
}

static void assert_golden_json(const char *name, const char *schema, JsonBuilder *json)
{
    g_autofree char *text = cli_json_take(json, TRUE);
    g_autofree char *wrong = cli_schema_check(schema, text);
    if (wrong)
        fail_msg("%s: %s", schema, wrong);
    assert_golden(name, text);
}

/* A cluster in which everything has gone wrong at once. */
static CliFixture *bad_cluster(void)
{
    CliFixture *f = cli_fixture_cluster();
    Hactl__View *view = &f->view;
    view->nodes[0]->fence_gap = HA_FENCE_GAP_FAILED;
    view->nodes[1]->fence_gap = HA_FENCE_GAP_UNCOVERED;
    view->maintenance = TRUE;
    view->halt = (char *)"the cluster is in maintenance mode: Pacemaker does not start, stop or recover any VM";
    view->halt_remedy = (char *)"end maintenance mode with 'hactl config unset maintenance-mode'";
    view->nodes[1]->state = HA_NODE_UNCLEAN;
    view->nodes[1]->agent = FALSE;
    view->nodes[1]->has_report_age_ms = FALSE;
    view->nodes[1]->report = NULL;
    view->nodes[2]->drain = HA_DRAIN_PARTIAL;
    view->nodes[2]->drain_by = (char *)"root@node1";
    view->nodes[2]->has_drain_since_s = TRUE;
    view->nodes[2]->drain_since_s = view->time_s - 185;
    view->nodes[2]->report->libvirt = HA_LIBVIRT_AWAY;
    view->nodes[2]->report->libvirt_error = (char *)"Failed to connect socket:\nNo such file or directory";
    view->nodes[0]->report->storage[0]->ok = FALSE;
    view->nodes[0]->report->storage[0]->reason = (char *)"no response within 5 s";
    view->nodes[0]->report->has_psi_io_permille = TRUE;
    view->nodes[0]->report->psi_io_permille = 480;
    view->vms[0]->state = HA_VM_IO_ERROR;
    view->vms[1]->copies = 2;
    view->vms[2]->state = HA_VM_UNKNOWN;
    view->vms[3]->state = HA_VM_ABSENT;
    view->vms[3]->node = NULL;
    view->vms[3]->failure = (char *)"disk image is locked";
    view->vms[4]->move = HA_MOVE_QUEUED;
    view->vms[4]->move_reason = HA_REASON_DRAIN;
    view->vms[4]->block = HA_BLOCK_NO_TARGET;
    view->vms[5]->move = HA_MOVE_QUEUED;
    view->vms[5]->move_reason = HA_REASON_DRAIN;
    view->vms[5]->attempts = 1;
    view->vms[5]->retry_in_ms = 9000;
    view->vms[5]->last_error = (char *)"unable to connect to server at 'node1:49152': Connection refused";
    Hactl__Note *note = cli_fixture_note(f, 41, HA_NOTE_ALARM);
    note->text = (char *)"vm2 is reported running on 2 hosts at once";
    f->view.capacity = (char *)"a failure of node1 would leave 1 of 2 VMs with no host to restart on: vm1";
    f->view.has_capacity_down = TRUE;
    f->view.capacity_down = 1;
    return f;
}

/* node3 is being drained: one VM moves, one was shut down. */
static CliFixture *draining_cluster(void)
{
    CliFixture *f = cli_fixture_cluster();
    Hactl__ViewVm *parked = cli_fixture_vm(f, "vm7", HA_VM_ABSENT, NULL);
    parked->parked = (char *)"node3";
    parked->wanted_running = FALSE;
    Hactl__View *view = &f->view;
    view->nodes[2]->drain = HA_DRAIN_MOVING;
    view->nodes[2]->drain_by = (char *)"root@node1";
    view->nodes[2]->has_drain_since_s = TRUE;
    view->nodes[2]->drain_since_s = view->time_s - 5;
    cli_fixture_moving(f, view->vms[4], "node3", "node1", 323);
    view->vms[5]->move = HA_MOVE_QUEUED;
    view->vms[5]->move_reason = HA_REASON_DRAIN;
    Hactl__Note *note = cli_fixture_note(f, 50, HA_NOTE_DRAIN_BEGUN);
    note->node = (char *)"node3";
    note->text = (char *)"root@node1";
    note = cli_fixture_note(f, 51, HA_NOTE_MOVE_BEGUN);
    note->vm = (char *)"vm5";
    note->from = (char *)"node3";
    note->to = (char *)"node1";
    note->reason = HA_REASON_DRAIN;
    note->text = (char *)"the least full suitable host";
    return f;
}

static void status_in_text(void **state)
{
    g_autoptr(GString) out = g_string_new(NULL);
    g_autoptr(CliFixture) good = cli_fixture_cluster();
    cli_show_status(&plain, &good->view, out);
    assert_golden("status-good.txt", out->str);
    g_autoptr(CliFixture) moving = draining_cluster();
    cli_show_status(&plain, &moving->view, g_string_truncate(out, 0));
    assert_golden("status-draining.txt", out->str);
    g_autoptr(CliFixture) bad = bad_cluster();
    cli_show_status(&plain, &bad->view, g_string_truncate(out, 0));
    assert_golden("status-bad.txt", out->str);
}

static void status_without_pacemaker(void **state)
{
    g_autoptr(CliFixture) f = cli_fixture_new();
    f->view.quorate = f->view.pacemaker = f->view.fencing = FALSE;
    f->view.leader = NULL;
    f->view.term = 0;
    g_autoptr(GString) out = g_string_new(NULL);
    cli_show_status(&plain, &f->view, out);
    assert_golden("status-alone.txt", out->str);
    g_autoptr(JsonBuilder) json = json_builder_new();
    cli_json_status(json, &f->view);
    assert_golden_json("status-alone.json", "status.json", json);
}

static void status_in_json(void **state)
{
    g_autoptr(CliFixture) moving = draining_cluster();
    g_autoptr(JsonBuilder) json = json_builder_new();
    cli_json_status(json, &moving->view);
    assert_golden_json("status-draining.json", "status.json", json);
    g_autoptr(CliFixture) bad = bad_cluster();
    g_autoptr(JsonBuilder) worse = json_builder_new();
    cli_json_status(worse, &bad->view);
    assert_golden_json("status-bad.json", "status.json", worse);
}

static void nodes_and_vms(void **state)
{
    g_autoptr(CliFixture) f = draining_cluster();
    g_autoptr(GString) out = g_string_new(NULL);
    cli_show_nodes(&plain, &f->view, out);
    assert_golden("node-list.txt", out->str);
    cli_show_node(&plain, &f->view, f->view.nodes[2], g_string_truncate(out, 0));
    assert_golden("node-show.txt", out->str);
    cli_show_vms(&plain, &f->view, g_string_truncate(out, 0));
    assert_golden("vm-list.txt", out->str);
    f->view.vms[4]->cpu_weight_state = HA_WEIGHT_TIER;
    f->view.vms[4]->cpu_weight = 400;
    cli_show_vm(&plain, &f->view, f->view.vms[4], g_string_truncate(out, 0));
    assert_golden("vm-show.txt", out->str);
    cli_show_vm(&plain, &f->view, f->view.vms[6], g_string_truncate(out, 0));
    assert_non_null(strstr(out->str, "by the drain of node3; 'hactl undrain node3' starts the VM again"));
    CliStyle bare = {.no_headings = TRUE};
    cli_show_nodes(&bare, &f->view, g_string_truncate(out, 0));
    assert_null(strstr(out->str, "NODE"));
}

static void pools(void **state)
{
    g_autoptr(CliFixture) f = draining_cluster();
    Hactl__ReportStorage *lost = f->view.nodes[1]->report->storage[0];
    lost->ok = FALSE;
    lost->reason = (char *)"connecting to 10.0.0.9: timed out";
    g_autoptr(GString) out = g_string_new(NULL);
    cli_pool_show(&plain, &f->view, out);
    assert_golden("pool-list.txt", out->str);
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    json_builder_set_member_name(json, "pools");
    cli_pool_json(json, &f->view);
    json_builder_end_object(json);
    assert_golden_json("pool-list.json", "pool-list.json", json);
}

/* One host misses its mount, one has little room left. */
static void one_pool(void **state)
{
    g_autoptr(CliFixture) f = draining_cluster();
    const char *name = f->view.nodes[0]->report->storage[0]->key, *remedy = NULL;
    for (guint i = 0; i < 3; i++) {
        Hactl__ReportStorage *storage = f->view.nodes[i]->report->storage[0];
        storage->latency_us = 400 * (i + 1);
        storage->latency_high_us = 9000;
        storage->total_bytes = (guint64)500 << 30;
        storage->free_bytes = (guint64)20 << 30;
    }
    f->view.nodes[1]->report->storage[0]->fault = HA_POOL_FOREIGN;
    f->view.nodes[2]->report->storage[0]->filling = TRUE;
    f->view.nodes[2]->report->storage[0]->full_in_s = 5400;
    assert_true(cli_pool_is_known(&f->view, name));
    assert_false(cli_pool_is_known(&f->view, "file:/none"));
    assert_null(cli_pool_problem(f->view.nodes[0]->report->storage[0], &remedy));
    g_autoptr(GString) out = g_string_new(NULL);
    cli_pool_show_one(&plain, &f->view, name, out);
    assert_golden("pool-show.txt", out->str);
    assert_int_equal(cli_pool_check(&plain, &f->view, g_string_truncate(out, 0)), 2);
    g_autoptr(JsonBuilder) json = json_builder_new();
    cli_pool_json_one(json, &f->view, name);
    assert_golden_json("pool-show.json", "pool.json", json);
}

/* Two hosts have different exports mounted there: neither is outnumbered, so no host's storage is foreign. */
static void two_storages_under_one_name(void **state)
{
    g_autoptr(CliFixture) f = draining_cluster();
    g_autoptr(GString) out = g_string_new(NULL);
    for (guint i = 0; i < 2; i++) {
        Hactl__ReportStorage *storage = f->view.nodes[i]->report->storage[0];
        storage->shared = TRUE;
        storage->inode = 2;
        storage->born_s = 1700000000;
        storage->total_bytes = (guint64)500 << 30;
    }
    assert_int_equal(cli_pool_check(&plain, &f->view, out), 0);
    f->view.nodes[1]->report->storage[0]->born_s++;
    assert_int_equal(cli_pool_check(&plain, &f->view, g_string_truncate(out, 0)), 1);
    assert_non_null(strstr(out->str, "is different storage on node1 than on node2"));
    cli_show_status(&plain, &f->view, g_string_truncate(out, 0));
    assert_non_null(strstr(out->str, "is different storage on node1"));
    f->view.nodes[1]->report->storage[0]->fault = HA_POOL_FOREIGN; /* outnumbered: said of that host alone */
    g_autoptr(GPtrArray) none = cli_pool_disputes(&f->view);
    assert_int_equal(none->len, 0);
}

static CliFixture *plan_fixture(void)
{
    CliFixture *f = cli_fixture_new();
    cli_fixture_move(f, "vm5", "node3", "node1")->detail = (char *)"the least full suitable host";
    cli_fixture_move(f, "vm6", "node3", "node2")->detail = (char *)"the least full suitable host";
    Hactl__PlanMove *blocked = cli_fixture_move(f, "vm7", "node3", NULL);
    blocked->detail = (char *)"no other host can run the VM";
    blocked->remedy = (char *)"fix the listed cause on one of the hosts, or shut the VM down";
    cli_fixture_candidate(f, blocked, "node1", HA_BLOCK_NODE_MEMORY, "needs 9216 MiB, 4096 of 8192 MiB free");
    cli_fixture_candidate(f, blocked, "node2", HA_BLOCK_NODE_BRIDGE, "br7");
    cli_fixture_candidate(f, blocked, "node3", HA_BLOCK_NODE_SELF, NULL);
    return f;
}

static void plans(void **state)
{
    static char *stops[] = {(char *)"vm8", (char *)"vm9"}, *off[] = {(char *)"node4"};
    g_autoptr(CliFixture) f = plan_fixture();
    f->plan.stops = stops;
    f->plan.n_stops = G_N_ELEMENTS(stops);
    f->plan.off = off;
    f->plan.n_off = G_N_ELEMENTS(off);
    g_autoptr(GString) out = g_string_new(NULL);
    cli_show_plan(&plain, "drain node3", &f->plan, out);
    assert_golden("plan.txt", out->str);
    g_autoptr(JsonBuilder) json = json_builder_new();
    cli_json_plan(json, &f->plan);
    assert_golden_json("plan.json", "plan.json", json);
    g_autoptr(CliFixture) empty = cli_fixture_new();
    cli_show_plan(&plain, "drain node3", &empty->plan, g_string_truncate(out, 0));
    assert_string_equal(out->str, "Plan: drain node3, nothing to migrate\n");
}

static void events(void **state)
{
    g_autoptr(CliFixture) f = draining_cluster();
    Hactl__Note *note = cli_fixture_note(f, 52, HA_NOTE_MOVE_LANDED);
    note->vm = (char *)"vm5";
    note->to = (char *)"node1";
    note->reason = HA_REASON_DRAIN;
    note->value = 1620;
    g_autoptr(GString) out = g_string_new(NULL);
    for (gsize i = 0; i < f->view.n_notes; i++)
        cli_show_note(&plain, f->view.notes[i], f->view.time_s + 2 * 86400, out);
    assert_golden("events.txt", out->str);
    g_autoptr(JsonBuilder) json = json_builder_new();
    cli_json_note(json, f->view.notes[2]);
    assert_golden_json("event.json", "event.json", json);

    note->has_reason = FALSE; /* as wire_note.c sends the reasons that the first release lacks */
    note->has_newer_reason = TRUE;
    note->newer_reason = HA_REASON_STORAGE;
    g_autoptr(JsonBuilder) newer = json_builder_new();
    cli_json_note(newer, note);
    g_autofree char *text = cli_json_take(newer, TRUE);
    assert_non_null(strstr(text, "\"storage\""));
}

static void jobs(void **state)
{
    g_autoptr(CliFixture) f = plan_fixture();
    g_autoptr(CliTrack) job = cli_track_new(CLI_TRACK_DRAIN, "node3", NULL, &f->plan, 1000);
    CliTrackMove *landed = job->moves->pdata[0];
    landed->state = CLI_MOVE_LANDED;
    landed->arrival = CLI_ARRIVAL_MIGRATED;
    landed->duration_ms = 1620;
    cli_track_end(job, CLI_TRACK_PARTIAL, 13000);
    g_autoptr(GString) out = g_string_new(NULL);
    cli_track_show(&plain, job, out);
    assert_golden("job-partial.txt", out->str);
    g_autoptr(JsonBuilder) json = json_builder_new();
    cli_track_json(json, job);
    assert_golden_json("job-partial.json", "job.json", json);
}

static void the_block_fits_the_terminal(void **state)
{
    static const guint widths[] = {20, 40, 80, 200};
    g_autoptr(CliFixture) f = draining_cluster();
    g_autoptr(CliTrack) job = cli_track_new(CLI_TRACK_DRAIN, "node3", NULL, NULL, 0);
    cli_track_update(job, &f->view, 1000);
    for (guint i = 0; i < G_N_ELEMENTS(widths); i++) {
        CliStyle style = {.tty = TRUE, .width = widths[i], .height = 10, .utf8 = TRUE};
        g_autoptr(GString) out = g_string_new(NULL);
        cli_progress_block(&style, job, 2500, out);
        g_auto(GStrv) lines = g_strsplit(out->str, "\n", -1);
        for (guint j = 0; lines[j]; j++)
            assert_true(g_utf8_strlen(lines[j], -1) <= (glong)widths[i]);
    }
    CliStyle style = {.width = 120};
    g_autoptr(GString) out = g_string_new(NULL);
    cli_progress_block(&style, job, 2500, out);
    assert_golden("progress.txt", out->str);
}

/* No word is cut, no line is longer than the terminal, and what goes on is indented. */
static void lines_break_between_words(void **state)
{
    CliStyle narrow = {.tty = TRUE, .width = 80, .height = 40};
    g_autoptr(CliFixture) bad = bad_cluster();
    g_autoptr(CliFixture) plan = plan_fixture();
    g_autoptr(GString) out = g_string_new(NULL);
    cli_show_status(&narrow, &bad->view, out);
    cli_show_plan(&narrow, "drain node3", &plan->plan, out);
    cli_show_vms(&narrow, &bad->view, out);
    assert_golden("narrow.txt", out->str);
    g_auto(GStrv) lines = g_strsplit(out->str, "\n", -1);
    for (guint i = 0; lines[i]; i++)
        if (g_utf8_strlen(lines[i], -1) > 80)
            fail_msg("longer than 80 columns: %s", lines[i]);
}

static Hactl__ViewVm *vm_on(const Hactl__View *view, const char *node)
{
    for (gsize i = 0; i < view->n_vms; i++)
        if (view->vms[i]->state == HA_VM_RUNNING && g_strcmp0(view->vms[i]->node, node) == 0)
            return view->vms[i];
    fail_msg("no VM runs on %s", node);
    return NULL;
}

/* The first seconds of every failover: nothing has failed, and nobody is sent to the most dangerous command. */
static void a_lost_host_is_confirmed_only_when_its_fencing_failed(void **state)
{
    g_autoptr(CliFixture) f = cli_fixture_cluster();
    g_autoptr(GString) out = g_string_new(NULL);
    f->view.nodes[1]->state = HA_NODE_UNCLEAN;
    cli_show_status(&plain, &f->view, out);
    assert_non_null(strstr(out->str, "node2: lost, and being fenced"));
    assert_null(strstr(out->str, "fence confirm"));
    Hactl__ViewVm *slow = vm_on(&f->view, "node1");
    slow->stopping = TRUE;
    cli_show_status(&plain, &f->view, g_string_truncate(out, 0));
    g_autofree char *waits = g_strdup_printf("Pacemaker is waiting for %s to shut down on node1", slow->name);
    assert_non_null(strstr(out->str, waits));
    assert_non_null(strstr(out->str, "--force"));
    f->view.nodes[1]->fence_gap = HA_FENCE_GAP_FAILED;
    cli_show_status(&plain, &f->view, g_string_truncate(out, 0));
    assert_non_null(strstr(out->str, "verify in person that the host is powered off"));
    assert_non_null(strstr(out->str, "hactl fence confirm node2"));
}

/* What is to be typed names the device. */
static void a_failed_fence_device_is_named_in_its_remedy(void **state)
{
    g_autoptr(CliFixture) f = cli_fixture_cluster();
    g_autoptr(GString) out = g_string_new(NULL);
    Hactl__ViewFence fence = HACTL__VIEW_FENCE__INIT, *fences[] = {&fence};
    char *hosts[] = {f->view.nodes[1]->node};
    fence.name = (char *)"ipmi-2";
    fence.state = HA_FENCE_FAILED;
    fence.hosts = hosts;
    fence.n_hosts = 1;
    f->view.fences = fences;
    f->view.n_fences = 1;
    f->view.nodes[1]->fence_gap = HA_FENCE_GAP_FAILED;
    cli_show_status(&plain, &f->view, out);
    f->view.n_fences = 0;
    assert_non_null(strstr(out->str, "crm_resource --cleanup -r ipmi-2"));
}

static void colours_only_when_asked_for(void **state)
{
    CliStyle colour = {.tty = TRUE, .colour = TRUE, .width = 100, .height = 40};
    g_autoptr(CliFixture) f = bad_cluster();
    g_autoptr(GString) out = g_string_new(NULL);
    cli_show_status(&colour, &f->view, out);
    assert_non_null(strstr(out->str, "\033[1;31m"));
    colour.colour = FALSE;
    cli_show_status(&colour, &f->view, g_string_truncate(out, 0));
    assert_null(strchr(out->str, '\033'));
}

/* The checker itself must be able to fail. */
static void the_schema_check_can_fail(void **state)
{
    static const char *const bad[] = {"{}", "{\"vms\": 3}", "{\"vms\": [], \"more\": 1}", "{\"vms\": [{}]}", "[]", "{"};
    for (guint i = 0; i < G_N_ELEMENTS(bad); i++) {
        g_autofree char *wrong = cli_schema_check("vm-list.json", bad[i]);
        assert_non_null(wrong);
    }
    assert_null(cli_schema_check("vm-list.json", "{\"vms\": []}"));
    g_autofree char *word =
        cli_schema_check("job.json", "{\"verb\":\"drain\",\"subject\":\"n\",\"outcome\":\"splendid\",\"duration_ms\":1,"
                                     "\"standby\":true,\"moves\":[]}");
    assert_non_null(strstr(word, "splendid"));
}

static void assert_moves(const char *name, const char *schema, const char *member,
    void (*add)(JsonBuilder *json, const GPtrArray *list), const GPtrArray *list)
{
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    json_builder_set_member_name(json, member);
    add(json, list);
    json_builder_end_object(json);
    assert_golden_json(name, schema, json);
}

static void moves_under_way(void **state)
{
    g_autoptr(CliFixture) f = draining_cluster();
    Hactl__Migration *migration = f->view.vms[4]->migration;
    migration->iteration = 3;
    migration->processed_bytes = 900 << 20;
    migration->step = (char *)"600 ms of downtime allowed";
    f->view.vms[0]->move = HA_MOVE_PINNED; /* nothing is known of it yet */
    f->view.vms[0]->move_to = (char *)"node2";
    g_autoptr(GString) out = g_string_new(NULL);
    cli_moves_now(&plain, &f->view, NULL, out);
    assert_golden("migrate-list.txt", out->str);
    cli_moves_now(&plain, &f->view, "vm1", g_string_truncate(out, 0));
    assert_null(strstr(out->str, "vm5"));
    cli_moves_now(&plain, &f->view, "vm2", g_string_truncate(out, 0));
    assert_int_equal(out->len, 0);
    cli_show_status(&(CliStyle){.width = 80}, &f->view, g_string_truncate(out, 0));
    const char *moving = strstr(out->str, "Migrations\n");
    assert_non_null(moving);
    g_autofree char *table = g_strndup(moving, (gsize)(strstr(moving, "\n\n") - moving) + 1);
    assert_golden("status-moving.txt", table);
    cli_moves_brief(&(CliStyle){.width = 40, .no_headings = TRUE}, &f->view, 0, g_string_truncate(out, 0));
    assert_golden("status-moving-narrow.txt", out->str);
    g_autoptr(JsonBuilder) json = json_builder_new();
    json_builder_begin_object(json);
    json_builder_set_member_name(json, "moves");
    cli_moves_now_json(json, &f->view, NULL);
    json_builder_end_object(json);
    assert_golden_json("migrate-list.json", "migrate-list.json", json);
}

static Hactl__Note *ended(CliFixture *f, guint64 id, HaNoteKind kind, const char *text)
{
    Hactl__Note *note = cli_fixture_note(f, id, kind);
    note->vm = (char *)"vm5";
    note->from = (char *)"node3";
    note->to = (char *)"node1";
    note->text = (char *)text;
    note->has_value = TRUE;
    note->value = kind == HA_NOTE_MOVE_LANDED ? 8300 : 0;
    return note;
}

static void moves_that_ended(void **state)
{
    g_autoptr(CliFixture) f = draining_cluster();
    Hactl__Transfer took = HACTL__TRANSFER__INIT;
    took.pause_ms = 312;
    took.took_ms = 6200;
    took.setup_ms = 900;
    took.passes = 3;
    took.sent_bytes = 412 << 20;
    took.memory_bytes = (guint64)2 << 30;
    took.used_bytes = 380 << 20;
    took.bandwidth_bytes_per_s = 110 << 20;
    took.forecast_ms = 6500;
    took.forecast_low_ms = 4000;
    took.forecast_high_ms = 9000;
    took.path = (char *)"10.0.0.1";
    took.transport = (char *)"tcp, encrypted";
    took.seen = TRUE;
    ended(f, 60, HA_NOTE_MOVE_FAILED, "hook 10-backup failed: a backup is running");
    ended(f, 61, HA_NOTE_MOVE_LANDED, NULL); /* of an earlier version */
    ended(f, 62, HA_NOTE_MOVE_LANDED, NULL)->transfer = &took;
    g_autoptr(GPtrArray) notes = cli_moves_ended(f->view.notes, f->view.n_notes), pairs = ha_move_pairs(notes);
    assert_int_equal(notes->len, 3);
    g_autoptr(GString) out = g_string_new(NULL);
    cli_moves_history(&plain, notes, f->view.time_s, out);
    g_string_append_c(out, '\n');
    cli_moves_detail(&plain, notes->pdata[2], f->view.time_s, out);
    g_string_append_c(out, '\n');
    cli_moves_pairs(&plain, pairs, out);
    assert_golden("migrate-history.txt", out->str);
    assert_moves("migrate-history.json", "migrate-history.json", "moves", cli_moves_history_json, notes);
    assert_moves("migrate-stats.json", "migrate-stats.json", "pairs", cli_moves_pairs_json, pairs);
    g_autoptr(JsonBuilder) event = json_builder_new();
    cli_json_note(event, f->view.notes[f->view.n_notes - 1]);
    g_autofree char *text = cli_json_take(event, TRUE), *wrong = cli_schema_check("event.json", text);
    assert_null(wrong);
    assert_non_null(strstr(text, "downtime 312 ms"));

    ((HaNote *)notes->pdata[1])->mode = HA_MOVE_RESTART;
    cli_moves_history(&plain, notes, f->view.time_s, g_string_truncate(out, 0));
    assert_non_null(strstr(out->str, "restarted"));
    g_autoptr(GPtrArray) live = ha_move_pairs(notes);
    assert_int_equal(((const HaMovePair *)live->pdata[0])->landed, 1);
}

static HaNote *update_note(GPtrArray *notes, HaNoteKind kind, const char *node, const char *text)
{
    HaNote *note = ha_note_new(kind);
    note->time_s = 1700000000 + 60 * (gint64)notes->len;
    note->node = g_strdup(node);
    note->text = g_strdup(text);
    g_ptr_array_add(notes, note);
    return note;
}

static void an_update_that_left_packages_out(void **state)
{
    (void)state;
    g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func((GDestroyNotify)ha_note_free);
    update_note(notes, HA_NOTE_UPDATE_BEGUN, NULL, "root@node1: node2; reboot if-needed");
    HaNote *installed = update_note(notes, HA_NOTE_UPDATE_INSTALLED, "node2", "1 package changed");
    installed->value = 60000;
    installed->changes = g_ptr_array_new_with_free_func(g_free);
    installed->kept = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(installed->changes, g_strdup("libc6: 2.36-9 -> 2.36-10"));
    g_ptr_array_add(installed->kept, g_strdup("qemu-system-x86: 1:7.2 -> 1:7.3"));
    update_note(notes, HA_NOTE_UPDATE_HOST_DONE, "node2", "it takes VMs again");
    update_note(notes, HA_NOTE_UPDATE_DONE, NULL, "1 host updated");
    g_autoptr(GPtrArray) records = ha_update_records(notes);
    g_autoptr(GString) out = g_string_new(NULL);
    cli_updates_show(&plain, records->pdata[0], 1700000600, out);
    assert_golden("update-show.txt", out->str);
    g_autoptr(JsonBuilder) json = json_builder_new();
    cli_updates_json(json, records->pdata[0], TRUE);
    assert_golden_json("update-show.json", "update.json", json);
}

int main(void)
{
    g_setenv("TZ", "UTC", TRUE);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(status_in_text),
        cmocka_unit_test(status_without_pacemaker),
        cmocka_unit_test(status_in_json),
        cmocka_unit_test(nodes_and_vms),
        cmocka_unit_test(pools),
        cmocka_unit_test(one_pool),
        cmocka_unit_test(two_storages_under_one_name),
        cmocka_unit_test(plans),
        cmocka_unit_test(events),
        cmocka_unit_test(jobs),
        cmocka_unit_test(moves_under_way),
        cmocka_unit_test(moves_that_ended),
        cmocka_unit_test(an_update_that_left_packages_out),
        cmocka_unit_test(the_block_fits_the_terminal),
        cmocka_unit_test(a_lost_host_is_confirmed_only_when_its_fencing_failed),
        cmocka_unit_test(lines_break_between_words),
        cmocka_unit_test(a_failed_fence_device_is_named_in_its_remedy),
        cmocka_unit_test(colours_only_when_asked_for),
        cmocka_unit_test(the_schema_check_can_fail),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
