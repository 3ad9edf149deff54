/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/storage/ha_backup.h"

#include "agent/core/storage/ha_firmware.h"

#include <string.h>

#define UNFINISHED "hactl-unfinished."
#define CHECKPOINT "virtnbdbackup."
#define CHAIN_FORM "00000000-000000"

static void backup_free(gpointer data)
{
    HaBackup *backup = data;
    g_free(backup->vm);
    g_free(backup->chain);
    g_free(backup->file);
    g_free(backup->uuid);
    g_free(backup);
}

static void chain_free(gpointer data)
{
    HaBackupChain *chain = data;
    g_free(chain->vm);
    g_free(chain->name);
    g_free(chain->unfinished);
    g_free(chain);
}

void ha_backups_free(HaBackups *catalog)
{
    if (!catalog)
        return;
    g_ptr_array_unref(catalog->backups);
    g_ptr_array_unref(catalog->chains);
    g_free(catalog);
}

/* ---- reading ---- */

enum { PATH_VM, PATH_CHAIN, PATH_FILE, PATH_BYTES, PATH_TIME, PATH_PARTS };

static gboolean is_chain_name(const char *name)
{
    gsize i = 0;
    while (CHAIN_FORM[i] && (CHAIN_FORM[i] == '0' ? g_ascii_isdigit(name[i]) : name[i] == CHAIN_FORM[i]))
        i++;
    return !CHAIN_FORM[i] && !name[i];
}

static guint number_of(const char *file)
{
    const char *checkpoint = strstr(file, CHECKPOINT);
    return checkpoint ? (guint)g_ascii_strtoull(checkpoint + strlen(CHECKPOINT), NULL, 10) : 0;
}

/* Returns: (transfer full) NULL unless @line names a record, or the XML that virtnbdbackup saves with each backup. */
static HaBackup *backup_of(char *const *line)
{
    const char *file = line[PATH_FILE];
    g_auto(GStrv) words = g_strsplit(file, ".", -1);
    gboolean recorded =
        g_str_has_prefix(file, HA_BACKUP_RECORD) && g_strv_length(words) == 4 && ha_firmware_uuid_check(words[2]);
    if (!recorded && !(g_str_has_prefix(file, "vmconfig.") && g_str_has_suffix(file, ".xml")))
        return NULL;
    HaBackup backup = {.vm = g_strdup(line[PATH_VM]),
        .chain = g_strdup(line[PATH_CHAIN]),
        .number = recorded ? (guint)g_ascii_strtoull(words[1], NULL, 10) : number_of(file),
        .file = g_strdup(file),
        .uuid = recorded ? g_strdup(words[2]) : NULL,
        .time_s = g_ascii_strtoll(recorded ? words[3] : line[PATH_TIME], NULL, 10)};
    return g_memdup2(&backup, sizeof backup);
}

/* Without a record, the files have to show that backup-vm has finished it. */
static gboolean measure(HaBackup *backup, const HaBackupChain *chain, const GPtrArray *lines)
{
    g_autofree char *record = g_strdup_printf(HA_BACKUP_RECORD "%u.", backup->number);
    gboolean counts = chain->complete, has_successor = FALSE;

    for (guint i = 0; i < lines->len; i++) {
        char *const *line = lines->pdata[i];
        const char *file = line[PATH_FILE];
        gboolean image = g_str_has_suffix(file, ".qcow2"), own = number_of(file) == backup->number;
        if (own && (image || g_str_has_suffix(file, ".data")))
            backup->bytes += g_ascii_strtoull(line[PATH_BYTES], NULL, 10);
        backup->images |= image;
        has_successor |= number_of(file) > backup->number;
        counts &= !g_str_has_prefix(file, record) && !(own && g_str_has_suffix(file, ".partial"));
    }
    return backup->uuid || (counts && (!chain->unfinished || has_successor));
}

static void add_chain(HaBackups *catalog, const GPtrArray *lines)
{
    char *const *first = lines->pdata[0];
    HaBackupChain *chain = g_new0(HaBackupChain, 1);

    *chain = (HaBackupChain){g_strdup(first[PATH_VM]), g_strdup(first[PATH_CHAIN])};
    g_ptr_array_add(catalog->chains, chain);
    for (guint i = 0; i < lines->len; i++) {
        const char *file = ((char *const *)lines->pdata[i])[PATH_FILE];
        chain->complete |= g_str_equal(file, "hactl-chain") || g_str_has_prefix(file, HA_BACKUP_RECORD);
        if (g_str_has_prefix(file, UNFINISHED) && !chain->unfinished)
            chain->unfinished = g_strdup(file + strlen(UNFINISHED));
    }
    for (guint i = 0; i < lines->len; i++) {
        HaBackup *backup = backup_of(lines->pdata[i]);
        if (backup && measure(backup, chain, lines))
            g_ptr_array_add(catalog->backups, backup);
        else if (backup)
            backup_free(backup);
    }
}

