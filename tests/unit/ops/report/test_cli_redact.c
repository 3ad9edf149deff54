/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What `hactl report` removes from text, XML and JSON, and what it keeps. Every secret here contains HUSH. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "agent/base/io_xml.h"
#include "agent/ops/report/cli_excerpt.h"
#include "agent/ops/report/cli_redact.h"

#include <string.h>

#define KEPT(...) ((const char *const[]){__VA_ARGS__, NULL})

static void assert_clean(const char *text, const char *const *kept)
{
    assert_non_null(text);
    if (strstr(text, "HUSH"))
        fail_msg("a secret remains: %s", text);
    for (; *kept; kept++)
        if (!strstr(text, *kept))
            fail_msg("\"%s\" is lost: %s", *kept, text);
}

static void unknown_secrets_are_found_by_context(void **state)
{
    static const char *const lines[] = {
        "info: ++    <nvpair id=\"a\" name=\"anything\" value=\"HUSH\"/>",
        "info: ++    <nvpair value=\"HUSH\" name=\"target-role\"/>",
        "info: +  /cib/configuration/resources/primitive[@id='f']/instance_attributes/nvpair:  @value=a HUSH",
        "info: ++ /cib/configuration/alerts/alert[@id='a']:  <recipient id=\"r\" value=\"HUSH\"/>",
        "<nvpair name=\"target-role\" value=\"Stopped\"/><nvpair name=\"x\" value=\"HUSH\"/>",
        "<primitive id=\"f\" description=\"HUSH\"/>",
        "info: Transition 3 aborted by e4 doing modify anything=HUSH: Configuration change | cib=0.10.0",
        "vnc_password = \"two HUSH words\"",
        "mount -o user=a,password=HUSH",
        "password_script=echo HUSH",
        "{\"execute\":\"set_password\",\"arguments\":{\"password\":\"HUSH\"}}",
        "<graphics type='vnc' passwd='HUSH'/>",
        "token=12HUSH",
        "Authorization: Basic HUSH",
        "Executing: /usr/bin/ipmitool -I lanplus -P HUSH chassis power status",
        "    key: HUSH",
        "Kernel command line: netroot=iscsi:user:HUSH@10.0.0.1",
        "qemu-system-x86_64: -smbios type=11,value=HUSH: invalid",
        "<entry>HUSH</entry>",
        "iscsi://user%HUSH@HUSH@10.0.0.1/iqn",
        "curl: https://hooks.example.org/services/HUSH failed",
        "https://example.org?key=HUSH",
        "-----BEGIN EC PRIVATE KEY-----\nHUSH\n-----END EC PRIVATE KEY-----",
        "\xff\xfe password=HUSH",
    };
    g_autoptr(CliSecrets) secrets = cli_secrets_new();
    for (gsize i = 0; i < G_N_ELEMENTS(lines); i++) {
        g_autofree char *text = g_strconcat("before\n", lines[i], "\nafter\n", NULL);
        g_autofree char *clean = cli_secrets_clean(secrets, text);
        assert_clean(clean, KEPT("before\n", CLI_SECRETS_MARK, "\nafter\n"));
    }
    g_autofree char *digest = cli_secrets_clean(secrets, "op-digest=\"f2317cad3d54cec5d7d7aa7d0bf35cf8\" rc=\"0\"");
    assert_string_equal(digest, "op-digest=\"[removed]\" rc=\"0\"");
}

static void an_id_stays_valid(void **state)
{
    g_autoptr(CliSecrets) secrets = cli_secrets_new();
    cli_secrets_add(secrets, "HUSH", CLI_SECRETS_BYTES_MIN);
    g_autofree char *clean = cli_redact_xml(secrets, "<cib><primitive id='a-HUSH'/></cib>");
    assert_clean(clean, KEPT("id=\"a-_removed_\""));
}

static void ordinary_lines_are_kept(void **state)
{
    static const char text[] =
        "    token: 1500\n[TOTEM ] Token has not been received in 750 ms, token=1500\n"
        "notice: Requesting probe | transition_key=3:7:7:5afe3181-b245-499b-8afb-acd8c5a9d3f4 op_key=vm1_monitor_0\n"
        "+  /cib/status/node_state[@id='1']/transient_attributes[@id='1']/nvpair[@id='s']:  @value=3\n"
        "+  /cib/configuration/resources/primitive[@id='vm1']/meta_attributes[@id='m']/nvpair[@id='r']:  "
        "@value=Stopped\n"
        "++   <nvpair id=\"a\" name=\"standby\" value=\"on\"/>\n"
        "-> add it again with password=@FILE [fence-password]\nqemu+tls://node2/system\n";
    g_autoptr(CliSecrets) secrets = cli_secrets_new();
    g_autofree char *clean = cli_secrets_clean(secrets, text);
    assert_string_equal(clean, text);
}

