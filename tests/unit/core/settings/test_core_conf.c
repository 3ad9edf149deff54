/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hactl.conf as people write it: what each form means, what is named, and what holds meanwhile. */
#include "agent/core/settings/ha_conf.h"
#include "agent/core/settings/ha_conf_row.h"

#include <string.h>

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <cmocka.h>

static HaConf *parse(const char *text)
{
    return ha_conf_parse(text, strlen(text));
}

/* "LINE: text -> fix", one a line. */
static char *problems_of(const HaConf *conf)
{
    GString *text = g_string_new(NULL);
    const GPtrArray *problems = ha_conf_problems(conf);
    for (guint i = 0; i < problems->len; i++) {
        const HaConfProblem *problem = problems->pdata[i];
        g_string_append_printf(text, "%u: %s -> %s\n", problem->line, problem->text, problem->fix);
    }
    return g_string_free(text, FALSE);
}

/* Each form gives the number without a word. */
static void ordinary_forms_are_read(void **state)
{
    static const struct {
        const char *text;
        HaConfKey key;
        guint64 number;
    } rows[] = {
        {"[drain]\nmoves_per_node=4\n", HA_CONF_MOVES_PER_NODE, 4},
        {"[drain]\nmoves_per_node=4 \n", HA_CONF_MOVES_PER_NODE, 4},
        {"[drain]\n; was 2\n  # was 3\nmoves_per_node=4", HA_CONF_MOVES_PER_NODE, 4},
        {"\xef\xbb\xbf[drain]\r\nmoves_per_node = 4\r\n", HA_CONF_MOVES_PER_NODE, 4},
        {"[drain]\nmoves_per_node: 4\n", HA_CONF_MOVES_PER_NODE, 4},
        {"[drain] # storms\nmoves_per_node\t4\n", HA_CONF_MOVES_PER_NODE, 4},
        {"[drain]\nmoves_per_node='4' ; four\n", HA_CONF_MOVES_PER_NODE, 4},
        {"[drain]\nmoves_per_node=\xc2\xa0"
         "4\xc2\xa0\n",
            HA_CONF_MOVES_PER_NODE, 4},
        {"[drain]\nretry_delay_ms=10s\n", HA_CONF_RETRY_DELAY_MS, 10000},
        {"[shutdown]\nhandover_s=20 min\n", HA_CONF_HANDOVER_S, 1200},
        {"[sensors]\nnetwork=no\n[migration]\nnetwork=10.0.5.0/24\n", HA_CONF_NETWORK, 0},
        {"[host]\nreserve_mib=4G\n", HA_CONF_RESERVE_MIB, 4096},
        {"[migration]\nbandwidth_mibps=200 # half of the link\n", HA_CONF_BANDWIDTH_MIBPS, 200},
        {"[migration]\nbandwidth_mibps=200#half of the link\n", HA_CONF_BANDWIDTH_MIBPS, 200},
        {"[migration]\nbandwidth_mibps=200 MiB\n", HA_CONF_BANDWIDTH_MIBPS, 200},
        {"[migration]\nbandwidth_mibps=\"200 MiB/s\"\n", HA_CONF_BANDWIDTH_MIBPS, 200},
        {"[migration]\nbandwidth_mibps=1 Gbit/s\n", HA_CONF_BANDWIDTH_MIBPS, 119},
        {"[migration]\ndowntime_ms=500ms\n", HA_CONF_DOWNTIME_MS, 500},
        {"[migration]\ndowntime_ms=0.5 s\n", HA_CONF_DOWNTIME_MS, 500},
        {"[migration]\nencrypt=yes\n", HA_CONF_ENCRYPT, 1},
        {"[migration]\nencrypt=True\n", HA_CONF_ENCRYPT, 1},
        {"[migration]\nencrypt=ON # always\n", HA_CONF_ENCRYPT, 1},
        {"[migration]\nencrypt=1\n", HA_CONF_ENCRYPT, 1},
        {"[migration]\nencrypt=Off\n", HA_CONF_ENCRYPT, 0},
        {"[migration]\nencrypt=\"no\"\n", HA_CONF_ENCRYPT, 0},
        {"[sensors]\nipmi-sel=false\n", HA_CONF_IPMI_SEL, 0},
        {"[sensors]\nkmsg=no\nkmsg=no\n", HA_CONF_KMSG, 0},
    };

    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaConf) conf = parse(rows[i].text);
        g_autofree char *problems = problems_of(conf);
        if (*problems || ha_conf_state(conf, rows[i].key) != HA_CONF_SET ||
            ha_conf_number(conf, rows[i].key) != rows[i].number)
            fail_msg("%s\nis %" G_GUINT64_FORMAT "\n%s", rows[i].text, ha_conf_number(conf, rows[i].key), problems);
    }
}

