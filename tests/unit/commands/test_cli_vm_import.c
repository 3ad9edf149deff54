/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `vm import` and `vm add` as programs, with the real qemu-img, libvirt's test driver, and a virt-v2v that replays the
 * real one's output. With arguments this program is hactl, because the test driver cannot compute a CPU model.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/base/io_run.h"
#include "agent/ops/v2v/cli_v2v_source.h"
#include "agent/commands/support/cli_manifest.h"
#include "agent/commands/cli_verbs.h"
#include "agent/core/settings/ha_pool_spec.h"
#include "agent/definition/io_definition_adopt.h"
#include "agent/definition/io_definition_fill.h"
#include "tests/unit/support/cli_film.h"
#include "tests/unit/support/cli_schema.h"

#include <glib/gstdio.h>
#include <libvirt/libvirt.h>
#include <signal.h>
#include <string.h>
#include <unistd.h>

#define IMPORTS HA_SOURCE_DIR "/tests/unit/support/imports"
#define NETWORKS "--network", "VM Network=br0", "--network", "DMZ=dmz"
#define IMPORT(world, ...) HACTL((world)->server, "vm", "import", "--tmpdir", "tmp", __VA_ARGS__)

static const char *const releases[] = {IMPORTS "/debian12", IMPORTS "/debian13"};

char *virConnectBaselineHypervisorCPU(virConnectPtr conn, const char *emulator, const char *arch, const char *machine,
    const char *virttype, const char **xmlCPUs, unsigned int ncpus, unsigned int flags)
{
    return strdup("<cpu mode='custom' match='exact'><model fallback='forbid'>EPYC</model></cpu>");
}

/* A cluster with the pool nas, and a working directory with erp.ova, its unpacked files in src/, pool/ and tmp/. */
typedef struct {
    Film film;
    CliServer *server;
    char *dir, *pool_dir, *path;
    Hactl__PoolSpec spec;
    Hactl__ViewPool pool, *pools[1];
} World;

static char *shell(const char *script)
{
    const char *argv[] = {"sh", "-ec", script, NULL};
    g_autoptr(GError) error = NULL;
    char *out = io_run_output(argv, NULL, IO_RUN_QUICK_MS, &error);
    if (!out)
        fail_msg("%s: %s", script, error->message);
    return out;
}

static void sh(const char *script)
{
    g_free(shell(script));
}

static void assert_holds(const char *text, const char *part)
{
    if (!strstr(text, part))
        fail_msg("expected %s in: %s", part, text);
}

static void assert_files(const char *expected)
{
    g_autofree char *found =
        shell("find -H pool tmp -mindepth 1 ! -name '.hactl-pool-*' | LC_ALL=C sort | tr '\\n' ' '");
    assert_string_equal(found, expected);
}

static int set_up(void **state)
{
    World *world = *state = g_new0(World, 1);
    world->dir = g_dir_make_tmp("hactl, 'import' & XXXXXX", NULL);
    world->pool_dir = g_dir_make_tmp("hactl-pool-XXXXXX", NULL);
    world->path = g_strdup(g_getenv("PATH"));
    assert_int_equal(g_chdir(world->dir), 0);
    assert_int_equal(symlink(world->pool_dir, "pool"), 0);
    g_autofree char *path = g_strdup_printf("%s/bin:%s", world->dir, world->path);
    g_setenv("PATH", path, TRUE);
    g_setenv("IMPORTS", IMPORTS, TRUE);
    g_setenv("REPLAY", releases[0], TRUE);
    g_setenv("REPLAY_CASE", "local", TRUE);
    g_setenv("REPLAY_LOG", "log", TRUE);
    sh("mkdir bin src tmp; chmod 755 pool/; ln -s \"$IMPORTS/virt-v2v\" bin; ln -s /bin/true bin/nbdkit;"
       "ln -s /bin/true bin/nbdcopy; cp \"$IMPORTS\"/erp.ovf \"$IMPORTS\"/erp.vmx src; for n in 1 2; do "
       "yes $n | head -c 1048576 >$n.raw; qemu-img convert -O vmdk -o subformat=streamOptimized $n.raw "
       "src/erp-disk$n.vmdk;"
       "done; tar -C src --format=ustar -cf erp.ova erp.ovf erp-disk1.vmdk erp-disk2.vmdk");
    film_init(&world->film);
    Hactl__View *view = &world->film.cluster->view;
    for (gsize i = 0; i < view->n_nodes; i++)
        view->nodes[i]->report->own_cpu = (char *)"x86_64 kvm EPYC AMD";
    hactl__pool_spec__init(&world->spec);
    world->spec.name = (char *)"nas";
    world->spec.kind = HA_POOL_KIND_DIR;
    world->spec.path = world->pool_dir;
    world->spec.id = (char *)"0123456789abcdef";
    sh("touch pool/.hactl-pool-0123456789abcdef");
    hactl__view_pool__init(&world->pool);
    world->pool.spec = &world->spec;
    world->pools[0] = &world->pool;
    view->pools = world->pools;
    view->n_pools = 1;
    world->server = cli_server_new(film_play, &world->film);
    return 0;
}

