/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_copy.h"

#include "agent/core/util/ha_vm_name.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <fcntl.h>
#include <gio/gio.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define GROUP "disk"

G_DEFINE_QUARK(dk - copy - error - quark, dk_copy_error)

static const char *const sources[DK_SOURCES] = {"rename", "keep", "remove"};

DkSource dk_copy_source(const char *word)
{
    DkSource source = DK_SOURCE_RENAME;

    while (source < DK_SOURCES && g_strcmp0(sources[source], word) != 0)
        source++;
    return source;
}

const char *dk_copy_source_word(DkSource source)
{
    return sources[source];
}

void dk_copy_free(DkCopy *copy)
{
    if (copy == NULL)
        return;
    g_free(copy->id);
    g_free(copy->vm);
    g_free(copy->uuid);
    g_free(copy->by);
    g_free(copy->node);
    g_free(copy->disk);
    g_free(copy->from);
    g_free(copy->to);
    g_free(copy->from_path);
    g_free(copy->to_path);
    g_free(copy->from_address);
    g_free(copy->to_address);
    g_free(copy->from_secret);
    g_free(copy->to_secret);
    g_free(copy->from_format);
    g_free(copy->xml);
    g_free(copy->format);
    g_free(copy->published);
    g_free(copy);
}

DkImageAt dk_copy_target(const DkCopy *copy)
{
    return (DkImageAt){copy->to, copy->to_address, copy->to_secret, copy->format};
}

/* ---- text ---- */

/* The texts of a copy, by key. */
typedef struct {
    const char *key;
    gsize offset;
    gboolean needed;
} Text;

static const Text texts[] = {
    {"id", G_STRUCT_OFFSET(DkCopy, id), TRUE},
    {"vm", G_STRUCT_OFFSET(DkCopy, vm), TRUE},
    {"uuid", G_STRUCT_OFFSET(DkCopy, uuid), TRUE},
    {"by", G_STRUCT_OFFSET(DkCopy, by), TRUE},
    {"node", G_STRUCT_OFFSET(DkCopy, node), TRUE},
    {"disk", G_STRUCT_OFFSET(DkCopy, disk), TRUE},
    {"from", G_STRUCT_OFFSET(DkCopy, from), TRUE},
    {"to", G_STRUCT_OFFSET(DkCopy, to), TRUE},
    {"from_path", G_STRUCT_OFFSET(DkCopy, from_path), FALSE},
    {"to_path", G_STRUCT_OFFSET(DkCopy, to_path), FALSE},
    {"from_address", G_STRUCT_OFFSET(DkCopy, from_address), TRUE},
    {"to_address", G_STRUCT_OFFSET(DkCopy, to_address), TRUE},
    {"from_secret", G_STRUCT_OFFSET(DkCopy, from_secret), FALSE},
    {"to_secret", G_STRUCT_OFFSET(DkCopy, to_secret), FALSE},
    {"from_format", G_STRUCT_OFFSET(DkCopy, from_format), FALSE},
    {"xml", G_STRUCT_OFFSET(DkCopy, xml), TRUE},
    {"published", G_STRUCT_OFFSET(DkCopy, published), FALSE},
    {"format", G_STRUCT_OFFSET(DkCopy, format), TRUE},
};

static char **text_of(const DkCopy *copy, const Text *text)
{
    return G_STRUCT_MEMBER_P(copy, text->offset);
}

char *dk_copy_format(const DkCopy *copy)
{
    g_autoptr(GKeyFile) file = g_key_file_new();

    for (gsize i = 0; i < G_N_ELEMENTS(texts); i++) {
        const char *value = *text_of(copy, &texts[i]);
        if (value)
            g_key_file_set_string(file, GROUP, texts[i].key, value);
    }
    g_key_file_set_boolean(file, GROUP, "off", copy->off);
    g_key_file_set_boolean(file, GROUP, "made", copy->made);
    g_key_file_set_boolean(file, GROUP, "bitmaps", copy->bitmaps);
    g_key_file_set_boolean(file, GROUP, "begun", copy->begun);
    g_key_file_set_boolean(file, GROUP, "in_step", copy->in_step);
    g_key_file_set_boolean(file, GROUP, "stopped", copy->stopped);
    g_key_file_set_uint64(file, GROUP, "from_inode", copy->from_inode);
    g_key_file_set_uint64(file, GROUP, "size_bytes", copy->size_bytes);
    g_key_file_set_uint64(file, GROUP, "bandwidth_mibps", copy->bandwidth_mibps);
    g_key_file_set_string(file, GROUP, "source", sources[copy->source]);
    return g_key_file_to_data(file, NULL, NULL);
}

char *dk_copy_note(const DkCopy *copy)
{
    DkCopy theirs = *copy;

    theirs.begun = TRUE;
    return dk_copy_format(&theirs);
}

char *dk_copy_summary(const DkCopy *copy)
{
    DkCopy shown = *copy;

    shown.xml = shown.from_address = shown.to_address = (char *)"";
    shown.from_secret = shown.to_secret = NULL;
    return dk_copy_format(&shown);
}

