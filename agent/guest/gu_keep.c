/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/guest/gu_keep.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <libvirt/virterror.h>
#include <libxml/tree.h>
#include <stdio.h>
#include <string.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "agent/core/util/ha_sorted.h"
#include "agent/core/util/ha_vm_name.h"
#include "agent/base/io_xml.h"

/* ---- the console ---- */

/* <serial type='file'><source path=''/>, or <log file=''/> of any other kind. Returns: (transfer full), nullable. */
static char *log_of(const xmlNode *console)
{
    const char *log = io_xml_attr(io_xml_child(console, "log"), "file");
    const char *source = io_xml_attr(io_xml_child(console, "source"), "path");
    if (log)
        return g_strdup(log);
    return source && io_xml_attr_is(console, "type", "file") ? g_strdup(source) : NULL;
}

static char *console_path(virDomainPtr domain)
{
    char *path = NULL, *text = virDomainGetXMLDesc(domain, 0);
    xmlDoc *doc = text ? io_xml_parse(text, (gssize)strlen(text), NULL) : NULL;
    const xmlNode *devices = doc ? io_xml_child(xmlDocGetRootElement(doc), "devices") : NULL;
    static const char *const tags[] = {"serial", "console"};
    for (gsize i = 0; i < G_N_ELEMENTS(tags); i++)
        for (const xmlNode *one = io_xml_child(devices, tags[i]); one && !path; one = io_xml_next(one, tags[i]))
            path = log_of(one);
    if (doc)
        xmlFreeDoc(doc);
    free(text);
    return path;
}

/* The last bytes, whatever the guest wrote: only what can be read is kept. */
static char *tail_of(const char *path)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    char *text = g_malloc0(GU_KEEP_CONSOLE_BYTES + 1);
    off_t end = fd >= 0 ? lseek(fd, 0, SEEK_END) : -1;
    if (end > 0 && lseek(fd, MAX(end - (off_t)GU_KEEP_CONSOLE_BYTES, 0), SEEK_SET) >= 0 &&
        read(fd, text, GU_KEEP_CONSOLE_BYTES) < 0)
        *text = '\0';
    if (fd >= 0)
        close(fd);
    for (char *p = text; *p; p++)
        if (!g_ascii_isprint(*p) && *p != '\n')
            *p = ' ';
    return text;
}

/* Returns: (transfer full) "", when there is none. */
static char *last_line(const char *text)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    for (guint i = g_strv_length(lines); i-- > 0;)
        if (*g_strstrip(lines[i]))
            return g_strndup(lines[i], 120);
    return g_strdup("");
}

static char *keep_console(virDomainPtr domain, const char *base)
{
    g_autofree char *path = console_path(domain), *to = g_strconcat(base, ".txt", NULL);
    g_autofree char *text = path ? tail_of(path) : g_strdup("");
    g_autoptr(GError) error = NULL;
    if (*text && !g_file_set_contents_full(to, text, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, &error))
        g_printerr("%s\n", error->message);
    return last_line(text);
}

/* ---- the display ---- */

typedef struct {
    int fd;
    gsize bytes;
} Sink;

static int take(virStreamPtr stream, const char *data, size_t n, void *opaque)
{
    Sink *sink = opaque;
    (void)stream;
    sink->bytes += n;
    return sink->bytes > GU_KEEP_PICTURE_BYTES_MAX ? -1 : (int)write(sink->fd, data, n);
}

static void keep_display(virConnectPtr conn, virDomainPtr domain, const char *base)
{
    virStreamPtr stream = virStreamNew(conn, 0);
    char *mime = stream ? virDomainScreenshot(domain, stream, 0, 0) : NULL;
    g_autofree char *path = g_strconcat(base, mime && strstr(mime, "png") ? ".png" : ".ppm", NULL);
    Sink sink = {.fd = mime ? open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600) : -1};
    if (sink.fd >= 0 && virStreamRecvAll(stream, take, &sink) == 0)
        virStreamFinish(stream);
    else if (mime)
        virStreamAbort(stream);
    if (sink.fd >= 0) {
        close(sink.fd);
        if (!sink.bytes)
            g_unlink(path);
    }
    if (stream)
        virStreamFree(stream);
    free(mime);
}

/* ---- its memory ---- */

static gboolean has_room(const char *dir, guint64 bytes)
{
    struct statvfs fs;
    return statvfs(dir, &fs) == 0 && (guint64)fs.f_bavail * fs.f_frsize > 2 * bytes;
}