static void known_secrets_are_found_anywhere(void **state)
{
    g_autoptr(CliSecrets) secrets = cli_secrets_new();
    cli_secrets_add(secrets, "root\r\n long&secret \nlong&secret2\nab\n", CLI_SECRETS_BYTES_MIN);
    g_autofree char *clean = cli_secrets_clean(secrets, "root chroot ab xlong&secret2 long&amp;secret root");
    assert_string_equal(clean, "[removed] chroot ab x[removed] [removed] [removed]");
}

static char *redact(CliSecrets *secrets, const char *xml, GPtrArray *files)
{
    cli_redact_learn(secrets, xml, files);
    char *clean = cli_redact_xml(secrets, xml);
    g_autoptr(xmlDoc) doc = io_xml_parse_whole(clean);
    assert_non_null(doc);
    return clean;
}

static void the_cib_keeps_only_listed_parameters(void **state)
{
    static const char cib[] =
        "<cib><configuration><!-- HUSH --><crm_config><cluster_property_set>"
        "<nvpair name='stonith-enabled' value='true'/><nvpair name='my-token' value='HUSH1'/>"
        "</cluster_property_set></crm_config><resources>"
        "<primitive id='f' class='stonith' description='HUSH'><instance_attributes>"
        "<nvpair name='ip' value='10.0.9.3'/><nvpair value='HUSH2' name='passwd'/><nvpair name='new' value='HUSH'/>"
        "<nvpair name='login_code' value='a-long-HUSH-code'/><nvpair name='password_script' value='echo HUSH'/>"
        "<nvpair name='passwd_script' value=\"cat '/etc/my file'\"/></instance_attributes></primitive>"
        "<primitive id='vm1' provider='hactl'><instance_attributes><nvpair name='definition' value='9f&amp;86'/>"
        "</instance_attributes></primitive></resources>"
        "<alerts><alert><recipient value='HUSH3'/></alert></alerts></configuration><status>"
        "<lrm_resource class='stonith'><lrm_rsc_op op-digest='HUSH' exit-reason='login HUSH2 failed'/></lrm_resource>"
        "<lrm_resource provider='hactl'><lrm_rsc_op op-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8'/></lrm_resource>"
        "</status></cib>";
    g_autoptr(CliSecrets) secrets = cli_secrets_new();
    g_autoptr(GPtrArray) files = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *clean = redact(secrets, cib, files);
    assert_clean(
        clean, KEPT("\"true\"", "10.0.9.3", "/etc/my file", "9f&amp;86", "login [removed] failed", "f2317cad"));
    assert_int_equal(files->len, 1);
    assert_string_equal(files->pdata[0], "/etc/my file");
    g_autofree char *log = cli_secrets_clean(secrets, "HUSH1 HUSH2 HUSH3 a-long-HUSH-code");
    assert_clean(log, KEPT(CLI_SECRETS_MARK));
}

