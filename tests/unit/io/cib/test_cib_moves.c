/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What Pacemaker's real scheduler does with a VM in each phase of a live move, after each event that can come in
 * between. The configuration is what hactl writes. One VM for each phase lies in one CIB, so that every event costs one
 * scheduler pass. docs/internals/architecture.md, "Pacemaker during a move", names the situations that still stop a
 * running VM.
 */
#include "tests/unit/support/cib_lab.h"

#define HASH "3333333333333333333333333333333333333333333333333333333333333333"
#define NO_PARAMETERS "f2317cad3d54cec5d7d7aa7d0bf35cf8" /* Pacemaker's digest of none */
#define UUID "aaaaaaaa-0000-0000-0000-000000000000"
#define SCHEDULER_MAX_S "100" /* on a busy machine; it takes far less than one */
#define FROM "node1"
#define TO "node2"
#define THIRD "node3"

/* ---- phases ---- */

typedef struct {
    const char *id, *task; /* the id is "VM_last_0" or "VM_TASK_0" */
    gint status, rc;       /* status -1: pending */
} Op;

#define NEVER_THERE                                                                                                    \
    {                                                                                                                  \
        "last", "monitor", 0, 7                                                                                        \
    }
#define STARTED                                                                                                        \
    {                                                                                                                  \
        "last", "start", 0, 0                                                                                          \
    }
#define PENDING(id, task)                                                                                              \
    {                                                                                                                  \
        id, task, -1, 193                                                                                              \
    }
#define DONE(id, task)                                                                                                 \
    {                                                                                                                  \
        id, task, 0, 0                                                                                                 \
    }

typedef struct {
    const char *vm, *what;
    const char *runs_on;
    Op source[3], target[3]; /* in the order in which they ended */
} Phase;

static const Phase phases[] = {
    {"p1", "migrate_to runs", FROM, {STARTED, PENDING("migrate_to", "migrate_to")}, {NEVER_THERE}},
    {"p2", "migrate_to failed, it stays", FROM, {STARTED, {"migrate_to", "migrate_to", 0, 1}}, {NEVER_THERE}},
    {"p3", "it arrived, called failed", TO, {STARTED, {"migrate_to", "migrate_to", 0, 1}}, {NEVER_THERE}},
    {"p4", "migrate_to ended", TO, {STARTED, DONE("migrate_to", "migrate_to")}, {NEVER_THERE}},
    {"p5", "migrate_from runs", TO, {STARTED, DONE("migrate_to", "migrate_to")},
        {NEVER_THERE, PENDING("migrate_from", "migrate_from")}},
    {"p6", "migrate_from ended", TO, {STARTED, DONE("migrate_to", "migrate_to")},
        {NEVER_THERE, DONE("migrate_from", "migrate_from")}},
    {"p7", "the source's stop runs", TO, {DONE("migrate_to", "migrate_to"), PENDING("last", "stop")},
        {NEVER_THERE, DONE("migrate_from", "migrate_from")}},
    {"p8", "the source's stop ended", TO, {DONE("migrate_to", "migrate_to"), DONE("last", "stop")},
        {NEVER_THERE, DONE("migrate_from", "migrate_from")}},
    {"p9", "its history is tidied", TO, {NEVER_THERE}, {{"last", "monitor", 0, 0}}},
};

static void add_op(GString *cib, const char *vm, const Op *op, guint call)
{
    gboolean moves = g_str_has_prefix(op->task, "migrate_");
    gint wanted = strcmp(op->task, "monitor") == 0 ? op->rc : 0;
    g_autofree char *key = g_strdup_printf("%u:1:%d:" UUID, call, wanted);
    g_string_append_printf(cib,
        "<lrm_rsc_op id='%s_%s_0' operation_key='%s_%s_0' operation='%s' transition-key='%s' "
        "transition-magic='%d:%d;%s' call-id='%d' rc-code='%d' op-status='%d' interval='0' crm_feature_set='3.16.1' "
        "last-rc-change='%u' op-digest='" NO_PARAMETERS "'%s/>",
        vm, op->id, vm, op->task, op->task, key, op->status, op->rc, key, op->status < 0 ? -1 : (gint)call, op->rc,
        op->status, 1700000000u + call, moves ? " migrate_source='" FROM "' migrate_target='" TO "'" : "");
}

