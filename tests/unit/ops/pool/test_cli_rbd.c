/* SPDX-License-Identifier: GPL-2.0-or-later */
/* RBD pools without a Ceph: names, the admin's files, definitions and the wire. The lab case rbd_pool has the rest. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/base/io_run.h"
#include "agent/core/ha_leases.h"
#include "agent/core/settings/ha_rbd.h"
#include "agent/core/storage/ha_disk.h"
#include "agent/core/storage/ha_pool_users.h"
#include "agent/definition/io_definition.h"
#include "agent/disk/dk_place.h"
#include "agent/disk/dk_snapshot_rbd.h"
#include "agent/local/io_storage_way.h"
#include "agent/ops/pool/cli_rbd_access.h"
#include "agent/ops/pool/cli_volume.h"
#include "agent/ops/vm/cli_disk_users.h"
#include "agent/probe/io_rados.h"
#include "agent/wire/wire_manifest.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>

#define ID "0b0a6f0e-3c1d-4c59-8a55-6f1f6a2f7a01"
#define KEY "AQAAAAAAAAAAABAAAAECAwQFBgcICQoLDA0ODw=="
#define PATH "rbd://hactl-pool-fast/vms"
#define KEYRING "[client.libvirt]\n\tkey = " KEY "\n\tcaps mon = \"profile rbd\"\n"
#define CONF "[global]\n\tfsid = 1\n\tmon_host = [v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0]\n"
#define SETTINGS "fsid = 1\nmon_host = [v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0]\n"

static HaPoolSpec *pool_new(const char *name)
{
    char *fault = NULL;
    HaPoolSpec *pool = ha_pool_spec_typed(name, HA_POOL_KIND_RBD, "vms", NULL, NULL, &fault);
    assert_non_null(pool);
    pool->id = g_strdup(ID);
    return pool;
}

static char *put_file(const char *root, const char *name, const char *data, gssize len)
{
    char *path = g_build_filename(root, name, NULL);
    g_autofree char *directory = g_path_get_dirname(path);
    assert_int_equal(g_mkdir_with_parents(directory, 0700), 0);
    assert_true(g_file_set_contents(path, data, len, NULL));
    return path;
}

/* A host on which the pool is set up. */
static int set_up(void **state)
{
    char *root = g_dir_make_tmp("hactl-rbd-XXXXXX", NULL);
    g_autoptr(HaPoolSpec) pool = pool_new("fast");
    g_autofree char *conf = cli_rbd_access_conf(&(CliRbdAccess){(char *)SETTINGS, (char *)"libvirt"}, pool);
    g_free(put_file(root, "etc/ceph/hactl-pool-fast.conf", conf, -1));
    g_free(put_file(root, "etc/libvirt/secrets/" ID ".base64", KEY, -1));
    g_free(put_file(root, "etc/libvirt/secrets/" ID ".xml",
        "<secret><uuid>" ID "</uuid><usage type='ceph'><name>hactl-pool-fast</name></usage></secret>", -1));
    g_setenv(IO_RBD_ROOT_ENV, root, TRUE);
    *state = root;
    return 0;
}

static int tear_down(void **state)
{
    g_autofree char *root = *state;
    io_run_free(io_run((const char *const[]){"rm", "-r", root, NULL}, NULL, IO_RUN_QUICK_MS));
    return 0;
}

static void a_pool_is_stored_and_sent_without_its_key(void **state)
{
    g_autoptr(HaPoolSpec) pool = pool_new("fast");
    g_autofree char *text = ha_pool_spec_format(pool), *fault = NULL;
    assert_string_equal(text, "kind=rbd source=vms path=" PATH " id=" ID);
    g_autoptr(HaPoolSpec) parsed = ha_pool_spec_parse("fast", text, NULL);
    assert_true(ha_record_equal(&ha_pool_spec_record, pool, parsed));
    assert_null(ha_pool_spec_parse("other", text, NULL));
    assert_null(ha_pool_spec_typed("fast", HA_POOL_KIND_RBD, "--vms", NULL, NULL, &fault));

    g_autoptr(WireArena) arena = wire_arena_new();
    const Hactl__PoolSpec *message = wire_record_put(arena, &wire_pool_spec, pool);
    assert_true(message->kind < WIRE_POOL_KINDS_RELEASED);
    g_autoptr(HaPoolSpec) sent = wire_record_take(&wire_pool_spec, message, NULL);
    assert_true(ha_record_equal(&ha_pool_spec_record, pool, sent));
}

