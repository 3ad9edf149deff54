/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A fence device as a host asks it (agent/io/storage/io_fence_login.h): parameters out of the CIB, and the agent's own
 * words.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <glib/gstdio.h>
#include <libxml/parser.h>
#include <libxml/xpath.h>
#include <string.h>
#include <unistd.h>

#include "agent/io/storage/io_fence_login.h"
#include "agent/io/storage/io_rejected.h"
#include "tests/unit/support/tree.h"

#define DEVICE(id, more)                                                                                               \
    "<primitive id='" id "' class='stonith' type='fence_ipmilan'><instance_attributes id='" id "-a'>"                  \
    "<nvpair id='" id "-1' name='ip' value='10.0.0.1'/><nvpair id='" id "-2' name='pcmk_host_list' value='node1'/>"    \
    "</instance_attributes>" more "</primitive>"

static void devices_are_read(void **state)
{
    static const char several[] = "<xpath-query>" DEVICE("f1", "")
        DEVICE("f2", "<meta_attributes id='m'><nvpair id='m1' name='target-role' "
                     "value='Stopped'/></meta_attributes>") "<rsc_location id='b' rsc='f1' node='node1' "
                                                            "score='-INFINITY'/></xpath-query>";
    g_autoptr(GPtrArray) one = io_fence_login_read(DEVICE("f1", ""));
    assert_int_equal(one->len, 1);
    g_autoptr(GPtrArray) two = io_fence_login_read(several);
    assert_int_equal(two->len, 2);
    const IoFenceLogin *first = two->pdata[0], *second = two->pdata[1];
    assert_string_equal(first->banned->pdata[0], "node1");
    assert_true(second->disabled && !first->disabled);
    g_autofree char *input = io_fence_login_input(first);
    assert_string_equal(input, "ip=10.0.0.1\naction=monitor\n"); /* what is Pacemaker's stays with it */
    g_autoptr(GPtrArray) none = io_fence_login_read("");
    assert_int_equal(none->len, 0);
}

static void the_agents_own_words_are_kept(void **state)
{
    g_autofree char *missing = io_fence_login_reason(
        "/usr/sbin/fence_ipmilan:5: DeprecationWarning: 'pipes' is deprecated\n  from pipes import quote\n"
        "cat: /etc/hactl/fence/n2: No such file or directory\n"
        "2026-12-22 11:41:02,662 ERROR: Failed: Unable to obtain correct plug status or plug is not available\n\n\n");
    assert_string_equal(missing, "cat: /etc/hactl/fence/n2: No such file or directory; Unable to obtain correct plug "
                                 "status or plug is not available");
    g_autofree char *mute = io_fence_login_reason("\n");
    assert_string_equal(mute, "the fence agent gave no reason");
}

static void a_wrong_user_and_a_wrong_password_are_told_apart(void **state)
{
    static const char failed[] =
        "\nError: Unable to establish IPMI v2 / RMCP+ session\n\n\n2026-12-22 15:54:25,261 ERROR: Failed: Unable to "
        "obtain correct plug status or plug is not available\n";
    g_autofree char *user = g_strconcat("RAKP 2 message indicates an error : unauthorized name", failed, NULL);
    g_autofree char *password = g_strconcat("> RAKP 2 HMAC is invalid", failed, NULL);
    assert_non_null(strstr(io_fence_login_cause(user), "no user with this name"));
    assert_non_null(strstr(io_fence_login_cause(password), "password"));
    assert_null(io_fence_login_cause(failed));
    assert_non_null(io_fence_login_cause("DEBUG: https://bmc:443 \"GET /redfish/v1 HTTP/1.1\" 401 2\n"));
    assert_null(io_fence_login_cause("DEBUG: https://bmc:443 \"GET /redfish/v1 HTTP/1.1\" 503 401\n"));
}

static void a_changed_file_is_noticed(void **state)
{
    g_autofree char *path = NULL;
    close(g_file_open_tmp("hactl-secret-XXXXXX", &path, NULL));
    g_autofree char *xml =
        g_strdup_printf("<primitive id='f' class='stonith' type='fence_x'><instance_attributes id='a'>"
                        "<nvpair id='1' name='password_script' value='cat %s'/>"
                        "</instance_attributes></primitive>",
            path);
    g_autoptr(GPtrArray) devices = io_fence_login_read(xml);
    g_autofree char *before = io_fence_login_stamp(devices->pdata[0]), *same = io_fence_login_stamp(devices->pdata[0]);
    assert_string_equal(before, same);
    assert_true(g_file_set_contents(path, "secret", -1, NULL));
    g_autofree char *after = io_fence_login_stamp(devices->pdata[0]);
    assert_string_not_equal(before, after);
    g_unlink(path);
    gint64 took_ms = 0;
    gboolean rejected = FALSE;
    g_autofree char *why = io_fence_login_try(devices->pdata[0], &took_ms, &rejected);
    assert_string_equal(why, "the fence agent fence_x is not installed on that host");
}

