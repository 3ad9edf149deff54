/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/definition/io_definition_follow.h"

#include "agent/io/definition/io_definition_device.h"
#include "agent/io/definition/io_definition_disk.h"
#include "agent/io/definition/io_definition_mark.h"
#include "agent/io/definition/io_definition_owner.h"

#include <string.h>

/* The disk that the guest sees as @target, if the VM alone writes to it. */
static xmlNode *find_disk(xmlDoc *doc, const char *target)
{
    const xmlNode *devices = io_xml_child(xmlDocGetRootElement(doc), "devices");

    for (xmlNode *node = devices ? devices->children : NULL; node; node = node->next) {
        g_autofree char *dev = io_xml_is(node, "disk") ? io_xml_copy_attr(io_xml_child(node, "target"), "dev") : NULL;

        if (dev && strcmp(dev, target) == 0)
            return io_definition_disk_is_own(node) ? node : NULL;
    }
    return NULL;
}

static void copy_attribute(const xmlNode *from, xmlNode *to, const char *name)
{
    g_autofree char *value = io_xml_copy_attr(from, name);

    if (value)
        xmlSetProp(to, BAD_CAST name, BAD_CAST value);
    else
        xmlUnsetProp(to, BAD_CAST name);
}

static void drop(xmlNode *node)
{
    if (node == NULL)
        return;
    xmlUnlinkNode(node);
    xmlFreeNode(node);
}

/* @disk has it as @live does, or not at all. */
static void take_child(const xmlNode *live, xmlNode *disk, const char *name)
{
    drop(io_xml_child(disk, name));
    if (io_xml_child(live, name))
        xmlAddChild(disk, xmlDocCopyNode(io_xml_child(live, name), disk->doc, 1));
}

static gboolean chain_has_secret(const xmlNode *disk)
{
    for (const xmlNode *image = io_xml_child(disk, "backingStore"); image; image = io_xml_child(image, "backingStore"))
        if (io_xml_path(image, "source", "auth", NULL) || io_xml_path(image, "source", "encryption", NULL))
            return TRUE;
    return FALSE;
}

/* The image, how it is reached, and its format. What lies below it libvirt reads out of the image itself: a chain that
 * was written down would be wrong after the next commit. But no image holds the login or key of the next. */
static void take_source(const xmlNode *live, xmlNode *disk)
{
    xmlNode *source = xmlDocCopyNode(io_xml_child(live, "source"), disk->doc, 1);
    xmlNode *old = io_xml_child(disk, "source");
    const xmlNode *live_driver = io_xml_child(live, "driver");
    xmlNode *driver = io_xml_child(disk, "driver");

    copy_attribute(live, disk, "type");
    xmlUnsetProp(source, BAD_CAST "index");
    if (!io_definition_owner_has_label(old)) /* then it is the one that hactl adds at a start */
        io_definition_owner_unlabel(source);
    xmlReplaceNode(old, source);
    xmlFreeNode(old);
    take_child(live, disk, "auth");
    take_child(live, disk, "encryption");
    take_child(chain_has_secret(live) ? live : NULL, disk, "backingStore");
    drop(io_xml_child(disk, "mirror"));
    if (live_driver && driver == NULL) {
        driver = xmlNewNode(NULL, BAD_CAST "driver");
        xmlAddPrevSibling(source, driver);
        copy_attribute(live_driver, driver, "name");
    }
    if (live_driver)
        copy_attribute(live_driver, driver, "type");
}

/* Returns: (transfer full) the images below it, a line each. */
static char *chain_of(const xmlNode *disk)
{
    GString *names = g_string_new(NULL);

    for (const xmlNode *image = io_xml_child(disk, "backingStore"); image;
         image = io_xml_child(image, "backingStore")) {
        g_autofree char *name = io_definition_disk_name(image);
        if (name)
            g_string_append_printf(names, "%s\n", name);
    }
    return g_string_free(names, FALSE);
}

/* A pull or a commit has taken an image out of a chain that is written down; libvirt may know more below its end. */
static gboolean chain_is_stale(const xmlNode *next, const xmlNode *started, const xmlNode *live)
{
    g_autofree char *written = chain_of(next), *before = chain_of(started), *now = chain_of(live);

    return io_xml_child(live, "backingStore") && strcmp(written, before) == 0 && !g_str_has_prefix(now, written);
}

static void follow_disk(xmlDoc *next, xmlDoc *started, const xmlNode *live, GString *words)
{
    g_autofree char *target = io_xml_copy_attr(io_xml_child(live, "target"), "dev");
    xmlNode *disk = target ? find_disk(next, target) : NULL;
    const xmlNode *before = target ? find_disk(started, target) : NULL;
    g_autofree char *now_name = io_definition_disk_name(live);
    g_autofree char *next_name = disk ? io_definition_disk_name(disk) : NULL;
    g_autofree char *before_name = before ? io_definition_disk_name(before) : NULL;

    if (!now_name || !next_name || !before_name || strcmp(next_name, before_name) != 0 ||
        (strcmp(now_name, before_name) == 0 && !chain_is_stale(disk, before, live)))
        return;
    take_source(live, disk);
    g_string_append_printf(words, "%s%s=%s", words->len ? " " : "", target, now_name);
}

char *io_definition_follow(const char *next, const char *started, const char *live, char **ret_words)
{
    g_autoptr(xmlDoc) next_doc = io_definition_document(next, strlen(next), NULL);
    g_autoptr(xmlDoc) started_doc = io_definition_document(started, strlen(started), NULL);
    g_autoptr(xmlDoc) live_doc = io_definition_document(live, strlen(live), NULL);
    g_autoptr(GString) words = g_string_new(NULL);

    if (!next_doc || !started_doc || !live_doc)
        return NULL;
    const xmlNode *devices = io_xml_child(xmlDocGetRootElement(live_doc), "devices");
    for (const xmlNode *node = devices ? devices->children : NULL; node; node = node->next) {
        if (io_xml_is(node, "disk") && io_definition_disk_is_own(node))
            follow_disk(next_doc, started_doc, node, words);
    }
    if (words->len == 0)
        return NULL;
    if (ret_words)
        *ret_words = g_string_free(g_steal_pointer(&words), FALSE);
    return io_xml_dump(io_xml_root(next_doc));
}

char *io_definition_follow_mark(const char *live, char **ret_name)
{
    g_autoptr(xmlDoc) doc = io_definition_document(live, strlen(live), NULL);
    const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
    const xmlNode *metadata = root ? io_xml_child(root, "metadata") : NULL;

    for (const xmlNode *node = metadata ? metadata->children : NULL; node; node = node->next) {
        if (!io_xml_is(node, "definition") || !node->ns ||
            strcmp((const char *)node->ns->href, IO_DEFINITION_MARK_URI) != 0)
            continue;
        *ret_name = io_xml_copy_content(io_xml_child(root, "name"));
        return io_xml_copy_attr(node, "sha256");
    }
    return NULL;
}
