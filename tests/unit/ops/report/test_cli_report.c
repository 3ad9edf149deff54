/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl report: one host with planted secrets, all of which contain HUSH; the transfer of a part; refusals. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/base/io_run.h"
#include "agent/cli/cli_error.h"
#include "agent/ops/report/cli_collect.h"
#include "agent/ops/report/cli_fetch.h"
#include "agent/ops/report/cli_tar.h"
#include "agent/ops/setup/cli_task.h"
#include "agent/state/st_file.h"
#include "agent/wire/wire_task.h"
#include "tests/unit/support/cli_film.h"
#include "tests/unit/support/tree.h"

#include <string.h>
#include <unistd.h>

static void plant(const char *root, const char *name, const char *text)
{
    g_autofree char *path = g_build_filename(root, name, NULL), *dir = g_path_get_dirname(path);
    assert_int_equal(g_mkdir_with_parents(dir, 0700), 0);
    assert_true(g_file_set_contents_full(path, text, -1, G_FILE_SET_CONTENTS_NONE, 0700, NULL));
}

/* The only programs that the collection finds, so that it does not examine this machine. */
static void plant_programs(const char *root)
{
    static const char *const real[] = {"sh", "gzip", "tail", "tr", "head"};
    plant(root, "bin/hactl", "#!/bin/sh\necho \"hactl $1 saw HUSH-file\"; exit 12\n");
    plant(root, "bin/cibadmin",
        "#!/bin/sh\n[ \"$CIB_file\" ] && exec head \"$CIB_file\"; echo 'not connected' >&2; exit 102\n");
    for (gsize i = 0; i < G_N_ELEMENTS(real); i++) {
        g_autofree char *program = g_find_program_in_path(real[i]),
                        *link = g_build_filename(root, "bin", real[i], NULL);
        assert_int_equal(symlink(program, link), 0);
    }
}

#define CIB(name, value)                                                                                               \
    "<cib><primitive><instance_attributes><nvpair name='" name "' value='" value                                       \
    "'/></instance_attributes></primitive></cib>"

static void plant_host(const char *root)
{
    g_autofree char *definition = g_build_filename(ST_DEFINITIONS, "0123456789abcdef.xml", NULL);
    plant(root, "var/lib/pacemaker/cib/cib.xml", CIB("password_script", "cat /root/bmc"));
    plant(root, "var/lib/pacemaker/cib/cib-1.raw", CIB("password", "HUSH-old"));
    plant(root, "var/lib/pacemaker/pengine/pe-input-1.bz2", CIB("password", "HUSH-input"));
    plant(root, "var/lib/pacemaker/pengine/pe-input-2.bz2", "<cib password='HUSH-damaged'");
    plant(root, definition, "<domain><name>vm1</name><graphics passwd='HUSH-vnc'/></domain>");
    plant(root, "root/bmc", "HUSH-file\n");
    plant(root, "etc/hactl/hactl.conf", "[alertd]\ntoken_file=/root/token\n");
    plant(root, "root/token", "HUSH-token\n");
    plant(root, "etc/hactl/webhook", "https://HUSH.example.org\n");
    plant(root, "etc/hactl/pki/key.pem", "HUSH-tls\n");
    plant(root, "etc/corosync/authkey", "HUSH-corosync\n");
    plant(root, "etc/libvirt/secrets/1.base64", "SFVTSC1jaGFw");
    plant(root, "etc/libvirt/qemu.conf", "# HUSH\nspice_password = \"HUSH\"\nuser = \"qemu\"\n");
    plant(root, "var/log/libvirt/qemu/vm1.log", "2026-12-26 23:00:00.000+0000: starting up\n-smbios HUSH \\\n");
    plant(root, "var/log/pacemaker/pacemaker.log",
        "an agent said HUSH-old HUSH-input HUSH-vnc HUSH-token https://HUSH.example.org HUSH-chap SFVTSC1jaGFw\n");
}

static char *untar(const char *path, const char *verb)
{
    char *out = io_run_output((const char *const[]){"tar", verb, path, NULL}, NULL, IO_RUN_QUICK_MS, NULL);
    assert_non_null(out);
    return out;
}

static void assert_has(const char *text, const char *part)
{
    if (!strstr(text, part))
        fail_msg("no \"%s\" in: %s", part, text);
}

