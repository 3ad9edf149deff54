/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_overlay.h"

#include <dirent.h>
#include <string.h>
#include <sys/stat.h>

#include "agent/base/io_user.h"
#include "agent/base/io_xml.h"
#include "agent/core/model/ha_disk.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/definition/io_images.h"

#define MARK ".snap-"
#define PATTERN "\\.snap-[0-9a-f]{8}\\.qcow2$"
#define STEM_BYTES_MAX 180U        /* leaves room for the suffix, and for the names that dk_file.c derives */
#define EMPTY_BYTES_MAX (1U << 20) /* header, tables and bitmaps */

gboolean io_overlay_is(const char *path)
{
    return g_regex_match_simple(PATTERN, path, G_REGEX_DOLLAR_ENDONLY | G_REGEX_RAW, 0);
}

static char *stem_of(const char *image)
{
    char *stem = g_path_get_basename(image);
    if (io_overlay_is(stem))
        *g_strrstr(stem, MARK) = '\0';
    else if (g_str_has_suffix(stem, ".qcow2"))
        *strrchr(stem, '.') = '\0';
    if (strlen(stem) > STEM_BYTES_MAX)
        *g_utf8_prev_char(stem + STEM_BYTES_MAX + 1) = '\0';
    return stem;
}

char *io_overlay_name(const char *image, guint32 id)
{
    g_autofree char *stem = stem_of(image);
    return g_strdup_printf("%s" MARK "%08x.qcow2", stem, id);
}

static gboolean holds_writes_above(const char *overlay, const char *image)
{
    struct stat file;
    if (io_user_stat(overlay, &file) != 0 || (guint64)file.st_blocks * 512 <= EMPTY_BYTES_MAX)
        return FALSE;
    g_autofree char *name = io_definition_path_name(image);
    g_autofree char *xml = g_markup_printf_escaped(
        "<domain><devices><disk type='file'><driver type='qcow2'/><source file='%s'/></disk></devices></domain>",
        overlay);
    g_autoptr(GPtrArray) below = io_images_read(xml);
    for (guint i = 0; below && i < below->len; i++)
        if (ha_disk_same(ha_disk_name(below->pdata[i]), name))
            return TRUE;
    return FALSE;
}

typedef struct {
    const char *path;
    DIR *stream;
} Listing;

static int open_listing(void *data)
{
    Listing *listing = data;
    listing->stream = opendir(listing->path);
    return listing->stream ? 0 : -1;
}

static char *unknown_above(const char *image, const char *xml)
{
    g_autofree char *directory = g_path_get_dirname(image), *stem = stem_of(image);
    g_autofree char *prefix = g_strconcat(stem, MARK, NULL);
    Listing listing = {.path = directory};
    char *found = NULL;
    if (io_user_retry(open_listing, &listing) != 0)
        return NULL;
    for (const struct dirent *entry; !found && (entry = readdir(listing.stream));) {
        const char *name = entry->d_name;
        /* The end of the name is enough, and is not escaped in the XML. */
        if (!g_str_has_prefix(name, prefix) || !io_overlay_is(name) || strstr(xml, name + strlen(stem)))
            continue;
        g_autofree char *path = g_build_filename(directory, name, NULL);
        found = holds_writes_above(path, image) ? g_steal_pointer(&path) : NULL;
    }
    closedir(listing.stream);
    return found;
}

char *io_overlay_unknown(const char *xml)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    char *found = NULL;
    const xmlNode *disk = io_xml_path(io_xml_root(doc), "devices", "disk", NULL);
    for (; disk && !found; disk = io_xml_next(disk, "disk")) {
        const char *image = io_xml_attr(io_xml_child(disk, "source"), "file");
        if (image && io_definition_disk_is_own(disk) && io_xml_attr_is(io_xml_child(disk, "driver"), "type", "qcow2"))
            found = unknown_above(image, xml);
    }
    return found;
}
