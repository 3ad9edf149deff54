/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/ops/create/cli_seed.h"

#include "agent/base/io_run.h"
#include "agent/cli/cli_error.h"
#include "agent/job/job.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <json-glib/json-glib.h>
#include <string.h>
#include <unistd.h>
#include <yaml.h>

#define FILE_MIB_MAX 16U
#define MIME_HEADER_BYTES 4096 /* cloud-init looks so far for MIME-Version */
#define HOSTNAME_LABEL_MAX 63U
#define BOM "\357\273\277"

static const char *const temporary_files[] = {"user-data", "meta-data", "network-config", "seed.iso"};

void cli_seed_free(CliSeed *seed)
{
    for (gsize i = 0; seed->dir && i < G_N_ELEMENTS(temporary_files); i++) {
        g_autofree char *path = g_build_filename(seed->dir, temporary_files[i], NULL);
        g_unlink(path);
    }
    if (seed->dir && g_rmdir(seed->dir) != 0)
        cli_error_warn(seed->dir, "cannot remove this directory, which may hold cloud-init user data; remove it");
    else if (seed->dir)
        job_file_gone(seed->dir);
    g_clear_pointer(&seed->user_data, g_bytes_unref);
    g_clear_pointer(&seed->network_config, g_bytes_unref);
    g_ptr_array_unref(seed->keys);
    g_free(seed->dir);
    g_free(seed->image);
    g_free(seed);
}

/* ---- checks ---- */

static gboolean refuse(const char *why, GError **error)
{
    g_set_error_literal(error, CLI_ERROR, CLI_EXIT_REFUSED, why);
    return FALSE;
}

static gboolean matches(const char *pattern, const char *text)
{
    return g_regex_match_simple(pattern, text, G_REGEX_CASELESS, G_REGEX_MATCH_DEFAULT);
}

/* Returns: (transfer full) without a BOM. */
static char *text_of(GBytes *given, GError **error)
{
    gsize len = 0;
    const char *data = g_bytes_get_data(given, &len);
    if (len == 0 || !g_utf8_validate_len(data, len, NULL)) {
        refuse(len ? "is not UTF-8 text; save it as UTF-8" : "is empty; check the path", error);
        return NULL;
    }
    gsize skip = len >= strlen(BOM) && memcmp(data, BOM, strlen(BOM)) == 0 ? strlen(BOM) : 0;
    return g_strndup(data + skip, len - skip);
}

static gboolean check_yaml_document(yaml_parser_t *parser, gboolean first, GError **error)
{
    yaml_document_t document;
    if (!yaml_parser_load(parser, &document)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "is not valid YAML: line %zu: %s; correct it",
            parser->problem_mark.line + 1, parser->problem ? parser->problem : "syntax error");
        return FALSE;
    }
    const yaml_node_t *root = yaml_document_get_root_node(&document);
    gboolean ok = !root || (first && root->type == YAML_MAPPING_NODE);
    yaml_document_delete(&document);
    return ok || refuse(first ? "is not a YAML mapping; write it as lines of the form \"key: value\""
                              : "holds more than one YAML document; remove the \"---\" between them",
                     error);
}

static gboolean check_yaml(const char *text, GError **error)
{
    yaml_parser_t parser;
    yaml_parser_initialize(&parser);
    yaml_parser_set_input_string(&parser, (const unsigned char *)text, strlen(text));
    gboolean ok = check_yaml_document(&parser, TRUE, error) && check_yaml_document(&parser, FALSE, error);
    yaml_parser_delete(&parser);
    return ok;
}

static GBytes *bytes_of(const char *text)
{
    return g_bytes_new(text, strlen(text));
}

GBytes *cli_seed_user_data(GBytes *given, GError **error)
{
    gsize len = 0;
    const char *data = g_bytes_get_data(given, &len);
    if (len > 2 && memcmp(data, "\037\213", 2) == 0) /* cloud-init unpacks gzip */
        return g_bytes_ref(given);
    g_autofree char *text = text_of(given, error);
    if (!text)
        return NULL;
    if (matches("^\\s*#cloud-config(?!-)", text))
        return check_yaml(text, error) ? bytes_of(text) : NULL;
    if (matches("^\\s*(#!|#cloud-boothook)", text)) {
        g_autoptr(GString) script = g_string_new(g_strchug(text));
        if (matches("^[^\\n]*\\r\\n", text)) /* the kernel would look for "/bin/sh\r" */
            g_string_replace(script, "\r\n", "\n", 0);
        return bytes_of(script->str);
    }
    g_autofree char *header = g_ascii_strdown(text, (gssize)MIN(strlen(text), MIME_HEADER_BYTES));
    if (strstr(header, "mime-version:") ||
        matches("^\\s*(#include|#part-handler|#cloud-config-(archive|jsonp)|## template: ?jinja)", text))
        return bytes_of(text);
    refuse("does not begin with #cloud-config and is neither a script nor a MIME archive, so cloud-init would ignore "
           "it; make #cloud-config its first line",
        error);
    return NULL;
}