static void two_cephs_may_have_pools_of_one_name(void **state)
{
    g_autoptr(HaPoolSpec) slow = pool_new("slow");
    g_autoptr(GPtrArray) pools = ha_pool_specs_new();
    g_ptr_array_add(pools, pool_new("fast"));
    assert_null(ha_pool_spec_conflict(slow, pools));
    assert_false(ha_disk_same(PATH "/a", "rbd://hactl-pool-slow/vms/a"));
    assert_true(ha_disk_same(PATH "/a", "rbd://mon1,mon2/vms/a"));
    assert_true(ha_disk_same("rbd:///vms/a", PATH "/a"));
    assert_false(ha_disk_same(PATH "/a", "rbd://mon1/vms/b"));
    assert_false(ha_disk_same("rbd://mon1/vms/a", "rbd://mon2/vms/a"));
}

static CliRbdAccess *read_files(const char *root, const char *conf, const char *keyring, gboolean utf16, GError **error)
{
    const char *texts[] = {conf, keyring};
    g_auto(GStrv) paths = g_new0(char *, 3);
    for (gsize i = 0; i < G_N_ELEMENTS(texts); i++) {
        gsize len = strlen(texts[i]);
        g_autofree char *data =
            utf16 ? g_convert(texts[i], -1, "UTF-16", "UTF-8", NULL, &len, NULL) : g_strdup(texts[i]);
        paths[i] = put_file(root, i ? "keyring" : "conf", data, (gssize)len);
    }
    return cli_rbd_access_read(paths[0], paths[1], NULL, error);
}

static void files_are_read_as_people_save_them(void **state)
{
    static const struct {
        const char *conf, *keyring;
        gboolean utf16;
    } rows[] = {
        {CONF, KEYRING},
        {CONF, KEYRING, TRUE},
        {"\xef\xbb\xbf[global]\r\nfsid=1\r\nmon host = [v2:10.0.0.1:3300/0,\\\r\nv1:10.0.0.1:6789/0]",
            "\xef\xbb\xbf[client.libvirt]\r\nkey=\"" KEY "\" # ours\r\n"},
        {"# caf\xe9\n" CONF "key = " KEY "\nrgw_keystone_admin_password = x\n;ms_type = y\n[osd]\nms_type = z\n",
            "[mon.]\nkey = x\n" KEYRING},
        {"[global]\nfsid = 1\nmon_host = old\n[client.other]\nmon_host = other\n[client.libvirt]\n"
         "mon-host = [v2:10.0.0.1:3300/0,v1:10.0.0.1:6789/0]\n",
            KEYRING},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(CliRbdAccess) access = read_files(*state, rows[i].conf, rows[i].keyring, rows[i].utf16, NULL);
        assert_non_null(access);
        g_autofree char *text = cli_rbd_access_format(access);
        assert_string_equal(text, "[global]\n" SETTINGS "[client.libvirt]\nkey = " KEY "\n");
        g_autoptr(CliRbdAccess) passed = cli_rbd_access_parse(text, NULL);
        g_autofree char *again = cli_rbd_access_format(passed);
        assert_string_equal(again, text);
    }
}

