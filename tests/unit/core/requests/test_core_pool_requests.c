/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the leader and a manifest do with named pools. The cluster has "nas", which vm1 uses, and "idle". */
#include "tests/unit/support/core_bench.h"

#include "agent/core/ground/ha_ground.h"
#include "agent/core/requests/ha_apply.h"
#include "agent/core/storage/ha_pool_users.h"
#include "agent/manifest/mf_read.h"
#include "agent/manifest/mf_write.h"

#include <string.h>

#define NAS "kind=nfs source=nas1:/vms path=/srv/hactl/nas options=vers=4.2 id=1"
#define NEW_HASH "1111111111111111111111111111111111111111111111111111111111111111"

static void add_pools(HaView *view)
{
    ha_config_add_setting(view->config->properties, "hactl-pool-nas", NAS);
    ha_config_add_setting(view->config->properties, "hactl-pool-idle", "kind=lvm source=/dev/sdb path=/dev/vg id=2");
    ha_config_sort(view->config);
    g_ptr_array_add(fixture_needs(view, "vm1")->storage, g_strdup("file:/srv/hactl/nas/web"));
}

static Bench bench_with_pools(void)
{
    Bench bench = bench_leading();
    add_pools(bench.world);
    give_config(&bench);
    tell_needs(&bench);
    return bench;
}

static void ask_pool(Bench *bench, HaRequestKind kind, const char *line)
{
    HaRequest *request = ha_request_new(kind, 7);
    request->pool = ha_pool_spec_parse_line(line, FALSE, NULL);
    step(bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
}

static void requests_that_write_nothing(void **state)
{
    static const struct {
        HaRequestKind kind;
        HaAnswer answer;
        const char *line, *text;
    } rows[] = {
        {HA_REQUEST_POOL_ADD, HA_ANSWER_OK, "nas " NAS, "added"},
        {HA_REQUEST_POOL_ADD, HA_ANSWER_REFUSED, "nas " NAS "5", "already exists"},
        {HA_REQUEST_POOL_ADD, HA_ANSWER_REFUSED, "new kind=dir path=/srv/hactl id=3", "overlaps with pool nas"},
        {HA_REQUEST_POOL_ADD, HA_ANSWER_REFUSED, "new kind=dir path=/srv/new", "pool ID"},
        {HA_REQUEST_POOL_REMOVE, HA_ANSWER_REFUSED, "nas " NAS, "used by vm1"},
        {HA_REQUEST_POOL_REMOVE, HA_ANSWER_UNKNOWN, "none kind=dir path=/a", "no pool named none"},
    };
    Bench bench = bench_with_pools();
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        ask_pool(&bench, rows[i].kind, rows[i].line);
        const HaEffect *said = effect(&bench, HA_EFFECT_ANSWER);
        assert_non_null(said);
        if (said->answer != rows[i].answer || !strstr(said->text, rows[i].text))
            fail_msg("%s: %s", rows[i].line, said->text);
        assert_null(effect(&bench, HA_EFFECT_CHANGE));
    }
    bench_free(&bench);
}

static void assert_writes(HaRequestKind kind, const char *line, const char *property, const char *value)
{
    Bench bench = bench_with_pools();
    ask_pool(&bench, kind, line);
    const HaEffect *write = effect(&bench, HA_EFFECT_CHANGE);
    assert_non_null(write);
    assert_int_equal(write->changes->len, 1);
    const HaChange *change = write->changes->pdata[0];
    assert_int_equal(change->kind, value ? HA_CHANGE_PROPERTY_SET : HA_CHANGE_PROPERTY_DROP);
    assert_string_equal(change->name, property);
    assert_int_equal(g_strcmp0(change->value, value), 0);
    give_done(&bench, write->id, HA_DONE_OK);
    assert_int_equal(notes_of(&bench, HA_NOTE_POOL), 1);
    bench_free(&bench);
}

static void a_change_is_one_property_and_one_event(void **state)
{
    assert_writes(
        HA_REQUEST_POOL_ADD, "new kind=dir path=/srv/new id=3", "hactl-pool-new", "kind=dir path=/srv/new id=3");
    assert_writes(HA_REQUEST_POOL_REMOVE, "idle kind=lvm source=/dev/sdb", "hactl-pool-idle", NULL);
}

