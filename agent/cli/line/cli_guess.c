/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/line/cli_guess.h"

#include "agent/core/util/ha_nearest.h"

#include <string.h>

/* ---- the habits of other tools ---- */

/* What a word is typed after: "vm start" and pcs' "resource enable" are about a VM, and so is "start" alone. */
typedef enum {
    OF_VM,
    OF_NODE,
    OF_NOTHING, /* the word alone, or both words */
} Subject;

/* The verbs of crm, pcs, virsh, ha-manager, qm and xm, and what does the same here, or less harm; where nothing does,
 * there is no row. The first that fits counts. */
static const struct {
    Subject subject;
    const char *typed, *command;
} habits[] = {
    {OF_NOTHING, "cluster status", "hactl status"},
    {OF_NOTHING, "cluster setup", "hactl init"},
    {OF_NOTHING, "cluster stop", "hactl drain NODE"},
    {OF_NOTHING, "cluster standby", "hactl drain NODE"},
    {OF_NOTHING, "cluster unstandby", "hactl undrain NODE"},
    {OF_NOTHING, "cluster node", "hactl node add NODE=ADDRESS"},
    {OF_NOTHING, "addnode", "hactl node add NODE=ADDRESS"},
    {OF_NOTHING, "constraint location", "hactl group set GROUP"},
    {OF_NOTHING, "constraint colocation", "hactl group set GROUP"},
    {OF_NOTHING, "constraint order", "hactl group set GROUP"},
    {OF_NOTHING, "constraint list", "hactl group list"},
    {OF_NOTHING, "constraint", "hactl group set GROUP"},
    {OF_NOTHING, "rule", "hactl group set GROUP"},
    {OF_NOTHING, "rules", "hactl group list"},
    {OF_NOTHING, "cluster list", "hactl node list"},
    {OF_NOTHING, "cluster show", "hactl status"},
    {OF_NOTHING, "cluster create", "hactl init"},
    {OF_NOTHING, "cluster join", "hactl join"},
    {OF_NOTHING, "group rm", "hactl group delete GROUP"},
    {OF_NOTHING, "group edit", "hactl group set GROUP"},
    {OF_NOTHING, "group update", "hactl group set GROUP"},
    {OF_NOTHING, "group modify", "hactl group set GROUP"},
    {OF_NOTHING, "fence status", "hactl fence list"},
    {OF_NOTHING, "fence show", "hactl fence list"},
    {OF_NOTHING, "fence ls", "hactl fence list"},
    {OF_NOTHING, "fence reboot", "hactl fence test NODE"},
    {OF_NOTHING, "snapshot rollback", "hactl snapshot revert VM NAME"},
    {OF_NOTHING, "snapshot restore", "hactl snapshot revert VM NAME"},
    {OF_NOTHING, "snapshot remove", "hactl snapshot delete VM NAME"},
    {OF_NOTHING, "snapshot rm", "hactl snapshot delete VM NAME"},
    {OF_NOTHING, "snapshot ls", "hactl snapshot list VM"},
    {OF_NOTHING, "pool create", "hactl pool add NAME"},
    {OF_NOTHING, "storage add", "hactl pool add NAME"},
    {OF_NOTHING, "disk add", "hactl vm disk add VM SIZE"},
    {OF_NOTHING, "disk grow", "hactl vm disk grow VM DISK SIZE"},
    {OF_NOTHING, "disk resize", "hactl vm disk grow VM DISK SIZE"},
    {OF_NOTHING, "nic add", "hactl vm nic add VM NETWORK"},
    {OF_NOTHING, "property", "hactl config list"},
    {OF_NOTHING, "properties", "hactl config list"},
    {OF_NOTHING, "settings", "hactl config list"},
    {OF_NOTHING, "set-property", "hactl config set NAME VALUE"},
    {OF_NOTHING, "config show", "hactl config list"},
    {OF_NOTHING, "config delete", "hactl config unset NAME"},
    {OF_NOTHING, "config reset", "hactl config unset NAME"},
    {OF_NOTHING, "dump", "hactl export"},
    {OF_NOTHING, "save", "hactl export"},
    {OF_NOTHING, "watch", "hactl status --watch"},
    {OF_NOTHING, "monitor", "hactl status --watch"},
    {OF_NOTHING, "tasks", "hactl job list"},
    {OF_NOTHING, "task", "hactl job list"},
    {OF_NOTHING, "jobs", "hactl job list"},
    {OF_NOTHING, "summary", "hactl status"},
    {OF_NOTHING, "overview", "hactl status"},
    {OF_NOTHING, "ack", "hactl alert ack NODE"},
    {OF_NOTHING, "acknowledge", "hactl alert ack NODE"},
    {OF_NOTHING, "mute", "hactl alert mute NODE"},
    {OF_NOTHING, "silence", "hactl alert mute NODE"},
    {OF_NOTHING, "unmute", "hactl alert unmute NODE"},
    {OF_NOTHING, "upgrade", "hactl update"},
    {OF_NOTHING, "restore", "hactl restore host FILE"},
    {OF_NOTHING, "sensors", "hactl health"},
    {OF_NOTHING, "hardware", "hactl health"},
    {OF_NOTHING, "doctor", "hactl check"},
    {OF_NOTHING, "diagnose", "hactl check"},
    {OF_NOTHING, "verify", "hactl check"},
    {OF_NOTHING, "validate", "hactl check"},
    {OF_NOTHING, "test", "hactl check"},
    {OF_NOTHING, "sosreport", "hactl report"},
    {OF_NOTHING, "disks", "hactl pool list"},
    {OF_NOTHING, "df", "hactl pool list"},
    {OF_NOTHING, "plan", "hactl drain NODE --dry-run"},
    {OF_NOTHING, "man", "hactl help"},
    {OF_NOTHING, "maint", "hactl drain NODE"},
    {OF_NOTHING, "unmaint", "hactl undrain NODE"},
    {OF_NOTHING, "unmaintenance", "hactl undrain NODE"},
    {OF_NOTHING, "activate", "hactl undrain NODE"},
    {OF_NOTHING, "group ls", "hactl group list"},
    {OF_NOTHING, "group status", "hactl group list"},
    {OF_NOTHING, "groupadd", "hactl group create GROUP"},
    {OF_NOTHING, "groupconfig", "hactl group list"},
    {OF_NOTHING, "groupset", "hactl group set GROUP"},
    {OF_NOTHING, "groupremove", "hactl group delete GROUP"},
    {OF_NOTHING, "drain", "hactl drain NODE"},
    {OF_NOTHING, "evacuate", "hactl drain NODE"},
    {OF_NOTHING, "standby", "hactl drain NODE"},
    {OF_NOTHING, "maintenance", "hactl drain NODE"},
    {OF_NOTHING, "cordon", "hactl drain NODE"},
    {OF_NOTHING, "unstandby", "hactl undrain NODE"},
    {OF_NOTHING, "uncordon", "hactl undrain NODE"},
    {OF_NOTHING, "nodeinfo", "hactl node show NODE"},
    {OF_NOTHING, "log", "hactl events"},
    {OF_NOTHING, "logs", "hactl events"},
    {OF_NOTHING, "history", "hactl events"},
    {OF_NOTHING, "fencing", "hactl fence list"},
    {OF_NOTHING, "stonith", "hactl fence list"},
    {OF_NODE, "evacuate", "hactl drain NODE"},
    {OF_NODE, "drain", "hactl drain NODE"},
    {OF_NODE, "standby", "hactl drain NODE"},
    {OF_NODE, "maintenance", "hactl drain NODE"},
    {OF_NODE, "cordon", "hactl drain NODE"},
    {OF_NODE, "move", "hactl drain NODE"},
    {OF_NODE, "migrate", "hactl drain NODE"},
    {OF_NODE, "stop", "hactl drain NODE"},
    {OF_NODE, "shutdown", "hactl drain NODE"},
    {OF_NODE, "poweroff", "hactl drain NODE"},
    {OF_NODE, "reboot", "hactl drain NODE"},
    {OF_NODE, "restart", "hactl drain NODE"},
    {OF_NODE, "offline", "hactl drain NODE"},
    {OF_NODE, "undrain", "hactl undrain NODE"},
    {OF_NODE, "unstandby", "hactl undrain NODE"},
    {OF_NODE, "uncordon", "hactl undrain NODE"},
    {OF_NODE, "online", "hactl undrain NODE"},
    {OF_NODE, "ready", "hactl undrain NODE"},
    {OF_NODE, "start", "hactl undrain NODE"},
    {OF_NODE, "invite", "hactl invite"},
    {OF_NODE, "ls", "hactl node list"},
    {OF_NODE, "status", "hactl node list"},
    {OF_NODE, "describe", "hactl node show NODE"},
    {OF_NODE, "get", "hactl node show NODE"},
    {OF_NODE, "info", "hactl node show NODE"},
    {OF_VM, "ls", "hactl vm list"},
    {OF_VM, "list", "hactl vm list"},
    {OF_VM, "ps", "hactl vm list"},
    {OF_VM, "status", "hactl vm list"},
    {OF_VM, "top", "hactl status --watch"},
    {OF_VM, "show", "hactl vm show VM"},
    {OF_VM, "info", "hactl vm show VM"},
    {OF_VM, "get", "hactl vm show VM"},
    {OF_VM, "describe", "hactl vm show VM"},
    {OF_VM, "inspect", "hactl vm show VM"},
    {OF_VM, "log", "hactl events"},
    {OF_VM, "logs", "hactl events"},
    {OF_VM, "events", "hactl events"},
    {OF_VM, "state", "hactl vm show VM"},
    {OF_VM, "dominfo", "hactl vm show VM"},
    {OF_VM, "domstate", "hactl vm show VM"},
    {OF_VM, "config", "hactl vm show VM"},
    {OF_VM, "where", "hactl vm show VM"},
    {OF_VM, "console", "hactl vm console VM"},
    {OF_VM, "terminal", "hactl vm console VM"},
    {OF_VM, "why", "hactl explain VM"},
    {OF_VM, "locate", "hactl vm show VM"},
    {OF_VM, "failcount", "hactl vm show VM"},
    {OF_VM, "history", "hactl explain VM"},
    {OF_VM, "start", "hactl vm start VM"},
    {OF_VM, "snapshot", "hactl snapshot create VM"},
    {OF_VM, "snapshot-create", "hactl snapshot create VM"},
    {OF_VM, "snapshot-create-as", "hactl snapshot create VM NAME"},
    {OF_VM, "snapshots", "hactl snapshot list VM"},
    {OF_VM, "listsnapshot", "hactl snapshot list VM"},
    {OF_VM, "rollback", "hactl snapshot revert VM NAME"},
    {OF_VM, "restart", "hactl vm restart VM"},
    {OF_VM, "resume", "hactl vm resume VM"},
    {OF_VM, "unpause", "hactl vm resume VM"},
    {OF_VM, "continue", "hactl vm resume VM"},
    {OF_VM, "enable", "hactl vm start VM"},
    {OF_VM, "autostart", "hactl vm start VM"},
    {OF_VM, "stop", "hactl vm stop VM"},
    {OF_VM, "disable", "hactl vm stop VM"},
    {OF_VM, "shutdown", "hactl vm stop VM"},
    {OF_VM, "poweroff", "hactl vm stop VM"},
    {OF_VM, "destroy", "hactl vm stop --force VM"},
    {OF_VM, "drain", "hactl migrate VM"},
    {OF_VM, "evacuate", "hactl migrate VM"},
    {OF_VM, "move", "hactl migrate VM"},
    {OF_VM, "relocate", "hactl migrate VM"},
    {OF_VM, "migrate", "hactl migrate VM"},
    {OF_VM, "ban", "hactl migrate VM"},
    {OF_VM, "create", "hactl vm create NAME"},
    {OF_VM, "define", "hactl vm add --xml FILE"},
    {OF_VM, "add", "hactl vm add --from-libvirt NAME"},
    {OF_VM, "import", "hactl vm import FILE"},
    {OF_VM, "run", "hactl vm start VM"},
    {OF_VM, "boot", "hactl vm start VM"},
    {OF_VM, "kill", "hactl vm stop --force VM"},
    {OF_VM, "rm", "hactl vm remove VM"},
    {OF_VM, "del", "hactl vm remove VM"},
    {OF_VM, "remove", "hactl vm remove VM"},
    {OF_VM, "unregister", "hactl vm remove VM"},
    {OF_VM, "resize", "hactl vm set VM --memory SIZE"},
    {OF_VM, "scale", "hactl vm set VM --vcpu N"},
    {OF_VM, "memory", "hactl vm set VM --memory SIZE"},
    {OF_VM, "cpu", "hactl vm set VM --vcpu N"},
    {OF_VM, "modify", "hactl vm set VM"},
    {OF_VM, "update", "hactl vm set VM"},
    {OF_VM, "undefine", "hactl vm remove VM"},
    {OF_VM, "delete", "hactl vm remove VM"},
    {OF_VM, "edit", "hactl vm edit VM"},
    {OF_VM, "attach-disk", "hactl vm disk add VM SIZE"},
    {OF_VM, "blockresize", "hactl vm disk grow VM DISK SIZE"},
    {OF_VM, "attach-interface", "hactl vm nic add VM NETWORK"},
    {OF_VM, "rename", "hactl vm rename VM NEW_NAME"},
    {OF_VM, "domrename", "hactl vm rename VM NEW_NAME"},
    {OF_VM, "domblklist", "hactl vm devices VM"},
    {OF_VM, "domiflist", "hactl vm devices VM"},
    {OF_VM, "disks", "hactl vm devices VM"},
    {OF_VM, "importovf", "hactl vm import FILE"},
    {OF_VM, "set", "hactl vm set VM"},
    {OF_VM, "setmem", "hactl vm set VM --memory SIZE"},
    {OF_VM, "mem-set", "hactl vm set VM --memory SIZE"},
    {OF_VM, "setvcpus", "hactl vm set VM --vcpu N"},
    {OF_VM, "vcpu-set", "hactl vm set VM --vcpu N"},
    {OF_VM, "dumpxml", "hactl export --definitions DIRECTORY"},
};

