/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resource-agents/migrate/ra_carry_files.h"

#include "agent/image/io_local_images.h"
#include "agent/migrate/mig_moved.h"
#include "resource-agents/common/ra_disk_host.h"
#include "resource-agents/migrate/ra_carry_mark.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>

#define PROOF "proof"

/* ---- the record ---- */

static RaCarryFiles *files_new(void)
{
    RaCarryFiles *files = g_new0(RaCarryFiles, 1);

    files->paths = g_ptr_array_new_with_free_func(g_free);
    files->identities = g_ptr_array_new_with_free_func(g_free);
    return files;
}

RaCarryFiles *ra_carry_files_new(const RaEnv *env, const MigDomain *disks, const char *disk_host)
{
    RaCarryFiles *files = files_new();

    for (guint i = 0; i < disks->disks->len; i++) {
        const char *path = ((const MigDisk *)disks->disks->pdata[i])->file;
        char *identity = io_local_images_identity(path);
        g_ptr_array_add(files->paths, g_strdup(path));
        g_ptr_array_add(files->identities, identity ? identity : g_strdup("none"));
    }
    files->proof = ra_disk_host_proof(env, disk_host);
    return files;
}

void ra_carry_files_free(RaCarryFiles *files)
{
    if (files == NULL)
        return;
    g_ptr_array_unref(files->paths);
    g_ptr_array_unref(files->identities);
    g_free(files->proof);
    g_free(files);
}

static void add_line(GString *text, const char *word, const char *path)
{
    g_string_append_printf(text, "%s ", word);
    g_string_append_uri_escaped(text, path, "/:", FALSE);
    g_string_append_c(text, '\n');
}

char *ra_carry_files_format(const RaCarryFiles *files)
{
    GString *text = g_string_new(NULL);

    for (guint i = 0; i < files->paths->len; i++)
        add_line(text, files->identities->pdata[i], files->paths->pdata[i]);
    if (files->proof)
        add_line(text, PROOF, files->proof);
    return g_string_free(text, FALSE);
}

RaCarryFiles *ra_carry_files_parse(const char *text)
{
    RaCarryFiles *files = files_new();
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);

    for (char **line = lines; *line; line++) {
        g_auto(GStrv) words = g_strsplit(*line, " ", 2);
        g_autofree char *path = g_strv_length(words) == 2 ? g_uri_unescape_string(words[1], NULL) : NULL;
        if (path == NULL || !g_path_is_absolute(path))
            continue;
        if (strcmp(words[0], PROOF) == 0) {
            g_free(files->proof);
            files->proof = g_steal_pointer(&path);
        } else {
            g_ptr_array_add(files->paths, g_steal_pointer(&path));
            g_ptr_array_add(files->identities, g_strdup(words[0]));
        }
    }
    return files;
}

/* ---- on the target, from the source ---- */

/* No agent runs there that would read anything but the one mark. */
static gboolean is_abroad(const char *node)
{
    return strstr(node, "://") != NULL;
}

/* An earlier try may have left it. */
static gboolean put_there(MigHost *there, const char *path, GError **error)
{
    g_autoptr(GError) why = NULL;
    gboolean found = FALSE;

    if (mig_host_file_make(there, path, NULL, 0, NULL, &why) ||
        (mig_host_file_find(there, path, &found, NULL) && found))
        return TRUE;
    g_propagate_error(error, g_steal_pointer(&why));
    return FALSE;
}

gboolean ra_carry_files_announce(
    const RaEnv *env, const RaCarryFiles *files, const char *node, MigHost *there, GError **error)
{
    g_autofree char *mark = ra_carry_mark_there(env, RA_CARRY_FROM, node, files->paths->pdata[0]);
    g_autofree char *awake = ra_carry_mark_awake(env);

    if (is_abroad(node))
        return put_there(there, mark, error);
    if (!put_there(there, awake, error) || !put_there(there, mark, error))
        return FALSE;
    for (guint i = 0; i < files->paths->len; i++) {
        g_autofree char *made = ra_carry_mark_image(env, files->paths->pdata[i]);
        if (!put_there(there, made, error))
            return FALSE;
    }
    return files->proof == NULL || put_there(there, files->proof, error);
}