/* A storage move copies neither a CD-ROM, nor what only the running VM still has. */
static void the_remedy_fits_the_use_of_the_pool(void **state)
{
    g_autoptr(HaView) view = fixture_new(2);
    fixture_add(view, "vm1", "node1", 512);
    add_pools(view);
    g_autoptr(HaPoolSpec) pool = ha_pool_spec_parse("nas", NAS, NULL);
    HaNeeds *needs = fixture_needs(view, "vm1");
    assert_int_equal(ha_pool_users_use(view, pool, "vm1"), HA_POOL_USE_FILE);
    g_ptr_array_add(needs->disks, g_strdup("read:/srv/hactl/nas/web/base.qcow2"));
    assert_int_equal(ha_pool_users_use(view, pool, "vm1"), HA_POOL_USE_DISK);
    g_ptr_array_set_size(needs->disks, 0);
    g_ptr_array_set_size(needs->storage, 0);
    assert_int_equal(ha_pool_users_use(view, pool, "vm1"), HA_POOL_USE_RUNNING);

    static const char *const commands[] = {[HA_POOL_USE_DISK] = "'hactl storage move vm1 --to POOL'",
        [HA_POOL_USE_FILE] = "'hactl vm edit vm1'",
        [HA_POOL_USE_RUNNING] = "'hactl vm restart vm1'"};
    for (guint use = 0; use < G_N_ELEMENTS(commands); use++) {
        g_autofree char *text = ha_pool_users_refusal((char *[]){(char *)"vm1"}, 1, use);
        assert_non_null(strstr(text, commands[use]));
    }
}

static void a_removed_volume_is_only_an_event(void **state)
{
    Bench bench = bench_with_pools();
    HaRequest *request = ha_request_new(HA_REQUEST_POOL_CHANGED, 7);
    request->pool = ha_pool_spec_parse_line("idle kind=lvm source=/dev/sdb", FALSE, NULL);
    request->why = g_strdup("the volume a was removed");
    step(&bench, (HaEvent){.kind = HA_EVENT_REQUEST, .request = request});
    assert_int_equal(notes_of(&bench, HA_NOTE_POOL), 1);
    assert_null(effect(&bench, HA_EFFECT_CHANGE));
    bench_free(&bench);
}

static HaView *cluster(void)
{
    HaView *view = fixture_new(2);
    fixture_add(view, "vm1", NULL, 512)->wanted_running = FALSE;
    fixture_add(view, "vm2", "node1", 512);
    g_ptr_array_add(view->config->groups, ha_group_new("default"));
    add_pools(view);
    HaNeeds *needs = ha_needs_new();
    needs->hash = g_strdup(NEW_HASH);
    needs->name = g_strdup("new");
    needs->uuid = g_strdup("u");
    needs->local_disk = g_strdup("/srv/hactl/more/new.qcow2");
    ha_view_put_needs(view, needs);
    return view;
}

/* Returns: the file's problems, or else the plan's lines about pools and its refusals. */
static char *plan_text(const HaView *view, const char *yaml, gboolean prune)
{
    g_autoptr(MfProblems) problems = mf_problems_new();
    g_autoptr(MfText) text = mf_read(yaml, strlen(yaml), problems);
    if (!text)
        return mf_problems_text(problems, "test");
    g_autoptr(HaApply) apply = ha_apply_plan(view, text->manifest, (HaApplyFlags){.prune = prune});
    GString *out = g_string_new(NULL);
    for (guint i = 0; i < apply->lines->len; i++) {
        const HaApplyLine *line = apply->lines->pdata[i];
        if (g_str_has_prefix(line->subject, "pools.") || line->kind == HA_APPLY_REFUSE)
            g_string_append_printf(out, "%s %s: %s\n", ha_apply_word(line->kind), line->subject, line->text);
    }
    return g_string_free(out, FALSE);
}