static GBytes *network_config(GBytes *given, GError **error)
{
    g_autofree char *text = text_of(given, error);
    return text && check_yaml(text, error) ? bytes_of(text) : NULL;
}

gboolean cli_seed_add_keys(GBytes *given, GPtrArray *keys, GError **error)
{
    g_autofree char *text = text_of(given, error);
    guint before = keys->len;
    if (!text)
        return FALSE;
    if (matches("PRIVATE KEY-|^PuTTY-User-Key-File", text))
        return refuse("is a private key; give the public key, which is usually the file ending in .pub", error);
    if (matches("BEGIN SSH2 PUBLIC KEY", text))
        return refuse("is not in OpenSSH's format; convert it with 'ssh-keygen -i -f FILE'", error);
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    for (guint i = 0; lines[i]; i++) {
        const char *line = g_strstrip(lines[i]);
        if (*line == '\0' || *line == '#')
            continue;
        if (!matches("(^|\\s)(ssh|ecdsa|sk)-\\S+\\s+AAAA[a-z0-9+/]{40,}=*(\\s|$)", line)) {
            g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
                "has something other than an SSH public key in line %u; give a .pub or authorized_keys file", i + 1);
            return FALSE;
        }
        g_ptr_array_add(keys, g_strdup(line));
    }
    return keys->len > before || refuse("holds no SSH public key; give a .pub or authorized_keys file", error);
}

char *cli_seed_hostname(const char *vm)
{
    g_autofree char *ascii = g_str_to_ascii(vm, "C"), *lower = g_ascii_strdown(ascii, -1);
    GString *name = g_string_new(NULL);
    gsize label = 0; /* where the current one begins */
    char separator = '\0';
    for (const char *at = lower; *at; at++) {
        if (!g_ascii_isalnum(*at)) {
            separator = *at == '.' || separator == '.' ? '.' : '-';
            continue;
        }
        gboolean separate = separator && name->len;
        label = separate && separator == '.' ? name->len + 1 : label;
        if (name->len + (separate ? 2 : 1) - label > HOSTNAME_LABEL_MAX)
            break;
        if (separate)
            g_string_append_c(name, separator);
        g_string_append_c(name, *at);
        separator = '\0';
    }
    if (name->len == 0)
        g_string_append(name, "vm");
    return g_string_free(name, FALSE);
}

/* ---- files ---- */

/* It may be a pipe. */
static GBytes *read_file(const char *path, GError **error)
{
    g_autoptr(GByteArray) content = g_byte_array_new();
    guint8 buffer[4096];
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    gssize n = fd < 0 ? -1 : 1;
    while (n > 0 && content->len <= FILE_MIB_MAX << 20U && (n = read(fd, buffer, sizeof buffer)) > 0)
        g_byte_array_append(content, buffer, (guint)n);
    if (n < 0)
        g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "cannot be read: %s; check the path", g_strerror(errno));
    else if (n > 0)
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED, "is larger than %u MiB; check the path", FILE_MIB_MAX);
    if (fd >= 0)
        close(fd);
    return n == 0 ? g_byte_array_free_to_bytes(g_steal_pointer(&content)) : NULL;
}

static GBytes *read_checked(const char *path, GBytes *(*check)(GBytes *, GError **), GError **error)
{
    g_autoptr(GBytes) given = read_file(path, error);
    GBytes *checked = given ? check(given, error) : NULL;
    if (!checked)
        g_prefix_error(error, "%s ", path);
    return checked;
}