/* It answers as ipmitool 1.8.19 does, and counts its calls. */
static const char ipmitool[] = "#!/bin/sh\n"
                               "dir=$(dirname \"$0\"); printf x >>\"$dir/calls\"\n"
                               "[ -e \"$dir/unreachable\" ] || case \"$*\" in\n"
                               "*\"-P $(cat \"$dir/accepted\") \"*) echo 'Chassis Power is on'; exit ;;\n"
                               "*' -v') echo '> RAKP 2 HMAC is invalid' >&2 ;;\n"
                               "esac\n"
                               "echo 'Error: Unable to establish IPMI v2 / RMCP+ session' >&2; exit 1\n";

static void put(const char *dir, const char *name, const char *text)
{
    g_autofree char *path = g_build_filename(dir, name, NULL);
    assert_true(g_file_set_contents_full(path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0700, NULL));
}

/* @says: NULL: the login works. Returns: how often the BMC was asked. */
static gsize poll_once(const IoFenceLogin *device, const char *dir, const char *says)
{
    g_autofree char *path = g_build_filename(dir, "calls", NULL), *calls = NULL;
    gint64 took_ms = 0;
    put(dir, "calls", "");
    g_autofree char *why = io_fence_login_poll(device, dir, &took_ms);
    if (says ? !why || !g_str_has_prefix(why, says) : why != NULL)
        fail_msg("%s", why ? why : "the login works");
    assert_true(g_file_get_contents(path, &calls, NULL, NULL));
    return strlen(calls);
}

static void a_rejected_login_is_not_repeated(void **state)
{
    if (!g_file_test("/usr/sbin/fence_ipmilan", G_FILE_TEST_IS_EXECUTABLE))
        skip();
    g_autofree char *dir = g_dir_make_tmp("hactl-login-XXXXXX", NULL);
    g_autofree char *xml = g_strdup_printf(
        "<primitive id='f' class='stonith' type='fence_ipmilan'><instance_attributes id='a'>"
        "<nvpair id='1' name='ip' value='127.0.0.1'/><nvpair id='2' name='ipmitool_path' value='%s/ipmitool'/>"
        "<nvpair id='3' name='password_script' value='cat %s/password'/></instance_attributes></primitive>",
        dir, dir);
    g_autoptr(GPtrArray) devices = io_fence_login_read(xml);
    const IoFenceLogin *device = devices->pdata[0];
    put(dir, "ipmitool", ipmitool);
    put(dir, "accepted", "right");
    assert_int_equal(poll_once(device, dir, "cat: "), 1); /* the file is missing */
    assert_int_equal(poll_once(device, dir, "cat: "), 0);
    put(dir, "password", "wrong");
    assert_int_equal(poll_once(device, dir, "the device rejected the password"), 1);
    assert_int_equal(poll_once(device, dir, "the device rejected the password"), 0);
    put(dir, "accepted", "wrong");
    io_rejected_clear(dir, "f");
    assert_int_equal(poll_once(device, dir, NULL), 1);
    put(dir, "unreachable", "");
    for (guint i = 0; i < 2; i++)
        assert_in_range(poll_once(device, dir, "Unable to obtain correct plug status"), 1, 2);
    remove_tree(dir);
}

static void the_query_is_linear_in_the_number_of_vms(void **state G_GNUC_UNUSED)
{
    g_autoptr(GString) xml = g_string_new("<cib><configuration><resources><template id='t' class='stonith'/>"
                                          "<primitive id='f1' template='t'/><primitive id='f2' class='stonith'/>");
    for (guint i = 0; i < 1000; i++)
        g_string_append_printf(xml, "<primitive id='vm%u' class='ocf'/>", i);
    g_string_append(xml, "</resources></configuration></cib>");
    xmlDoc *cib = xmlReadMemory(xml->str, (int)xml->len, NULL, NULL, 0);
    xmlXPathContext *context = xmlXPathNewContext(cib);

    context->opLimit = 100000;
    xmlXPathObject *found = xmlXPathEvalExpression(BAD_CAST io_fence_login_xpath(), context);
    assert_non_null(found);
    assert_int_equal(found->nodesetval->nodeNr, 3);
    xmlXPathFreeObject(found);
    xmlXPathFreeContext(context);
    xmlFreeDoc(cib);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(devices_are_read),
        cmocka_unit_test(the_query_is_linear_in_the_number_of_vms),
        cmocka_unit_test(the_agents_own_words_are_kept),
        cmocka_unit_test(a_wrong_user_and_a_wrong_password_are_told_apart),
        cmocka_unit_test(a_changed_file_is_noticed),
        cmocka_unit_test(a_rejected_login_is_not_repeated),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
