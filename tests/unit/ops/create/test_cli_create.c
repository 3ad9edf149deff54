/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The parts of `vm create` and `vm remove --remove-disks` that need no cluster. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/base/io_run.h"
#include "agent/cli/cli_error.h"
#include "agent/cli/cli_interrupt.h"
#include "agent/ops/vm/cli_disk_users.h"
#include "agent/ops/create/cli_new_domain.h"
#include "agent/ops/vm/cli_remove_disks.h"
#include "agent/ops/create/cli_seed.h"
#include "agent/ops/create/cli_source.h"
#include "agent/ops/pool/cli_volume_record.h"
#include "agent/ops/vm/cli_vm_defaults.h"
#include "agent/core/settings/ha_pool_spec.h"
#include "tests/unit/support/xpath_count.h"

#include <signal.h>
#include <string.h>

#define KEY "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
#define UUID "6695eb01-f6a4-8304-79aa-97f2502e193f"
#define BOM "\357\273\277"

static GBytes *bytes_of(const char *text)
{
    return g_bytes_new(text, strlen(text));
}

static void assert_refused(const GError *error, const char *cause, gsize row)
{
    if (!error || !strstr(error->message, cause) || !strstr(error->message, "; "))
        fail_msg("row %zu: \"%s\" does not say \"%s\"", row, error ? error->message : "accepted", cause);
}

/* ---- the seed ---- */

static void user_data_is_checked(void **state)
{
    static const struct {
        const char *given, *used, *refusal;
    } rows[] = {
        {"#cloud-config\npackages: [vim]\n", "#cloud-config\npackages: [vim]\n", NULL},
        {BOM "#cloud-config\r\na: b\r\n", "#cloud-config\r\na: b\r\n", NULL},
        {"#cloud-config\n", "#cloud-config\n", NULL},
        {"#cloud-config\n---\na: b\n", "#cloud-config\n---\na: b\n", NULL},
        {"#!/bin/sh\r\necho a: [\r\n", "#!/bin/sh\necho a: [\n", NULL},
        {"Content-Type: multipart/mixed\nMIME-Version: 1.0\n", "Content-Type: multipart/mixed\nMIME-Version: 1.0\n",
            NULL},
        {"## template: jinja\n#cloud-config\n{% x %}", "## template: jinja\n#cloud-config\n{% x %}", NULL},
        {"#cloud-config-archive\n- a\n", "#cloud-config-archive\n- a\n", NULL},
        {"\037\213\010gzip", "\037\213\010gzip", NULL},
        {"password: secret\n", NULL, "does not begin with #cloud-config"},
        {"# cloud-config\npassword: secret\n", NULL, "does not begin with #cloud-config"},
        {"#cloud-config\nusers:\n\t- secret\n", NULL, "is not valid YAML: line 3"},
        {"#cloud-config\npassword:secret\n", NULL, "is not a YAML mapping"},
        {"#cloud-config\na: b\n---\nc: secret\n", NULL, "more than one YAML document"},
        {"\377\376#", NULL, "is not UTF-8"},
        {"", NULL, "is empty"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = NULL;
        g_autoptr(GBytes) given = bytes_of(rows[i].given), used = cli_seed_user_data(given, &error);
        g_autoptr(GBytes) expected = rows[i].used ? bytes_of(rows[i].used) : NULL;
        if (expected && !(used && g_bytes_equal(used, expected)))
            fail_msg("row %zu: %s", i, error ? error->message : "other data");
        if (expected)
            continue;
        assert_refused(error, rows[i].refusal, i);
        assert_null(strstr(error->message, "secret"));
    }
}

static void keys_are_checked(void **state)
{
    static const char *const rows[][2] = {
        {"-----BEGIN OPENSSH PRIVATE KEY-----\n", "is a private key"},
        {"---- BEGIN SSH2 PUBLIC KEY ----\n", "ssh-keygen -i"},
        {KEY "\nssh-rsa AAAA\n", "in line 2"},
        {"# none\n", "holds no SSH public key"},
    };
    g_autoptr(GPtrArray) keys = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GBytes) good = bytes_of(BOM KEY " anna@pc\r\n\r\n# old\r\nfrom=\"10.0.0.1\" " KEY);
    assert_true(cli_seed_add_keys(good, keys, NULL));
    assert_int_equal(keys->len, 2);
    assert_string_equal(keys->pdata[0], KEY " anna@pc");
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GError) error = NULL;
        g_autoptr(GBytes) given = bytes_of(rows[i][0]);
        assert_false(cli_seed_add_keys(given, keys, &error));
        assert_refused(error, rows[i][1], i);
    }
}

