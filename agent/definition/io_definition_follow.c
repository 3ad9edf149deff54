/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_follow.h"

#include "agent/definition/io_definition_device.h"
#include "agent/definition/io_definition_disk.h"
#include "agent/definition/io_definition_mark.h"
#include "agent/definition/io_definition_owner.h"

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
    if (!xmlFirstElementChild(source)) /* the label's indentation would give the same definition another hash */
        xmlNodeSetContent(source, NULL);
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

/* Has the VM gone from @started_name to @next_name, and then onto an overlay of that? So it is when a snapshot comes
 * right after `storage move`. An image below @started_name is another matter: an admin wants to go back to it. */
static gboolean has_passed_through(const xmlNode *live, const char *started_name, const char *next_name)
{
    for (const xmlNode *image = live; image; image = io_xml_child(image, "backingStore")) {
        g_autofree char *name = io_definition_disk_name(image);
        if (g_strcmp0(name, started_name) == 0)
            return FALSE;
        if (g_strcmp0(name, next_name) == 0)
            return image != live;
    }
    return FALSE;
}

typedef struct {
    xmlDoc *next, *started;
    GString *followed, *conflicts; /* "vda=/srv/a vdb=/srv/b" */
} Follow;

static void add_word(GString *words, const char *target, const char *name)
{
    g_string_append_printf(words, "%s%s=%s", words->len ? " " : "", target, name);
}

static void follow_disk(const Follow *follow, const xmlNode *live)
{
    g_autofree char *target = io_xml_copy_attr(io_xml_child(live, "target"), "dev");
    xmlNode *disk = target ? find_disk(follow->next, target) : NULL;
    const xmlNode *before = target ? find_disk(follow->started, target) : NULL;
    g_autofree char *now_name = io_definition_disk_name(live);
    g_autofree char *next_name = disk ? io_definition_disk_name(disk) : NULL;
    g_autofree char *before_name = before ? io_definition_disk_name(before) : NULL;

    if (!now_name || !next_name || !before_name)
        return;
    gboolean changed = strcmp(now_name, before_name) != 0, edited = strcmp(next_name, before_name) != 0;
    if (edited ? has_passed_through(live, before_name, next_name) : changed || chain_is_stale(disk, before, live)) {
        take_source(live, disk);
        add_word(follow->followed, target, now_name);
    } else if (changed && strcmp(now_name, next_name) != 0) {
        add_word(follow->conflicts, target, now_name);
    }
}

/* Returns: (transfer full) as io_definition_follow. */
static char *follow_all(const char *next, const char *started, const char *live, GString *followed, GString *conflicts)
{
    g_autoptr(xmlDoc) next_doc = io_definition_document(next, strlen(next), NULL);
    g_autoptr(xmlDoc) started_doc = io_definition_document(started, strlen(started), NULL);
    g_autoptr(xmlDoc) live_doc = io_definition_document(live, strlen(live), NULL);
    const Follow follow = {next_doc, started_doc, followed, conflicts};

    if (!next_doc || !started_doc || !live_doc)
        return NULL;
    const xmlNode *devices = io_xml_child(xmlDocGetRootElement(live_doc), "devices");
    for (const xmlNode *node = devices ? devices->children : NULL; node; node = node->next) {
        if (io_xml_is(node, "disk") && io_definition_disk_is_own(node))
            follow_disk(&follow, node);
    }
    return followed->len ? io_xml_dump(io_xml_root(next_doc)) : NULL;
}

char *io_definition_follow(const char *next, const char *started, const char *live, char **ret_words)
{
    g_autoptr(GString) followed = g_string_new(NULL), conflicts = g_string_new(NULL);
    char *xml = follow_all(next, started, live, followed, conflicts);

    if (xml && ret_words)
        *ret_words = g_strdup(followed->str);
    return xml;
}

char *io_definition_follow_conflicts(const char *next, const char *started, const char *live)
{
    g_autoptr(GString) followed = g_string_new(NULL), conflicts = g_string_new(NULL);

    g_free(follow_all(next, started, live, followed, conflicts));
    return conflicts->len ? g_strdup(conflicts->str) : NULL;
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
