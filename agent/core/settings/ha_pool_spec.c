/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/settings/ha_pool_spec.h"

#include "agent/core/settings/ha_lvm.h"
#include "agent/core/settings/ha_rbd.h"
#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_typed.h"

#include <string.h>

#define TEXT_MAX 512U
#define MOUNT_POINT_MAX 60U /* escaped, it must fit into the 255 bytes of a unit's name */
#define ID_MAX 64U
#define CEPH_POOL_MAX 100U
#define ALNUM G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS

static const HaField fields[] = {
    {HA_AT(HaPoolSpec, name), HA_FIELD_NAME},
    {HA_AT(HaPoolSpec, kind), HA_FIELD_WORD, .end = HA_POOL_KINDS, .word = ha_pool_kind_word},
    {HA_AT(HaPoolSpec, source), HA_FIELD_KEY, HA_FIELD_EXACT},
    {HA_AT(HaPoolSpec, path), HA_FIELD_KEY, HA_FIELD_EXACT},
    {HA_AT(HaPoolSpec, options), HA_FIELD_KEY, HA_FIELD_EXACT},
    {HA_AT(HaPoolSpec, id), HA_FIELD_LABEL, HA_FIELD_EXACT},
    {NULL},
};
const HaRecord ha_pool_spec_record = {fields, sizeof(HaPoolSpec), (GDestroyNotify)ha_pool_spec_free};

HaPoolSpec *ha_pool_spec_new(const char *name, HaPoolKind kind)
{
    HaPoolSpec *pool = g_new0(HaPoolSpec, 1);
    pool->name = g_strdup(name);
    pool->kind = kind;
    return pool;
}

HaPoolSpec *ha_pool_spec_copy(const HaPoolSpec *pool)
{
    return ha_record_copy(&ha_pool_spec_record, pool);
}

void ha_pool_spec_free(HaPoolSpec *pool)
{
    ha_record_free(&ha_pool_spec_record, pool);
}

const char *ha_pool_kind_word(guint kind)
{
    static const char *const words[HA_POOL_KINDS] = {"dir", "nfs", "lvm", "clone", "rbd"};
    g_assert(kind < HA_POOL_KINDS);
    return words[kind];
}

gboolean ha_pool_kind_find(const char *word, HaPoolKind *ret_kind)
{
    for (HaPoolKind kind = 0; kind < HA_POOL_KINDS; kind++)
        if (g_strcmp0(word, ha_pool_kind_word(kind)) == 0) {
            *ret_kind = kind;
            return TRUE;
        }
    return FALSE;
}

/* ---- checks ---- */

static gboolean consists_of(const char *text, const char *allowed, gsize max)
{
    return text && *text && strlen(text) <= max && !text[strspn(text, allowed)];
}

gboolean ha_pool_name_valid(const char *name)
{
    return consists_of(name, ALNUM "-_", HA_POOL_NAME_MAX) && g_ascii_isalpha(*name);
}

static char *invalid(const char *what, const char *value, const char *remedy)
{
    g_autofree char *shown = ha_typed_shown(value ? value : "");
    return g_strdup_printf("\"%s\" is not a valid %s; %s", shown, what, remedy);
}

static gboolean is_below(const char *directory, const char *path)
{
    gsize length = strlen(directory);
    return strncmp(directory, path, length) == 0 && (path[length] == '/' || !path[length]);
}

/* Absolute and printable, and without components that give one directory a second name. */
static gboolean is_plain_path(const char *path)
{
    if (!path || *path != '/' || strlen(path) > TEXT_MAX || !g_utf8_validate(path, -1, NULL))
        return FALSE;
    for (const char *at = path; *at; at = g_utf8_next_char(at))
        if (g_unichar_iscntrl(g_utf8_get_char(at)))
            return FALSE;
    g_autofree char *ended = g_strconcat(path, "/", NULL);
    return !strstr(ended, "//") && !strstr(ended, "/./") && !strstr(ended, "/../");
}

static gboolean is_server(const char *server)
{
    gsize length = strlen(server);
    if (*server != '[')
        return consists_of(server, ALNUM ".-_", TEXT_MAX) && g_ascii_isalnum(*server);
    return length > 2 && server[length - 1] == ']' && strspn(server + 1, G_CSET_DIGITS "abcdefABCDEF:.") == length - 2;
}