static void a_host_without_a_cluster_is_collected_without_secrets(void **state)
{
    g_autofree char *root = g_dir_make_tmp("test-report-XXXXXX", NULL), *path = g_strdup(g_getenv("PATH"));
    g_autofree char *bin = g_build_filename(root, "bin", NULL), *archive = g_build_filename(root, "all.tar.gz", NULL);
    plant_programs(root);
    plant_host(root);
    g_setenv("PATH", bin, TRUE);
    g_autoptr(GByteArray) all = g_bytes_unref_to_array(cli_collect(root, "top/node1", 0));
    g_setenv("PATH", path, TRUE);
    CliTar *tar = cli_tar_new("top", 0);
    cli_tar_add(tar, "README.txt", "the last part");
    g_autoptr(GBytes) last = cli_tar_finish(tar, TRUE);
    g_byte_array_append(all, g_bytes_get_data(last, NULL), (guint)g_bytes_get_size(last));
    assert_true(g_file_set_contents(archive, (const char *)all->data, all->len, NULL));

    g_autofree char *names = untar(archive, "-tzf"), *text = untar(archive, "-xzOf");
    remove_tree(root);
    if (strstr(text, "HUSH") || strstr(text, "SFVTSC"))
        fail_msg("a secret remains: %s", text);
    assert_has(names, "top/node1/definitions/vm1.0123456789ab.xml\n");
    assert_has(names, "top/node1/pacemaker/inputs/pe-input-1.xml\n");
    assert_has(names, "top/node1/notes.txt\ntop/README.txt\n");
    assert_has(text, "hactl check saw [removed]");
    assert_has(text, "an agent said [removed] [removed]");
    assert_has(text, "user = \"qemu\"");
    assert_has(text, "starting up");
    assert_has(text, "pacemaker/cib.xml: cibadmin failed with exit code 102: not connected");
    assert_has(text, "pe-input-2.xml: left out");
}

/* Plays both daemons. */
static void run_task(CliServer *server, int fd, const WireCall *call, gpointer data)
{
    g_autoptr(GString) output = g_string_new(NULL);
    g_autoptr(GError) error = NULL;
    WireTask result = *call->task;
    result.exit_code = !cli_task_report_read(call->task->text, output, &error);
    result.text = error ? error->message : output->str;
    g_autoptr(GBytes) frame = wire_task_result_build(&result);
    cli_server_send(fd, g_bytes_get_data(frame, NULL), g_bytes_get_size(frame));
}

/* @size: of the part that waits on the other host; 0: it is still being collected. */
static void assert_fetch(gsize size, const char *failure)
{
    g_autofree char *dir = g_dir_make_tmp("hactl-report-XXXXXX", NULL), *id = g_path_get_basename(dir);
    g_autofree char *path = g_build_filename(dir, "part", NULL), *data = g_strnfill(size, 0);
    g_autoptr(GError) error = NULL;
    for (gsize i = 0; i < size; i++)
        data[i] = (char)(i % 251);
    assert_true(!size || g_file_set_contents_full(path, data, (gssize)size, G_FILE_SET_CONTENTS_NONE, 0600, NULL));
    g_autoptr(GBytes) part = cli_fetch_finish("node2", id, 0, &error);
    assert_int_equal(g_rmdir(dir) == 0, size == 0);
    if (failure) {
        assert_null(part);
        assert_has(error->message, failure);
        return;
    }
    assert_int_equal(g_bytes_get_size(part), size);
    assert_memory_equal(g_bytes_get_data(part, NULL), data, size);
}

static void a_part_arrives_in_pieces(void **state)
{
    g_autoptr(CliServer) server = cli_server_new(run_task, NULL);
    g_autoptr(GError) error = NULL;
    g_setenv("HACTL_SOCKET", cli_server_path(server), TRUE);
    assert_fetch(1, NULL);
    assert_fetch(WIRE_TASK_BYTES_MAX + 1, NULL);
    assert_fetch(CLI_FETCH_BYTES_MAX + 1, "exceeds the 8 MiB");
    assert_fetch(0, "timed out");
    assert_null(cli_fetch_finish("node2", "hactl-report-gone", 0, &error));
    assert_has(error->message, "the collection has failed");
    g_unsetenv("HACTL_SOCKET");
}

static void bad_input_is_refused_before_the_collection(void **state)
{
    static const struct {
        const char *argument;
        CliExit exit;
        const char *named;
    } rows[] = {
        {"--output=" HACTL_PROGRAM, CLI_EXIT_REFUSED, "already exists"},
        {"--output=/nonexistent/report.tar.gz", CLI_EXIT_FAILED, "No such file"},
        {"--output=-", CLI_EXIT_USAGE, "only be written to a file"},
        {"--since=2099-01-01", CLI_EXIT_USAGE, "future"},
        {"report.tar.gz", CLI_EXIT_UNKNOWN, "--output"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_auto(Run) run =
            run_hactl("/nonexistent/hactld.sock", (const char *const[]){"report", rows[i].argument, NULL});
        if (geteuid() == 0)
            run_assert_error(&run, (int)rows[i].exit, rows[i].named);
        else
            run_assert_error(&run, CLI_EXIT_PERMISSION, "sudo");
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_host_without_a_cluster_is_collected_without_secrets),
        cmocka_unit_test(a_part_arrives_in_pieces),
        cmocka_unit_test(bad_input_is_refused_before_the_collection),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