static void host_names_are_valid(void **state)
{
    static const char *const rows[][2] = {{"web1", "web1"}, {"web1.example.org", "web1.example.org"},
        {"_My VM (old).", "my-vm-old"}, {"\346\227\245\346\234\254", "vm"}};
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *name = cli_seed_hostname(rows[i][0]);
        assert_string_equal(name, rows[i][1]);
    }
    g_autofree char *lengthy = g_strnfill(200, 'a'), *cut = cli_seed_hostname(lengthy);
    assert_int_equal(strlen(cut), 63);
}

/* ---- images ---- */

static void shell(const char *dir, const char *script)
{
    g_autofree char *line = g_strconcat("cd \"$0\"; ", script, NULL);
    g_autoptr(IoRun) run = io_run((const char *const[]){"sh", "-ec", line, dir, NULL}, NULL, IO_RUN_QUICK_MS);
    if (run->error)
        fail_msg("%s: %s", script, run->error);
}

#define PATCH(bytes, offset) "printf '" bytes "' | dd of=f.img bs=1 seek=" #offset " conv=notrunc; "
#define RAW "truncate -s 4M f.img; " PATCH("\\125\\252", 510)
#define FULL_QCOW2 "yes | head -c 4M >raw; qemu-img convert -O qcow2 raw f.img; "
#define GPT RAW PATCH("\\356", 450) PATCH("EFI PART", 512) PATCH("\\2", 584) PATCH("\\200", 592) PATCH("t", 1024)
#define ISO "truncate -s 64K f.img; " PATCH("\\1CD001", 32768) PATCH("\\10\\0", 32898)

static void sources_are_known_by_their_content(void **state)
{
    static const struct {
        const char *script;
        gboolean iso;
        const char *format, *refusal;
    } rows[] = {
        {FULL_QCOW2, FALSE, "qcow2", NULL},
        {RAW, FALSE, "raw", NULL},
        {RAW PATCH("\\203", 450) PATCH("\\40", 459), FALSE, "raw", NULL},
        {RAW PATCH("\\203", 450) PATCH("\\1\\40", 458), FALSE, NULL, "is truncated"},
        {RAW PATCH("Press any key to restart", 440), FALSE, "raw", NULL},
        {GPT PATCH("\\377\\37", 1064), FALSE, "raw", NULL},
        {GPT PATCH("\\40", 1065), FALSE, NULL, "is truncated"},
        {ISO PATCH("\\40", 32855), TRUE, "raw", NULL},
        {ISO PATCH("\\41", 32855), TRUE, NULL, "shorter than its header says"},
        {ISO, FALSE, NULL, "use --iso"},
        {RAW, TRUE, NULL, "is not an ISO image"},
        {FULL_QCOW2 "truncate -s 2M f.img", FALSE, NULL, "damaged or incomplete"},
        {FULL_QCOW2 "truncate -s -1 f.img", FALSE, NULL, "is truncated"},
        {FULL_QCOW2 "qemu-img convert -c -O qcow2 raw f.img", FALSE, "qcow2", NULL},
        {"qemu-img create -f qcow2 f.img 4M", FALSE, "qcow2", NULL},
        {"qemu-img create -f qcow2 -o preallocation=metadata f.img 4M", FALSE, "qcow2", NULL},
        {"truncate -s 1M own; qemu-img create -f qcow2 -b own -F raw f.img", FALSE, NULL, "backing file"},
        {"qemu-img create -f qcow2 -o data_file=own f.img 1M", FALSE, NULL, "external data file"},
        {"qemu-img create -f vmdk -o subformat=monolithicFlat f.img 1M", FALSE, NULL, "another hypervisor"},
        {"printf '\\3757zXZ' >f.img", FALSE, NULL, "xz -dk"},
        {"echo x | gzip >f.img", TRUE, NULL, "gzip -dk"},
        {"echo '<html>404</html>' >f.img", FALSE, NULL, "check that the download succeeded"},
        {"mkfifo f.img", FALSE, NULL, "not a regular file"},
        {":", FALSE, NULL, "No such file"},
    };
    g_autofree char *tool = g_find_program_in_path("qemu-img");
    if (!tool)
        skip();
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *dir = g_dir_make_tmp("hactl source, 'it' XXXXXX", NULL);
        g_autofree char *path = g_build_filename(dir, "f.img", NULL);
        g_autoptr(GError) error = NULL;
        shell(dir, rows[i].script);
        g_autoptr(CliSource) source = rows[i].iso ? cli_source_iso(path, &error) : cli_source_image(path, &error);
        shell(dir, "rm -r \"$0\"");
        if (rows[i].refusal)
            assert_refused(error, rows[i].refusal, i);
        else if (!source || !g_str_equal(source->format, rows[i].format) ||
                 source->size_bytes != (rows[i].iso ? 64U << 10U : 4U << 20U))
            fail_msg("row %zu: %s", i, error ? error->message : "another format or size");
    }
}

