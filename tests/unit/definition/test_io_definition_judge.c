/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The corpus: definitions in the forms that people have (tests/unit/definition/corpus), each with the verdict that a
 * model wrote beside it. A verdict's lines are all there is to say; of the remedies it holds the part that matters.
 */
#include "agent/definition/io_definition_judge.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#define DEFINITIONS_MIN 40

/* The hosts of the corpus have these directories in common. */
static gboolean is_shared(const char *path)
{
    return g_str_has_prefix(path, "/srv/images") || g_str_has_prefix(path, "/mnt/") || g_str_has_prefix(path, "/rhev/");
}

static gboolean is_trusted(const char *path)
{
    return !g_str_has_prefix(path, "/mnt/juicefs");
}

static IoDefinitionVerdict *judge(const char *text, gboolean allow_local)
{
    static const IoDefinitionHost host = {.is_shared = is_shared, .is_trusted = is_trusted};

    return io_definition_judge(text, strlen(text), &host, allow_local);
}

/* "KIND TARGET SOURCE"; a MAC is no news. */
static void put_items(GString *out, const GPtrArray *items)
{
    for (guint i = 0; i < items->len; i++) {
        const IoDefinitionItem *item = items->pdata[i];
        gboolean mac = item->target && strchr(item->target, ':');

        g_string_append_printf(out, "%s ", item->kind);
        if (item->target && !mac)
            g_string_append_printf(out, "%s ", item->target);
        g_string_append_printf(out, "%s\n", item->source && *item->source ? item->source : "-");
    }
}

static char *told(const IoDefinitionVerdict *verdict)
{
    static const char *const words[] = {"refused", "warnings", "accepted"};
    static const char *const weights[] = {"refused", "warning", "note"};
    GString *out = g_string_new(words[verdict->severity]);

    if (verdict->severity != HA_FINDING_ERROR)
        g_string_append(out, verdict->live ? " live" : " stays");
    g_string_append_c(out, '\n');
    put_items(out, verdict->disks);
    put_items(out, verdict->networks);
    put_items(out, verdict->devices);
    for (guint i = 0; i < verdict->findings->len; i++) {
        const HaFinding *finding = verdict->findings->pdata[i];
        g_string_append_printf(out, "%s %s\n", weights[finding->severity], finding->id);
    }
    return g_string_free(out, FALSE);
}

static gboolean advises(const IoDefinitionVerdict *verdict, const char *part)
{
    for (guint i = 0; i < verdict->findings->len; i++) {
        const HaFinding *finding = verdict->findings->pdata[i];
        if (strstr(finding->remedy, part) || strstr(finding->text, part))
            return TRUE;
    }
    return FALSE;
}

/* Takes the "remedy" line out of @expected. */
static char *take_remedy(char *expected)
{
    char *line = strstr(expected, "\nremedy ");
    char *part = line ? g_strstrip(g_strdup(line + strlen("\nremedy "))) : NULL;

    if (line)
        line[1] = '\0';
    return part;
}

static gboolean check_one(const char *name)
{
    g_autofree char *path = g_strdup_printf("%s/%s.xml", CORPUS, name), *text = NULL;
    g_autofree char *verdict_path = g_strdup_printf("%s/%s.verdict", CORPUS, name), *expected = NULL;

    assert_true(g_file_get_contents(path, &text, NULL, NULL));
    if (!g_file_get_contents(verdict_path, &expected, NULL, NULL))
        fail_msg("%s has no verdict", name);
    g_autoptr(IoDefinitionVerdict) verdict = judge(text, FALSE);
    g_autofree char *remedy = take_remedy(expected), *got = told(verdict);
    if (strcmp(got, expected) == 0 && (remedy == NULL || advises(verdict, remedy)))
        return TRUE;
    print_error("%s: expected\n%s%s%s\ngot\n%s", name, expected, remedy ? "with " : "", remedy ? remedy : "", got);
    for (guint i = 0; i < verdict->findings->len; i++) {
        const HaFinding *finding = verdict->findings->pdata[i];
        print_error("  %s; %s\n", finding->text, finding->remedy);
    }
    return FALSE;
}

