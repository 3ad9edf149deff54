/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/line/cli_options.h"

#include "agent/cli/cli_error.h"
#include "agent/cli/show/cli_format.h"
#include "agent/cli/cli_time.h"
#include "agent/core/plan/ha_capacity.h"
#include "agent/core/model/ha_types.h"
#include "agent/core/model/ha_vm_name.h"

#include <string.h>

#define RESTART "restart"
#define LINES_DEFAULT 40
#define LINES_NOT_GIVEN G_MININT
#define LOSE_NOT_GIVEN (-1)
#define BANDWIDTH_MAX (1 << 20) /* MiB/s */
#define VCPUS_MAX 8192 /* as io_definition_parse has it */

/* What the command line said, before its values are checked. */
typedef struct {
    CliOptions options;
    char *wait, *deadline, *lasts, *timeout, *memory, *since, *until;
    gint lines, vcpus, lose, bandwidth;
} Raw;

typedef struct {
    CliOptionSet option; /* 0: every verb's */
    const char *name;
    char letter; /* 0: none */
    GOptionArg arg;
    gsize offset;      /* into Raw */
    const char *value; /* nullable: what the value is called */
    const char *help;
} OptionRow;

#define RAW(member) G_STRUCT_OFFSET(Raw, member)

static const OptionRow rows[] = {
    {CLI_OPTION_XML, "xml", 0, G_OPTION_ARG_FILENAME, RAW(options.xml), "FILE",
        "The VM's libvirt XML; - reads standard input"},
    {CLI_OPTION_FROM_LIBVIRT, "from-libvirt", 0, G_OPTION_ARG_STRING, RAW(options.from_libvirt), "NAME",
        "Take the definition of this host's libvirt domain NAME"},
    {CLI_OPTION_CHECK, "check", 0, G_OPTION_ARG_FILENAME, RAW(options.check), "FILE",
        "Only say whether the VM of this libvirt XML would be taken, and why not; asks no cluster"},
    {CLI_OPTION_CHECK_ONLY, "check", 0, G_OPTION_ARG_NONE, RAW(options.check_only), NULL,
        "Only say whether it can move there, how long it will take, and what stands in the way"},
    {CLI_OPTION_STOPPED, "stopped", 0, G_OPTION_ARG_NONE, RAW(options.stopped), NULL,
        "Leave the VMs stopped instead of starting them"},
    {CLI_OPTION_ALLOW_LOCAL_DISK, "allow-local-disk", 0, G_OPTION_ARG_NONE, RAW(options.allow_local), NULL,
        "Accept a disk that only one host has: such a VM isn't recovered elsewhere, and moves only with "
        "--copy-storage"},
    {CLI_OPTION_GROUP, "group", 0, G_OPTION_ARG_STRING, RAW(options.group), "GROUP",
        "The group: of a new VM (default: default), or whose VMs are shown"},
    {CLI_OPTION_NAME, "name", 0, G_OPTION_ARG_STRING, RAW(options.name), "NAME", "The cluster's name (default: hactl)"},
    {CLI_OPTION_TO, "to", 0, G_OPTION_ARG_STRING, RAW(options.to), "NODE", "The target; without it hactl picks one"},
    {CLI_OPTION_POLICY, "policy", 0, G_OPTION_ARG_STRING, RAW(options.policy), "POLICY",
        "This migration policy, instead of the group's: gentle, fast, must-finish, never-throttle, or one of your own"},
    {CLI_OPTION_TRANSPORT, "transport", 0, G_OPTION_ARG_STRING, RAW(options.transport), "WAY",
        "How the memory travels: auto, plain, xbzrle, parallel, zstd, rdma"},
    {CLI_OPTION_TO_URI, "to-uri", 0, G_OPTION_ARG_STRING, RAW(options.to_uri), "URI",
        "Out of the cluster, to a host with libvirt: qemu+ssh://HOST/system, qemu+tls://HOST/system"},
    {CLI_OPTION_FROM_URI, "from-uri", 0, G_OPTION_ARG_STRING, RAW(options.from_uri), "URI",
        "Take VM in, running, from a host with libvirt: qemu+ssh://HOST/system, qemu+tls://HOST/system"},
    {CLI_OPTION_COPY_STORAGE, "copy-storage", 0, G_OPTION_ARG_NONE, RAW(options.copy_storage), NULL,
        "VMs take along the disks that their host alone has"},
    {CLI_OPTION_TO_STORAGE, "to", 0, G_OPTION_ARG_STRING, RAW(options.to_storage), "STORAGE",
        "A directory that all hosts have; a device in /dev, nbd://HOST/NAME, iscsi://HOST/IQN/LUN or "
        "rbd://HOST/POOL/IMAGE of the disk's size; a login is USER@HOST/...?secret=UUID"},
    {CLI_OPTION_BANDWIDTH, "bandwidth", 0, G_OPTION_ARG_INT, RAW(bandwidth), "N",
        "At most N MiB/s (default: no limit)"},
    {CLI_OPTION_KEEP_SOURCE, "keep-source", 0, G_OPTION_ARG_NONE, RAW(options.keep_source), NULL,
        "Leave the old image under its name (default: NAME.moved-DATE)"},
    {CLI_OPTION_REMOVE_SOURCE, "remove-source", 0, G_OPTION_ARG_NONE, RAW(options.remove_source), NULL,
        "Remove the old image when the copy has taken its place, and was read back"},
    {CLI_OPTION_NODE, "node", 0, G_OPTION_ARG_STRING, RAW(options.node), "NODE", "This node alone"},
    {CLI_OPTION_PENDING, "pending", 0, G_OPTION_ARG_NONE, RAW(options.pending), NULL,
        "Only VMs whose changed definition waits for a restart"},
    {CLI_OPTION_RETURN, "return", 0, G_OPTION_ARG_NONE, RAW(options.returning), NULL,
        "Bring home the VMs that the drain moved away"},
    {CLI_OPTION_RESTART, RESTART, 0, G_OPTION_ARG_NONE, RAW(options.restart), NULL,
        "Stop and start elsewhere the VMs that can't be moved live; --restart=VM,VM: these alone"},
    {CLI_OPTION_REASON, "reason", 0, G_OPTION_ARG_STRING, RAW(options.reason), "TEXT",
        "A note for the other admins, shown as long as it lasts"},
    {CLI_OPTION_DEADLINE, "deadline", 0, G_OPTION_ARG_STRING, RAW(deadline), "DURATION",
        "Begin no further move after it: 90s, 5m, 1h30m"},
    {CLI_OPTION_FOR, "for", 0, G_OPTION_ARG_STRING, RAW(lasts), "DURATION", "So long: 45m, 2h; then it ends by itself"},
    {CLI_OPTION_DRY_RUN, "dry-run", 0, G_OPTION_ARG_NONE, RAW(options.dry_run), NULL,
        "Print the plan and change nothing"},
    {CLI_OPTION_PLAN_OFF, "plan-off", 0, G_OPTION_ARG_NONE, RAW(options.plan_off), NULL,
        "Only say which nodes could be off for the next eight hours, and which VMs would move"},
    {CLI_OPTION_WAIT, "wait", 0, G_OPTION_ARG_STRING, RAW(wait), "yes|no", "Wait until it is so (default: yes)"},
    {CLI_OPTION_TIMEOUT, "timeout", 0, G_OPTION_ARG_STRING, RAW(timeout), "DURATION", "Wait no longer than that"},
    {CLI_OPTION_SEVERITY, "severity", 0, G_OPTION_ARG_STRING, RAW(options.severity), "SEVERITY",
        "critical: the host can fail at any time; warning: no new VMs there; info: only told"},
    {CLI_OPTION_COMPONENT, "component", 0, G_OPTION_ARG_STRING, RAW(options.component), "PART",
        "Which part warns: \"memory DIMM 8\", \"fan 2\" (default: hardware)"},
    {CLI_OPTION_SOURCE, "source", 0, G_OPTION_ARG_STRING, RAW(options.source), "SOURCE",
        "Who says so (default: admin)"},
    {CLI_OPTION_TEXT, "text", 0, G_OPTION_ARG_STRING, RAW(options.text), "TEXT", "What is said, for the ticket"},
    {CLI_OPTION_AGENT, "agent", 0, G_OPTION_ARG_STRING, RAW(options.agent), "AGENT",
        "The fence agent: fence_ipmilan, fence_redfish, ...; what is installed: stonith_admin --list-installed"},
    {CLI_OPTION_HOST, "host", 0, G_OPTION_ARG_STRING_ARRAY, RAW(options.hosts), "NODE",
        "A host that the device fences; may be given several times"},
    {CLI_OPTION_YES, "yes", 0, G_OPTION_ARG_NONE, RAW(options.yes), NULL, "Don't ask"},
    {CLI_OPTION_FORCE, "force", 0, G_OPTION_ARG_NONE, RAW(options.force), NULL, "Do it all the same"},
    {CLI_OPTION_FORCE_WITH_VMS, "force-with-vms", 0, G_OPTION_ARG_NONE, RAW(options.force_with_vms), NULL,
        "Although VMs run there: they are cut off, and recovered elsewhere"},
    {CLI_OPTION_HOSTS, "hosts", 0, G_OPTION_ARG_STRING, RAW(options.host_list), "NODE,...",
        "Only these, rather than all"},
    {CLI_OPTION_REBOOT, "reboot", 0, G_OPTION_ARG_STRING, RAW(options.reboot), "always|if-needed|never",
        "When a host reboots (default: if-needed: when its system asks for it)"},
    {CLI_OPTION_COMMAND, "command", 0, G_OPTION_ARG_STRING, RAW(options.command), "COMMAND",
        "What each host runs, as root (default: the update of apt, dnf or zypper)"},
    {CLI_OPTION_THROUGH_FENCING, "through-fencing", 0, G_OPTION_ARG_NONE, RAW(options.through_fencing), NULL,
        "Have each empty host rebooted by its fence device, which proves that it works"},
    {CLI_OPTION_IN_WINDOW, "in-window", 0, G_OPTION_ARG_NONE, RAW(options.in_window), NULL,
        "Begin only what ends within hactl-update-window"},
    {CLI_OPTION_WATCH, "watch", 'w', G_OPTION_ARG_NONE, RAW(options.watch), NULL, "Show it again on every change"},
    {CLI_OPTION_CHANGES, "changes", 0, G_OPTION_ARG_NONE, RAW(options.changes), NULL,
        "With --watch and --json: everything once, then only what changed"},
    {CLI_OPTION_BRIEF, "brief", 0, G_OPTION_ARG_NONE, RAW(options.brief), NULL,
        "With --json: without definitions, load and other figures"},
    {CLI_OPTION_FOLLOW, "follow", 'f', G_OPTION_ARG_NONE, RAW(options.follow), NULL,
        "Go on with new ones as they come"},
    {CLI_OPTION_LINES, "lines", 'n', G_OPTION_ARG_INT, RAW(lines), "N",
        "The newest N (default: 40, or all of the time that is given)"},
    {CLI_OPTION_SINCE, "since", 0, G_OPTION_ARG_STRING, RAW(since), "TIME",
        "From then on: 90m, 2h, 2d (ago), 2026-12-01, '2026-12-01 03:00', 03:00, yesterday"},
    {CLI_OPTION_UNTIL, "until", 0, G_OPTION_ARG_STRING, RAW(until), "TIME", "Up to then; a day is meant to its end"},
    {CLI_OPTION_VM, "vm", 0, G_OPTION_ARG_STRING, RAW(options.vm), "VM", "This VM alone"},
    {CLI_OPTION_MEMORY, "memory", 0, G_OPTION_ARG_STRING, RAW(memory), "SIZE", "Its memory: 512M, 4G"},
    {CLI_OPTION_VCPU, "vcpu", 0, G_OPTION_ARG_INT, RAW(vcpus), "N", "Its number of processors"},
    {CLI_OPTION_CPU, "cpu", 0, G_OPTION_ARG_STRING, RAW(options.cpu), "cluster",
        "The processor that every host can give it (hactl cpu baseline)"},
    {CLI_OPTION_LOSE, "lose", 0, G_OPTION_ARG_INT, RAW(lose), "K", "So many hosts at once, 1 to 3"},
    {CLI_OPTION_STRICT, "strict", 0, G_OPTION_ARG_NONE, RAW(options.strict), NULL,
        "Refuse, rather than warn, when a host's loss would then leave VMs without a place"},
    {CLI_OPTION_NO_HEADINGS, "no-headings", 0, G_OPTION_ARG_NONE, RAW(options.no_headings), NULL,
        "Tables without headings"},
    {CLI_OPTION_JSON, "json", 0, G_OPTION_ARG_NONE, RAW(options.json), NULL,
        "JSON instead of text (schema: " HACTL_DOC_DIR "/json.md)"},
    {CLI_OPTION_FILE, "file", 'f', G_OPTION_ARG_FILENAME, RAW(options.file), "FILE",
        "The manifest; - reads standard input"},
    {CLI_OPTION_PRUNE, "prune", 0, G_OPTION_ARG_NONE, RAW(options.prune), NULL,
        "Remove groups, policies and stopped VMs that the manifest does not name"},
    {CLI_OPTION_STOP, "stop", 0, G_OPTION_ARG_NONE, RAW(options.stop), NULL,
        "Shut down running VMs that the manifest wants stopped"},
    {CLI_OPTION_OVERWRITE, "overwrite", 0, G_OPTION_ARG_NONE, RAW(options.overwrite), NULL,
        "Also take back what somebody changed since the file was exported"},
    {CLI_OPTION_MOVES, "moves", 0, G_OPTION_ARG_NONE, RAW(options.moves), NULL,
        "The VM's moves, running and past, with the numbers that decided each"},
    {CLI_OPTION_DEFINITIONS, "definitions", 0, G_OPTION_ARG_FILENAME, RAW(options.definitions), "DIRECTORY",
        "Write each VM's libvirt XML to a file there, and name the files"},
    {0, "help", 'h', G_OPTION_ARG_NONE, RAW(options.help), NULL, "This help"},
};

