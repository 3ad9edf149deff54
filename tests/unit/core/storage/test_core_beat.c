/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Heartbeats on storage: what is written, where, and what it tells of a host that nobody hears. */
#include "agent/core/storage/ha_beat.h"

#include <string.h>

#include "agent/core/ha_fence.h"
#include "tests/unit/support/core_fixture.h"

#define PLACE "file:/srv/vms"
#define LIFE 77

/* ---- a record ---- */

static void a_record_is_read_as_it_was_written(void **state)
{
    HaBeat beat = {G_MAXUINT64, 86400123, 3}, got = {0};
    g_autofree char *text = ha_beat_encode(&beat, "node1");
    assert_true(strlen(text) < HA_BEAT_BYTES);
    assert_true(ha_beat_decode(text, "node1", &got));
    assert_true(got.life == beat.life && got.at_ms == beat.at_ms && got.heard == beat.heard);
    assert_false(ha_beat_decode(text, "node2", &got)); /* a copy of another host's */
}

static void what_is_no_record_is_refused(void **state)
{
    static const char *const texts[] = {"", "\n", "hactl-heartbeat 1\n", "hactl-heartbeat 1 2 3 4 5\n",
        "hactl-heartbeat", "hactl-heartbeat 1 -1 99999999999999999999 x 5\n", "\xff\xfe\n"};
    HaBeat beat = {1, 2, 3}, got = {0};
    for (guint i = 0; i < G_N_ELEMENTS(texts); i++)
        assert_false(ha_beat_decode(texts[i], "node1", &got));
    g_autofree char *text = ha_beat_encode(&beat, "node1");
    for (char *at = text; *at; at++) { /* whatever byte is torn */
        char was = *at;
        *at = was == '7' ? '8' : '7';
        assert_false(ha_beat_decode(text, "node1", &got));
        *at = was;
    }
}

/* ---- where ---- */

static HaReportStorage *add_pool(HaView *view, const char *node, const char *key, gboolean shared, guint64 total_bytes)
{
    HaReportStorage *pool = ha_report_storage_new(key, TRUE, NULL);
    pool->shared = shared;
    pool->total_bytes = total_bytes;
    g_ptr_array_add(fixture_report(view, node)->storage, pool);
    ha_report_sort(fixture_report(view, node));
    return pool;
}

static void assert_places(const HaView *view, const char *wanted)
{
    g_autoptr(GPtrArray) places = ha_beat_places(view);
    g_autoptr(GString) text = g_string_new(NULL);
    for (guint i = 0; i < places->len; i++)
        g_string_append_printf(text, "%s%s", i ? " " : "", (const char *)places->pdata[i]);
    assert_string_equal(text->str, wanted);
}

static void shared_pools_are_written_to(void **state)
{
    HaView *view = fixture_new(3);
    assert_places(view, "");
    add_pool(view, "node1", "file:/local", FALSE, 5);
    add_pool(view, "node1", "iscsi://san:3260", FALSE, 0);
    add_pool(view, "node1", "file:/ro", TRUE, 4)->read_only = TRUE;
    assert_places(view, "");
    add_pool(view, "node2", "file:/b", TRUE, 20);
    add_pool(view, "node3", "file:/a/vm1", TRUE, 10);
    add_pool(view, "node3", "file:/a/vm2", TRUE, 10); /* the same filesystem */
    assert_places(view, "file:/a/vm1 file:/b");
    add_pool(view, "node1", "file:/c", TRUE, 30);
    assert_places(view, "file:/a/vm1 file:/b"); /* two do */
    ha_config_add_setting(view->config->properties, HA_BEAT_PROPERTY, "off");
    assert_places(view, "");
    ha_view_free(view);
}

static void an_admin_may_name_them(void **state)
{
    HaView *view = fixture_new(2);
    add_pool(view, "node1", "file:/a", TRUE, 10);
    ha_config_add_setting(view->config->properties, HA_BEAT_PROPERTY, "/srv/two /srv/one  relative /srv/one");
    assert_places(view, "file:/srv/one file:/srv/two");
    ha_view_free(view);
}

/* ---- what it tells ---- */

static HaReportBeat *put(
    HaView *view, const char *reader, const char *node, gint64 at_ms, guint32 age_ms, gboolean moves)
{
    HaReport *report = fixture_report(view, reader);
    HaReportBeat *beat = ha_report_beat_new(PLACE, node);
    beat->life = LIFE;
    beat->at_ms = at_ms;
    beat->age_ms = age_ms;
    beat->moves = moves;
    beat->heard = 1;
    g_ptr_array_add(report->beats, beat);
    return beat;
}

/* node3 wrote at 50,000 ms of its own clock, reported that, and left the group; all that @ago_ms before now. */
static HaView *lost(gint64 ago_ms)
{
    HaView *view = fixture_new(3);
    put(view, "node3", "node3", 50000, 0, TRUE);
    fixture_age(view, "node3", ago_ms);
    fixture_node(view, "node3")->state = HA_NODE_UNCLEAN;
    g_ptr_array_remove_index(view->members, 2);
    ha_view_drop_absent(view);
    return view;
}