/* The image's default user is renamed, so that it keeps its sudo rule and gets the keys. */
static GBytes *user_data_for(const char *user, GError **error)
{
    if (!user)
        return bytes_of("#cloud-config\n{}\n");
    if (!g_regex_match_simple("^[a-z_][a-z0-9_.-]{0,31}\\z", user, G_REGEX_DEFAULT, G_REGEX_MATCH_DEFAULT)) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_USAGE,
            "invalid user name \"%s\"; use up to 32 lowercase letters, digits, \"_\", \".\" and \"-\", beginning with "
            "a "
            "letter",
            user);
        return NULL;
    }
    if (g_str_equal(user, "root"))
        return bytes_of("#cloud-config\ndisable_root: false\n");
    g_autofree char *text = g_strdup_printf("#cloud-config\nuser:\n  name: \"%s\"\n", user);
    return bytes_of(text);
}

CliSeed *cli_seed_read(const CliOptions *options, GError **error)
{
    g_autoptr(CliSeed) seed = g_new0(CliSeed, 1);
    seed->keys = g_ptr_array_new_with_free_func(g_free);
    seed->user_data = options->cloud_init ? read_checked(options->cloud_init, cli_seed_user_data, error)
                                          : user_data_for(options->user, error);
    if (!seed->user_data)
        return NULL;
    seed->network_config = options->file ? read_checked(options->file, network_config, error) : NULL;
    if (options->file && !seed->network_config)
        return NULL;
    for (char **path = options->ssh_keys; path && *path; path++) {
        g_autoptr(GBytes) given = read_file(*path, error);
        if (!given || !cli_seed_add_keys(given, seed->keys, error)) {
            g_prefix_error(error, "%s ", *path);
            return NULL;
        }
    }
    return g_steal_pointer(&seed);
}

/* JSON is YAML. Keys that stand here add to those of the user data. */
static GBytes *meta_data(const CliSeed *seed, const char *vm, const char *uuid)
{
    g_autofree char *hostname = cli_seed_hostname(vm);
    g_autoptr(JsonNode) root = json_node_new(JSON_NODE_OBJECT);
    JsonObject *object = json_object_new();
    JsonArray *keys = json_array_new();
    json_node_take_object(root, object);
    for (guint i = 0; i < seed->keys->len; i++)
        json_array_add_string_element(keys, seed->keys->pdata[i]);
    json_object_set_string_member(object, "instance-id", uuid);
    json_object_set_string_member(object, "local-hostname", hostname);
    json_object_set_array_member(object, "public-keys", keys);
    g_autofree char *text = json_to_string(root, TRUE);
    return bytes_of(text);
}

/* Returns: (transfer full) its path. */
static char *write_file(const CliSeed *seed, const char *name, GBytes *content, GError **error)
{
    g_autofree char *path = g_build_filename(seed->dir, name, NULL);
    gsize len = 0;
    const char *data = g_bytes_get_data(content, &len);
    return g_file_set_contents_full(path, data, (gssize)len, G_FILE_SET_CONTENTS_NONE, 0600, error)
               ? g_steal_pointer(&path)
               : NULL;
}

static gboolean run_localds(CliSeed *seed, GBytes *meta, GError **error)
{
    g_autofree char *user_path = write_file(seed, "user-data", seed->user_data, error);
    g_autofree char *meta_path = user_path ? write_file(seed, "meta-data", meta, error) : NULL;
    g_autofree char *network_path =
        meta_path && seed->network_config ? write_file(seed, "network-config", seed->network_config, error) : NULL;
    if (!meta_path || (seed->network_config && !network_path))
        return FALSE;
    seed->image = g_build_filename(seed->dir, "seed.iso", NULL);
    const char *const argv[] = {
        "cloud-localds", seed->image, user_path, meta_path, network_path ? "-N" : NULL, network_path, NULL};
    g_autofree char *output = io_run_output(argv, NULL, IO_RUN_QUICK_MS, error);
    return output != NULL;
}

gboolean cli_seed_build(CliSeed *seed, const char *vm, const char *uuid, GError **error)
{
    g_autofree char *program = g_find_program_in_path("cloud-localds");
    if (!program)
        return refuse("cloud-localds is not installed; install the package cloud-image-utils on this host", error);
    g_autoptr(GError) why = NULL;
    g_autoptr(GBytes) meta = meta_data(seed, vm, uuid);
    seed->dir = g_dir_make_tmp("hactl-seed-XXXXXX", &why);
    if (seed->dir && job_file(&(HaJobFile){seed->dir, .temporary = TRUE}, &why) && run_localds(seed, meta, &why))
        return TRUE;
    g_set_error(error, CLI_ERROR, CLI_EXIT_FAILED, "cannot make the cloud-init seed: %s; check the free space in %s",
        why->message, g_get_tmp_dir());
    return FALSE;
}