/* What hactl leaves to others. */
static const struct {
    const char *typed, *whose, *command;
} others[] = {
    {"ip", "libvirt", "virsh domifaddr VM"},
    {"address", "libvirt", "virsh domifaddr VM"},
    {"screenshot", "libvirt", "virsh screenshot VM"},
    {"vncdisplay", "libvirt", "virsh vncdisplay VM"},
    {"reboot", "libvirt", "virsh reboot VM"},
    {"reset", "libvirt", "virsh reset VM"},
    {"suspend", "libvirt", "virsh suspend VM"},
    {"pause", "libvirt", "virsh suspend VM"},
    {"cleanup", "Pacemaker", "crm_resource --cleanup -r VM"},
    {"refresh", "Pacemaker", "crm_resource --refresh -r VM"},
    {"clear", "Pacemaker", "crm_resource --clear -r VM"},
    {"unban", "Pacemaker", "crm_resource --clear -r VM"},
    {"unmigrate", "Pacemaker", "crm_resource --clear -r VM"},
    {"unmove", "Pacemaker", "crm_resource --clear -r VM"},
};

static const char *habit_of(Subject subject, const char *typed)
{
    for (guint i = 0; i < G_N_ELEMENTS(habits); i++)
        if (habits[i].subject == subject && g_str_equal(habits[i].typed, typed))
            return habits[i].command;
    return NULL;
}