void cli_options_clear(CliOptions *options)
{
    g_clear_pointer(&options->xml, g_free);
    g_clear_pointer(&options->from_libvirt, g_free);
    g_clear_pointer(&options->check, g_free);
    g_clear_pointer(&options->cpu, g_free);
    g_clear_pointer(&options->to, g_free);
    g_clear_pointer(&options->policy, g_free);
    g_clear_pointer(&options->transport, g_free);
    g_clear_pointer(&options->to_uri, g_free);
    g_clear_pointer(&options->from_uri, g_free);
    g_clear_pointer(&options->to_storage, g_free);
    g_clear_pointer(&options->name, g_free);
    g_clear_pointer(&options->group, g_free);
    g_clear_pointer(&options->agent, g_free);
    g_clear_pointer(&options->hosts, g_strfreev);
    g_clear_pointer(&options->node, g_free);
    g_clear_pointer(&options->vm, g_free);
    g_clear_pointer(&options->file, g_free);
    g_clear_pointer(&options->definitions, g_free);
    g_clear_pointer(&options->severity, g_free);
    g_clear_pointer(&options->component, g_free);
    g_clear_pointer(&options->source, g_free);
    g_clear_pointer(&options->text, g_free);
    g_clear_pointer(&options->reason, g_free);
    g_clear_pointer(&options->restarts, g_strfreev);
    g_clear_pointer(&options->host_list, g_free);
    g_clear_pointer(&options->reboot, g_free);
    g_clear_pointer(&options->command, g_free);
    g_clear_pointer(&options->args, g_strfreev);
}