/* What is wrong is named with its line, what is meant and what holds meanwhile. */
/* Also where another section has one of the same name. */
static void each_key_is_found_in_its_section(void **state)
{
    for (HaConfKey key = 0; key < HA_CONF_KEYS; key++) {
        const HaConfRow *row = ha_conf_row(key);
        g_autofree char *text = g_strdup_printf("[%s]\n%s=1\n", row->section, row->name);
        g_autoptr(HaConf) conf = parse(text);
        g_autofree char *problems = problems_of(conf);
        if (ha_conf_state(conf, key) == HA_CONF_UNSET || strstr(problems, "does not belong in section"))
            fail_msg("%s%s", text, problems);
    }
    g_autoptr(HaConf) conf = parse("[sensors]\nnetwork=no\n[migration]\nnetwork=10.0.5.0/24\n");
    assert_int_equal(ha_conf_problems(conf)->len, 0);
    assert_int_equal(ha_conf_number(conf, HA_CONF_NETWORK), 0);
    assert_string_equal(ha_conf_text(conf, HA_CONF_MOVES_NETWORK), "10.0.5.0/24");
}

static void what_is_not_understood_is_named(void **state)
{
    static const struct {
        const char *text;
        HaConfKey key;
        guint64 number; /* which holds */
        const char *says[4];
    } rows[] = {
        {"[drain]\nmoves_per_nodes=4\n", HA_CONF_MOVES_PER_NODE, 2,
            {"2: unknown key \"moves_per_nodes\"", "did you mean moves_per_node?"}},
        {"[Migration]\nbandwidth_mibps=200\n", HA_CONF_BANDWIDTH_MIBPS, 200,
            {"1: unknown section [Migration]", "change it to [migration]"}},
        {"[migraton]\nencrypt=no\n", HA_CONF_ENCRYPT, 0, {"[migraton]", "[migration]"}},
        {"[network]\nencrypt=no\n", HA_CONF_ENCRYPT, 0,
            {"1: unknown section [network]", "2: encrypt does not belong in section",
                "move the line to section [migration]"}},
        {"[migration]\nnetwrok=10.0.5.0/24\n", HA_CONF_NETWORK, 1,
            {"unknown key \"netwrok\"", "network is not set",
                "did you mean network? It belongs in section [migration]"}},
        {"encrypt=no\n", HA_CONF_ENCRYPT, 0,
            {"1: encrypt comes before the first section", "move the line to section [migration]"}},
        {"[drain]\nMoves-per-node=4\n", HA_CONF_MOVES_PER_NODE, 4, {"\"Moves-per-node\" is treated as moves_per_node"}},
        {"[migration]\nencrypt=maybe\n", HA_CONF_ENCRYPT, 1,
            {"2: encrypt is \"maybe\"", "treated as yes", "set encrypt to yes or no"}},
        {"[migration]\nencrypt=\n", HA_CONF_ENCRYPT, 1, {"2: encrypt is \"\", which is empty"}},
        {"[migration]\nbandwidth_mibps=fast\n", HA_CONF_BANDWIDTH_MIBPS, 60, {"treated as 60"}},
        {"[migration]\nbandwidth_mibps=200 Mb/s\n", HA_CONF_BANDWIDTH_MIBPS, 60, {"\"200 Mb/s\"", "800 Mbit/s"}},
        {"[migration]\ndowntime_ms=5000\n", HA_CONF_DOWNTIME_MS, 4000, {"out of range (treated as 4000)"}},
        {"[drain]\nmoves_per_node=0\n", HA_CONF_MOVES_PER_NODE, 1, {"out of range (treated as 1)"}},
        {"[drain]\nmoves_per_node=-1\n", HA_CONF_MOVES_PER_NODE, 2, {"treated as 2", "from 1 to 64"}},
        {"[drain]\nattempts=4\nattempts=5\n", HA_CONF_ATTEMPTS, 5, {"3: attempts is also set in line 2"}},
        {"[drain]\nattempts=\xff\x01\n", HA_CONF_ATTEMPTS, 3, {"attempts is \"??\""}},
        {"this is no key file\n", HA_CONF_ATTEMPTS, 3, {"1: unknown key \"this\""}},
    };

    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaConf) conf = parse(rows[i].text);
        g_autofree char *problems = problems_of(conf);
        if (ha_conf_number(conf, rows[i].key) != rows[i].number)
            fail_msg("%s\nis %" G_GUINT64_FORMAT, rows[i].text, ha_conf_number(conf, rows[i].key));
        for (guint j = 0; j < G_N_ELEMENTS(rows[i].says) && rows[i].says[j]; j++)
            if (!strstr(problems, rows[i].says[j]))
                fail_msg("%s\nis not told \"%s\":\n%s", rows[i].text, rows[i].says[j], problems);
    }
}