/* Returns: (transfer full) nullable. */
static char *others_command(const char *typed, const char *word)
{
    for (guint i = 0; i < G_N_ELEMENTS(others); i++)
        if (g_str_equal(others[i].typed, word))
            return g_strdup_printf("%s: no such command; use %s for this: run '%s'%s", typed, others[i].whose,
                others[i].command,
                g_str_equal(others[i].whose, "libvirt") ? " on the host that 'hactl vm show VM' reports" : "");
    return NULL;
}

/* Returns: (transfer full) nullable. */
static char *guess_habit(char *const *argv)
{
    gboolean node = g_str_equal(argv[0], "node"), vm = g_str_equal(argv[0], "vm") || g_str_equal(argv[0], "resource");
    g_autofree char *two = g_strjoin(" ", argv[0], argv[1], NULL);
    const char *word = (node || vm) && argv[1] ? argv[1] : argv[0];
    const char *command = habit_of(OF_NOTHING, two), *typed = command || word != argv[0] ? two : argv[0];
    if (!command && !node && !vm)
        command = habit_of(OF_NOTHING, word);
    if (!command && !g_str_equal(argv[0], "snapshot")) /* there it is the second word that is wrong */
        command = habit_of(node ? OF_NODE : OF_VM, word);
    if (command)
        return g_strdup_printf("%s: no such command; did you mean '%s'?", typed, command);
    return node ? NULL : others_command(typed, word);
}