static void a_wrong_file_is_named_without_its_key(void **state)
{
    static const char *const rows[][3] = {
        {CONF, "", "not the keyring"},
        {CONF, KEY, "not the keyring"},
        {CONF, KEYRING "[client.admin]\nkey = " KEY, "several clients"},
        {CONF, "[client.libvirt]\nkey = " KEY "x", "damaged"},
        {CONF, "[client.-x y]\nkey = " KEY, "other characters"},
        {KEYRING, KEYRING, "no mon_host"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = NULL;
        assert_null(read_files(*state, rows[i][0], rows[i][1], FALSE, &error));
        if (!strstr(error->message, rows[i][2]) || strstr(error->message, KEY))
            fail_msg("row %zu: %s", i, error->message);
    }
}

static void a_host_finds_only_the_access_of_this_very_pool(void **state)
{
    g_autoptr(HaPoolSpec) pool = pool_new("fast"), other = pool_new("slow");
    g_autoptr(CliRbdAccess) stored = cli_rbd_access_stored(pool);
    assert_string_equal(stored->settings, SETTINGS);
    assert_string_equal(stored->key, KEY);
    assert_null(cli_rbd_access_stored(other));
    pool->id[0] = 'f'; /* it was removed and added again while this host was off */
    assert_null(cli_rbd_access_stored(pool));
}

static gboolean nothing_is_shared(const char *path)
{
    return FALSE;
}

static char *domain_with(const char *disks)
{
    return g_strdup_printf("<domain type='kvm'><name>web 1</name><uuid>" ID "</uuid><memory>1024</memory><vcpu>1</vcpu>"
                           "<os><type>hvm</type></os><devices>%s</devices></domain>",
        disks);
}

static void a_volume_has_one_name_everywhere(void **state)
{
    g_autoptr(HaPoolSpec) pool = pool_new("fast");
    g_autoptr(CliVolume) volume = cli_volume_plan(pool, "web 1", "vda", FALSE);
    g_autofree char *disk = cli_volume_disk_xml(volume, "vda", "virtio"), *xml = domain_with(disk);
    g_autoptr(HaNeeds) needs = io_definition_parse(xml, strlen(xml), nothing_is_shared, NULL);
    assert_true(g_regex_match_simple("^" PATH "/web_1-vda-[0-9a-f]{6}$", volume->path, 0, 0));
    assert_string_equal(needs->disks->pdata[0], volume->path);
    assert_string_equal(needs->disk_pools->pdata[0], PATH);
    assert_true(ha_pool_users_has(pool, needs));
    assert_true(cli_disk_users_names(xml, volume->path));
    assert_false(cli_disk_users_names(xml, PATH "/web_1-vda"));

    g_auto(IoStorageWay) way = {0};
    io_storage_way(PATH, &way);
    assert_int_equal(way.kind, IO_STORAGE_BY_CEPH);
    g_autoptr(DkPlace) place = dk_place_parse(volume->path, NULL);
    assert_string_equal(place->source, volume->source_xml);
    g_autoptr(xmlDoc) doc = io_xml_parse(disk, -1, NULL);
    g_autoptr(IoRbd) rbd = io_rbd_of_disk(io_xml_root(doc), NULL);
    assert_string_equal(rbd->user, "libvirt");
    assert_true(g_str_has_suffix(rbd->key_file, ID ".base64"));
}

static void a_half_reverted_vm_must_not_start(void **state)
{
    g_autoptr(HaPoolSpec) pool = pool_new("fast");
    g_autoptr(CliVolume) volume = cli_volume_plan(pool, "web1", "vda", FALSE);
    g_autofree char *disk = cli_volume_disk_xml(volume, "vda", "virtio"), *bare = domain_with(disk);
    g_autoptr(GPtrArray) disks = dk_domain_disks(bare);
    g_autoptr(IoSnapshots) record = io_snapshots_read(bare);
    IoSnapshot *snapshot = io_snapshots_add(record, "first");
    dk_rbd_add(snapshot, disks, 1);
    io_snapshots_add(record, "second");
    dk_rbd_add(record->list->pdata[1], disks, 2);
    assert_true(io_snapshots_are_rbd(record));
    for (snapshot->state = 0; snapshot->state < IO_SNAPSHOT_STATES; snapshot->state++) {
        g_autofree char *xml = io_snapshots_write(bare, record);
        g_autoptr(HaNeeds) needs = io_definition_parse(xml, strlen(xml), nothing_is_shared, NULL);
        g_autofree char *refusal = ha_needs_start_refusal(needs);
        assert_int_equal(refusal != NULL, snapshot->state == IO_SNAPSHOT_REVERTING);
        assert_non_null(strstr(needs->snapshot_tops, volume->path));
        assert_true(dk_snapshot_same_otherwise(bare, xml));
    }
}

static void a_missing_pool_is_not_a_missing_image(void **state)
{
    static const char *const scripts[] = {"#!/bin/sh\n[ $1 = ls ] && exit\necho 'rbd: no image' >&2\nexit 2\n",
        "#!/bin/sh\necho 'rbd: no pool' >&2\nexit 2\n"};
    g_autofree char *before = g_strdup(g_getenv("PATH")), *path = g_strjoin(":", *state, before, NULL);
    g_autoptr(IoRbd) rbd = io_rbd_of_path(PATH "/a", NULL);
    g_setenv("PATH", path, TRUE);
    for (gsize i = 0; i < G_N_ELEMENTS(scripts); i++) {
        g_autoptr(GError) error = NULL;
        g_autofree char *program = put_file(*state, "rbd", scripts[i], -1);
        assert_int_equal(g_chmod(program, 0700), 0);
        assert_null(io_rbd_run_on_image(rbd, (const char *const[]){"info", NULL}, IO_RBD_QUICK_MS, &error));
        assert_int_equal(io_rbd_is_missing(error), i == 0);
        assert_string_equal(error->message, i ? "rbd: no pool" : "rbd: no image");
    }
    g_setenv("PATH", before, TRUE);
}

#define LISTED(id, name) "{\"id\":" #id ",\"name\":\"" name "\",\"timestamp\":\"Fri Jan  8 12:00:00 2027\"}"

/* The record has "kept", in @state. Returns: (transfer full) the names after a rescan; NULL if that fails. */
static char *rescan(const char *root, const char *vda, const char *vdb, IoSnapshotState state, GString *remarks)
{
    DkDisk all[] = {{(char *)"vda", (char *)PATH "/a", .own = TRUE}, {(char *)"vdb", (char *)PATH "/b", .own = TRUE},
        {(char *)"sda", (char *)"/srv/a.iso"}};
    g_autoptr(GPtrArray) disks = g_ptr_array_new();
    g_autofree char *xml = domain_with("");
    g_autofree char *script =
        g_strdup_printf("#!/bin/sh\ncase \"$*\" in *' a') echo '[%s]' ;; *' b') echo '[%s]' ;; esac\nexit %d\n", vda,
            vdb ? vdb : "", vdb ? 0 : ETIMEDOUT);
    g_autofree char *program = put_file(root, "rbd", script, -1);
    g_autoptr(IoSnapshots) record = io_snapshots_read(xml);
    g_autoptr(GError) error = NULL;
    IoSnapshot *kept = io_snapshots_add(record, "kept");

    assert_int_equal(g_chmod(program, 0700), 0);
    for (gsize i = 0; i < G_N_ELEMENTS(all); i++)
        g_ptr_array_add(disks, &all[i]);
    kept->state = state;
    io_snapshot_add_disk(kept, "vda", PATH "/a", PATH "/a@hactl-kept-00000001");
    if (!dk_rbd_drop_lost(record, &error) || !dk_rbd_recover(record, disks, remarks, &error))
        return NULL;
    GString *names = g_string_new(NULL);
    for (guint i = 0; i < record->list->len; i++) {
        const IoSnapshot *one = record->list->pdata[i];
        g_string_append_printf(names, "%s%s/%u", i ? " " : "", one->name, one->disks->len);
        assert_int_equal(one->guest_unknown, one->disks->len == 2);
        assert_true(one->disks->len == 1 || ABS(one->created_s - 1799409600) <= 14 * 3600);
    }
    return g_string_free(names, FALSE);
}

static void a_rescan_lists_what_ceph_has_of_all_disks(void **state)
{
    static const struct {
        const char *vda, *vdb;
        IoSnapshotState state;
        const char *names, *remark;
    } rows[] = {
        {LISTED(5, "hactl-kept-00000001"), "", IO_SNAPSHOT_COMPLETE, "kept/1"},
        {"", "", IO_SNAPSHOT_COMPLETE, ""},
        {"", "", IO_SNAPSHOT_REVERTING, "kept/1"},
        {LISTED(8, "hactl-new-2-0000000b") "," LISTED(5, "hactl-kept-00000001") "," LISTED(3, "hactl-old-0000000a"),
            LISTED(4, "hactl-old-0000000a") "," LISTED(9, "hactl-new-2-0000000b"), IO_SNAPSHOT_COMPLETE,
            "old/2 kept/1 new-2/2"},
        {LISTED(6, "hactl-kept-00000002"), LISTED(7, "hactl-kept-00000002"), IO_SNAPSHOT_COMPLETE, "kept/2"},
        {LISTED(6, "hactl-kept-00000002"), LISTED(7, "hactl-kept-00000002"), IO_SNAPSHOT_CREATING, "kept/1",
            "has its name"},
        {"", LISTED(7, "hactl-half-0000000c"), IO_SNAPSHOT_COMPLETE, "", PATH "/b@hactl-half-0000000c stays"},
        {LISTED(6, "nightly") "," LISTED(8, "hactl-a b-0000000d"),
            LISTED(7, "nightly") "," LISTED(9, "hactl-a b-0000000d"), IO_SNAPSHOT_COMPLETE, ""},
        {"", NULL, IO_SNAPSHOT_COMPLETE, NULL},
    };
    g_autofree char *before = g_strdup(g_getenv("PATH")), *path = g_strjoin(":", *state, before, NULL);
    g_setenv("PATH", path, TRUE);
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GString) remarks = g_string_new(NULL);
        g_autofree char *names = rescan(*state, rows[i].vda, rows[i].vdb, rows[i].state, remarks);
        if (g_strcmp0(names, rows[i].names) != 0 ||
            (rows[i].remark ? !strstr(remarks->str, rows[i].remark) : remarks->len))
            fail_msg("row %zu: %s; %s", i, names ? names : "failed", remarks->str);
    }
    g_setenv("PATH", before, TRUE);
}

