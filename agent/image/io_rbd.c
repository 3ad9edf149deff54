/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/image/io_rbd.h"

#include "agent/base/io_run.h"
#include "agent/core/settings/ha_rbd.h"

#include <gio/gio.h>
#include <string.h>

#define SECRETS "/etc/libvirt/secrets"
#define LOGIN_S "20"

void io_rbd_free(IoRbd *rbd)
{
    if (!rbd)
        return;
    char *const members[] = {
        rbd->conf, rbd->monitors, rbd->user, rbd->key_file, rbd->pool, rbd->image, rbd->name, rbd->id};
    for (gsize i = 0; i < G_N_ELEMENTS(members); i++)
        g_free(members[i]);
    g_free(rbd);
}

/* ---- logins ---- */

static const char *root(void)
{
    const char *named = g_getenv(IO_RBD_ROOT_ENV);
    return named ? named : "";
}

static char *key_file_of(const char *uuid)
{
    g_autofree char *lower = g_ascii_strdown(uuid, -1);
    return g_strdup_printf("%s" SECRETS "/%s.base64", root(), lower);
}

IoRbd *io_rbd_of_path(const char *path, GError **error)
{
    g_auto(GStrv) parts = ha_rbd_split(path);
    if (!parts) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_INVALID_FILENAME,
            "%s is not in an RBD pool; run 'hactl volume list' to see the volumes", path);
        return NULL;
    }
    g_autoptr(IoRbd) rbd = g_new0(IoRbd, 1);
    g_autoptr(GKeyFile) file = g_key_file_new();
    g_autofree char *conf = ha_rbd_conf(parts[0]);
    *rbd = (IoRbd){.conf = g_strconcat(root(), conf, NULL),
        .pool = g_strdup(parts[1]),
        .image = g_strdup(parts[2]),
        .name = g_strdup(parts[0])};
    if (g_key_file_load_from_file(file, rbd->conf, G_KEY_FILE_NONE, NULL)) {
        rbd->user = g_key_file_get_value(file, IO_RBD_SECTION, "user", NULL);
        rbd->id = g_key_file_get_value(file, IO_RBD_SECTION, "secret", NULL);
    }
    rbd->key_file = rbd->user && rbd->id && g_uuid_string_is_valid(rbd->id) ? key_file_of(rbd->id) : NULL;
    if (rbd->key_file && g_file_test(rbd->key_file, G_FILE_TEST_IS_REGULAR))
        return g_steal_pointer(&rbd);
    g_set_error(error, G_IO_ERROR, G_IO_ERROR_NOT_INITIALIZED,
        "pool %s is not set up on this host, which lacks %s; run 'hactl pool check'", rbd->name,
        rbd->key_file ? "its key" : conf);
    return NULL;
}

/* From libvirt's files, so that the resource agent and a probe need no connection to it. */
static char *uuid_of_usage(const char *usage)
{
    g_autofree char *secrets = g_strconcat(root(), SECRETS, NULL);
    g_autoptr(GDir) directory = g_dir_open(secrets, 0, NULL);
    for (const char *file = NULL; directory && (file = g_dir_read_name(directory));) {
        g_autofree char *path = g_build_filename(secrets, file, NULL), *text = NULL;
        if (!g_str_has_suffix(file, ".xml") || !g_file_get_contents(path, &text, NULL, NULL))
            continue;
        g_autoptr(xmlDoc) doc = io_xml_parse(text, -1, NULL);
        const xmlNode *use = io_xml_child(io_xml_root(doc), "usage");
        g_autofree char *name = io_xml_copy_content(io_xml_child(use, "name"));
        if (io_xml_attr_is(use, "type", "ceph") && g_strcmp0(name, usage) == 0)
            return io_xml_copy_content(io_xml_child(io_xml_root(doc), "uuid"));
    }
    return NULL;
}