/* ---- "get vms", "hosts list": the words in another order, or another word for the same ---- */

static const struct {
    const char *word, *family;
} kinds[] = {
    {"vm", "vm"},
    {"vms", "vm"},
    {"machine", "vm"},
    {"machines", "vm"},
    {"guest", "vm"},
    {"guests", "vm"},
    {"domain", "vm"},
    {"domains", "vm"},
    {"resources", "vm"},
    {"node", "node"},
    {"nodes", "node"},
    {"host", "node"},
    {"hosts", "node"},
    {"server", "node"},
    {"servers", "node"},
    {"group", "group"},
    {"groups", "group"},
    {"pool", "pool"},
    {"pools", "pool"},
    {"alert", "alert"},
    {"alerts", "alert"},
    {"alarms", "alert"},
    {"warnings", "alert"},
    {"event", "events"},
    {"events", "events"},
    {"failover", "failover"},
    {"failovers", "failover"},
    {"fence", "fence"},
};

static const char *family_of(const char *word)
{
    for (guint i = 0; word && i < G_N_ELEMENTS(kinds); i++)
        if (g_str_equal(kinds[i].word, word))
            return kinds[i].family;
    return NULL;
}

/* What hactl calls it, where a name follows or none. */
static const char *action_of(const char *word, const char *family, gboolean named)
{
    static const char *const looks[] = {"get", "list", "ls", "show", "describe", "info", "display", "view", NULL};
    static const char *const removals[] = {"rm", "del", "delete", "remove", "destroy", NULL};
    if (!word || g_strv_contains(looks, word))
        return named ? "show" : "list";
    if (g_strv_contains(removals, word) && !g_str_equal(family, "node"))
        return g_str_equal(family, "group") ? "delete" : "remove";
    return g_str_equal(word, "new") ? "create" : word;
}