static int tear_down(void **state)
{
    World *world = *state;
    const char *argv[] = {"rm", "-rf", world->dir, world->pool_dir, NULL};
    cli_server_free(world->server);
    film_clear(&world->film);
    assert_int_equal(g_chdir("/"), 0);
    g_setenv("PATH", world->path, TRUE);
    io_run_free(io_run(argv, NULL, IO_RUN_QUICK_MS));
    g_free(world->dir);
    g_free(world->pool_dir);
    g_free(world->path);
    g_free(world);
    return 0;
}

static void show_added(Film *film)
{
    g_autoptr(HaNeeds) needs = io_definition_parse(
        g_bytes_get_data(film->xml, NULL), g_bytes_get_size(film->xml), (IoDefinitionShared)g_path_is_absolute, NULL);
    if (needs)
        cli_fixture_vm(film->cluster, g_intern_string(needs->name),
            film->request->running ? HA_VM_RUNNING : HA_VM_ABSENT, film->request->running ? "node2" : NULL);
}

static char *sent(const World *world)
{
    assert_non_null(world->film.xml);
    return g_strndup(g_bytes_get_data(world->film.xml, NULL), g_bytes_get_size(world->film.xml));
}

static void assert_done(const Run *run)
{
    if (run->exit != CLI_EXIT_DONE)
        fail_msg("exit code %d: %s", run->exit, run->err);
}

static void an_ova_is_imported(void **state)
{
    World *world = *state;
    world->film.answered = show_added;
    g_auto(Run) run = IMPORT(world, "erp.ova", NETWORKS, "--drivers", "1.raw");
    assert_done(&run);
    assert_holds(run.out, "network VM Network (00:50:56:8a:11:22) -> bridge br0\n");
    assert_holds(run.out, "virt-v2v: Copying disk 2/2\n");
    assert_holds(run.out, "erp was added and is stopped");
    assert_false(world->film.request->running);
    assert_files("pool/erp-vda.qcow2 pool/erp-vdb.qcow2 ");
    sh("qemu-img compare 1.raw pool/erp-vda.qcow2; qemu-img compare 2.raw pool/erp-vdb.qcow2;"
       "grep -qF \"VIRTIO_WIN=$(pwd -P)/1.raw LIBGUESTFS_BACKEND=direct\" log");
    g_autofree char *xml = sent(world);
    static const char *const parts[] = {"<name>erp</name>", "<uuid>", "<mac address='00:50:56:8a:11:22'/>",
        "<source bridge='br0'/>", "<source network='dmz'/>", ">EPYC</model>", "cores='2'", "/erp-vdb.qcow2'", "<acpi/>",
        "pcie-root-port"};
    for (gsize i = 0; i < G_N_ELEMENTS(parts); i++)
        assert_holds(xml, parts[i]);
    assert_null(strstr(xml, "vsock"));
    assert_null(strstr(xml, "guest-sd"));
}