static void keep_memory(virDomainPtr domain, const char *dir, const char *base)
{
    g_autofree char *path = g_strconcat(base, ".dump", NULL);
    guint64 bytes = (guint64)virDomainGetMaxMemory(domain) * 1024;
    if (!has_room(dir, bytes))
        g_printerr("no memory dump: %s needs free space of twice the VM's memory\n", dir);
    else if (virDomainCoreDumpWithFormat(domain, path, VIR_DOMAIN_CORE_DUMP_FORMAT_KDUMP_ZLIB, VIR_DUMP_MEMORY_ONLY) <
             0) {
        g_printerr("no memory dump: %s\n", virGetLastErrorMessage());
        g_unlink(path);
    }
}

/* ---- bounds ---- */

static GPtrArray *files_of(const char *dir, const char *prefix, const char *suffix)
{
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    GDir *files = g_dir_open(dir, 0, NULL);
    for (const char *name; files && (name = g_dir_read_name(files));)
        if (g_str_has_prefix(name, prefix) && g_str_has_suffix(name, suffix))
            g_ptr_array_add(names, g_strdup(name));
    if (files)
        g_dir_close(files);
    ha_strings_sort(names);
    return names;
}

static void drop_oldest(const char *dir, const GPtrArray *names, guint keep)
{
    for (guint i = 0; i + keep < names->len; i++) {
        g_autofree char *path = g_build_filename(dir, names->pdata[i], NULL);
        g_unlink(path);
    }
}

typedef struct {
    char *path;
    gint64 at_s;
} Old;

static gint by_age(gconstpointer a, gconstpointer b)
{
    gint64 x = ((const Old *)a)->at_s, y = ((const Old *)b)->at_s;
    return (x > y) - (x < y);
}

static void bound_all(const char *dir)
{
    g_autoptr(GPtrArray) names = files_of(dir, "", "");
    g_autoptr(GArray) olds = g_array_new(FALSE, FALSE, sizeof(Old));
    for (guint i = 0; i < names->len; i++) {
        GStatBuf info;
        Old old = {.path = g_build_filename(dir, names->pdata[i], NULL)};
        old.at_s = g_stat(old.path, &info) == 0 ? (gint64)info.st_mtime : 0;
        g_array_append_val(olds, old);
    }
    g_array_sort(olds, by_age);
    for (guint i = 0; i < olds->len; i++) {
        const Old *old = &g_array_index(olds, Old, i);
        if (i + GU_KEEP_ALL_MAX < olds->len)
            g_unlink(old->path);
        g_free(old->path);
    }
}

static void bound(const char *dir, const char *id)
{
    static const char *const suffixes[] = {".txt", ".ppm", ".png", ".dump"};
    g_autofree char *prefix = g_strconcat(id, "-", NULL);
    for (gsize i = 0; i < G_N_ELEMENTS(suffixes); i++) {
        g_autoptr(GPtrArray) names = files_of(dir, prefix, suffixes[i]);
        drop_oldest(dir, names, strcmp(suffixes[i], ".dump") == 0 ? 1 : GU_KEEP_MAX);
    }
    bound_all(dir);
}

/* ---- all of it ---- */

int gu_keep(virConnectPtr conn, const char *dir, const char *vm, gboolean dump)
{
    g_autoptr(GDateTime) now = g_date_time_new_now_utc();
    g_autofree char *time = g_date_time_format(now, "%Y%m%dT%H%M%SZ"), *id = ha_vm_name_id(vm);
    g_autofree char *name = g_strdup_printf("%s-%s", id, time), *base = g_build_filename(dir, name, NULL);
    virDomainPtr domain = virDomainLookupByName(conn, vm);
    if (!domain || g_mkdir_with_parents(dir, 0700) != 0) {
        g_printerr("%s\n", domain ? g_strerror(errno) : virGetLastErrorMessage());
        if (domain)
            virDomainFree(domain);
        return 1;
    }
    g_autofree char *line = keep_console(domain, base);
    keep_display(conn, domain, base);
    if (dump)
        keep_memory(domain, dir, base);
    virDomainFree(domain);
    bound(dir, id);
    printf(
        "%s%s%sdiagnostic data saved in %s.*\n", *line ? "last console line: \"" : "", line, *line ? "\"; " : "", base);
    return 0;
}
