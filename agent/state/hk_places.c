/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/state/hk_places.h"

#include "agent/core/util/ha_vm_name.h"

#include <string.h>

#define BOOT_ID "/proc/sys/kernel/random/boot_id"

static const char *const words[] = {"here", "away", "nowhere", "unknown"};

static void place_free(gpointer data)
{
    HkPlace *place = data;

    g_free(place->vm);
    g_free(place->uuid);
    g_free(place->node);
    g_ptr_array_unref(place->disks);
    g_free(place->used);
    g_free(place->definition);
    g_free(place);
}

HkPlaces *hk_places_new(const char *boot, const char *self)
{
    HkPlaces *places = g_new0(HkPlaces, 1);

    places->boot = g_strdup(boot);
    places->self = g_strdup(self);
    places->vms = g_ptr_array_new_with_free_func(place_free);
    return places;
}

void hk_places_free(HkPlaces *places)
{
    if (places == NULL)
        return;
    g_free(places->boot);
    g_free(places->self);
    g_ptr_array_unref(places->vms);
    g_free(places);
}

HkPlace *hk_places_add(HkPlaces *places, const char *vm, const char *uuid, HkPlaceKind kind, const char *node)
{
    HkPlace *place = g_new0(HkPlace, 1);

    *place = (HkPlace){
        g_strdup(vm), g_strdup(uuid), kind, g_strdup(node), g_ptr_array_new_with_free_func(g_free), NULL, NULL};
    g_ptr_array_add(places->vms, place);
    return place;
}

const HkPlace *hk_places_find(const HkPlaces *places, const char *uuid)
{
    for (guint i = 0; i < places->vms->len; i++) {
        const HkPlace *place = g_ptr_array_index(places->vms, i);

        if (g_ascii_strcasecmp(place->uuid, uuid) == 0)
            return place;
    }
    return NULL;
}

char *hk_places_format(const HkPlaces *places)
{
    GString *text = g_string_new("# written by hactld, read by libvirt's hook; changes are lost\n");

    g_string_append_printf(text, "boot %s\nself %s\n", places->boot, places->self);
    for (guint i = 0; i < places->vms->len; i++) {
        const HkPlace *place = g_ptr_array_index(places->vms, i);

        g_autofree char *vm = ha_vm_name_typed(place->vm);

        g_string_append_printf(text, "vm %s %s %s%s%s\n", place->uuid, words[place->kind], vm, place->node ? " " : "",
            place->node ? place->node : "");
        for (guint j = 0; j < place->disks->len; j++) {
            g_autofree char *disk = ha_vm_name_typed(g_ptr_array_index(place->disks, j));

            g_string_append_printf(text, "disk %s\n", disk);
        }
        g_autofree char *used = place->used ? ha_vm_name_typed(place->used) : NULL;
        if (used)
            g_string_append_printf(text, "used %s\n", used);
        if (place->definition)
            g_string_append_printf(text, "definition %s\n", place->definition);
    }
    return g_string_free(text, FALSE);
}

static void read_vm(HkPlaces *places, char **fields, guint n)
{
    for (guint kind = 0; n >= 4 && kind < G_N_ELEMENTS(words); kind++) {
        if (strcmp(fields[2], words[kind]) == 0)
            hk_places_add(places, fields[3], fields[1], (HkPlaceKind)kind, fields[4]);
    }
}

/* Both belong to the VM above them. */
static void read_disk(HkPlace *place, const char *disk)
{
    g_ptr_array_add(place->disks, g_strdup(disk));
}

static void read_used(HkPlace *place, const char *used)
{
    g_free(place->used);
    place->used = g_strdup(used);
}

static void read_line(HkPlaces *places, char **fields, guint n)
{
    HkPlace *last = places->vms->len ? g_ptr_array_index(places->vms, places->vms->len - 1) : NULL;
    char **own = strcmp(fields[0], "boot") == 0 ? &places->boot : strcmp(fields[0], "self") == 0 ? &places->self : NULL;

    if (own) {
        g_free(*own);
        *own = g_strdup(fields[1]);
    } else if (strcmp(fields[0], "vm") == 0)
        read_vm(places, fields, n);
    else if (last && strcmp(fields[0], "disk") == 0)
        read_disk(last, fields[1]);
    else if (last && strcmp(fields[0], "used") == 0)
        read_used(last, fields[1]);
    else if (last && !last->definition && strcmp(fields[0], "definition") == 0)
        last->definition = g_strdup(fields[1]);
}

HkPlaces *hk_places_parse(const char *text)
{
    HkPlaces *places = hk_places_new("", "this host");
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);

    for (guint i = 0; lines[i]; i++) {
        g_auto(GStrv) fields = ha_vm_name_list_read(lines[i]);
        guint n = g_strv_length(fields);

        if (n >= 2)
            read_line(places, fields, n);
    }
    return places;
}

HkPlaces *hk_places_read(const char *path)
{
    g_autofree char *text = st_file_read(path);

    return text ? hk_places_parse(text) : NULL;
}

char *hk_places_boot(void)
{
    char *text = NULL;

    return g_file_get_contents(BOOT_ID, &text, NULL, NULL) ? g_strstrip(text) : g_strdup("unknown");
}