static void the_other_sources_are_imported(void **state)
{
    World *world = *state;
    world->film.answered = show_added;
    g_setenv("REPLAY", releases[1], TRUE);
    g_auto(Run) vmx = IMPORT(world, "src/erp.vmx", NETWORKS, "--name", "a <b> & c", "--start", "--json");
    assert_done(&vmx);
    g_autofree char *wrong = cli_schema_check("vm-change.json", vmx.out), *of_vmx = sent(world);
    assert_null(wrong);
    assert_holds(vmx.out, "is running on node2");
    assert_holds(of_vmx, "<name>a &lt;b&gt; &amp; c</name>");
    assert_holds(of_vmx, "<mac address='00:50:56:01:02:03'/>");
    assert_null(strstr(of_vmx, "host-model"));

    g_auto(Run) ovf = IMPORT(world, "src/erp.ovf", NETWORKS, "--vcpu", "3", "--memory", "1G");
    assert_done(&ovf);
    g_autofree char *of_ovf = sent(world);
    assert_holds(of_ovf, "<memory unit='MiB'>1024</memory>");
    assert_holds(of_ovf, "current='3'");

    g_setenv("REPLAY", releases[0], TRUE);
    g_setenv("REPLAY_CASE", "disk", TRUE);
    sh("qemu-img convert -O vhdx 1.raw DC1.VHDX");
    g_auto(Run) disk = IMPORT(world, "DC1.VHDX", "--network", "br0");
    assert_done(&disk);
    g_autofree char *of_disk = sent(world);
    assert_holds(of_disk, "<graphics type='vnc'");
    sh("qemu-img compare 1.raw pool/DC1-vda.qcow2; grep -q -- '-i disk -if vhdx /' log");

    sh("qemu-img create -q -f qcow2 -F raw -b \"$PWD/1.raw\" crafted.raw");
    g_auto(Run) crafted = IMPORT(world, "crafted.raw", "--network", "br0");
    assert_holds(crafted.err, "refers to other files");
}

static void a_dry_run_changes_nothing(void **state)
{
    static const char *const packings[] = {"tar -C src --format=pax -cf x.ova .",
        "d=$(printf %0120d 0); cp -r src $d; tar --format=gnu -cf x.ova $d",
        "d=$(printf %099d 0); cp -r src $d; tar --format=ustar -cf x.ova $d",
        "gzip src/erp-disk1.vmdk; sed -i 's/disk1.vmdk\"/disk1.vmdk.gz\" ovf:compression=\"gzip\"/; s/2^30/2^20/' "
        "src/erp.ovf;"
        "tar -cf x.ova src"};
    World *world = *state;
    for (gsize i = 0; i < G_N_ELEMENTS(packings); i++) {
        sh(packings[i]);
        g_auto(Run) run = IMPORT(world, "x.ova", NETWORKS, "--dry-run");
        assert_done(&run);
        assert_holds(run.out, "  disk erp-disk2.vmdk (1 MiB, up to 1 MiB of data) -> pool nas\n");
        assert_holds(run.out, "nothing was imported");
    }
    assert_files("");
    assert_int_equal(world->film.n_requests, 0);
    sh("test $(grep -c -- --print-source log) = $(wc -l <log)");
}

#define CONVERT(how) "qemu-img convert 1.raw -O " how "; "
#define FLAT CONVERT("vmdk -o subformat=monolithicFlat d/x.vmdk")
#define CUT "truncate -s -256K "
#define GZIPPED(file)                                                                                                  \
    "gzip <" file " >d/erp-disk1.vmdk; sed -i 's/disk1.vmdk\"/& ovf:compression=\"gzip\"/' d/erp.ovf; "

static void a_complete_disk_is_accepted_in_each_format(void **state)
{
    static const char *const rows[][2] = {{CONVERT("qcow2 d/x.qcow2"), "d/x.qcow2"},
        {CONVERT("vdi d/x.vdi"), "d/x.vdi"}, {CONVERT("vdi -o static=on d/x.vdi"), "d/x.vdi"},
        {"cp src/* d; " CONVERT("vmdk d/erp-disk1.vmdk") "tar -cf x.ova d", "x.ova"},
        {CONVERT("vpc d/x.vhd"), "d/x.vhd"}, {FLAT, "d/x.vmdk"}, {FLAT, "d/x-flat.vmdk"},
        {CONVERT("vmdk -o subformat=twoGbMaxExtentSparse d/x.vmdk"), "d/x.vmdk"},
        {FLAT "qemu-img create -f vmdk -F vmdk -b x.vmdk d/x-000001.vmdk", "d/x-000001.vmdk"}};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        sh("rm -rf d; mkdir d");
        sh(rows[i][0]);
        g_autoptr(GError) error = NULL;
        g_autoptr(CliV2vSource) source = cli_v2v_source_read(rows[i][1], &error);
        if (!source)
            fail_msg("%s: %s", rows[i][0], error->message);
    }
}