/* Blanks, quotes, "%", "$" and backslashes mean something in a unit file. */
static char *export_fault(const char *source)
{
    const char *colon = source ? strstr(source, ":/") : NULL;
    g_autofree char *server = colon ? g_strndup(source, (gsize)(colon - source)) : NULL;
    if (!server || !is_server(server) || g_str_has_prefix(colon, "://") || strlen(source) > TEXT_MAX)
        return invalid("NFS export", source, "write SERVER:/PATH, with an IPv6 address in brackets");
    if (!consists_of(colon + 1, ALNUM "/._-+@=:~", TEXT_MAX))
        return invalid("NFS export", source,
            "use a path of letters, digits and /._-+@=:~ only, or mount the export yourself and add it with --dir");
    return NULL;
}

static char *mount_point_fault(const char *path)
{
    static const char *const system[] = {
        "/bin", "/boot", "/dev", "/etc", "/lib", "/lib64", "/proc", "/root", "/run", "/sbin", "/sys", "/tmp", "/usr"};
    if (!is_plain_path(path) || !consists_of(path, ALNUM "/._-", MOUNT_POINT_MAX))
        return invalid("mount point", path, "use an absolute path of up to 60 letters, digits and /._-");
    if (is_below("/home", path))
        return g_strdup("hactld cannot write below /home; choose a mount point below /srv");
    for (guint i = 0; i < G_N_ELEMENTS(system); i++)
        if (is_below(system[i], path))
            return g_strdup_printf("%s belongs to the operating system; choose a mount point below /srv", system[i]);
    return NULL;
}

static char *option_fault(const char *option)
{
    static const char *const soft[] = {"soft", "softerr", NULL};
    static const char *const unfit[] = {
        "ro", "bg", "nofail", "noauto", "remount", "bind", "rbind", "move", "loop", NULL};
    if (g_strv_contains(soft, option))
        return g_strdup_printf(
            "with the mount option %s, a timeout can corrupt a disk image; omit it, since pools are mounted hard",
            option);
    if (g_strv_contains(unfit, option) || g_ascii_strncasecmp(option, "x-", 2) == 0)
        return g_strdup_printf(
            "the mount option %s cannot be used for a pool, which hactl mounts read-write before VMs start; omit it",
            option);
    return NULL;
}

static char *options_fault(const char *text)
{
    if (!consists_of(text, ALNUM ",=._-:", TEXT_MAX) || !g_ascii_isalpha(*text))
        return invalid("list of mount options", text, "separate the options with commas, as in vers=4.2,nconnect=4");
    g_auto(GStrv) options = g_strsplit(text, ",", -1);
    char *fault = NULL;
    for (char **option = options; *option && !fault; option++)
        fault = option_fault(*option);
    return fault;
}

static char *source_fault(const HaPoolSpec *pool)
{
    switch (pool->kind) {
    case HA_POOL_KIND_DIR:
        return pool->source ? g_strdup("a directory pool has no source; omit it") : NULL;
    case HA_POOL_KIND_NFS:
        return export_fault(pool->source);
    case HA_POOL_KIND_LVM:
        return is_plain_path(pool->source) && g_str_has_prefix(pool->source, "/dev/")
                   ? NULL
                   : invalid("device", pool->source, "use a name from /dev/disk/by-id");
    case HA_POOL_KIND_CLONE:
        return ha_name_check(pool->source) ? NULL : invalid("resource ID", pool->source, "use the ID of the clone");
    case HA_POOL_KIND_RBD:
        return consists_of(pool->source, ALNUM "._-", CEPH_POOL_MAX) && g_ascii_isalnum(*pool->source)
                   ? NULL
                   : invalid(
                         "Ceph pool", pool->source, "give a name that 'ceph osd pool ls' shows, without a namespace");
    case HA_POOL_KINDS:
        break;
    }
    g_assert_not_reached();
}

static char *rbd_path_fault(const HaPoolSpec *pool, gboolean added)
{
    g_autofree char *right = ha_rbd_path(pool->name, pool->source);
    return (!pool->path && !added) || g_strcmp0(pool->path, right) == 0
               ? NULL
               : invalid("path of this RBD pool", pool->path, "add the pool with 'hactl pool add'");
}

static char *path_fault(const HaPoolSpec *pool, gboolean added)
{
    if (pool->kind == HA_POOL_KIND_RBD)
        return rbd_path_fault(pool, added);
    if (pool->kind == HA_POOL_KIND_NFS)
        return mount_point_fault(pool->path);
    if (is_plain_path(pool->path) || (!pool->path && !added && pool->kind != HA_POOL_KIND_DIR))
        return NULL;
    return invalid("directory", pool->path, "use an absolute path without \"..\", such as /srv/vms");
}

