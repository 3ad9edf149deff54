/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_fence_login.h"

#include <string.h>
#include <sys/stat.h>

#include "agent/base/io_run.h"
#include "agent/core/model/ha_sorted.h"
#include "agent/io/cib/io_cib_xml.h"

#define AGENTS_DIR "/usr/sbin/"
#define SECRETS_DIR "/var/lib/pacemaker/lrm/secrets/" /* where cibsecret keeps them */
#define SECRET "lrm://"
#define REASON_BYTES_MAX 300u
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
    return "//primitive[@class='stonith'] | //template[@class='stonith'] | "
           "//primitive[@template=//template[@class='stonith']/@id] | //rsc_location[@node]";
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
    for (guint i = 0; lines[i]; i++) {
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

static void add_file(GChecksum *sum, const char *path)
{
    struct stat status = {0};
    int there = stat(path, &status);
    g_autofree char *text = g_strdup_printf("%s %d %" G_GINT64_FORMAT " %" G_GINT64_FORMAT ".%ld %o;", path, there,
        (gint64)status.st_size, (gint64)status.st_mtim.tv_sec, status.st_mtim.tv_nsec, status.st_mode);
    g_checksum_update(sum, (const guchar *)text, -1);
}

char *io_fence_login_stamp(const IoFenceLogin *device)
{
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
    g_autofree char *input = io_fence_login_input(device), *agent = g_strconcat(AGENTS_DIR, device->agent, NULL);
    g_checksum_update(sum, (const guchar *)input, -1);
    add_file(sum, agent);
    for (guint i = 0; i < device->parameters->len; i++) {
        g_auto(GStrv) words = NULL;
        g_shell_parse_argv(((const HaFenceParameter *)device->parameters->pdata[i])->value, NULL, &words, NULL);
        for (char **word = words; word && *word; word++)
            if (g_path_is_absolute(*word))
                add_file(sum, *word);
    }
    return g_strdup(g_checksum_get_string(sum));
}

/* ---- here and now ---- */

/* ipmitool's words, src/plugins/lanplus/lanplus.c. */
const char *io_fence_login_cause(const char *err)
{
    if (strstr(err, "indicates an error : unauthorized name"))
        return "the device has no user with this name (parameter username)";
    if (strstr(err, "RAKP 2 HMAC is invalid"))
        return "the device rejected the password";
    return NULL;
}

/* fence_ipmilan, by any of its names, says the same of everything; only when it is verbose it passes ipmitool's words
 * on. Returns: static; NULL. */
static const char *cause_of(const IoFenceLogin *device, const char *const *argv, const char *input)
{
    static const char *const agents[] = {"fence_ipmilan", "fence_idrac", "fence_ilo3", "fence_ilo4", "fence_ilo5",
        "fence_imm", "fence_ipmilanplus", NULL};
    if (!g_strv_contains(agents, device->agent))
        return NULL;
    g_autofree char *verbose = g_strconcat(input, "verbose=1\nverbose_level=2\n", NULL);
    g_autoptr(IoRun) run = io_run(argv, verbose, RUN_MS);
    return run->error ? io_fence_login_cause(run->err) : NULL;
}

char *io_fence_login_try(const IoFenceLogin *device, gint64 *ret_took_ms)
{
    g_autofree char *path = NULL, *input = io_fence_login_input(device);
    g_autofree const char **argv = io_fence_login_argv(device, &path);
    gint64 begun_us = g_get_monotonic_time();
    *ret_took_ms = 0;
    if (!argv)
        return g_strdup_printf(
            "the fence agent %s is not installed on that host", device->agent ? device->agent : "(none)");
    g_autoptr(IoRun) run = io_run(argv, input, RUN_MS);
    *ret_took_ms = (g_get_monotonic_time() - begun_us) / 1000;
    if (!run->error)
        return NULL;
    if (run->outcome == IO_TOOL_TIMED_OUT || *ret_took_ms >= IO_FENCE_LOGIN_S * 1000)
        return g_strdup_printf("no response within %d s", IO_FENCE_LOGIN_S);
    const char *cause = cause_of(device, argv, input);
    return cause ? g_strdup(cause)
                 : io_fence_login_reason(run->outcome == IO_TOOL_EXITED || *run->err ? run->err : run->error);
}