/* Calls are numbered over both hosts: what happened at the target came after migrate_to. */
static void add_history(GString *cib, const Phase *phase, const char *node)
{
    static const Op elsewhere[3] = {NEVER_THERE};
    gboolean is_source = strcmp(node, FROM) == 0, is_target = strcmp(node, TO) == 0;
    const Op *ops = is_source ? phase->source : is_target ? phase->target : elsewhere;
    g_string_append_printf(cib, "<lrm_resource id='%s' type='vm' class='ocf' provider='hactl'>", phase->vm);
    for (guint i = 0; i < 3 && ops[i].id; i++) {
        gboolean last_stop = strcmp(ops[i].task, "stop") == 0;
        add_op(cib, phase->vm, &ops[i], last_stop ? 50 : (is_target && i ? 40 : 10 + i * 10));
    }
    g_string_append(cib, "</lrm_resource>");
}

static void add_state(GString *cib, guint i)
{
    g_autofree char *node = g_strdup_printf("node%u", i);
    g_string_append_printf(cib,
        "<node_state id='%u' uname='%s' in_ccm='true' crmd='online' join='member' expected='member'><lrm id='%u'>"
        "<lrm_resources>",
        i, node, i);
    for (gsize j = 0; j < G_N_ELEMENTS(phases); j++)
        add_history(cib, &phases[j], node);
    g_string_append(cib, "</lrm_resources></lrm></node_state>");
}

static void carry_out_all(const Lab *lab, GPtrArray *changes)
{
    g_autoptr(IoCibWrite) write = prepare(lab, 4, changes);
    assert_int_equal(carry_out(lab, write), pcmk_ok);
}

/* As hactl's write of a move leaves it: the VM, its group, its pin. */
static void write_vms(const Lab *lab)
{
    g_autoptr(GPtrArray) vms = ha_change_list_new();
    g_autoptr(GPtrArray) pins = ha_change_list_new();
    for (gsize i = 0; i < G_N_ELEMENTS(phases); i++) {
        HaChange *add = ha_change_new(HA_CHANGE_VM_ADD, phases[i].vm, NULL, HASH);
        add->running = TRUE;
        add->mem_mib = add->vcpus = 1;
        g_ptr_array_add(vms, add);
        g_ptr_array_add(pins, ha_change_new(HA_CHANGE_PIN_SET, phases[i].vm, TO, "live drain 0 -"));
    }
    carry_out_all(lab, vms);
    carry_out_all(lab, pins);
}

static xmlDoc *cluster(void)
{
    g_autoptr(GString) cib = g_string_new(
        "<cib crm_feature_set='3.16.1' validate-with='pacemaker-3.8' epoch='1' num_updates='0' admin_epoch='0' "
        "have-quorum='1' dc-uuid='3'><configuration><crm_config><cluster_property_set id='o'>"
        "<nvpair id='o-f' name='stonith-enabled' value='true'/><nvpair id='o-w' name='have-watchdog' value='true'/>"
        "<nvpair id='o-t' name='stonith-watchdog-timeout' value='10s'/>"
        "<nvpair id='o-s' name='node-health-strategy' value='progressive'/>"
        "<nvpair id='o-b' name='node-health-base' value='10000'/>"
        "<nvpair id='hactl-term' name='hactl-term' value='4:node1'/></cluster_property_set></crm_config><nodes>"
        "<node id='1' uname='node1'/><node id='2' uname='node2'/><node id='3' uname='node3'/>"
        "</nodes><resources/><constraints/></configuration><status/></cib>");
    Lab *lab = lab_new(cib->str);
    write_vms(lab);
    /* The histories know no parameter: neither does the configuration. */
    assert_int_equal(lab->cib->cmds->remove(
                         lab->cib, "//primitive/instance_attributes", NULL, cib_sync_call | cib_xpath | cib_multiple),
        pcmk_ok);
    xmlNode *now = query(lab);
    void *state = lab;
    lab_teardown(&state);

    g_string_assign(cib, "<status>");
    for (guint i = 1; i <= 3; i++)
        add_state(cib, i);
    g_string_append(cib, "</status>");
    xmlDoc *status = xmlReadDoc(BAD_CAST cib->str, NULL, NULL, 0);
    xmlNode *old = io_xml_child(now, "status");
    xmlReplaceNode(old, xmlDocCopyNode(xmlDocGetRootElement(status), now->doc, 1));
    xmlFreeNode(old);
    xmlFreeDoc(status);
    return now->doc;
}

/* ---- events ---- */

static xmlNode *section(xmlDoc *doc, const char *tag)
{
    return (xmlNode *)io_xml_path(xmlDocGetRootElement(doc), "configuration", tag, NULL);
}