char *ha_pool_spec_fault(const HaPoolSpec *pool, gboolean added)
{
    if (!ha_pool_name_valid(pool->name))
        return invalid("pool name", pool->name, "use " HA_POOL_NAME_FORM);
    if ((pool->id || added) && !consists_of(pool->id, ALNUM "-", ID_MAX))
        return invalid("pool ID", pool->id, "add the pool with 'hactl pool add'");
    if (pool->options && pool->kind != HA_POOL_KIND_NFS)
        return g_strdup("only NFS pools have mount options; omit them");
    char *fault = source_fault(pool);
    if (!fault)
        fault = path_fault(pool, added);
    return fault || !pool->options ? fault : options_fault(pool->options);
}

/* ---- as an admin types it ---- */

static char *without_extra_slashes(const char *path)
{
    if (!path)
        return NULL;
    GString *out = g_string_new(NULL);
    for (const char *at = path; *at; at++)
        if (*at != '/' || (at[1] && at[1] != '/') || (!at[1] && (!out->len || out->str[out->len - 1] == ':')))
            g_string_append_c(out, *at);
    return g_string_free(out, FALSE);
}

static HaPoolSpec *checked(HaPoolSpec *pool, gboolean added, char **ret_fault)
{
    char *fault = ha_pool_spec_fault(pool, added);
    if (!fault)
        return pool;
    ha_pool_spec_free(pool);
    if (ret_fault)
        *ret_fault = fault;
    else
        g_free(fault);
    return NULL;
}

HaPoolSpec *ha_pool_spec_typed(
    const char *name, HaPoolKind kind, const char *where, const char *path, const char *options, char **ret_fault)
{
    if (path && (kind == HA_POOL_KIND_DIR || ha_pool_spec_has_own_path(kind))) {
        *ret_fault =
            g_strdup_printf("a pool of the kind %s takes no mount point; omit the path", ha_pool_kind_word(kind));
        return NULL;
    }
    HaPoolSpec *pool = ha_pool_spec_new(name, kind);
    if (kind != HA_POOL_KIND_DIR) /* a URL such as nfs://nas1/vms stays as it is, and is refused */
        pool->source = strstr(where, "://") ? g_strdup(where) : without_extra_slashes(where);
    pool->path = without_extra_slashes(kind == HA_POOL_KIND_DIR ? where : path);
    if (!pool->path && kind == HA_POOL_KIND_NFS)
        pool->path = g_strconcat(HA_POOL_MOUNTS "/", name, NULL);
    if (kind == HA_POOL_KIND_RBD)
        pool->path = ha_rbd_path(name, pool->source);
    pool->options = options && *options ? g_strdup(options) : NULL;
    return checked(pool, FALSE, ret_fault);
}

gboolean ha_pool_spec_matches(const HaPoolSpec *pool, const HaPoolSpec *typed)
{
    return pool->kind == typed->kind && g_strcmp0(pool->source, typed->source) == 0 &&
           g_strcmp0(pool->options, typed->options) == 0 && (!typed->path || g_strcmp0(pool->path, typed->path) == 0);
}

/* Two Ceph clusters may have pools of one name. Only a login tells them apart. */
static gboolean overlap(const HaPoolSpec *a, const HaPoolSpec *b)
{
    if (a->kind == HA_POOL_KIND_RBD || b->kind == HA_POOL_KIND_RBD)
        return FALSE;
    return (a->source && g_strcmp0(a->source, b->source) == 0) ||
           (a->path && b->path && (is_below(a->path, b->path) || is_below(b->path, a->path)));
}

char *ha_pool_spec_conflict(const HaPoolSpec *pool, const GPtrArray *others)
{
    for (guint i = 0; i < others->len; i++) {
        const HaPoolSpec *other = others->pdata[i];
        g_autofree char *what = ha_pool_spec_describe(other);
        if (g_str_equal(other->name, pool->name))
            return g_strdup_printf(
                "pool %s already exists (%s); choose another name, or run 'hactl pool remove %s' first", other->name,
                what, other->name);
        if (overlap(pool, other))
            return g_strdup_printf(
                "the storage overlaps with pool %s (%s); use that pool, or choose other storage", other->name, what);
    }
    return others->len < HA_POOL_SPECS_MAX
               ? NULL
               : g_strdup_printf("a cluster can have at most %u named pools; remove one first", HA_POOL_SPECS_MAX);
}

/* ---- the property ---- */

static gboolean is_text(const HaField *field)
{
    return field != fields && !ha_field_is_number(field);
}