static gboolean has_verb(const CliVerb *const *all, const char *name)
{
    for (guint i = 0; all[i]; i++)
        if (all[i]->summary && g_str_equal(all[i]->name, name))
            return TRUE;
    return FALSE;
}

/* Returns: (transfer full) nullable: the command as hactl has it. */
static char *put_in_order(const CliVerb *const *all, char *const *argv)
{
    gboolean front = family_of(argv[0]) != NULL;
    const char *family = front ? family_of(argv[0]) : family_of(argv[1]);
    if (!family)
        return NULL;
    const char *word = front ? argv[1] : argv[0], *name = word ? argv[2] : NULL;
    if (has_verb(all, family))
        return g_strdup(family);
    g_autofree char *verb = g_strjoin(" ", family, action_of(word, family, name != NULL), NULL);
    if (!has_verb(all, verb))
        return NULL;
    return name && *name != '-' ? g_strjoin(" ", verb, name, NULL) : g_steal_pointer(&verb);
}

/* ---- slips ---- */

#define FAR 99u

/* Two letters that are wrong make another word of a short one, and of one that begins otherwise: "quit" is no "init".
 */
static guint slip(const char *typed, const char *word)
{
    guint distance = ha_word_distance(typed, word);
    return distance < 2 || (distance == 2 && *typed == *word && strlen(typed) > 4) ? distance : FAR;
}