static void raw_clear(Raw *raw)
{
    cli_options_clear(&raw->options);
    g_free(raw->wait);
    g_free(raw->deadline);
    g_free(raw->lasts);
    g_free(raw->timeout);
    g_free(raw->memory);
    g_free(raw->since);
    g_free(raw->until);
}
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(Raw, raw_clear)

static GOptionContext *context_for(CliOptionSet set, Raw *raw)
{
    g_autoptr(GArray) entries = g_array_new(TRUE, TRUE, sizeof(GOptionEntry));
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        if (rows[i].option != 0 && !(set & rows[i].option))
            continue;
        GOptionEntry entry = {
            .long_name = rows[i].name,
            .short_name = rows[i].letter,
            .arg = rows[i].arg,
            .arg_data = G_STRUCT_MEMBER_P(raw, rows[i].offset),
        };
        g_array_append_val(entries, entry);
    }
    GOptionContext *context = g_option_context_new(NULL);
    g_option_context_set_help_enabled(context, FALSE);
    g_option_context_add_main_entries(context, (const GOptionEntry *)(void *)entries->data, NULL);
    return context;
}

static gboolean check_duration(const char *option, const char *text, gint64 *ret_s, GError **error)
{
    if (!text || cli_parse_duration(text, ret_s, error))
        return TRUE;
    g_prefix_error(error, "--%s: ", option);
    return FALSE;
}

