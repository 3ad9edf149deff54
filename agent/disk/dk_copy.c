/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/disk/dk_copy.h"

#include "agent/core/model/ha_vm_name.h"
#include "agent/state/st_file.h"

#include <errno.h>
#include <fcntl.h>
#include <gio/gio.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#define GROUP "disk"

G_DEFINE_QUARK(dk - job - error - quark, dk_copy_error)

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

void dk_copy_free(DkCopy *job)
{
    if (job == NULL)
        return;
    g_free(job->id);
    g_free(job->vm);
    g_free(job->uuid);
    g_free(job->by);
    g_free(job->node);
    g_free(job->disk);
    g_free(job->from);
    g_free(job->to);
    g_free(job->from_path);
    g_free(job->to_path);
    g_free(job->from_address);
    g_free(job->to_address);
    g_free(job->from_secret);
    g_free(job->to_secret);
    g_free(job->from_format);
    g_free(job->xml);
    g_free(job->format);
    g_free(job->published);
    g_free(job);
}

DkImageAt dk_copy_target(const DkCopy *job)
{
    return (DkImageAt){job->to, job->to_address, job->to_secret, job->format};
}

/* ---- text ---- */

/* The texts of a job, by key. */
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

static char **text_of(const DkCopy *job, const Text *text)
{
    return G_STRUCT_MEMBER_P(job, text->offset);
}

char *dk_copy_format(const DkCopy *job)
{
    g_autoptr(GKeyFile) file = g_key_file_new();

    for (gsize i = 0; i < G_N_ELEMENTS(texts); i++) {
        const char *value = *text_of(job, &texts[i]);
        if (value)
            g_key_file_set_string(file, GROUP, texts[i].key, value);
    }
    g_key_file_set_boolean(file, GROUP, "off", job->off);
    g_key_file_set_boolean(file, GROUP, "made", job->made);
    g_key_file_set_boolean(file, GROUP, "bitmaps", job->bitmaps);
    g_key_file_set_boolean(file, GROUP, "begun", job->begun);
    g_key_file_set_boolean(file, GROUP, "in_step", job->in_step);
    g_key_file_set_boolean(file, GROUP, "stopped", job->stopped);
    g_key_file_set_uint64(file, GROUP, "from_inode", job->from_inode);
    g_key_file_set_uint64(file, GROUP, "size_bytes", job->size_bytes);
    g_key_file_set_uint64(file, GROUP, "bandwidth_mibps", job->bandwidth_mibps);
    g_key_file_set_string(file, GROUP, "source", sources[job->source]);
    return g_key_file_to_data(file, NULL, NULL);
}

char *dk_copy_note(const DkCopy *job)
{
    DkCopy theirs = *job;

    theirs.begun = TRUE;
    return dk_copy_format(&theirs);
}

char *dk_copy_summary(const DkCopy *job)
{
    DkCopy shown = *job;

    shown.xml = shown.from_address = shown.to_address = (char *)"";
    shown.from_secret = shown.to_secret = NULL;
    return dk_copy_format(&shown);
}

static gboolean take_texts(GKeyFile *file, DkCopy *job, GError **error)
{
    for (gsize i = 0; i < G_N_ELEMENTS(texts); i++) {
        *text_of(job, &texts[i]) = g_key_file_get_string(file, GROUP, texts[i].key, NULL);
        if (texts[i].needed && !*text_of(job, &texts[i])) {
            g_set_error(error, DK_COPY_ERROR, 0, "the key '%s' is missing", texts[i].key);
            return FALSE;
        }
    }
    return TRUE;
}

DkCopy *dk_copy_parse(const char *text, GError **error)
{
    g_autoptr(GKeyFile) file = g_key_file_new();
    g_autoptr(DkCopy) job = g_new0(DkCopy, 1);

    if (!g_key_file_load_from_data(file, text, strlen(text), G_KEY_FILE_NONE, error) || !take_texts(file, job, error))
        return NULL;
    g_autofree char *source = g_key_file_get_string(file, GROUP, "source", NULL);
    job->off = g_key_file_get_boolean(file, GROUP, "off", NULL);
    job->made = g_key_file_get_boolean(file, GROUP, "made", NULL);
    job->bitmaps = g_key_file_get_boolean(file, GROUP, "bitmaps", NULL);
    job->begun = g_key_file_get_boolean(file, GROUP, "begun", NULL);
    job->in_step = g_key_file_get_boolean(file, GROUP, "in_step", NULL);
    job->stopped = g_key_file_get_boolean(file, GROUP, "stopped", NULL);
    job->from_inode = g_key_file_get_uint64(file, GROUP, "from_inode", NULL);
    job->size_bytes = g_key_file_get_uint64(file, GROUP, "size_bytes", NULL);
    job->bandwidth_mibps = g_key_file_get_uint64(file, GROUP, "bandwidth_mibps", NULL);
    job->source = dk_copy_source(source);
    if (job->source == DK_SOURCES || !ha_vm_name_check(job->vm)) {
        g_set_error(error, DK_COPY_ERROR, 0, "the key 'source' or 'vm' has an invalid value");
        return NULL;
    }
    return g_steal_pointer(&job);
}

/* ---- files ---- */

static DkCopy *read_path(const char *path, GError **error)
{
    g_autoptr(GError) why = NULL;
    g_autofree char *text = NULL;
    DkCopy *job = g_file_get_contents(path, &text, NULL, &why) ? dk_copy_parse(text, &why) : NULL;

    if (why && !g_error_matches(why, G_FILE_ERROR, G_FILE_ERROR_NOENT))
        g_set_error(error, DK_COPY_ERROR, 0, "cannot read %s: %s", path, why->message);
    return job;
}

DkCopy *dk_copy_read(const char *dir, const char *vm, GError **error)
{
    g_autofree char *path = st_file_of(dir, vm);

    return read_path(path, error);
}

gboolean dk_copy_write(const char *dir, const DkCopy *job, GError **error)
{
    g_autofree char *path = st_file_of(dir, job->vm), *text = dk_copy_format(job);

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
    g_autoptr(DkCopy) job = read_path(path, NULL);

    if (job && strcmp(job->id, id) == 0)
        g_unlink(path);
}

GPtrArray *dk_copy_list(const char *dir)
{
    GPtrArray *jobs = g_ptr_array_new_with_free_func((GDestroyNotify)dk_copy_free);
    g_autoptr(GDir) open = g_dir_open(dir, 0, NULL);

    for (const char *name = open ? g_dir_read_name(open) : NULL; name; name = g_dir_read_name(open)) {
        g_autofree char *path = g_build_filename(dir, name, NULL);
        g_autoptr(DkCopy) job = read_path(path, NULL);
        g_autofree char *id = job ? ha_vm_name_id(job->vm) : NULL;
        if (g_strcmp0(id, name) == 0) /* else it was about to be renamed */
            g_ptr_array_add(jobs, g_steal_pointer(&job));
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