/* How far a verb is from what was typed: the whole name, or one word of two ("list" for "vm list", "nod" for "node
 * list"). */
static guint verb_distance(const CliVerb *verb, const char *one, const char *two)
{
    guint best = MIN(slip(one, verb->name), slip(two, verb->name));
    g_auto(GStrv) words = g_strsplit(verb->name, " ", -1);
    for (guint i = 0; words[1] && words[i]; i++)
        if (!g_str_equal(one, words[i])) /* the family was right, the second word is wrong */
            best = MIN(best, slip(one, words[i]) + 1);
    return best;
}

/* A command that takes something away, or ends it, is named for a slip of one letter only. */
static gboolean takes_away(const CliVerb *verb)
{
    static const char *const words[] = {
        "remove", "delete", "revert", "confirm", "stop", "restart", "fence test", "handover"};
    for (guint i = 0; i < G_N_ELEMENTS(words); i++)
        if (strstr(verb->name, words[i]))
            return TRUE;
    return FALSE;
}

static const CliVerb *nearest(const CliVerb *const *all, const char *one, const char *two)
{
    const CliVerb *best = NULL;
    guint best_distance = 3;
    for (guint i = 0; all[i]; i++) {
        guint d = all[i]->summary ? verb_distance(all[i], one, two) : G_MAXUINT;
        if (d < best_distance && (d < 2 || !takes_away(all[i]))) {
            best_distance = d;
            best = all[i];
        }
    }
    return best;
}

/* "node" alone, or "vm" with a wrong second word: name those that begin so. */
static char *family(const CliVerb *const *all, const char *word)
{
    g_autofree char *prefix = g_strconcat(word, " ", NULL);
    GString *names = g_string_new(NULL);
    for (guint i = 0; all[i]; i++)
        if (g_str_has_prefix(all[i]->name, prefix))
            g_string_append_printf(names, "%s'hactl %s'", names->len ? ", " : "", all[i]->name);
    return g_string_free(names, FALSE);
}

char *cli_guess(const CliVerb *const *all, char *const *argv)
{
    g_autofree char *relatives = family(all, argv[0]);
    g_autofree char *two = g_strjoin(" ", argv[0], argv[1], NULL);
    gboolean half = *relatives != '\0';
    const char *typed = half && argv[1] ? two : argv[0];
    if (half && !argv[1])
        return g_strdup_printf("%s: incomplete command; use one of %s", typed, relatives);
    g_autofree char *closer = argv[1] ? family(all, two) : NULL; /* "vm disk" */
    if (closer && *closer && argv[2])
        return g_strdup_printf("%s %s: no such command; use one of %s", two, argv[2], closer);
    if (closer && *closer)
        return g_strdup_printf("%s: incomplete command; use one of %s", two, closer);
    gboolean swapped = argv[1] && family_of(argv[1]); /* "get vms" is not about a VM of that name */
    char *habit = swapped ? NULL : guess_habit(argv);
    if (habit)
        return habit;
    g_autofree char *ordered = put_in_order(all, argv);
    if (ordered)
        return g_strdup_printf("%s: no such command; did you mean 'hactl %s'?", argv[1] ? two : argv[0], ordered);
    if (swapped && (habit = guess_habit(argv)))
        return habit;
    const CliVerb *near = nearest(all, argv[0], two);
    if (near)
        return g_strdup_printf("%s: no such command; did you mean 'hactl %s'?", typed, near->name);
    if (half)
        return g_strdup_printf("%s: no such command; use one of %s", typed, relatives);
    return g_strdup_printf("%s: no such command; run 'hactl help' to list the commands", typed);
}