static void a_bad_file_is_refused_before_the_conversion(void **state)
{
    static const char *const rows[][3] = {
        {": >x.ova", "x.ova", "is empty"},
        {"echo '<html>Not found</html>' >x.ova", "x.ova", "not an OVA"},
        {"head -c 9000 erp.ova >x.ova", "x.ova", "ends in the middle of erp-disk1.vmdk"},
        {"gzip <erp.ova >x.ova", "x.ova", "is compressed"},
        {"tar -C src -cf x.ova erp.ovf erp-disk1.vmdk", "x.ova", "lacks the disk erp-disk2.vmdk"},
        {"tar -C src -cf x.ova erp-disk1.vmdk", "x.ova", "no .ovf file"},
        {"cp 1.raw d/erp-disk1.vmdk; tar -cf x.ova d", "x.ova", "no valid header"},
        {"truncate -s 600 d/erp-disk1.vmdk; tar -cf x.ova d", "x.ova", "damaged or incomplete"},
        {"qemu-img create -f qcow2 -F raw -b \"$PWD/1.raw\" d/erp-disk1.vmdk; tar -cf x.ova d", "x.ova",
            "refers to other files"},
        {"cd d; split -d -a 9 -n 2 erp-disk1.vmdk erp-disk1.vmdk.; rm erp-disk1.vmdk; tar -cf ../x.ova .", "x.ova",
            "chunks"},
        {"sed -i 's/ovf:id=\"file1\"/& ovf:size=\"99999999\"/' d/erp.ovf", "d/erp.ovf", "is truncated"},
        {"rm d/erp-disk2.vmdk", "d/erp.vmx", "cannot find the disk"},
        {"mkdir d/erp.vmx.lck", "d/erp.vmx", "may be running"},
        {"touch d/erp-disk1-000001.vmdk", "d/erp-disk1.vmdk", "has the snapshot"},
        {"true", "d", "not a regular file"},
        {"true", "bin/virt-v2v", "suffix"},
        {": >d/erp-disk2.vmdk", "d/erp.ovf", "erp-disk2.vmdk"},
        {CONVERT("qcow2 d/x.qcow2") CUT "d/x.qcow2", "d/x.qcow2", "damaged or incomplete"},
        {CONVERT("vmdk d/x.vmdk") CUT "d/x.vmdk", "d/x.vmdk", "damaged or incomplete"},
        {CONVERT("qcow2 d/x.qcow2") "truncate -s -1 d/x.qcow2", "d/x.qcow2", "is truncated"},
        {CONVERT("vmdk d/erp-disk1.vmdk") "truncate -s -512 d/erp-disk1.vmdk; tar -cf x.ova d", "x.ova",
            "is truncated"},
        {CONVERT("vmdk -o subformat=twoGbMaxExtentSparse d/x.vmdk") "truncate -s -512 d/x-s001.vmdk", "d/x.vmdk",
            "is truncated"},
        {CONVERT("vmdk d/x.vmdk") "qemu-img create -f vmdk -F vmdk -b x.vmdk d/y.vmdk; truncate -s -512 d/x.vmdk",
            "d/y.vmdk", "is truncated"},
        {CONVERT("vdi d/x.vdi") CUT "d/x.vdi", "d/x.vdi", "is truncated"},
        {CONVERT("vmdk d/erp-disk1.vmdk") CUT "d/erp-disk1.vmdk; tar -cf x.ova d", "x.ova", "damaged or incomplete"},
        {FLAT CUT "d/x-flat.vmdk; mv d/x.vmdk d/erp-disk1.vmdk", "d/erp.vmx", "x-flat.vmdk has 786432 of 1048576"},
        {FLAT CUT "d/x-flat.vmdk; qemu-img create -f vmdk -F vmdk -b x.vmdk d/y.vmdk", "d/y.vmdk", "is truncated"},
        {FLAT "sed -i 's|x-flat.vmdk|../1.raw|' d/x.vmdk", "d/x.vmdk", "refers to other files"},
        {FLAT "ln -sf ../1.raw d/x-flat.vmdk", "d/x.vmdk", "refers to other files"},
        {"qemu-img create -f vmdk -F vmdk -b ../src/erp-disk1.vmdk d/y.vmdk", "d/y.vmdk", "refers to other files"},
        {"sed -i 's|erp-disk1|../src/&|' d/erp.vmx", "d/erp.vmx", "in the VM's directory"},
        {"ln -sf ../src/erp-disk1.vmdk d", "d/erp.ovf", "in the VM's directory"},
        {FLAT "sed '/^RW/a RW 2048 SPARSE \"erp-disk2.vmdk\"' d/x.vmdk >d/erp-disk1.vmdk", "d/erp.ovf",
            "refers to other files"},
        {"qemu-img create -f qcow2 -F raw -b \"$PWD/1.raw\" d/q; " GZIPPED("d/q"), "d/erp.ovf",
            "refers to other files"},
        {FLAT GZIPPED("d/x.vmdk") "tar -cf x.ova d", "x.ova", "refers to other files"},
        {"tar -cf x.ova d; tar -rf x.ova d/erp-disk1.vmdk", "x.ova", "twice"},
    };
    World *world = *state;
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        sh("rm -rf d; cp -r src d");
        sh(rows[i][0]);
        g_auto(Run) run = IMPORT(world, rows[i][1], NETWORKS);
        run_assert_error(&run, CLI_EXIT_REFUSED, rows[i][2]);
    }
    assert_files("");
    assert_false(g_file_test("log", G_FILE_TEST_EXISTS));
}

