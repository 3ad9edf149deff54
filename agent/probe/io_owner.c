/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/probe/io_owner.h"

#include "agent/base/io_user.h"
#include "agent/base/io_xml.h"
#include "agent/image/io_images.h"
#include "agent/probe/io_child.h"

#include <errno.h>
#include <string.h>

#define CHAIN_MAX 200u /* libvirt's limit; a header may name its own file */

typedef struct {
    IoOwnerChoice choose;
    gint64 until_us;
    IoUser qemu;
    GString *remarks;
    GError *denied;
} Take;

/* ---- one file ---- */

static IoOwnerFound ask(const Take *take, const char *path, gboolean top, gboolean qcow2)
{
    IoLockWork work = {.use = top ? IO_LOCK_WRITES : IO_LOCK_READS, .find_backing = (guint32)qcow2};
    IoOwnerFound found = {0};

    g_strlcpy(work.path, path, sizeof work.path);
    int error = io_child_await(IO_CHILD_OWNER, &work, sizeof work, &found, sizeof found, take->until_us);
    return error ? (IoOwnerFound){.error = error} : found;
}

static gboolean leave(Take *take, const char *path, const char *why)
{
    g_string_append_printf(take->remarks, "libvirt will manage the ownership of %s: %s\n", path, why);
    return FALSE;
}

static gboolean refuse(Take *take, const char *path, const IoOwnerFound *found)
{
    if (found->error != EACCES || !found->chown_error)
        return leave(take, path, g_strerror(found->error));
    if (!take->denied)
        g_set_error(&take->denied, G_FILE_ERROR, G_FILE_ERROR_ACCES,
            "QEMU cannot open its image, and root cannot chown it (root_squash?); on the file server, run 'chown %u:%u "
            "%s'",
            (guint)take->qemu.uid, (guint)take->qemu.gid, path);
    return FALSE;
}

/* ---- a disk ---- */

/* @follow: it is a qcow2 image whose header says what lies below it. */
static gboolean give_chain(Take *take, const char *first, gboolean top, gboolean follow)
{
    g_autofree char *path = g_strdup(first);

    for (guint depth = 0; depth < CHAIN_MAX; depth++) {
        IoOwnerFound found = ask(take, path, top && depth == 0, follow);
        if (found.error)
            return refuse(take, path, &found);
        if (found.has_data_file)
            return leave(take, path, "it has an external data file");
        if (!*found.header.backing)
            return TRUE;
        char *below = io_images_backing_path(path, found.header.backing);
        if (!below)
            return leave(take, path, "its backing store is not a file");
        g_free(path);
        path = below;
        follow = found.header.backing_is_qcow2 != 0;
    }
    return leave(take, first, "its backing chain is too long or circular");
}

/* As libvirt does, only the header of the last image that the definition names is read. An empty <backingStore/> ends
 * the chain. */
static gboolean give_disk(const xmlNode *disk, gpointer data)
{
    Take *take = data;
    const char *top = io_xml_attr(io_xml_child(disk, "source"), "file");

    if (!take->choose(disk, NULL))
        return FALSE;
    for (const xmlNode *image = disk; io_xml_child(image, "source"); image = io_xml_child(image, "backingStore")) {
        const char *path = io_xml_attr(io_xml_child(image, "source"), "file");
        const char *format = io_xml_attr(io_xml_child(image, image == disk ? "driver" : "format"), "type");
        gboolean qcow2 = g_strcmp0(format, "qcow2") == 0;
        if (!path || (format && !qcow2 && strcmp(format, "raw") != 0))
            return leave(take, top, "its backing chain has an image that is neither a raw nor a qcow2 file");
        if (!give_chain(take, path, image == disk, qcow2 && !io_xml_child(image, "backingStore")))
            return FALSE;
    }
    return TRUE;
}

char *io_owner_take(const char *xml, IoOwnerChoice choose, gint64 until_us, GString *remarks, GError **error)
{
    Take take = {.choose = choose, .until_us = until_us, .remarks = remarks};

    if (!io_definition_owner_is_dynamic() || !io_user_qemu(&take.qemu) || take.qemu.uid == 0)
        return g_strdup(xml);
    g_autofree char *labelled = io_definition_owner_label(xml, give_disk, &take);
    if (take.denied) {
        g_propagate_error(error, take.denied);
        return NULL;
    }
    return labelled ? g_steal_pointer(&labelled) : g_strdup(xml);
}
