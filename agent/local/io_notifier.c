/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/local/io_notifier.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define HEAD_BYTES 2048u
#define HEAD_LINES 20u
#define NEEDS "# Needs:"

/* What an editor or a package manager leaves behind is no program. */
static gboolean is_left_behind(const char *name)
{
    return *name == '.' || strchr(name, '~') || g_str_has_suffix(name, ".dpkg-old") ||
           g_str_has_suffix(name, ".dpkg-dist");
}

static gint by_name(gconstpointer a, gconstpointer b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static GPtrArray *files_of(const char *dir)
{
    GPtrArray *paths = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GDir) open = g_dir_open(dir, 0, NULL);
    const char *name;
    while (open && (name = g_dir_read_name(open)))
        if (!is_left_behind(name))
            g_ptr_array_add(paths, g_build_filename(dir, name, NULL));
    g_ptr_array_sort(paths, by_name);
    return paths;
}

static gboolean is_program(const char *path)
{
    return g_file_test(path, G_FILE_TEST_IS_REGULAR) && g_file_test(path, G_FILE_TEST_IS_EXECUTABLE);
}

GPtrArray *io_notifier_list(const char *dir)
{
    GPtrArray *paths = files_of(dir);
    for (guint i = paths->len; i-- > 0;)
        if (!is_program(paths->pdata[i]))
            g_ptr_array_remove_index(paths, i);
    if (paths->len > IO_NOTIFIERS_MAX)
        g_ptr_array_set_size(paths, (gint)IO_NOTIFIERS_MAX);
    return paths;
}

/* ---- can it work? ---- */

static gboolean is_there(const char *what)
{
    if (strchr(what, '/'))
        return g_file_test(what, G_FILE_TEST_EXISTS);
    g_autofree char *program = g_find_program_in_path(what);
    g_autofree char *sbin = g_build_filename("/usr/sbin", what, NULL); /* in hactld's path, not in everybody's */
    return program || access(sbin, X_OK) == 0;
}

static char *lacks_interpreter(const char *line)
{
    g_auto(GStrv) words = g_strsplit_set(line + 2, " \t", -1);
    for (char **word = words; *word; word++) {
        if (!**word || g_str_has_suffix(*word, "/env"))
            continue;
        return is_there(*word) ? NULL : g_strdup_printf("its interpreter, %s, is missing; install it", *word);
    }
    return NULL;
}

/* In words too: "jq, and a sendmail." */
static char *lacks_something(const char *line)
{
    g_auto(GStrv) words = g_strsplit_set(line + strlen(NEEDS), " \t,", -1);
    for (char **word = words; *word; word++) {
        gsize len = strlen(*word);
        if (len && (*word)[len - 1] == '.')
            (*word)[len - 1] = '\0';
        if (**word && !g_str_equal(*word, "and") && !g_str_equal(*word, "a") && !is_there(*word))
            return g_strdup_printf("it needs %s, which is missing; %s", *word,
                g_str_has_suffix(*word, "sendmail") ? "install a mail system, such as postfix or msmtp-mta"
                : g_str_has_prefix(*word, "/etc/")  ? "create the file"
                                                    : "install it");
    }
    return NULL;
}

static char *head_of(const char *path)
{
    char *head = g_malloc0(HEAD_BYTES + 1);
    FILE *file = fopen(path, "re");
    if (file) {
        head[fread(head, 1, HEAD_BYTES, file)] = '\0';
        fclose(file);
    }
    return head;
}

char *io_notifier_fault(const char *path)
{
    if (!g_file_test(path, G_FILE_TEST_EXISTS))
        return g_strdup("it is a broken symbolic link; remove or recreate it");
    if (g_file_test(path, G_FILE_TEST_IS_DIR))
        return g_strdup("it is a subdirectory, whose files are not run; move them to the parent directory");
    if (!is_program(path))
        return g_strdup_printf("it is not executable; run 'chmod +x %s'", path);
    g_autofree char *head = head_of(path);
    g_auto(GStrv) lines = g_strsplit(head, "\n", HEAD_LINES);
    gboolean script = lines[0] && g_str_has_prefix(lines[0], "#!");
    if (script && g_str_has_suffix(lines[0], "\r")) /* the kernel takes that for the end of the interpreter's name */
        return g_strdup_printf(
            "it has Windows line endings and cannot be run; convert it with 'sed -i \"s/\\r$//\" %s'", path);
    char *fault = script ? lacks_interpreter(lines[0]) : NULL;
    for (char **line = lines; !fault && *line; line++)
        if (g_str_has_prefix(*line, NEEDS))
            fault = lacks_something(*line);
    return fault;
}

GPtrArray *io_notifier_faults(const char *dir)
{
    GPtrArray *faults = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) paths = files_of(dir);
    for (guint i = 0, programs = 0; i < paths->len; i++) {
        g_autofree char *name = g_path_get_basename(paths->pdata[i]);
        g_autofree char *fault =
            is_program(paths->pdata[i]) && ++programs > IO_NOTIFIERS_MAX
                ? g_strdup_printf("only the first %u programs are run; merge or remove some", IO_NOTIFIERS_MAX)
                : io_notifier_fault(paths->pdata[i]);
        if (fault)
            g_ptr_array_add(faults, g_strdup_printf("%s: %s", name, fault));
    }
    return faults;
}