static gboolean check_name(const char *option, const char *name, GError **error)
{
    if (!name || ha_name_check(name))
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
        "--%s \"%s\": not a name; names begin with a letter and have letters, digits, \"_\", \".\" and \"-\"", option,
        name);
    return FALSE;
}

static gboolean check_domain(const char *name, GError **error)
{
    if (!name || ha_vm_name_check(name))
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
        "--from-libvirt \"%s\": not a name that a VM can have; 'virsh list --all' names them", name);
    return FALSE;
}

static gboolean check_times(Raw *raw, GError **error)
{
    CliOptions *options = &raw->options;
    gint64 now_s = g_get_real_time() / G_USEC_PER_SEC;
    if (raw->since && !cli_parse_time(raw->since, now_s, FALSE, &options->since_s, error)) {
        g_prefix_error(error, "--since: ");
        return FALSE;
    }
    if (raw->until && !cli_parse_time(raw->until, now_s, TRUE, &options->until_s, error)) {
        g_prefix_error(error, "--until: ");
        return FALSE;
    }
    if (!raw->since || !raw->until || options->since_s <= options->until_s)
        return TRUE;
    g_set_error(
        error, CLI_ERROR, CLI_EXIT_USAGE, "--until %s lies before --since %s; exchange them", raw->until, raw->since);
    return FALSE;
}