static char *monitors_of(const xmlNode *source)
{
    GString *list = g_string_new(NULL);
    for (const xmlNode *host = io_xml_child(source, "host"); host; host = io_xml_next(host, "host")) {
        const char *name = io_xml_attr(host, "name"), *port = io_xml_attr(host, "port");
        if (name)
            g_string_append_printf(list, strchr(name, ':') ? "%s[%s]%s%s" : "%s%s%s%s", list->len ? "," : "", name,
                port ? ":" : "", port ? port : "");
    }
    return g_string_free(list, list->len == 0);
}

static gboolean find_key(IoRbd *rbd, const xmlNode *secret, GError **error)
{
    const char *usage = io_xml_attr(secret, "usage");
    g_autofree char *uuid = usage ? uuid_of_usage(usage) : io_xml_copy_attr(secret, "uuid");
    rbd->key_file = uuid && g_uuid_string_is_valid(uuid) ? key_file_of(uuid) : NULL;
    if (rbd->key_file && g_file_test(rbd->key_file, G_FILE_TEST_IS_REGULAR))
        return TRUE;
    g_set_error(error, G_IO_ERROR, G_IO_ERROR_NOT_INITIALIZED,
        "libvirt on this host has no stored value for the secret %s",
        usage  ? usage
        : uuid ? uuid
               : "of the disk");
    return FALSE;
}

IoRbd *io_rbd_of_disk(const xmlNode *disk, GError **error)
{
    const xmlNode *source = io_xml_child(disk, "source"), *inner = io_xml_child(source, "auth");
    const xmlNode *auth = inner ? inner : io_xml_child(disk, "auth");
    const char *name = io_xml_attr(source, "name"), *slash = name ? strchr(name, '/') : NULL;
    g_autoptr(IoRbd) rbd = g_new0(IoRbd, 1);
    *rbd = (IoRbd){.conf = io_xml_copy_attr(io_xml_child(source, "config"), "file"),
        .monitors = monitors_of(source),
        .user = io_xml_copy_attr(auth, "username"),
        .pool = slash ? g_strndup(name, (gsize)(slash - name)) : NULL,
        .image = g_strdup(slash ? slash + 1 : name)};
    return !auth || find_key(rbd, io_xml_child(auth, "secret"), error) ? g_steal_pointer(&rbd) : NULL;
}

char *io_rbd_source_xml(const IoRbd *rbd)
{
    g_autofree char *conf = ha_rbd_conf(rbd->name);
    return g_markup_printf_escaped("<source protocol='rbd' name='%s/%s'>\n"
                                   "    <config file='%s'/>\n"
                                   "    <auth username='%s'>\n"
                                   "      <secret type='ceph' usage='" HA_RBD_STEM "%s'/>\n"
                                   "    </auth>\n"
                                   "  </source>",
        rbd->pool, rbd->image, conf, rbd->user, rbd->name);
}

/* ---- the tool ---- */

/* A rollback must not outlive the command that holds its VM. */
static GStrv command_of(const IoRbd *rbd, const char *const *words, gboolean json)
{
    const char *const options[][2] = {{"--conf", rbd->conf}, {"--mon-host", rbd->monitors}, {"--id", rbd->user},
        {"--keyfile", rbd->key_file}, {"--client-mount-timeout", LOGIN_S}, {"--format", json ? "json" : NULL},
        {"--pool", rbd->pool}};
    g_autoptr(GStrvBuilder) argv = g_strv_builder_new();
    g_strv_builder_add_many(argv, "setpriv", "--pdeathsig", "KILL", "rbd", NULL);
    for (; *words && !g_str_equal(*words, "--"); words++)
        g_strv_builder_add(argv, *words);
    for (gsize i = 0; i < G_N_ELEMENTS(options); i++)
        if (options[i][1])
            g_strv_builder_add_many(argv, options[i][0], options[i][1], NULL);
    g_strv_builder_addv(argv, (const char **)words);
    return g_strv_builder_end(argv);
}

/* The library's log comes first. */
static const char *own_message(char *err)
{
    const char *first = g_str_has_prefix(err, "rbd: ") ? err : strstr(err, "\nrbd: ");
    const char *last = strrchr(g_strchomp(err), '\n');
    const char *start = first ? first : last ? last : err;
    g_strdelimit(err, "\r\n", ' ');
    return start + strspn(start, " ");
}