static void the_corpus_is_judged(void **state)
{
    g_autoptr(GDir) dir = g_dir_open(CORPUS, 0, NULL);
    guint n = 0, wrong = 0;

    assert_non_null(dir);
    for (const char *file; (file = g_dir_read_name(dir));) {
        g_autofree char *name = g_str_has_suffix(file, ".xml") ? g_strndup(file, strlen(file) - 4) : NULL;
        if (name == NULL)
            continue;
        n++;
        wrong += !check_one(name);
    }
    assert_int_equal(wrong, 0);
    assert_true(n >= DEFINITIONS_MIN);
}

/* --allow-local-disk takes the VM, and still says what that means. */
static void a_local_disk_is_allowed(void **state)
{
    g_autofree char *text = NULL;

    assert_true(g_file_get_contents(CORPUS "/virt-install-local-image.xml", &text, NULL, NULL));
    g_autoptr(IoDefinitionVerdict) verdict = judge(text, TRUE);
    assert_int_equal(verdict->severity, HA_FINDING_WARNING);
    assert_false(verdict->live);
}

static void nothing_is_refused_too(void **state)
{
    g_autoptr(IoDefinitionVerdict) verdict = judge("", FALSE);

    assert_int_equal(verdict->severity, HA_FINDING_ERROR);
    assert_null(verdict->name);
    assert_int_equal(verdict->disks->len, 0);
}

static void what_libvirt_does_not_migrate_is_named(void **state)
{
#define INVTSC "<cpu><feature policy='require' name='invtsc'/></cpu>"
#define DISK(more) "<devices><disk><source file='/srv/images/a'/><target dev='vda'/>" more "</disk></devices>"
    static const struct {
        const char *xml, *named; /* NULL: it migrates */
    } rows[] = {
        {INVTSC, "invtsc"},
        {"<cpu mode='host-passthrough' migratable='off'/>", "invtsc"},
        {INVTSC "<clock><timer name='tsc' frequency='2400000000'/></clock>", NULL},
        {"<cpu migratable='off'><feature policy='disable' name='invtsc'/></cpu>", NULL},
        {"<features><hyperv mode='passthrough'/></features>", "hyperv"},
        {"<launchSecurity type='sev'/>", "SEV"},
        {DISK("<transient/>"), "transient"},
        {DISK("<driver type='vmdk'/>"), "VMDK"},
        {DISK("<driver type='qcow2'/>"), NULL},
        {"<devices><shmem name='a' role='master'/></devices>", "shmem"},
        {"<devices><shmem name='a'><model type='ivshmem-plain'/></shmem></devices>", "shmem"},
        {"<devices><shmem name='a' role='master'><model type='ivshmem-plain'/></shmem></devices>", NULL},
        {"<devices><filesystem><source socket='/run/fs'/></filesystem></devices>", "virtiofs"},
        {"<devices><video><model><acceleration accel3d='yes'/></model></video></devices>", "3D"},
    };
    for (gsize i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *xml = g_strconcat("<domain type='kvm'><name>a</name><memory>1048576</memory>"
                                           "<uuid>6695eb01-f6a4-8304-79aa-97f2502e193f</uuid>",
            rows[i].xml, "</domain>", NULL);
        g_autoptr(IoDefinitionVerdict) verdict = judge(xml, FALSE);
        g_autoptr(HaNeeds) needs = io_definition_parse(xml, strlen(xml), is_shared, NULL);

        assert_int_equal(verdict->live, rows[i].named == NULL);
        assert_int_equal(needs->host_device == NULL, verdict->live); /* the planner agrees */
        if (rows[i].named)
            assert_non_null(strstr(((const HaFinding *)verdict->findings->pdata[0])->text, rows[i].named));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_corpus_is_judged),
        cmocka_unit_test(a_local_disk_is_allowed),
        cmocka_unit_test(nothing_is_refused_too),
        cmocka_unit_test(what_libvirt_does_not_migrate_is_named),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