static void lose(xmlDoc *doc, const char *node)
{
    xmlNode *state = io_xml_find(io_xml_child(xmlDocGetRootElement(doc), "status"), "node_state", "uname", node);
    xmlSetProp(state, BAD_CAST "in_ccm", BAD_CAST "false");
    xmlSetProp(state, BAD_CAST "crmd", BAD_CAST "offline");
    xmlSetProp(state, BAD_CAST "join", BAD_CAST "down");
}

static void score(xmlDoc *doc, const char *node, const char *value)
{
    for (gsize i = 0; i < G_N_ELEMENTS(phases); i++) {
        g_autofree char *id = g_strconcat("cli-", phases[i].vm, NULL);
        xmlNode *location = xmlNewChild(section(doc, "constraints"), NULL, BAD_CAST "rsc_location", NULL);
        xmlSetProp(location, BAD_CAST "id", BAD_CAST id);
        xmlSetProp(location, BAD_CAST "rsc", BAD_CAST phases[i].vm);
        xmlSetProp(location, BAD_CAST "node", BAD_CAST node);
        xmlSetProp(location, BAD_CAST "score", BAD_CAST value);
    }
}

static void ban(xmlDoc *doc, const char *node)
{
    score(doc, node, "-INFINITY");
}

static void prefer(xmlDoc *doc, const char *node)
{
    score(doc, node, "INFINITY");
}

static void add_value(xmlNode *owner, const char *tag, const char *id, const char *name, const char *value)
{
    g_autofree char *set_id = g_strconcat(id, "-set", NULL);
    xmlNode *set = xmlNewChild(owner, NULL, BAD_CAST tag, NULL);
    xmlNode *nvpair = xmlNewChild(set, NULL, BAD_CAST "nvpair", NULL);
    xmlSetProp(set, BAD_CAST "id", BAD_CAST set_id);
    xmlSetProp(nvpair, BAD_CAST "id", BAD_CAST id);
    xmlSetProp(nvpair, BAD_CAST "name", BAD_CAST name);
    xmlSetProp(nvpair, BAD_CAST "value", BAD_CAST value);
}

static void put_node(xmlDoc *doc, const char *node, const char *name, const char *value)
{
    add_value((xmlNode *)io_xml_find(section(doc, "nodes"), "node", "uname", node), "instance_attributes", "event",
        name, value);
}

static void standby(xmlDoc *doc, const char *node)
{
    put_node(doc, node, "standby", "on");
}

static void red(xmlDoc *doc, const char *node)
{
    put_node(doc, node, "#health-fan", "red");
}

static void maintain(xmlDoc *doc, const char *node)
{
    put_node(doc, node, "maintenance", "true");
}

static void unpin(xmlDoc *doc, const char *node)
{
    (void)node;
    for (gsize i = 0; i < G_N_ELEMENTS(phases); i++) {
        g_autofree char *id = g_strconcat("hactl-pin-", phases[i].vm, NULL);
        xmlNode *pin = (xmlNode *)io_xml_find(section(doc, "constraints"), "rsc_location", "id", id);
        xmlUnlinkNode(pin);
        xmlFreeNode(pin);
    }
}

/* Any score may change what Pacemaker chooses: another host's preference, the number of VMs there. */
static void softly_prefer(xmlDoc *doc, const char *node)
{
    xmlNode *location = xmlNewChild(section(doc, "constraints"), NULL, BAD_CAST "rsc_location", NULL);
    xmlSetProp(location, BAD_CAST "id", BAD_CAST "soft");
    xmlSetProp(location, BAD_CAST "rsc-pattern", BAD_CAST "p.*");
    xmlSetProp(location, BAD_CAST "node", BAD_CAST node);
    xmlSetProp(location, BAD_CAST "score", BAD_CAST "100");
}

/* An admin's `crm_resource --ban`: no pin holds its aim. */
static void own_move(xmlDoc *doc, const char *node)
{
    unpin(doc, node);
    ban(doc, FROM);
    softly_prefer(doc, node);
}

/* hactl has pinned it to where it goes (ha_foreign_move.h). */
static void adopted_move(xmlDoc *doc, const char *node)
{
    ban(doc, FROM);
    softly_prefer(doc, node);
}

static void unmanage(xmlDoc *doc, const char *node)
{
    (void)node;
    for (gsize i = 0; i < G_N_ELEMENTS(phases); i++) {
        g_autofree char *id = g_strconcat("event-", phases[i].vm, NULL);
        xmlNode *vm = (xmlNode *)io_xml_find(section(doc, "resources"), "primitive", "id", phases[i].vm);
        add_value(vm, "meta_attributes", id, "is-managed", "false");
    }
}