static void assert_sign(const HaView *view, HaBeatSign sign)
{
    HaBeatVerdict verdict = ha_beat_judge(view, "node3");
    assert_string_equal(ha_beat_word(verdict.sign), ha_beat_word(sign));
    g_autofree char *sentence = ha_beat_sentence(&verdict), *record = ha_beat_record(&verdict);
    assert_true((sentence != NULL) == (sign != HA_BEAT_UNKNOWN) && (record != NULL) == (sign != HA_BEAT_UNKNOWN));
}

static void what_nobody_reads_is_unknown(void **state)
{
    HaView *view = lost(20000);
    assert_sign(view, HA_BEAT_UNKNOWN);
    ha_view_free(view);
}

static void who_writes_lives(void **state)
{
    HaView *view = lost(6000);
    HaReportBeat *beat = put(view, "node2", "node3", 55900, 100, TRUE);
    assert_sign(view, HA_BEAT_ISOLATED);
    beat->heard = 2;
    assert_sign(view, HA_BEAT_PARTITIONED);
    put(view, "node1", "node3", 51000, 5000, FALSE); /* node1 sees an old one: its cache, or another storage */
    assert_sign(view, HA_BEAT_PARTITIONED);
    fixture_node(view, "node3")->heard = TRUE; /* corosync hears it after all */
    assert_sign(view, HA_BEAT_UNKNOWN);
    ha_view_free(view);
}

/* By its own clock it wrote for 0.8 s after its last report, and that report is 5 s old. */
static void who_has_stopped_is_dead_at_the_first_look(void **state)
{
    HaView *view = lost(5000);
    HaReportBeat *beat = put(view, "node1", "node3", 50800, 0, FALSE);
    assert_sign(view, HA_BEAT_DEAD);
    beat->at_ms = 54500; /* it wrote half a second ago: that may have been its last */
    assert_sign(view, HA_BEAT_UNKNOWN);
    beat->moves = TRUE;
    beat->age_ms = HA_BEAT_STALE_MS; /* it lived on, and has stopped: fenced, most likely */
    assert_sign(view, HA_BEAT_DEAD);
    ha_view_free(view);
}

/* Reports stop while corosync forms a new ring: nobody has looked meanwhile. */
static void an_old_report_calls_nobody_dead(void **state)
{
    HaView *view = lost(9000);
    put(view, "node2", "node3", 55900, 100, TRUE);
    fixture_age(view, "node2", HA_BEAT_STALE_MS - 200);
    assert_sign(view, HA_BEAT_ISOLATED);
    fixture_age(view, "node2", HA_BEAT_STALE_MS);
    assert_sign(view, HA_BEAT_UNKNOWN);
    put(view, "node1", "node3", 55900, HA_BEAT_STALE_MS, TRUE);
    assert_sign(view, HA_BEAT_DEAD);
    ha_view_free(view);
}

static void an_old_record_says_nothing(void **state)
{
    HaView *view = lost(5000);
    HaReportBeat *beat = put(view, "node1", "node3", 50800, 0, FALSE);
    beat->life = LIFE + 1; /* of an earlier hactld: since then it wrote elsewhere */
    assert_sign(view, HA_BEAT_UNKNOWN);
    beat->life = LIFE;
    beat->at_ms = 49000; /* less than it had said: another storage under the same path */
    assert_sign(view, HA_BEAT_UNKNOWN);
    ha_view_free(view);
    view = lost(HA_REPORT_STALE_MS + 2000); /* its hactld had died long before the network lost it */
    put(view, "node1", "node3", 50800, 1000, FALSE);
    assert_sign(view, HA_BEAT_UNKNOWN);
    ha_view_free(view);
}

static void who_writes_is_not_off(void **state)
{
    HaView *view = lost(6000);
    assert_null(ha_fence_confirm_refusal(view, "node3", FALSE));
    HaReportBeat *beat = put(view, "node2", "node3", 55900, 100, TRUE);
    g_autofree char *refusal = ha_fence_confirm_refusal(view, "node3", FALSE);
    assert_non_null(refusal);
    assert_non_null(strstr(refusal, "node3 wrote a heartbeat to " PLACE " 0 s ago"));
    assert_non_null(strstr(refusal, "--force"));
    assert_null(ha_fence_confirm_refusal(view, "node3", TRUE));
    beat->age_ms = HA_BEAT_STALE_MS;
    assert_null(ha_fence_confirm_refusal(view, "node3", FALSE));
    ha_view_free(view);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_record_is_read_as_it_was_written),
        cmocka_unit_test(what_is_no_record_is_refused),
        cmocka_unit_test(shared_pools_are_written_to),
        cmocka_unit_test(an_admin_may_name_them),
        cmocka_unit_test(what_nobody_reads_is_unknown),
        cmocka_unit_test(who_writes_lives),
        cmocka_unit_test(who_has_stopped_is_dead_at_the_first_look),
        cmocka_unit_test(an_old_report_calls_nobody_dead),
        cmocka_unit_test(an_old_record_says_nothing),
        cmocka_unit_test(who_writes_is_not_off),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