static gboolean take_texts(GKeyFile *file, DkCopy *copy, GError **error)
{
    for (gsize i = 0; i < G_N_ELEMENTS(texts); i++) {
        *text_of(copy, &texts[i]) = g_key_file_get_string(file, GROUP, texts[i].key, NULL);
        if (texts[i].needed && !*text_of(copy, &texts[i])) {
            g_set_error(error, DK_COPY_ERROR, 0, "the key '%s' is missing", texts[i].key);
            return FALSE;
        }
    }
    return TRUE;
}

DkCopy *dk_copy_parse(const char *text, GError **error)
{
    g_autoptr(GKeyFile) file = g_key_file_new();
    g_autoptr(DkCopy) copy = g_new0(DkCopy, 1);

    if (!g_key_file_load_from_data(file, text, strlen(text), G_KEY_FILE_NONE, error) || !take_texts(file, copy, error))
        return NULL;
    g_autofree char *source = g_key_file_get_string(file, GROUP, "source", NULL);
    copy->off = g_key_file_get_boolean(file, GROUP, "off", NULL);
    copy->made = g_key_file_get_boolean(file, GROUP, "made", NULL);
    copy->bitmaps = g_key_file_get_boolean(file, GROUP, "bitmaps", NULL);
    copy->begun = g_key_file_get_boolean(file, GROUP, "begun", NULL);
    copy->in_step = g_key_file_get_boolean(file, GROUP, "in_step", NULL);
    copy->stopped = g_key_file_get_boolean(file, GROUP, "stopped", NULL);
    copy->from_inode = g_key_file_get_uint64(file, GROUP, "from_inode", NULL);
    copy->size_bytes = g_key_file_get_uint64(file, GROUP, "size_bytes", NULL);
    copy->bandwidth_mibps = g_key_file_get_uint64(file, GROUP, "bandwidth_mibps", NULL);
    copy->source = dk_copy_source(source);
    if (copy->source == DK_SOURCES || !ha_vm_name_check(copy->vm)) {
        g_set_error(error, DK_COPY_ERROR, 0, "the key 'source' or 'vm' has an invalid value");
        return NULL;
    }
    return g_steal_pointer(&copy);
}

/* ---- files ---- */

static DkCopy *read_path(const char *path, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autofree char *text = NULL;
    DkCopy *copy = g_file_get_contents(path, &text, NULL, &why) ? dk_copy_parse(text, &why) : NULL;

    if (why && !g_error_matches(why, G_FILE_ERROR, G_FILE_ERROR_NOENT))
        g_set_error(error, DK_COPY_ERROR, 0, "cannot read %s: %s", path, why->message);
    return copy;
}

DkCopy *dk_copy_read(const char *dir, const char *vm, GError **error)
{
    g_autofree char *path = st_file_of(dir, vm);

    return read_path(path, error);
}

gboolean dk_copy_write(const char *dir, const DkCopy *copy, GError **error)
{
    g_autofree char *path = st_file_of(dir, copy->vm), *text = dk_copy_format(copy);

    if (g_mkdir_with_parents(dir, 0700) != 0) {
        g_set_error(error, DK_COPY_ERROR, 0, "cannot create %s: %s", dir, g_strerror(errno));
        return FALSE;
    }
    return g_file_set_contents_full(
        path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0600, error);
}

void dk_copy_remove(const char *dir, const char *vm, const char *id)
{
    g_autofree char *path = st_file_of(dir, vm);
    g_autoptr(DkCopy) copy = read_path(path, NULL);

    if (copy && strcmp(copy->id, id) == 0)
        g_unlink(path);
}

GPtrArray *dk_copy_list(const char *dir)
{
    GPtrArray *jobs = g_ptr_array_new_with_free_func((GDestroyNotify)dk_copy_free);
    g_autoptr(GDir) open = g_dir_open(dir, 0, NULL);

    for (const char *name = open ? g_dir_read_name(open) : NULL; name; name = g_dir_read_name(open)) {
        g_autofree char *path = g_build_filename(dir, name, NULL);
        g_autoptr(DkCopy) copy = read_path(path, NULL);
        g_autofree char *id = copy ? ha_vm_name_id(copy->vm) : NULL;
        if (g_strcmp0(id, name) == 0) /* else it was about to be renamed */
            g_ptr_array_add(jobs, g_steal_pointer(&copy));
    }
    return jobs;
}

char *dk_copy_run_path(const char *run_dir, const char *vm, const char *kind)
{
    g_autofree char *path = st_file_of(run_dir, vm);

    return g_strconcat(path, ".", kind, NULL);
}

/* ---- who does it ---- */

int dk_copy_lock(const char *run_dir, const char *vm)
{
    g_autofree char *path = dk_copy_run_path(run_dir, vm, "lock");

    if (g_mkdir_with_parents(run_dir, 0700) != 0)
        return -1;
    int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) != 0) {
        close(fd);
        return -1;
    }
    return fd;
}

gboolean dk_copy_is_locked(const char *run_dir, const char *vm)
{
    int fd = dk_copy_lock(run_dir, vm);

    if (fd >= 0)
        close(fd);
    return fd < 0;
}