static void a_bad_request_is_refused_before_the_conversion(void **state)
{
    World *world = *state;
    g_auto(Run) taken = IMPORT(world, "erp.ova", NETWORKS, "--name", "vm1");
    run_assert_error(&taken, CLI_EXIT_REFUSED, "vm1 already exists");
    g_auto(Run) unmapped = IMPORT(world, "erp.ova", "--network", "DMZ=br0");
    run_assert_error(&unmapped, CLI_EXIT_USAGE, "add --network 'VM Network=BRIDGE'");
    g_auto(Run) no_bridge = IMPORT(world, "erp.ova", "--network", "DMZ=br0", "--network", "br9");
    run_assert_error(&no_bridge, CLI_EXIT_REFUSED, "br9");
    g_auto(Run) no_pool = IMPORT(world, "erp.ova", NETWORKS, "--pool", "san");
    run_assert_error(&no_pool, CLI_EXIT_UNKNOWN, "san");
    g_auto(Run) no_drivers = IMPORT(world, "erp.ova", NETWORKS, "--drivers", "virtio.iso");
    run_assert_error(&no_drivers, CLI_EXIT_FAILED, "virtio.iso");
    g_auto(Run) no_dir = HACTL(world->server, "vm", "import", "erp.ova", NETWORKS, "--tmpdir", "nowhere");
    run_assert_error(&no_dir, CLI_EXIT_FAILED, "--tmpdir");
    sh("gzip <1.raw >src/erp-disk1.vmdk; sed -i 's/disk1.vmdk\"/& ovf:compression=\"gzip\"/; s/2^30/2^48/' "
       "src/erp.ovf");
    g_auto(Run) no_room = IMPORT(world, "src/erp.ovf", NETWORKS);
    run_assert_error(&no_room, CLI_EXIT_REFUSED, "not enough space in pool nas");
    g_setenv("PATH", "/nonexistent", TRUE);
    g_auto(Run) no_tools = IMPORT(world, "erp.ova", NETWORKS);
    g_setenv("PATH", world->path, TRUE);
    run_assert_error(&no_tools, CLI_EXIT_FAILED, "'apt install virt-v2v qemu-utils nbdkit libnbd-bin'");
    assert_files("");
    assert_false(g_file_test("log", G_FILE_TEST_EXISTS));
}