static char *run_once(const IoRbd *rbd, const char *const *words, gboolean json, guint timeout_ms, GError **error)
{
    g_autofree char *program = g_find_program_in_path("rbd");
    if (!program) {
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED, "rbd is not installed; install the package ceph-common");
        return NULL;
    }
    g_auto(GStrv) argv = command_of(rbd, words, json);
    g_autoptr(IoRun) tool = io_run((const char *const *)argv, NULL, timeout_ms);
    if (!tool->error)
        return g_strdup(tool->out);
    if (tool->outcome == IO_TOOL_EXITED && *tool->err)
        g_set_error_literal(error, G_IO_ERROR, g_io_error_from_errno(tool->exit_code), own_message(tool->err));
    else
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED, "%s; run 'hactl pool check'", tool->error);
    return NULL;
}

/* rbd also ends with ENOENT when the pool or a file of the login is missing. Then the image may well exist. */
static char *run(const IoRbd *rbd, const char *const *words, gboolean json, guint timeout_ms, GError **error)
{
    g_autoptr(GError) why = NULL;
    char *out = run_once(rbd, words, json, timeout_ms, &why);
    if (out)
        return out;
    g_autoptr(GError) of_pool = NULL;
    if (io_rbd_is_missing(why))
        g_free(run_once(rbd, (const char *const[]){"ls", NULL}, FALSE, IO_RBD_QUICK_MS, &of_pool));
    if (of_pool)
        g_set_error_literal(error, G_IO_ERROR, G_IO_ERROR_FAILED, of_pool->message);
    else
        g_propagate_error(error, g_steal_pointer(&why));
    return NULL;
}

char *io_rbd_run(const IoRbd *rbd, const char *const *words, guint timeout_ms, GError **error)
{
    return run(rbd, words, FALSE, timeout_ms, error);
}

char *io_rbd_run_on_image(const IoRbd *rbd, const char *const *words, guint timeout_ms, GError **error)
{
    g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
    g_strv_builder_addv(builder, (const char **)words);
    g_strv_builder_add_many(builder, "--", rbd->image, NULL);
    g_auto(GStrv) all = g_strv_builder_end(builder);
    return io_rbd_run(rbd, (const char *const *)all, timeout_ms, error);
}

JsonNode *io_rbd_ask(const IoRbd *rbd, const char *const *words, guint timeout_ms, GError **error)
{
    g_autofree char *out = run(rbd, words, TRUE, timeout_ms, error);
    JsonNode *node = out ? json_from_string(out, NULL) : NULL;
    if (out && !node)
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED, "the output of 'rbd %s' is not JSON", words[0]);
    return node;
}

GPtrArray *io_rbd_list(const IoRbd *rbd, const char *const *words, guint timeout_ms, GError **error)
{
    g_autoptr(JsonNode) node = io_rbd_ask(rbd, words, timeout_ms, error);
    if (node && !JSON_NODE_HOLDS_ARRAY(node))
        g_set_error(error, G_IO_ERROR, G_IO_ERROR_FAILED, "the output of 'rbd %s' is not a list", words[0]);
    if (!node || !JSON_NODE_HOLDS_ARRAY(node))
        return NULL;
    JsonArray *array = json_node_get_array(node);
    GPtrArray *objects = g_ptr_array_new_with_free_func((GDestroyNotify)json_object_unref);
    for (guint i = 0; i < json_array_get_length(array); i++)
        if (JSON_NODE_HOLDS_OBJECT(json_array_get_element(array, i)))
            g_ptr_array_add(objects, json_node_dup_object(json_array_get_element(array, i)));
    return objects;
}

gboolean io_rbd_is_missing(const GError *error)
{
    return g_error_matches(error, G_IO_ERROR, G_IO_ERROR_NOT_FOUND);
}

gboolean io_rbd_is_busy(const GError *error)
{
    return g_error_matches(error, G_IO_ERROR, G_IO_ERROR_BUSY);
}