/* ---- the definition ---- */

#define PRINTED(os, machine, nic)                                                                                      \
    "<domain type='kvm'><name>x</name><uuid>" UUID "</uuid><os" os "><type machine='" machine "'>hvm</type>"           \
    "<boot dev='hd'/></os><features><hyperv><vapic/><evmcs/><avic/></hyperv></features>"                               \
    "<devices><interface type='user'><model type='" nic "'/></interface></devices></domain>"

static void buses_suit_the_guest(void **state)
{
    static const struct {
        const char *xml;
        gboolean drivers;
        const char *expected;
    } rows[] = {
        {PRINTED("", "q35", "virtio"), FALSE, "virtio sata scsi virtio"},
        {PRINTED("", "q35", "e1000e"), FALSE, "sata sata sata e1000e"},
        {PRINTED("", "q35", "e1000e"), TRUE, "virtio sata sata virtio"},
        {PRINTED("", "pc", "rtl8139"), FALSE, "ide ide ide rtl8139"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(CliNewDomain) domain =
            cli_new_domain_parse(&(CliNewDomainWish){.name = "a", .virtio = rows[i].drivers}, rows[i].xml, NULL);
        g_autofree char *got =
            g_strjoin(" ", domain->disk_bus, domain->cd_bus, domain->seed_bus, domain->nic_model, NULL);
        assert_string_equal(got, rows[i].expected);
    }
}

static void devices_are_added(void **state)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(CliNewDomain) domain =
        cli_new_domain_parse(&(CliNewDomainWish){.name = "R&D <1>"}, PRINTED("", "q35", "virtio"), NULL);
    assert_string_equal(cli_new_domain_target(domain, "virtio", NULL), "vda");
    assert_string_equal(cli_new_domain_target(domain, "sata", NULL), "sda");
    assert_string_equal(cli_new_domain_target(domain, "scsi", NULL), "sdb");
    for (guint i = 0; i < 4; i++)
        assert_non_null(cli_new_domain_target(domain, "ide", NULL));
    assert_null(cli_new_domain_target(domain, "ide", &error));
    assert_refused(error, "at most 4", 0);

    cli_new_domain_add_disk(domain, "<disk><target dev='vda' bus='virtio'/></disk>", TRUE);
    cli_new_domain_add_disk(domain, "<disk><target dev='sda' bus='sata'/></disk>", TRUE);
    cli_new_domain_add_disk(domain, "<disk><target dev='sdb' bus='scsi'/></disk>", FALSE);
    cli_vm_network_connect(
        &(CliVmNetwork){.bridge = TRUE, .name = (char *)"br0"}, cli_new_domain_add_nic(domain, FALSE));
    assert_int_equal(count(domain->doc, "/domain[name='R&D <1>']"), 1);
    assert_int_equal(count(domain->doc, "//boot"), 2);
    assert_int_equal(count(domain->doc, "//disk[target/@dev='sda']/boot[@order='2']"), 1);
    assert_int_equal(count(domain->doc, "//controller[@model='virtio-scsi']"), 1);
    assert_int_equal(count(domain->doc, "//interface"), 1);
    assert_int_equal(count(domain->doc, "//interface[@type='bridge'][source/@bridge='br0'][model/@type='virtio']"), 1);
    assert_int_equal(count(domain->doc, "//hyperv/*"), 1);
}

static void bios_is_not_silently_replaced(void **state)
{
    g_autoptr(GError) error = NULL;
    const CliNewDomainWish wish = {.name = "a", .os = "win11", .firmware = "bios"};
    assert_null(cli_new_domain_parse(&wish, PRINTED(" firmware='efi'", "q35", "e1000e"), &error));
    assert_refused(error, "win11 needs UEFI", 0);
}

/* ---- removal ---- */

