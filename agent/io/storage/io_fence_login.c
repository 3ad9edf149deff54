/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_fence_login.h"

#include <string.h>

#include "agent/base/io_run.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_wording.h"
#include "agent/io/storage/io_rejected.h"
#include "agent/local/io_cib_xml.h"

#define AGENTS_DIR "/usr/sbin/"
#define SECRETS_DIR "/var/lib/pacemaker/lrm/secrets/" /* where cibsecret keeps them */
#define SECRET "lrm://"
#define REASON_BYTES_MAX 300u
#define BUSY_MS 1000                            /* a failure that comes sooner may be a BMC without a free session */
#define RUN_MS ((IO_FENCE_LOGIN_S + 5) * 1000u) /* after timeout(1) has had its turn */

/* ---- what the CIB says ---- */

static void parameter_free(gpointer data)
{
    HaFenceParameter *parameter = data;
    g_free(parameter->name);
    g_free(parameter->value);
    g_free(parameter);
}

void io_fence_login_free(IoFenceLogin *device)
{
    if (!device)
        return;
    g_free(device->id);
    g_free(device->agent);
    g_ptr_array_unref(device->banned);
    g_ptr_array_unref(device->parameters);
    g_free(device);
}

const char *io_fence_login_xpath(void)
{
    /* A path in a predicate is evaluated anew for each VM, and pacemaker-based serves nobody meanwhile. */
    return "//primitive[@class='stonith'] | //template[@class='stonith'] | "
           "//primitive[@template][@template=/cib/configuration/resources/template[@class='stonith']/@id] | "
           "//rsc_location[@node]";
}

static void take_parameters(const xmlNode *owner, IoFenceLogin *device)
{
    const xmlNode *set = io_xml_child(owner, "instance_attributes");
    for (; set; set = io_xml_next(set, "instance_attributes")) {
        for (const xmlNode *pair = io_xml_child(set, "nvpair"); pair; pair = io_xml_next(pair, "nvpair")) {
            const char *name = io_xml_attr(pair, "name"), *value = io_xml_attr(pair, "value");
            if (!name || !value || ha_sorted_find(device->parameters, name))
                continue;
            HaFenceParameter *parameter = g_new0(HaFenceParameter, 1);
            *parameter = (HaFenceParameter){.name = g_strdup(name), .value = g_strdup(value)};
            ha_sorted_put(device->parameters, parameter);
        }
    }
}

static void take_bans(const xmlNode *root, IoFenceLogin *device)
{
    const xmlNode *location = io_xml_child(root, "rsc_location");
    for (; location; location = io_xml_next(location, "rsc_location"))
        if (io_xml_attr_is(location, "rsc", device->id) && io_xml_attr_is(location, "score", "-INFINITY"))
            g_ptr_array_add(device->banned, g_strdup(io_xml_attr(location, "node")));
}

static IoFenceLogin *device_of(const xmlNode *root, const xmlNode *primitive)
{
    const char *name = io_xml_attr(primitive, "template");
    const xmlNode *template = name ? io_xml_find(root, "template", "id", name) : NULL;
    const char *role = io_xml_value(primitive, "meta_attributes", "target-role");
    IoFenceLogin *device = g_new0(IoFenceLogin, 1);
    device->id = g_strdup(io_xml_attr(primitive, "id"));
    device->agent = g_strdup(io_xml_attr(template ? template : primitive, "type"));
    device->disabled = role && g_ascii_strcasecmp(role, "Stopped") == 0;
    device->banned = g_ptr_array_new_with_free_func(g_free);
    device->parameters = g_ptr_array_new_with_free_func(parameter_free);
    take_parameters(primitive, device); /* they outrank the template's */
    take_parameters(template, device);
    take_bans(root, device);
    return device;
}

GPtrArray *io_fence_login_read(const char *xml)
{
    GPtrArray *devices = g_ptr_array_new_with_free_func((GDestroyNotify)io_fence_login_free);
    /* One match stands alone, several below <xpath-query>. */
    g_autofree char *whole = g_strdup_printf("<all>%s</all>", xml);
    xmlDoc *doc = io_xml_parse_whole(whole);
    const xmlNode *root = io_xml_root(doc);
    const xmlNode *several = io_xml_child(root, "xpath-query");
    root = several ? several : root;
    const xmlNode *primitive = io_xml_child(root, "primitive");
    for (; primitive; primitive = io_xml_next(primitive, "primitive"))
        if (io_xml_attr(primitive, "id"))
            g_ptr_array_add(devices, device_of(root, primitive));
    xmlFreeDoc(doc);
    return devices;
}