char *ha_pool_spec_format(const HaPoolSpec *pool)
{
    GString *text = g_string_new(NULL);
    g_string_append_printf(text, "kind=%s", ha_pool_kind_word(pool->kind));
    for (const HaField *field = fields; field->key; field++) {
        const char *value = is_text(field) ? *HA_FIELD_AT(char *, pool, field) : NULL;
        if (!value)
            continue;
        g_string_append_printf(text, " %s=", field->key);
        g_string_append_uri_escaped(text, value, "/:,=[]@+", FALSE);
    }
    return g_string_free(text, FALSE);
}

static const char *value_of(char **pairs, const char *key)
{
    for (char **pair = pairs; *pair; pair++)
        if (g_str_has_prefix(*pair, key) && (*pair)[strlen(key)] == '=')
            return *pair + strlen(key) + 1;
    return NULL;
}

static HaPoolSpec *parse(const char *name, const char *text, gboolean added, char **ret_fault)
{
    g_auto(GStrv) pairs = g_strsplit(text ? text : "", " ", -1);
    HaPoolKind kind = HA_POOL_KIND_DIR;
    if (!ha_pool_kind_find(value_of(pairs, "kind"), &kind)) {
        if (ret_fault)
            *ret_fault = invalid("kind of pool", value_of(pairs, "kind"), "upgrade hactl if a later version wrote it");
        return NULL;
    }
    HaPoolSpec *pool = ha_pool_spec_new(name, kind);
    for (const HaField *field = fields; field->key; field++) {
        const char *value = is_text(field) ? value_of(pairs, field->key) : NULL;
        char *plain = value ? g_uri_unescape_string(value, NULL) : NULL;
        if (value) /* no member may be empty, so a broken escape fails the check */
            *HA_FIELD_AT(char *, pool, field) = plain ? plain : g_strdup("");
    }
    return checked(pool, added, ret_fault);
}

HaPoolSpec *ha_pool_spec_parse(const char *name, const char *text, char **ret_fault)
{
    return parse(name, text, TRUE, ret_fault);
}

char *ha_pool_spec_line(const HaPoolSpec *pool)
{
    g_autofree char *text = ha_pool_spec_format(pool);
    return g_strconcat(pool->name, " ", text, NULL);
}

HaPoolSpec *ha_pool_spec_parse_line(const char *line, gboolean added, char **ret_fault)
{
    g_autofree char *name = g_strndup(line, strcspn(line, " \n"));
    g_autofree char *text = g_strndup(line + strlen(name), strcspn(line + strlen(name), "\n"));
    return parse(name, text, added, ret_fault);
}

GPtrArray *ha_pool_specs_new(void)
{
    return g_ptr_array_new_with_free_func((GDestroyNotify)ha_pool_spec_free);
}

GPtrArray *ha_pool_specs_read(const HaConfig *config)
{
    GPtrArray *pools = ha_pool_specs_new();
    for (guint i = 0; i < config->properties->len && pools->len < HA_POOL_SPECS_MAX; i++) {
        const HaConfigSetting *setting = config->properties->pdata[i];
        HaPoolSpec *pool = g_str_has_prefix(setting->name, HA_POOL_PROPERTY)
                               ? ha_pool_spec_parse(setting->name + strlen(HA_POOL_PROPERTY), setting->value, NULL)
                               : NULL;
        if (pool)
            ha_sorted_put(pools, pool);
    }
    return pools;
}

/* ---- what follows from it ---- */

char *ha_pool_spec_describe(const HaPoolSpec *pool)
{
    gboolean both = pool->source && pool->path;
    return g_strdup_printf("%s %s%s%s%s%s", ha_pool_kind_word(pool->kind), pool->source ? pool->source : pool->path,
        both ? " at " : "", both ? pool->path : "", pool->options ? " with " : "", pool->options ? pool->options : "");
}

char *ha_pool_spec_key(const HaPoolSpec *pool)
{
    if (pool->kind == HA_POOL_KIND_RBD)
        return ha_rbd_path(pool->name, pool->source);
    return pool->kind == HA_POOL_KIND_LVM ? ha_lvm_key(pool->name) : g_strconcat("file:", pool->path, NULL);
}

gboolean ha_pool_spec_has_own_path(HaPoolKind kind)
{
    return kind == HA_POOL_KIND_LVM || kind == HA_POOL_KIND_RBD;
}

gboolean ha_pool_spec_holds(const HaPoolSpec *pool, const char *path)
{
    return pool->path && is_below(pool->path, path);
}