static void texts(void **state)
{
    static const struct {
        const char *text;
        HaConfKey key;
        const char *value; /* NULL: not set */
        gboolean well;
    } rows[] = {
        {"[sensors]\nnetwork=no\n[migration]\nnetwork=10.0.5.0/24\n", HA_CONF_MOVES_NETWORK, "10.0.5.0/24", TRUE},
        {"[migration]\nuri=qemu+tls://%s/system\n", HA_CONF_MIGRATION_URI, "qemu+tls://%s/system", TRUE},
        {"[migration]\nuri: qemu://%s/system?no_verify=1 # ours\n", HA_CONF_MIGRATION_URI,
            "qemu://%s/system?no_verify=1", TRUE},
        {"[migration]\nuri = \"qemu+ssh://%s/system\"\n", HA_CONF_MIGRATION_URI, "qemu+ssh://%s/system", TRUE},
        {"[migration]\nuri=qemu+tls://node2/system\n", HA_CONF_MIGRATION_URI, NULL, FALSE},
        {"[migration]\nuri=qemu+tls://%s/%s\n", HA_CONF_MIGRATION_URI, NULL, FALSE},
        {"[metrics]\ntextfile=\n", HA_CONF_METRICS_TEXTFILE, NULL, TRUE},
        {"[metrics]\ntextfile=/srv/a\\sb.prom\n", HA_CONF_METRICS_TEXTFILE, "/srv/a b.prom", TRUE},
        {"[metrics]\ntextfile=\"/srv/a # b.prom\"#c\n", HA_CONF_METRICS_TEXTFILE, "/srv/a # b.prom", TRUE},
        {"[metrics]\ntextfile=hactl.prom\n", HA_CONF_METRICS_TEXTFILE, NULL, FALSE},
    };

    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaConf) conf = parse(rows[i].text);
        const char *value = ha_conf_text(conf, rows[i].key);
        if (g_strcmp0(value, rows[i].value) != 0 || (ha_conf_problems(conf)->len == 0) != rows[i].well)
            fail_msg("%s\nis %s, %u problems", rows[i].text, value, ha_conf_problems(conf)->len);
    }
}