static GBytes *with_record(const char *xml, const char *const *paths)
{
    GBytes *result = bytes_of(xml);
    for (; *paths; paths++) {
        g_autoptr(GBytes) before = result;
        result = cli_volume_record_add(before, *paths);
    }
    return result;
}

static char *selected(GBytes *xml)
{
    g_autoptr(GPtrArray) pools = ha_pool_specs_new();
    HaPoolSpec *pool = ha_pool_spec_new("nas", HA_POOL_KIND_DIR);
    pool->path = g_strdup("/p");
    g_ptr_array_add(pools, pool);
    g_autoptr(GPtrArray) removals = cli_remove_disks_select(xml, pools);
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < removals->len; i++) {
        const CliRemoval *removal = removals->pdata[i];
        g_string_append_printf(text, "%c%s ", removal->kept ? '=' : '-', removal->path);
    }
    return g_string_free(text, FALSE);
}

static void only_recorded_volumes_are_selected(void **state)
{
    g_autoptr(GBytes) xml = with_record(
        "<domain><uuid>" UUID "</uuid><devices>"
        "<disk type='file'><source file='/p/own&amp;'/></disk><disk type='file'><source file='/p/by-hand'/></disk>"
        "<disk type='file'><source file='/p/shared'/><shareable/></disk><disk device='cdrom'/>"
        "<disk type='file'><source file='/pp/outside'/></disk><disk type='file'><source file='/p/../etc/x'/></disk>"
        "<disk type='file'><source file='/p/top'/><backingStore><source file='/p/base'/></backingStore></disk>"
        "</devices></domain>",
        (const char *const[]){"/p/own&", "/p/shared", "/pp/outside", "/p/../etc/x", "/p/base", "/p/detached", NULL});
    g_autofree char *got = selected(xml);
    assert_string_equal(
        got, "-/p/own& =/p/by-hand =/p/shared =/pp/outside =/p/../etc/x =/p/top =/p/base =/p/detached ");

    g_autoptr(GString) copy = g_string_new_len(g_bytes_get_data(xml, NULL), (gssize)g_bytes_get_size(xml));
    assert_int_equal(g_string_replace(copy, "<uuid>6", "<uuid>7", 0), 1);
    g_autoptr(GBytes) other = with_record(copy->str, (const char *const[]){"/p/by-hand", NULL});
    g_autofree char *of_other = selected(other);
    assert_true(g_str_has_prefix(of_other, "=/p/own& -/p/by-hand "));
}

static void every_use_in_a_definition_counts(void **state)
{
    static const char *const xml =
        "<domain><devices><disk device='cdrom'><source file='/p//cd'/><readonly/></disk>"
        "<disk><source dev='/dev/vg/lv'/><mirror><source file='/p/copy'/></mirror><backingStore><source file='/p/mid'/>"
        "<backingStore><source file='/p/base'/></backingStore></backingStore></disk>"
        "<disk type='volume'><source pool='vms' volume='vol'/></disk></devices></domain>";
    static const char *const used[] = {"/p/cd", "/dev/vg/lv", "/p/copy", "/p/mid", "/p/base", "/p/vol"};
    for (gsize i = 0; i < G_N_ELEMENTS(used); i++)
        assert_true(cli_disk_users_names(xml, used[i]));
    assert_false(cli_disk_users_names(xml, "/p/c"));
}

/* ---- Ctrl-C ---- */

static gpointer take_signal(gpointer queue)
{
    g_async_queue_pop(queue);
    return GINT_TO_POINTER(raise(SIGINT));
}

static void an_older_thread_does_not_die_of_ctrl_c(void **state)
{
    g_autoptr(GAsyncQueue) go = g_async_queue_new();
    GThread *older = g_thread_new("older", take_signal, go);
    cli_interrupt_catch();
    assert_false(cli_interrupt_pending());
    g_async_queue_push(go, go);
    assert_null(g_thread_join(older));
    assert_true(cli_interrupt_pending());
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(user_data_is_checked),
        cmocka_unit_test(keys_are_checked),
        cmocka_unit_test(host_names_are_valid),
        cmocka_unit_test(sources_are_known_by_their_content),
        cmocka_unit_test(buses_suit_the_guest),
        cmocka_unit_test(devices_are_added),
        cmocka_unit_test(bios_is_not_silently_replaced),
        cmocka_unit_test(only_recorded_volumes_are_selected),
        cmocka_unit_test(every_use_in_a_definition_counts),
        cmocka_unit_test(an_older_thread_does_not_die_of_ctrl_c),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
