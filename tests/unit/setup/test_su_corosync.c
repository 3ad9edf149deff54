/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The installed corosync judges configurations. It only reads them: nothing is started or written. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

#include <string.h>

#include "agent/setup/su_corosync.h"
#include "agent/setup/su_host.h"

static void corosync_has_the_last_word(void **state)
{
    static const struct {
        const char *old, *text; /* an edit of what `hactl init` writes */
        const char *says;       /* NULL: accepted */
    } cases[] = {
        {"10.0.0.2", "10.0.0.22", NULL},
        {"10.0.0.2", "fd00::2", "written: Nodes for link 0 have different IP families"},
        {"ring1_addr: 10.1.0.2", "ring2_addr: 10.1.0.2", "corosync refuses"},
        {"nodeid: 2", "nodeid: 1", "Nodeid"},
        {"token: 1500", "token: soon", "line 9"},
        {"to_logfile: no", "to_logfile: yes\nlogfile: /nonexistent/corosync.log", "/nonexistent/corosync.log"},
        {"to_logfile: no", "to_stderr: no\n}\ntotem {\nversion: 3", "version 2"},
    };
    g_autofree char *program = g_find_program_in_path("corosync"), *host = su_host_name();
    if (!program || !g_file_test("/var/lib/corosync", G_FILE_TEST_IS_EXECUTABLE))
        skip();
    g_autofree char *own = g_strconcat(host, "=10.0.0.1,10.1.0.1", NULL);
    g_autoptr(SuCluster) cluster = su_cluster_new("prod", (char *[]){own, "other=10.0.0.2,10.1.0.2", NULL}, NULL);
    g_autofree char *usual = su_cluster_conf(cluster);
    for (guint i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autoptr(GError) error = NULL;
        g_autoptr(GString) conf = g_string_new(usual);
        assert_int_equal(g_string_replace(conf, cases[i].old, cases[i].text, 1), 1);
        gboolean accepted = su_corosync_test(conf->str, TRUE, &error);
        if (cases[i].says ? accepted || !strstr(error->message, cases[i].says) : !accepted)
            fail_msg("case %u: %s", i, accepted ? "accepted" : error->message);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(corosync_has_the_last_word),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