/* The images' marks first: none of them may outlive the move's. */
gboolean ra_carry_files_release(
    const RaEnv *env, const RaCarryFiles *files, const char *first, const char *node, MigHost *there)
{
    g_autofree char *mark = ra_carry_mark_there(env, RA_CARRY_FROM, node, first);

    for (guint i = 0; !is_abroad(node) && i < files->paths->len; i++) {
        g_autofree char *made = ra_carry_mark_image(env, files->paths->pdata[i]);
        if (!mig_host_file_drop(there, made, NULL))
            return FALSE;
    }
    return mig_host_file_drop(there, mark, NULL);
}

/* Making the proof first also makes its directory, without which libvirt can't say that it is gone. */
gboolean ra_carry_files_withdraw(const RaEnv *env, const RaCarryFiles *files, const char *node, MigHost *there)
{
    if (files->proof && !mig_host_file_drop(there, files->proof, NULL) &&
        !(put_there(there, files->proof, NULL) && mig_host_file_drop(there, files->proof, NULL)))
        return FALSE;
    return ra_carry_files_release(env, files, files->paths->pdata[0], node, there);
}

/* The target may have cleared up by itself, and somebody may have put another file there since. */
static gboolean drop_one(const RaEnv *env, const char *path, const char *node, MigHost *there, const char *first)
{
    g_autofree char *made =
        is_abroad(node) ? ra_carry_mark_there(env, RA_CARRY_FROM, node, first) : ra_carry_mark_image(env, path);
    gboolean ours = FALSE;

    return mig_host_file_find(there, made, &ours, NULL) && (!ours || mig_host_file_drop(there, path, NULL));
}

gboolean ra_carry_files_drop(const RaEnv *env, const RaCarryFiles *files, const char *node, MigHost *there)
{
    if (files->paths->len == 0) {
        g_printerr("%s: an earlier version of hactl started the storage migration to %s; remove the incomplete disk "
                   "copies there manually\n",
            env->vm, node);
        return TRUE;
    }
    for (guint i = 0; i < files->paths->len; i++)
        if (!drop_one(env, files->paths->pdata[i], node, there, files->paths->pdata[0]))
            return FALSE;
    return ra_carry_files_withdraw(env, files, node, there);
}

/* ---- here ---- */

static void set_aside(const RaEnv *env, const char *path, GString *names)
{
    g_autofree char *name = mig_moved_name(path, g_get_real_time() / G_USEC_PER_SEC);

    if (mig_moved_rename(path, name) == 0) {
        g_printerr("%s: the old disk image was renamed to %s; remove it when it is no longer needed\n", env->vm, name);
        g_string_append_printf(names, "%s%s", names->len ? ", " : "", name);
    } else if (errno != ENOENT) {
        g_printerr("%s: cannot rename the old disk image %s: %s\n", env->vm, path, g_strerror(errno));
    }
}

char *ra_carry_files_set_aside(const RaEnv *env, const RaCarryFiles *files, const GPtrArray *defined)
{
    GString *names = g_string_new(NULL);

    for (guint i = 0; i < files->paths->len; i++) {
        g_autofree char *identity = io_local_images_identity(files->paths->pdata[i]);
        if (g_strcmp0(identity, files->identities->pdata[i]) == 0)
            set_aside(env, files->paths->pdata[i], names);
    }
    for (guint i = 0; files->paths->len == 0 && i < defined->len; i++)
        set_aside(env, defined->pdata[i], names);
    return g_string_free(names, names->len == 0);
}

gboolean ra_carry_files_discard(const RaEnv *env, const GPtrArray *defined)
{
    g_autoptr(GString) names = g_string_new(NULL);
    gboolean unmarked = FALSE;

    for (guint i = 0; i < defined->len; i++) {
        const char *path = defined->pdata[i];
        g_autofree char *made = ra_carry_mark_image(env, path);
        if (!g_file_test(made, G_FILE_TEST_EXISTS))
            unmarked |= g_file_test(path, G_FILE_TEST_EXISTS);
        else
            set_aside(env, path, names);
    }
    return ra_carry_mark_drop_images(env) > 0 || !unmarked;
}