static void a_failure_leaves_nothing(void **state)
{
    static const char *const rows[][2] = {{"checksum", "does not match manifest"}, {"blank", "the VM's system disk"}};
    World *world = *state;
    for (gsize i = 0; i < G_N_ELEMENTS(releases) * G_N_ELEMENTS(rows); i++) {
        g_setenv("REPLAY", releases[i / G_N_ELEMENTS(rows)], TRUE);
        g_setenv("REPLAY_CASE", rows[i % G_N_ELEMENTS(rows)][0], TRUE);
        g_auto(Run) run = IMPORT(world, "erp.ova", NETWORKS);
        run_assert_error(&run, CLI_EXIT_FAILED, rows[i % G_N_ELEMENTS(rows)][1]);
    }
    g_setenv("REPLAY_CASE", "local", TRUE);
    sh("cp src/erp-disk1.vmdk src/third.vmdk; echo 'ide0:0.fileName = \"third.vmdk\"' >>src/erp.vmx");
    g_auto(Run) skipped = IMPORT(world, "src/erp.vmx", NETWORKS);
    run_assert_error(&skipped, CLI_EXIT_REFUSED, "recognizes 2 of the VM's 3 disks");
    assert_files("");

    sh("echo precious >pool/erp-vda.qcow2");
    world->film.answer = HA_ANSWER_REFUSED;
    world->film.answer_text = "VM erp already exists; give the new VM a different name";
    g_auto(Run) refused = IMPORT(world, "erp.ova", NETWORKS);
    assert_int_equal(refused.exit, CLI_EXIT_REFUSED);
    assert_files("pool/erp-vda.qcow2 ");
    sh("grep -qx precious pool/erp-vda.qcow2");
}

static void disks_are_kept_if_the_vm_may_exist(void **state)
{
    World *world = *state;
    world->film.answer = HA_ANSWER_FAILED;
    world->film.answer_text = "the leader did not respond";
    g_auto(Run) run = IMPORT(world, "erp.ova", NETWORKS);
    assert_int_equal(run.exit, CLI_EXIT_FAILED);
    assert_holds(run.err, "/erp-vdb.qcow2");
    assert_files("pool/erp-vda.qcow2 pool/erp-vdb.qcow2 ");
}

static void a_signal_ends_virt_v2v_and_leaves_nothing(void **state)
{
    static const int signals[] = {SIGINT, SIGTERM, SIGHUP};
    const char *words[] = {"vm", "import", "--tmpdir", "tmp", "erp.ova", NETWORKS, NULL};
    World *world = *state;
    g_setenv("REPLAY_CASE", "hang", TRUE);
    signal(SIGHUP, SIG_DFL); /* the tests may run under nohup */
    for (gsize i = 0; i < G_N_ELEMENTS(signals); i++) {
        g_autoptr(GSubprocess) child = run_spawn(cli_server_path(world->server), words);
        sh("until test -e log.hangs; do sleep 0.05; done");
        g_subprocess_send_signal(child, signals[i]);
        g_auto(Run) run = run_finish(child);
        run_assert_error(&run, CLI_EXIT_INTERRUPTED, "nothing was imported");
        assert_files("");
        sh("while grep -qs '(sleep) [^Z]' /proc/$(cat log.hangs)/stat; do sleep 0.05; done; rm log.hangs");
    }
}

/* ---- vm add, and the manifest ---- */

