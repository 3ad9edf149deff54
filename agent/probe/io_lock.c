/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/probe/io_lock.h"

#include "agent/base/io_xml.h"
#include "agent/image/io_images.h"
#include "agent/probe/io_child.h"

#include <string.h>

#define CHAIN_MAX 200u /* libvirt's limit; a header may name its own file */

typedef struct {
    char *path;
    IoLockUse use;
    gboolean find_backing;
} Image;

struct IoLock {
    GArray *images; /* Image: those that the definition names */
    guint timeout_ms;
    IoLockDone done;
    gpointer data;
    gboolean testing;
    guint source;    /* begins the test */
    IoChild *child;  /* NULL: none is at work or stuck */
    guint next;      /* in images */
    guint depth;     /* of the current file in its backing chain */
    IoLockWork work; /* the current file */
};

/* ---- the files of a definition ---- */

static void image_clear(gpointer image)
{
    g_free(((Image *)image)->path);
}

static void add(GArray *images, const char *path, IoLockUse use, gboolean find_backing)
{
    if (path == NULL || !g_path_is_absolute(path))
        return;
    Image image = {g_strdup(path), use, find_backing};
    g_array_append_val(images, image);
}

static IoLockUse use_of(const xmlNode *disk)
{
    if (io_xml_child(disk, "readonly") || io_xml_child(disk, "transient") || io_xml_attr_is(disk, "device", "cdrom"))
        return IO_LOCK_READS;
    return io_xml_child(disk, "shareable") ? IO_LOCK_SHARES : IO_LOCK_WRITES;
}

/* libvirt reads the header of the last image that the definition names. An empty <backingStore/> ends the chain. */
static void add_disk(GArray *images, const xmlNode *disk)
{
    for (const xmlNode *image = disk; image; image = io_xml_child(image, "backingStore")) {
        gboolean qcow2 = io_xml_attr_is(io_xml_child(image, image == disk ? "driver" : "format"), "type", "qcow2");

        add(images, io_xml_attr(io_xml_child(image, "source"), "file"), image == disk ? use_of(disk) : IO_LOCK_READS,
            qcow2 && !io_xml_child(image, "backingStore"));
    }
}

/* With sanlock the target is a file, so this path does not exist. */
static void add_lease(GArray *images, const xmlNode *lease)
{
    const char *target = io_xml_attr(io_xml_child(lease, "target"), "path");
    g_autofree char *lockspace = io_xml_copy_content(io_xml_child(lease, "lockspace"));
    g_autofree char *key = io_xml_copy_content(io_xml_child(lease, "key"));
    g_autofree char *path = target && lockspace && key ? g_build_filename(target, lockspace, key, NULL) : NULL;

    add(images, path, IO_LOCK_WRITES, FALSE);
}

static void add_nvram(GArray *images, const xmlNode *nvram)
{
    const char *source = io_xml_attr(io_xml_child(nvram, "source"), "file");
    g_autofree char *text = io_xml_copy_content(nvram);

    add(images, source ? source : text, IO_LOCK_WRITES, FALSE);
}

static GArray *images_of(const char *xml)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    const xmlNode *root = io_xml_root(doc), *devices = io_xml_child(root, "devices");
    GArray *images = g_array_new(FALSE, FALSE, sizeof(Image));

    g_array_set_clear_func(images, image_clear);
    for (const xmlNode *disk = io_xml_child(devices, "disk"); disk; disk = io_xml_next(disk, "disk"))
        add_disk(images, disk);
    for (const xmlNode *lease = io_xml_child(devices, "lease"); lease; lease = io_xml_next(lease, "lease"))
        add_lease(images, lease);
    add_nvram(images, io_xml_path(root, "os", "nvram", NULL));
    return images;
}

/* ---- one test ---- */

static void finish(IoLock *self, HaLockState state)
{
    g_autofree char *path = state == HA_LOCK_FREE ? NULL : g_strdup(self->work.path);

    self->testing = FALSE;
    self->done(state, path, self->data);
}

static void on_found(gconstpointer result, gpointer data);

static void on_overdue(gpointer data)
{
    finish(data, HA_LOCK_BLOCKED);
}

static void on_returned(gpointer data)
{
    ((IoLock *)data)->child = NULL;
}

/* Without a child process nothing can be tested. QEMU still checks the locks itself. */
static void test_file(IoLock *self, const Image *image)
{
    static const IoChildHandler handler = {on_found, on_overdue, on_returned};
    g_autoptr(GError) error = NULL;

    self->work = (IoLockWork){.use = image->use, .find_backing = (guint32)image->find_backing};
    g_strlcpy(self->work.path, image->path, sizeof self->work.path);
    self->child = io_child_begin(
        IO_CHILD_LOCK, &self->work, sizeof self->work, sizeof(IoLockFound), self->timeout_ms, &handler, self, &error);
    if (self->child)
        return;
    g_debug("cannot test the locks on %s: %s", image->path, error->message);
    finish(self, HA_LOCK_FREE);
}

static void test_next(IoLock *self)
{
    self->depth = 0;
    if (self->next < self->images->len)
        test_file(self, &g_array_index(self->images, Image, self->next++));
    else
        finish(self, HA_LOCK_FREE);
}

static void on_found(gconstpointer result, gpointer data)
{
    const IoLockFound *found = result;
    IoLock *self = data;
    g_autofree char *backing = found ? io_images_backing_path(self->work.path, found->backing) : NULL;

    self->child = NULL;
    if (found && found->locked)
        finish(self, HA_LOCK_HELD);
    else if (backing && ++self->depth < CHAIN_MAX)
        test_file(self, &(Image){backing, IO_LOCK_READS, found->backing_is_qcow2 != 0});
    else
        test_next(self);
}

static gboolean on_begin(gpointer data)
{
    IoLock *self = data;

    self->source = 0;
    self->next = 0;
    if (self->child)
        finish(self, HA_LOCK_BLOCKED);
    else
        test_next(self);
    return G_SOURCE_REMOVE;
}

/* ---- outside ---- */

IoLock *io_lock_new(const char *xml, guint timeout_ms, IoLockDone done, gpointer data)
{
    IoLock *self = g_new0(IoLock, 1);

    self->images = images_of(xml);
    self->timeout_ms = timeout_ms;
    self->done = done;
    self->data = data;
    return self;
}

void io_lock_free(IoLock *lock)
{
    if (lock == NULL)
        return;
    g_clear_handle_id(&lock->source, g_source_remove);
    io_child_drop(lock->child);
    g_array_unref(lock->images);
    g_free(lock);
}

/* An idle source runs after the end of a killed child has been noticed. */
void io_lock_test(IoLock *lock)
{
    if (lock->testing)
        return;
    lock->testing = TRUE;
    lock->source = g_idle_add(on_begin, lock);
}