/* As Windows' editor saves it, with a letter that takes two units. */
static void utf_16(void **state)
{
    static const char text[] = "[drain]\r\n# \xf0\x9f\x90\x9f\r\nmoves_per_node=4\r\n";
    static const char *const encodings[] = {"UTF-16LE", "UTF-16BE"};

    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(encodings); i++) {
        for (guint mark = 0; mark < 2; mark++) {
            g_autofree char *marked = g_strconcat(mark ? "\xef\xbb\xbf" : "", text, NULL);
            gsize len = 0;
            g_autofree char *data = g_convert(marked, -1, encodings[i], "UTF-8", NULL, &len, NULL);
            g_autoptr(HaConf) conf = ha_conf_parse(data, len);
            g_autofree char *problems = problems_of(conf);
            assert_string_equal(problems, "");
            assert_int_equal(ha_conf_number(conf, HA_CONF_MOVES_PER_NODE), 4);
        }
    }
}

/* Whatever lies there: a bounded number of problems, and the defaults. */
static void a_picture_is_no_configuration(void **state)
{
    char data[5000];

    (void)state;
    for (gsize i = 0; i < sizeof data; i++)
        data[i] = (char)(i * 7919 >> 3);
    g_autoptr(HaConf) conf = ha_conf_parse(data, sizeof data);
    assert_in_range(ha_conf_problems(conf)->len, 1, HA_CONF_PROBLEMS_MAX);
    assert_int_equal(ha_conf_number(conf, HA_CONF_MOVES_PER_NODE), 2);
    for (gsize i = 0; i < sizeof data; i++)
        data[i] = data[i] ? data[i] : 'x';
    g_autoptr(HaConf) text = ha_conf_parse(data, sizeof data);
    assert_in_range(ha_conf_problems(text)->len, 1, HA_CONF_PROBLEMS_MAX);
    g_autoptr(HaConf) none = ha_conf_parse(NULL, 0);
    assert_int_equal(ha_conf_problems(none)->len, 0);
}

static void memory_is_encrypted_where_it_may_be_meant(void **state)
{
    static const struct {
        const char *text;
        gboolean certified, tls, encrypts;
    } rows[] = {
        {"", TRUE, TRUE, TRUE},
        {"", TRUE, FALSE, FALSE},
        {"", FALSE, TRUE, FALSE},
        {"[migration]\nencrypt=yes", FALSE, TRUE, TRUE},
        {"[migration]\nencrypt=no", TRUE, TRUE, FALSE},
        {"[migration]\nencrypt=maybe", TRUE, FALSE, TRUE},
        {"[migration]\nencrypt=maybe", FALSE, TRUE, FALSE},
    };

    (void)state;
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(HaConf) conf = parse(rows[i].text);
        if (ha_conf_encrypts(conf, rows[i].certified, rows[i].tls) != rows[i].encrypts)
            fail_msg("row %zu", i);
    }
}

static void what_hosts_should_have_in_common(void **state)
{
    (void)state;
    g_autoptr(HaConf) conf =
        parse("[host]\nreserve_mib=4G\n[migration]\nencrypt=on\nuri=qemu+tls://%s/system\n[drain]\nattempts=5\n");
    g_autofree char *common = ha_conf_common(conf);
    assert_string_equal(common, "[drain] attempts=5, [migration] uri=qemu+tls://%s/system, [migration] encrypt=yes");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(ordinary_forms_are_read),
        cmocka_unit_test(each_key_is_found_in_its_section),
        cmocka_unit_test(what_is_not_understood_is_named),
        cmocka_unit_test(texts),
        cmocka_unit_test(utf_16),
        cmocka_unit_test(a_picture_is_no_configuration),
        cmocka_unit_test(memory_is_encrypted_where_it_may_be_meant),
        cmocka_unit_test(what_hosts_should_have_in_common),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