static void vm_add_completes_a_definition(void **state)
{
    World *world = *state;
    sh("cp \"$REPLAY\"/virt-v2v-libvirt.xml erp.xml; sed 's/>erp12</>defined</' erp.xml >defined.xml;"
       "sed 's/>erp12</>running</' erp.xml >running.xml; sed s/erp12-sdb/lost/ erp.xml >lost.xml");
    g_auto(Run) check = HACTL(world->server, "vm", "add", "--check", "erp.xml", "--allow-local-disk");
    assert_holds(check.out, "erp12: accepted");
    assert_holds(check.out, "/srv/images/erp12-sdb");
    g_auto(Run) check_lost = HACTL(world->server, "vm", "add", "--check", "lost.xml");
    assert_int_equal(check_lost.exit, CLI_EXIT_REFUSED);
    assert_holds(check_lost.out, "-> run 'virsh vol-list images'");
    g_auto(Run) lost = HACTL(world->server, "vm", "add", "--xml", "lost.xml");
    run_assert_error(&lost, CLI_EXIT_REFUSED, "cannot find the volume lost");

    sh("cp \"$REPLAY\"/virt-v2v-disk.xml disk.xml");
    g_auto(Run) windowed = HACTL(world->server, "vm", "add", "--xml", "disk.xml", "--wait=no");
    g_autofree char *of_windowed = sent(world);
    assert_holds(of_windowed, "<graphics type=\"vnc\"");

    g_auto(Run) defined = HACTL(world->server, "vm", "add", "--xml", "defined.xml", "--wait=no");
    g_autofree char *of_defined = io_definition_uuid(world->film.xml);
    assert_string_equal(of_defined, "0d5e7f52-6a0c-4a3b-9d55-3c1f0a7be001");
    g_auto(Run) running = HACTL(world->server, "vm", "add", "--xml", "running.xml", "--wait=no");
    g_autofree char *of_running = io_definition_uuid(world->film.xml);
    assert_true(g_uuid_string_is_valid(of_running) && !g_str_has_prefix(of_running, "0d5e7f52"));
}

static void a_manifest_gives_the_definition_that_vm_add_stored(void **state)
{
    World *world = *state;
    sh("cp \"$REPLAY\"/virt-v2v-libvirt.xml erp.xml; printf 'version: 1\\nvms:\\n  erp12:\\n    xml: erp.xml\\n' "
       ">m.yaml");
    g_auto(Run) add = HACTL(world->server, "vm", "add", "--xml", "erp.xml", "--wait=no");
    assert_done(&add);
    g_autoptr(GBytes) stored = io_definition_fill(world->film.xml, "pc-q35-7.2", NULL); /* as hactld does */
    g_autofree char *text = g_strndup(g_bytes_get_data(stored, NULL), g_bytes_get_size(stored));
    g_autofree char *hash = g_compute_checksum_for_bytes(G_CHECKSUM_SHA256, stored);
    world->film.wanted = text;
    g_setenv("HACTL_SOCKET", cli_server_path(world->server), TRUE);
    CliRun run = {.verb = &(CliVerb){.name = "apply"}, .options.file = (char *)"m.yaml"};
    g_autoptr(MfFile) file = cli_manifest_read(&run, NULL);
    assert_non_null(file);
    assert_string_equal(((const HaManifestVm *)file->text->manifest->vms->pdata[0])->hash, hash);

    sh("sed -i s/erp12-sdb/lost/ erp.xml");
    g_auto(Run) apply = HACTL(world->server, "apply", "-f", "m.yaml");
    assert_int_equal(apply.exit, CLI_EXIT_REFUSED);
    assert_holds(apply.err, ": VM erp12: cannot find the volume lost");
}

#define TEST(function) cmocka_unit_test_setup_teardown(function, set_up, tear_down)

int main(int argc, char **argv)
{
    guint words = 0;
    if (argc > 1) {
        const CliVerb *verb = cli_verb_find(cli_verbs(), argv + 1, &words, NULL);
        return (int)cli_verb_run(cli_verbs(), verb, argv + 1 + words);
    }
    const struct CMUnitTest tests[] = {
        TEST(an_ova_is_imported),
        TEST(the_other_sources_are_imported),
        TEST(a_dry_run_changes_nothing),
        TEST(a_complete_disk_is_accepted_in_each_format),
        TEST(a_bad_file_is_refused_before_the_conversion),
        TEST(a_bad_request_is_refused_before_the_conversion),
        TEST(a_failure_leaves_nothing),
        TEST(disks_are_kept_if_the_vm_may_exist),
        TEST(a_signal_ends_virt_v2v_and_leaves_nothing),
        TEST(vm_add_completes_a_definition),
        TEST(a_manifest_gives_the_definition_that_vm_add_stored),
    };
    g_setenv("HACTL_LIBVIRT_URI", "test://" IMPORTS "/libvirt.xml", TRUE);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