static void the_free_space_is_that_of_the_named_pool(void **state)
{
    const char *df = "{\"stats\":{\"total_bytes\":9},\"pools\":[{\"name\":\"vms2\",\"id\":2,\"stats\":{\"stored\":1,"
                     "\"max_avail\":2}},{\"name\":\"new\",\"id\":3,\"stats\":{}},{\"name\":\"vms\",\"id\":1,\"stats\":{"
                     "\"stored\":5000000000,\"objects\":3,\"max_avail\":7000000000}}]}";
    IoRadosFound found = {0};
    io_rados_work_space(df, "vms", &found);
    assert_int_equal(found.free_bytes, 7000000000);
    assert_int_equal(found.total_bytes, 12000000000);
    io_rados_work_space(df, "new", &found);
    assert_int_equal(found.total_bytes, 0);
    io_rados_work_space("{\"pools\":[]}", "vms", &found);
    assert_int_equal(found.total_bytes, 0);
}

static void only_one_process_is_ever_blocklisted(void **state)
{
    static const char *const rows[][2] = {{"10.0.0.1:0/4163", "10.0.0.1"}, {"v1:10.0.0.1:0/7", "10.0.0.1"},
        {"[2001:db8::2]:0/9", "2001:db8::2"}, {"10.0.0.1:0/0", NULL}, {"10.0.0.1", NULL}, {"", NULL}};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *address = ha_leases_ceph_address(rows[i][0]);
        assert_int_equal(g_strcmp0(address, rows[i][1]), 0);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_pool_is_stored_and_sent_without_its_key),
        cmocka_unit_test(two_cephs_may_have_pools_of_one_name),
        cmocka_unit_test(files_are_read_as_people_save_them),
        cmocka_unit_test(a_wrong_file_is_named_without_its_key),
        cmocka_unit_test(a_host_finds_only_the_access_of_this_very_pool),
        cmocka_unit_test(a_volume_has_one_name_everywhere),
        cmocka_unit_test(a_half_reverted_vm_must_not_start),
        cmocka_unit_test(a_missing_pool_is_not_a_missing_image),
        cmocka_unit_test(a_rescan_lists_what_ceph_has_of_all_disks),
        cmocka_unit_test(the_free_space_is_that_of_the_named_pool),
        cmocka_unit_test(only_one_process_is_ever_blocklisted),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