/* ---- the agent ---- */

const char **io_fence_login_argv(const IoFenceLogin *device, char **ret_path)
{
    g_autofree char *path = device->agent ? g_strconcat(AGENTS_DIR, device->agent, NULL) : NULL;
    if (!path || !g_str_has_prefix(device->agent, "fence_") || !g_file_test(path, G_FILE_TEST_IS_EXECUTABLE))
        return NULL;
    const char **argv = g_new0(const char *, 6);
    argv[0] = "timeout"; /* an agent leaves its own children behind when it is only killed */
    argv[1] = "--kill-after=2";
    argv[2] = G_STRINGIFY(IO_FENCE_LOGIN_S);
    argv[3] = *ret_path = g_steal_pointer(&path);
    return argv;
}

/* Pacemaker keeps some to itself (lib/fencing/st_actions.c). */
static gboolean is_pacemakers(const char *name)
{
    static const char *const own[] = {"action", "stonith-timeout", "provides", "priority", NULL};
    return g_str_has_prefix(name, "pcmk_") || g_str_has_prefix(name, "CRM_meta") || g_strv_contains(own, name);
}

static char *value_of(const IoFenceLogin *device, const HaFenceParameter *parameter)
{
    char *text = NULL;
    if (!g_str_has_prefix(parameter->value, SECRET))
        return g_strdup(parameter->value);
    g_autofree char *path = g_strconcat(SECRETS_DIR, device->id, "/", parameter->name, NULL);
    return g_file_get_contents(path, &text, NULL, NULL) ? g_strchomp(text) : g_strdup("");
}

char *io_fence_login_input(const IoFenceLogin *device)
{
    const HaFenceParameter *action = ha_sorted_find(device->parameters, "pcmk_monitor_action");
    GString *input = g_string_new(NULL);
    for (guint i = 0; i < device->parameters->len; i++) {
        const HaFenceParameter *parameter = device->parameters->pdata[i];
        if (is_pacemakers(parameter->name))
            continue;
        g_autofree char *value = value_of(device, parameter);
        g_string_append_printf(input, "%s=%s\n", parameter->name, value);
    }
    g_string_append_printf(input, "action=%s\n", action ? action->value : "monitor");
    return g_string_free(input, FALSE);
}

/* "2026-12-22 11:41:02,662 ERROR: Failed: Unable to ..." */
static const char *after_stamp(const char *line)
{
    const char *error = strstr(line, " ERROR: ");
    const char *text = error ? error + strlen(" ERROR: ") : line;
    return g_str_has_prefix(text, "Failed: ") ? text + strlen("Failed: ") : text;
}

char *io_fence_login_reason(const char *err)
{
    g_auto(GStrv) lines = g_strsplit(err, "\n", -1);
    GString *text = g_string_new(NULL);
    gboolean verbose = FALSE; /* within a message that the agent logs only when it is verbose */
    for (guint i = 0; lines[i]; i++) {
        if (strstr(lines[i], " INFO: ") || strstr(lines[i], " DEBUG: "))
            verbose = TRUE;
        else if (strstr(lines[i], " ERROR: ") || strstr(lines[i], " WARNING: ") ||
                 g_str_has_prefix(lines[i], "Traceback"))
            verbose = FALSE;
        if (verbose)
            continue;
        if (strstr(lines[i], "Warning: ")) { /* Python's own, and the line of code that it shows */
            i += lines[i + 1] && g_str_has_prefix(lines[i + 1], "  ");
            continue;
        }
        const char *said = after_stamp(g_strstrip(lines[i]));
        if (*said && !strstr(text->str, said) && text->len + strlen(said) < REASON_BYTES_MAX)
            g_string_append_printf(text, "%s%s", text->len ? "; " : "", said);
    }
    if (!text->len)
        g_string_assign(text, "the fence agent gave no reason");
    g_autofree char *raw = g_string_free(text, FALSE);
    return g_utf8_make_valid(raw, -1);
}

/* ---- when to look again ---- */

char *io_fence_login_stamp(const IoFenceLogin *device)
{
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
    g_autofree char *input = io_fence_login_input(device), *agent = g_strconcat(AGENTS_DIR, device->agent, NULL);
    g_checksum_update(sum, (const guchar *)input, -1);
    io_rejected_stamp_files(sum, agent);
    for (guint i = 0; i < device->parameters->len; i++)
        io_rejected_stamp_files(sum, ((const HaFenceParameter *)device->parameters->pdata[i])->value);
    return g_strdup(g_checksum_get_string(sum));
}