static gint by_chain(gconstpointer a, gconstpointer b)
{
    char *const *left = *(char *const *const *)a, *const *right = *(char *const *const *)b;
    gint order = strcmp(left[PATH_VM], right[PATH_VM]);
    return order ? order : strcmp(left[PATH_CHAIN], right[PATH_CHAIN]);
}

static gint by_age(gconstpointer a, gconstpointer b)
{
    const HaBackup *left = *(const HaBackup *const *)a, *right = *(const HaBackup *const *)b;
    gint order = strcmp(left->vm, right->vm);
    if (!order)
        order = (left->time_s > right->time_s) - (left->time_s < right->time_s);
    if (!order)
        order = strcmp(left->chain, right->chain);
    return order ? order : (left->number > right->number) - (left->number < right->number);
}

HaBackups *ha_backups_parse(const char *listing)
{
    HaBackups *catalog = g_new0(HaBackups, 1);
    g_autoptr(GPtrArray) lines = g_ptr_array_new_with_free_func((GDestroyNotify)g_strfreev), chain = g_ptr_array_new();
    g_auto(GStrv) texts = g_strsplit(listing, "\n", -1);

    *catalog = (HaBackups){g_ptr_array_new_with_free_func(backup_free), g_ptr_array_new_with_free_func(chain_free)};
    for (char **text = texts; *text; text++) {
        g_auto(GStrv) line = g_strsplit_set(*text, "/\t", -1);
        if (g_strv_length(line) == PATH_PARTS && is_chain_name(line[PATH_CHAIN]))
            g_ptr_array_add(lines, g_steal_pointer(&line));
    }
    g_ptr_array_sort(lines, by_chain);
    for (guint i = 0; i < lines->len; i++) {
        g_ptr_array_add(chain, lines->pdata[i]);
        if (i + 1 < lines->len && by_chain(&lines->pdata[i], &lines->pdata[i + 1]) == 0)
            continue;
        add_chain(catalog, chain);
        g_ptr_array_set_size(chain, 0);
    }
    g_ptr_array_sort(catalog->backups, by_age);
    return catalog;
}

/* ---- choosing ---- */

const HaBackup *ha_backups_at(const HaBackups *catalog, const char *vm, gint64 at_s)
{
    for (guint i = catalog->backups->len; i-- > 0;) {
        const HaBackup *backup = catalog->backups->pdata[i];
        if (g_str_equal(backup->vm, vm) && (!at_s || backup->time_s <= at_s))
            return backup;
    }
    return NULL;
}

static gboolean is_own(const HaBackups *catalog, const HaBackupChain *chain, const char *uuid)
{
    gboolean began = FALSE;

    for (guint i = 0; i < catalog->backups->len; i++) {
        const HaBackup *backup = catalog->backups->pdata[i];
        if (!backup->uuid || !g_str_equal(backup->vm, chain->vm) || !g_str_equal(backup->chain, chain->name))
            continue;
        if (!g_str_equal(backup->uuid, uuid))
            return FALSE;
        began |= backup->number == 0;
    }
    return began;
}

gboolean ha_backups_may_continue(const HaBackups *catalog, const char *vm, const char *uuid)
{
    const HaBackup *last = ha_backups_at(catalog, vm, 0);

    for (guint i = catalog->chains->len; last && i-- > 0;) {
        const HaBackupChain *chain = catalog->chains->pdata[i];
        if (g_str_equal(chain->vm, vm))
            return g_str_equal(chain->name, last->chain) && !chain->unfinished && !last->images &&
                   last->number + 1 < HA_BACKUP_CHAIN_LENGTH && is_own(catalog, chain, uuid);
    }
    return FALSE;
}

GPtrArray *ha_backups_outdated(const HaBackups *catalog, const char *vm, const char *uuid, guint keep)
{
    GPtrArray *names = g_ptr_array_new();
    guint newer = 1;

    for (guint i = catalog->chains->len; keep && i-- > 0;) {
        const HaBackupChain *chain = catalog->chains->pdata[i];
        if (g_str_equal(chain->vm, vm) && is_own(catalog, chain, uuid) && newer++ >= keep)
            g_ptr_array_insert(names, 0, chain->name);
    }
    return names;
}

GPtrArray *ha_backups_abandoned(const HaBackups *catalog, const char *vm, const char *uuid)
{
    GPtrArray *names = g_ptr_array_new();

    for (guint i = 0; i < catalog->chains->len; i++) {
        const HaBackupChain *chain = catalog->chains->pdata[i];
        if (g_str_equal(chain->vm, vm) && !chain->complete && g_strcmp0(chain->unfinished, uuid) == 0)
            g_ptr_array_add(names, chain->name);
    }
    return names;
}