static gboolean check_values(Raw *raw, GError **error)
{
    CliOptions *options = &raw->options;
    if (raw->lose != LOSE_NOT_GIVEN && (raw->lose < 1 || raw->lose > (gint)HA_CAPACITY_LOSE_MAX)) {
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_USAGE, "--lose %d: out of range; give 1 to %u", raw->lose, HA_CAPACITY_LOSE_MAX);
        return FALSE;
    }
    options->lose = raw->lose == LOSE_NOT_GIVEN ? 0 : (guint32)raw->lose;
    if (raw->lines != LINES_NOT_GIVEN && (raw->lines < 1 || raw->lines > (gint)HA_EVENTS_TOLD_MAX)) {
        g_set_error(
            error, CLI_ERROR, CLI_EXIT_USAGE, "-n %d: out of range; give 1 to %u", raw->lines, HA_EVENTS_TOLD_MAX);
        return FALSE;
    }
    options->lines_given = raw->lines != LINES_NOT_GIVEN;
    options->lines = options->lines_given ? raw->lines : LINES_DEFAULT;
    if (raw->vcpus < 0 || raw->vcpus > VCPUS_MAX) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "--vcpu %d: out of range; give 1 to %d", raw->vcpus, VCPUS_MAX);
        return FALSE;
    }
    options->vcpus = (guint32)raw->vcpus;
    if (raw->bandwidth < 0 || raw->bandwidth > BANDWIDTH_MAX) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "--bandwidth %d: out of range; give 1 to %d, in MiB/s",
            raw->bandwidth, BANDWIDTH_MAX);
        return FALSE;
    }
    options->bandwidth_mibps = (guint32)raw->bandwidth;
    if (raw->memory && !cli_parse_mib(raw->memory, &options->mem_mib, error)) {
        g_prefix_error(error, "--memory: ");
        return FALSE;
    }
    options->wait = TRUE;
    if (raw->wait && !cli_parse_yes(raw->wait, &options->wait, error)) {
        g_prefix_error(error, "--wait: ");
        return FALSE;
    }
    return check_times(raw, error) && check_duration("deadline", raw->deadline, &options->deadline_s, error) &&
           check_duration("for", raw->lasts, &options->for_s, error) &&
           check_duration("timeout", raw->timeout, &options->timeout_s, error) &&
           check_name("to", options->to, error) && check_name("group", options->group, error) &&
           check_name("node", options->node, error) && check_domain(options->from_libvirt, error);
}