/* ---- here and now ---- */

/* ipmitool's words (src/plugins/lanplus/lanplus.c, src/plugins/lan/lan.c), and urllib3's log of a request. */
const char *io_fence_login_cause(const char *err)
{
    if (strstr(err, "indicates an error : unauthorized name") || strstr(err, "Invalid user name"))
        return "the device has no user with this name (parameter username)";
    if (strstr(err, "RAKP 2 HMAC is invalid"))
        return "the device rejected the password";
    if (strstr(err, "Activate Session command failed")) /* IPMI 1.5: it answered the step before, and is silent now */
        return "the device did not accept the password";
    if (strstr(err, "HTTP/1.1\" 401 "))
        return "the device rejected the user name or password";
    return NULL;
}

/* These say the same of every failure, and show a rejected login only when they are verbose. */
static gboolean tells_when_verbose(const IoFenceLogin *device)
{
    static const char *const agents[] = {"fence_ipmilan", "fence_idrac", "fence_ilo3", "fence_ilo4", "fence_ilo5",
        "fence_imm", "fence_ipmilanplus", "fence_redfish", NULL};
    return g_strv_contains(agents, device->agent);
}

static IoRun *run_agent(const char *const *argv, const char *input, gboolean verbose, gint64 *ret_took_ms)
{
    g_autofree char *all = g_strconcat(input, verbose ? "verbose=1\nverbose_level=2\n" : "", NULL);
    gint64 begun_us = g_get_monotonic_time();
    IoRun *run = io_run(argv, all, RUN_MS);
    *ret_took_ms = (g_get_monotonic_time() - begun_us) / 1000;
    return run;
}

char *io_fence_login_try(const IoFenceLogin *device, gint64 *ret_took_ms, gboolean *ret_rejected)
{
    g_autofree char *path = NULL, *input = io_fence_login_input(device);
    g_autofree const char **argv = io_fence_login_argv(device, &path);
    *ret_took_ms = 0;
    *ret_rejected = FALSE;
    if (!argv)
        return g_strdup_printf(
            "the fence agent %s" HA_WORDING_NOT_INSTALLED " on that host", device->agent ? device->agent : "(none)");
    /* A verbose agent hides the password from the system log, but not this key: it is verbose only after a failure. */
    gboolean tells = tells_when_verbose(device), has_key = ha_sorted_find(device->parameters, "hexadecimal_kg") != NULL;
    g_autoptr(IoRun) run = run_agent(argv, input, tells && !has_key, ret_took_ms);
    if (run->error && tells && has_key && *ret_took_ms < IO_FENCE_LOGIN_S * 1000) {
        io_run_free(run);
        run = run_agent(argv, input, TRUE, ret_took_ms);
    }
    if (!run->error)
        return NULL;
    if (run->outcome == IO_TOOL_TIMED_OUT || *ret_took_ms >= IO_FENCE_LOGIN_S * 1000)
        return g_strdup_printf("no response within %d s", IO_FENCE_LOGIN_S);
    const char *cause = io_fence_login_cause(run->err);
    g_autofree char *said = io_fence_login_reason(run->outcome == IO_TOOL_EXITED || *run->err ? run->err : run->error);
    *ret_rejected = cause != NULL;
    /* Without its password file the agent logs in with an empty password. */
    return cause && !strstr(said, "No such file") ? g_strdup(cause) : g_steal_pointer(&said);
}

char *io_fence_login_poll(const IoFenceLogin *device, const char *rejected_dir, gint64 *ret_took_ms)
{
    g_autofree char *stamp = io_fence_login_stamp(device);
    g_autofree char *reason = io_rejected_get(rejected_dir, device->id, stamp);
    gboolean rejected = FALSE;
    *ret_took_ms = 0;
    if (reason)
        return g_steal_pointer(&reason);
    reason = io_fence_login_try(device, ret_took_ms, &rejected);
    if (reason && !rejected && *ret_took_ms < BUSY_MS) {
        g_free(reason);
        reason = io_fence_login_try(device, ret_took_ms, &rejected);
    }
    if (!rejected)
        return g_steal_pointer(&reason);
    *ret_took_ms = 0;
    return io_rejected_put(rejected_dir, device->id, stamp, reason);
}
