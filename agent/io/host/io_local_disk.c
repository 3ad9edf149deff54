/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_local_disk.h"

#include <stdlib.h>
#include <sys/stat.h>

#include "agent/core/ground/ha_ground_local.h"
#include "agent/state/hk_places.h"
#include "agent/image/io_image.h"
#include "agent/image/io_local_images.h"
#include "agent/mount/io_mount.h"
#include "agent/io/host/io_running.h"
#include "agent/base/io_xml.h"

#define STEP_MIB 64 /* a fact that changed at each look would be told at once each time */
#define BLOCK_BYTES 512
#define MEASURED_US ((gint64)600 * G_USEC_PER_SEC)

/* Compressed clusters take more room in a copy. Measuring reads all of an image's metadata, so it is done seldom. */
typedef struct {
    gint64 at_us;
    guint64 extra_bytes; /* beyond what the files occupied then */
} Measured;

static GHashTable *measured; /* identity and path -> Measured */

static gboolean is_outdated(gpointer key G_GNUC_UNUSED, gpointer value, gpointer data G_GNUC_UNUSED)
{
    return g_get_monotonic_time() - ((const Measured *)value)->at_us > MEASURED_US;
}

/* A refusal is not remembered: the admin may remove its cause at once. */
static guint64 extra_of(const char *target, const char *path, guint64 occupied_bytes, GString *text)
{
    g_autofree char *identity = io_local_images_identity(path), *key = g_strconcat(path, " ", identity, NULL);
    g_auto(IoImage) image = {0};

    if (measured == NULL)
        measured = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    const Measured *known = g_hash_table_lookup(measured, key);
    if (known)
        return known->extra_bytes;
    if (!io_image_read_file(path, "qcow2", &image, NULL)) /* the move itself reads it again, and says why */
        return 0;
    Measured now = {g_get_monotonic_time(), MAX(image.held_bytes, occupied_bytes) - occupied_bytes};
    g_autofree char *against = io_image_against(target, path, &image);
    if (against)
        g_string_append_printf(text, "! %s\n", against);
    else
        g_hash_table_insert(measured, g_steal_pointer(&key), g_memdup2(&now, sizeof now));
    return now.extra_bytes;
}

static const char *path_of(const xmlNode *image)
{
    return io_xml_attr(io_xml_child(image, "source"), "file");
}

static guint64 needed_by(const xmlNode *disk, guint64 qemu_version, GString *text)
{
    const char *format = io_xml_attr(io_xml_child(disk, "driver"), "type");
    const char *target = io_xml_attr(io_xml_child(disk, "target"), "dev");
    guint64 bytes = 0;
    struct stat file;

    if (io_image_fills_holes(format ? format : "raw", qemu_version))
        return stat(path_of(disk), &file) == 0 ? (guint64)file.st_size : 0;
    for (const xmlNode *image = disk; image; image = io_xml_child(image, "backingStore"))
        if (path_of(image) && stat(path_of(image), &file) == 0)
            bytes += (guint64)file.st_blocks * BLOCK_BYTES;
    return target && g_strcmp0(format, "qcow2") == 0 ? bytes + extra_of(target, path_of(disk), bytes, text) : bytes;
}

static gboolean is_own(const xmlNode *disk)
{
    return path_of(disk) && !io_xml_child(disk, "readonly") && !io_xml_child(disk, "shareable") &&
           !io_xml_attr_is(disk, "device", "cdrom") && !io_mount_is_shared(path_of(disk));
}

HaFact *io_local_disk_fact(const char *vm, const char *xml, guint64 qemu_version)
{
    g_autoptr(xmlDoc) doc = io_xml_parse(xml, -1, NULL);
    g_autoptr(GString) text = g_string_new(NULL);
    guint64 sum_mib = 0;

    for (const xmlNode *disk = io_xml_path(io_xml_root(doc), "devices", "disk", NULL); disk;
         disk = io_xml_next(disk, "disk")) {
        guint64 mib = is_own(disk) ? needed_by(disk, qemu_version, text) >> 20 : 0;
        if (mib == 0)
            continue;
        g_autofree char *dir = g_path_get_dirname(path_of(disk));
        mib = (mib / STEP_MIB + 1) * STEP_MIB;
        sum_mib += mib;
        g_string_append_printf(text, "%" G_GUINT64_FORMAT " %s\n", mib, dir);
    }
    return text->len ? ha_fact_new(HA_GROUND_LOCAL, vm, text->str, (gint64)sum_mib) : NULL;
}

static void look_at_vm(virDomainPtr domain, GPtrArray *facts)
{
    char *xml = virDomainGetXMLDesc(domain, 0);
    unsigned long version = 0;

    if (xml == NULL || virConnectGetVersion(virDomainGetConnect(domain), &version) != 0)
        version = 0;
    HaFact *fact = xml ? io_local_disk_fact(virDomainGetName(domain), xml, version) : NULL;
    if (fact)
        g_ptr_array_add(facts, fact);
    free(xml);
}

void io_local_disk_look(GPtrArray *facts)
{
    if (measured)
        g_hash_table_foreach_remove(measured, is_outdated, NULL);
    io_running_each(look_at_vm, facts);
}

void io_local_disk_look_images(GPtrArray *facts)
{
    g_autoptr(HkPlaces) places = hk_places_read(ST_PLACES);

    if (!places)
        return;
    for (guint i = 0; i < places->vms->len; i++) {
        const HkPlace *place = places->vms->pdata[i];
        g_autofree char *images = place->kind == HK_PLACE_HERE ? io_local_images_list(place->disks, NULL) : NULL;
        if (images)
            g_ptr_array_add(facts, ha_fact_new(HA_GROUND_LOCAL_IMAGES, place->vm, images, 0));
    }
}