static void a_definition_keeps_only_listed_text(void **state)
{
    static const char domain[] =
        "<domain xmlns:q='http://libvirt.org/schemas/domain/qemu/1.0'><name>vm1</name><memory>512</memory>"
        "<description>HUSH</description><metadata><a:b xmlns:a='urn:other' c='HUSH'><d e='HUSH'>HUSH</d></a:b>"
        "<h:mark xmlns:h='urn:hactl:domain:1' sha256='9f86'/>"
        "<s:snapshot xmlns:s='urn:hactl:snapshots:1'><s:firmware>HUSH</s:firmware></s:snapshot></metadata>"
        "<sysinfo type='smbios'><system><entry name='serial'>HUSH</entry></system>"
        "<oemStrings><entry>#cloud-config\n  HUSH-in-a-line</entry></oemStrings></sysinfo>"
        "<sysinfo type='fwcfg'><entry name='opt/x'><![CDATA[HUSH]]></entry></sysinfo><os><cmdline>HUSH</cmdline></os>"
        "<devices><graphics type='vnc' passwd='HUSH1' keymap='de'/><disk><source file='/srv/vm1.qcow2'/></disk>"
        "<disk><source protocol='https' name='HUSH' query='HUSH'><cookies><cookie name='c'>HUSH</cookie></cookies>"
        "</source></disk></devices><q:commandline><q:arg value='HUSH'/></q:commandline><future>HUSH</future></domain>";
    g_autoptr(CliSecrets) secrets = cli_secrets_new();
    g_autoptr(GPtrArray) files = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *clean = redact(secrets, domain, files);
    assert_clean(clean, KEPT(">vm1<", ">512<", "9f86", "keymap=\"de\"", "/srv/vm1.qcow2", "domain/qemu/1.0"));
    g_autofree char *log = cli_secrets_clean(secrets, "HUSH1 HUSH-in-a-line");
    assert_clean(log, KEPT(CLI_SECRETS_MARK));
}

static void what_cannot_be_parsed_is_left_out(void **state)
{
    g_autoptr(CliSecrets) secrets = cli_secrets_new();
    assert_null(cli_redact_xml(secrets, "<cib><nvpair value='HUSH'"));
    assert_null(cli_redact_xml(secrets, "<other>HUSH</other>"));
    assert_null(cli_redact_json(secrets, "{\"a\": \"HUSH"));
    g_autofree char *json =
        cli_redact_json(secrets, "{\"a\": [{\"b\": \"password=HUSH\", \"c\": 7}, null], \"d\": \"e\"}");
    assert_clean(json, KEPT("password=[removed]\",", "7", "\"e\""));
}

static void logs_are_cut_at_whole_lines(void **state)
{
    static const char log[] = "Dec 30 10:00:00.1 old\n  more\nDec 31 23:00:00.1 new\n  more\nJan 01 00:30:00 newest\n";
    g_autoptr(GDateTime) new_year = g_date_time_new_local(2027, 1, 1, 1, 0, 0);
    gint64 now_s = g_date_time_to_unix(new_year);
    assert_ptr_equal(cli_excerpt_since(log, 0, now_s), log);
    assert_ptr_equal(cli_excerpt_since(log, now_s - 7200, now_s), strstr(log, "Dec 31"));
    assert_ptr_equal(cli_excerpt_since(log, now_s - 7199, now_s), strstr(log, "Jan 01"));
    assert_string_equal(cli_excerpt_since(log, now_s, now_s), "");
    assert_string_equal(cli_excerpt_since("undated\n", now_s, now_s), "undated\n");
    assert_string_equal(cli_excerpt_tail("password=HUSH\nlast\n", 9), "last\n");
    assert_string_equal(cli_excerpt_tail("all\n", 9), "all\n");
}

static void command_lines_and_comments_are_left_out(void **state)
{
    g_autofree char *qemu = cli_excerpt_qemu("2026-12-26 23:00:00.000+0000: starting up\nLC_ALL=C \\\n"
                                             "/usr/bin/qemu-system-x86_64 \\\n-smbios 'value=a\nHUSH' \\\n-msg on\n"
                                             "2026-12-26 23:00:10,123 a guest's console: HUSH\n"
                                             "2026-12-26T23:01:00.123456Z qemu-system-x86_64: terminating\n");
    assert_string_equal(qemu, "2026-12-26 23:00:00.000+0000: starting up\n"
                              "2026-12-26T23:01:00.123456Z qemu-system-x86_64: terminating\n");
    g_autofree char *conf = cli_excerpt_settings("# HUSH\n\n[a]\r\n  ; HUSH\n  b=1 # HUSH\nc=2");
    assert_string_equal(conf, "[a]\n  b=1\nc=2\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_id_stays_valid),
        cmocka_unit_test(unknown_secrets_are_found_by_context),
        cmocka_unit_test(ordinary_lines_are_kept),
        cmocka_unit_test(known_secrets_are_found_anywhere),
        cmocka_unit_test(the_cib_keeps_only_listed_parameters),
        cmocka_unit_test(a_definition_keeps_only_listed_text),
        cmocka_unit_test(what_cannot_be_parsed_is_left_out),
        cmocka_unit_test(logs_are_cut_at_whole_lines),
        cmocka_unit_test(command_lines_and_comments_are_left_out),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