/* What is left after the options: the arguments, without the program's name and a "--" that ended the options. */
static void take_arguments(CliOptions *options, char **words)
{
    g_autoptr(GPtrArray) args = g_ptr_array_new();
    gboolean ended = FALSE;
    for (char **word = words + 1; *word; word++) {
        if (!ended && g_str_equal(*word, "--"))
            ended = TRUE;
        else
            g_ptr_array_add(args, g_strdup(*word));
    }
    options->n_args = args->len;
    g_ptr_array_add(args, NULL);
    options->args = (char **)g_ptr_array_free(g_steal_pointer(&args), FALSE);
}

/* GOption reads "--restart=no" as --restart; an admin does not. */
static gboolean check_flags(CliOptionSet set, char *const *argv, GError **error)
{
    for (char *const *word = argv; *word && !g_str_equal(*word, "--"); word++) {
        const char *value = g_str_has_prefix(*word, "--") ? strchr(*word, '=') : NULL;
        for (guint i = 0; value && i < G_N_ELEMENTS(rows); i++) {
            gsize len = (gsize)(value - *word) - 2;
            if (rows[i].value || (rows[i].option && !(set & rows[i].option)) || strlen(rows[i].name) != len ||
                strncmp(*word + 2, rows[i].name, len) != 0)
                continue;
            g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s: --%s takes no value; leave it out or write --%s", *word,
                rows[i].name, rows[i].name);
            return FALSE;
        }
    }
    return TRUE;
}

/* "--restart=VM,VM" names some, where "--restart" means all: GOption knows an option in one of the two forms alone.
 * Returns: (transfer full) the other words. */
static char **take_restarts(CliOptionSet set, char *const *argv, CliOptions *options)
{
    static const char head[] = "--" RESTART "=";
    g_autoptr(GStrvBuilder) others = g_strv_builder_new(), named = g_strv_builder_new();
    gboolean ended = !(set & CLI_OPTION_RESTART);
    guint n = 0;
    for (char *const *word = argv; *word; word++) {
        ended = ended || g_str_equal(*word, "--");
        gboolean answer = FALSE, names = !ended && g_str_has_prefix(*word, head) && (*word)[strlen(head)] &&
                                        !cli_parse_yes(*word + strlen(head), &answer, NULL); /* check_flags refuses it */
        g_strv_builder_add(names ? named : others, names ? *word + strlen(head) : *word);
        n += names;
    }
    options->restarts = n ? g_strv_builder_end(named) : NULL;
    return g_strv_builder_end(others);
}

gboolean cli_options_parse(CliOptionSet set, char *const *argv, CliOptions *ret_options, GError **error)
{
    g_auto(Raw) raw = {.lines = LINES_NOT_GIVEN, .lose = LOSE_NOT_GIVEN};
    g_auto(GStrv) plain = take_restarts(set, argv, &raw.options);
    if (!check_flags(set, plain, error))
        return FALSE;
    g_autoptr(GOptionContext) context = context_for(set, &raw);
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    g_strv_builder_add(builder, "hactl");
    for (char *const *word = plain; *word; word++)
        g_strv_builder_add(builder, *word);
    g_auto(GStrv) words = g_strv_builder_end(builder);
    g_autoptr(GError) wrong = NULL;
    if (!g_option_context_parse_strv(context, &words, &wrong)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE, "%s", wrong->message);
        return FALSE;
    }
    if (!check_values(&raw, error))
        return FALSE;
    take_arguments(&raw.options, words);
    *ret_options = raw.options;
    memset(&raw.options, 0, sizeof raw.options);
    return TRUE;
}

void cli_options_help(CliOptionSet set, GString *out)
{
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        const OptionRow *row = &rows[i];
        if (row->option != 0 && !(set & row->option))
            continue;
        g_autofree char *letter = row->letter ? g_strdup_printf("-%c, ", row->letter) : g_strdup("");
        g_autofree char *spelling =
            g_strconcat(letter, "--", row->name, row->value ? "=" : "", row->value ? row->value : "", NULL);
        g_string_append_printf(out, "  %-24s %s\n", spelling, row->help);
    }
}

void cli_options_words(CliOptionSet set, GString *out)
{
    for (guint i = 0; i < G_N_ELEMENTS(rows); i++) {
        if (rows[i].option == 0 || (set & rows[i].option))
            g_string_append_printf(out, "--%s%s\n", rows[i].name, rows[i].value ? "=" : "");
    }
}