static void a_manifest_lists_what_becomes_of_pools(void **state)
{
    static const struct {
        const char *yaml;
        gboolean prune;
        const char *pattern;
    } rows[] = {
        {"", FALSE, "leave pools.idle: not in the manifest\nleave pools.nas: in use\n"},
        {"pools: {a: {dir: /a}}\nvms: {vm1: {}}", TRUE,
            "add*remove pools.idle: not in the manifest\nleave pools.nas: in use\n"},
        {"pools: {a: {dir: /a}}\nvms: {vm2: {}}", TRUE, "add*remove pools.idle: *\nremove pools.nas: *"},
        {"pools: {a: {dir: /a}}", TRUE, "add*remove pools.idle: *\nleave pools.nas: in use\n"},
        {"", TRUE, "leave pools.idle: *\nleave pools.nas: *"},
        {"pools: {more: {nfs: 'nas2:/x'}}\nvms: {new: {sha256: " NEW_HASH "}}", FALSE,
            "add pools.more: nfs nas2:/x at /srv/hactl/more\nleave*"},
        {"vms: {new: {sha256: " NEW_HASH "}}", FALSE, "refuse vms.new: has a disk that only one host*"},
        {"pools: {nas: {nfs: 'nas1:/vms'}}", FALSE, "refuse pools.nas: pool nas already exists*"},
        {"pools: {a: {dir: /mnt}, b: {dir: /mnt/b}}", FALSE, "add pools.a*refuse pools.b: the storage overlaps*"},
        {"pools: {a: {}}", FALSE, "test:2:*no storage*"},
        {"pools: {a: {dir: /a, nfs: 'b:/c'}}", FALSE, "test:2:*several kinds*"},
        {"pools: {a: {dir: }}", FALSE, "test:2:*is empty*"},
        {"pools: {a: {nsf: 'b:/c'}}", FALSE, "test:2:*unknown key*"},
        {"pools: {a: {nfs: 'b:/c', options: soft}}", FALSE, "test:2:*corrupt*"},
    };
    g_autoptr(HaView) view = cluster();
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *yaml = g_strconcat("version: 1\n", rows[i].yaml, "\n", NULL);
        g_autofree char *text = plan_text(view, yaml, rows[i].prune);
        if (!g_pattern_match_simple(rows[i].pattern, text))
            fail_msg("%s:\n%s", rows[i].yaml, text);
    }
}

static void an_export_changes_nothing(void **state)
{
    g_autoptr(HaView) view = cluster();
    g_autoptr(HaManifest) manifest = ha_apply_export(view->config);
    g_autofree char *yaml = mf_write(manifest, NULL);
    g_autofree char *text = plan_text(view, yaml, TRUE);
    assert_non_null(strstr(yaml, "  idle:\n    lvm: /dev/sdb\n  nas:\n    nfs: nas1:/vms\n"));
    assert_string_equal(text, "");
}

static void a_host_without_its_pool_is_a_problem(void **state)
{
    g_autoptr(HaView) view = cluster();
    GPtrArray *facts = fixture_report(view, "node2")->facts;
    g_ptr_array_add(facts, ha_fact_new(HA_POOL_SETUP_FACT, "gone", "cannot unmount; wait", 0));
    g_ptr_array_add(facts, ha_fact_new(HA_POOL_SETUP_FACT, "nas", "cannot mount; repair it", 0));
    g_autoptr(GPtrArray) findings = ha_ground_judge(view);
    g_autoptr(GString) text = g_string_new(NULL);
    for (guint i = 0; i < findings->len; i++) {
        const HaFinding *one = findings->pdata[i];
        if (g_str_equal(one->id, HA_POOL_SETUP_FACT))
            g_string_append_printf(text, "%d %s: %s\n", one->severity == HA_FINDING_ERROR, one->subject, one->text);
    }
    assert_string_equal(text->str,
        "1 node2: pool nas is not usable: cannot mount\n"
        "0 node2: pool gone was removed from the cluster, but not yet from this host: cannot unmount\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(requests_that_write_nothing),
        cmocka_unit_test(a_change_is_one_property_and_one_event),
        cmocka_unit_test(the_remedy_fits_the_use_of_the_pool),
        cmocka_unit_test(a_removed_volume_is_only_an_event),
        cmocka_unit_test(a_manifest_lists_what_becomes_of_pools),
        cmocka_unit_test(an_export_changes_nothing),
        cmocka_unit_test(a_host_without_its_pool_is_a_problem),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