/* @stopped: a character for each phase; "x" where a running VM is stopped, and docs/internals/architecture.md says why.
 */
static const struct {
    const char *what, *node, *stopped;
    void (*make)(xmlDoc *doc, const char *node);
} events[] = {
    {"nothing", NULL, ".........", NULL},
    {"source lost", FROM, ".........", lose},
    {"target lost", TO, ".........", lose},
    {"third lost", THIRD, ".........", lose},
    {"target banned", TO, "...xxx...", ban},
    {"source banned", FROM, ".........", ban},
    {"third preferred", THIRD, "...xx....", prefer},
    {"source preferred", FROM, "...xx....", prefer},
    {"target in standby", TO, "...xxx...", standby},
    {"source in standby", FROM, ".........", standby},
    {"target's health red", TO, "...xxx...", red},
    {"source's health red", FROM, ".........", red},
    {"pin removed", NULL, "...xx....", unpin},
    {"source in maintenance", FROM, ".........", maintain},
    {"target in maintenance", TO, ".........", maintain},
    {"Pacemaker's own move", THIRD, "...xx....", own_move},
    {"the same with its pin", THIRD, ".........", adopted_move},
    {"unmanaged", NULL, ".........", unmanage},
};

/* ---- the scheduler's word ---- */

static char *schedule(xmlDoc *cib)
{
    g_autofree char *path = NULL;
    char *out = NULL;
    gint fd = g_file_open_tmp("hactl-moves-XXXXXX", &path, NULL);
    assert_true(fd >= 0 && g_close(fd, NULL));
    assert_true(xmlSaveFile(path, cib) > 0);
    const char *argv[] = {"timeout", SCHEDULER_MAX_S, "crm_simulate", "--xml-file", path, "--simulate", NULL};
    assert_true(g_spawn_sync(NULL, (char **)argv, NULL, G_SPAWN_SEARCH_PATH | G_SPAWN_STDERR_TO_DEV_NULL, NULL, NULL,
        &out, NULL, NULL, NULL));
    g_unlink(path);
    if (!strstr(out, "Executing Cluster Transition"))
        fail_msg("crm_simulate says: %s", out);
    return out;
}

/* "* Resource action: p1   stop on node1" */
static gboolean does(const char *out, const char *vm, const char *task, const char *node)
{
    g_autofree char *pattern = g_strdup_printf("Resource action: %s +%s on %s$", vm, task, node);
    return g_regex_match_simple(pattern, out, G_REGEX_MULTILINE, 0);
}

/* The stop at the end of a live migration is none. */
static gboolean stops(const char *out, const Phase *phase, const char *lost)
{
    return g_strcmp0(phase->runs_on, lost) != 0 && does(out, phase->vm, "stop", phase->runs_on) &&
           !does(out, phase->vm, "migrate_to", phase->runs_on);
}

static guint judge(gsize event)
{
    guint worse = 0;
    xmlDoc *cib = cluster();
    if (events[event].make)
        events[event].make(cib, events[event].node);
    g_autofree char *out = schedule(cib);
    xmlFreeDoc(cib);
    g_autoptr(GString) row = g_string_new(NULL);
    for (gsize i = 0; i < G_N_ELEMENTS(phases); i++) {
        gboolean stopped = stops(out, &phases[i], events[event].make == lose ? events[event].node : NULL);
        g_string_append_printf(row, " %c", stopped ? 'x' : '.');
        worse += stopped && events[event].stopped[i] != 'x';
    }
    print_message("%-22s%s%s\n", events[event].what, row->str, worse ? "  <- was good" : "");
    return worse;
}

static void what_stops_a_running_vm(void **state)
{
    guint worse = 0;
    for (gsize i = 0; i < G_N_ELEMENTS(phases); i++)
        print_message("%zu %s\n", i + 1, phases[i].what);
    print_message("%-22s 1 2 3 4 5 6 7 8 9    x: a VM that runs on a living host is stopped\n", "");
    for (gsize i = 0; i < G_N_ELEMENTS(events); i++)
        worse += judge(i);
    assert_int_equal(worse, 0);
}

int main(void)
{
#ifndef HA_PCMK3
    crm_xml_init();
#endif
    const struct CMUnitTest tests[] = {cmocka_unit_test(what_stops_a_running_vm)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
