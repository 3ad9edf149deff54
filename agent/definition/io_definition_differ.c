/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/definition/io_definition_differ.h"

#include "agent/definition/io_definition_device.h"
#include "agent/definition/io_definition_disk.h"

#include <string.h>

#define MIB (1024u * 1024u)
#define MEMORY_SLACK_MIB 16u /* each NUMA cell is rounded by itself */

typedef struct {
    const xmlNode *next, *started, *now; /* <domain> */
    GString *words;
} Differ;

static void say(Differ *differ, const char *format, ...) G_GNUC_PRINTF(2, 3);

static void say(Differ *differ, const char *format, ...)
{
    va_list args;

    if (differ->words->len)
        g_string_append(differ->words, "; ");
    va_start(args, format);
    g_string_append_vprintf(differ->words, format, args);
    va_end(args);
}

/* ---- devices, each known by what the guest sees ---- */

/* Returns: (transfer full) vda, or a MAC; NULL: it has none, and can't be told from others. */
static char *key_of(const xmlNode *device)
{
    gboolean disk = io_xml_is(device, "disk");
    g_autofree char *key = io_xml_copy_attr(io_xml_child(device, disk ? "target" : "mac"), disk ? "dev" : "address");

    g_autofree char *folded = key ? g_ascii_strdown(key, -1) : NULL;

    return disk ? g_steal_pointer(&key) : g_steal_pointer(&folded);
}

static const xmlNode *find(const xmlNode *root, const char *element, const char *key)
{
    const xmlNode *devices = io_xml_child(root, "devices");

    for (const xmlNode *node = devices ? devices->children : NULL; node; node = node->next) {
        g_autofree char *other = io_xml_is(node, element) ? key_of(node) : NULL;

        if (other && strcmp(other, key) == 0)
            return node;
    }
    return NULL;
}

/* An interface without <mac> got one when it was started. */
static gboolean are_told_apart(const xmlNode *root, const char *element)
{
    const xmlNode *devices = io_xml_child(root, "devices");

    for (const xmlNode *node = devices ? devices->children : NULL; node; node = node->next) {
        g_autofree char *key = io_xml_is(node, element) ? key_of(node) : NULL;

        if (io_xml_is(node, element) && key == NULL)
            return FALSE;
    }
    return TRUE;
}

static char *source_of(const xmlNode *device)
{
    const xmlNode *source = io_xml_child(device, "source");
    static const char *const names[] = {"file", "dev", "name", "bridge", "network"};

    for (gsize i = 0; i < G_N_ELEMENTS(names); i++) {
        char *value = io_xml_copy_attr(source, names[i]);
        if (value)
            return value;
    }
    return g_strdup("empty");
}

static gboolean is_drive(const xmlNode *disk)
{
    g_autofree char *device = io_xml_copy_attr(disk, "device");

    return g_strcmp0(device, "cdrom") == 0 || g_strcmp0(device, "floppy") == 0;
}

static void compare_medium(Differ *differ, const xmlNode *now, const char *key)
{
    const xmlNode *started = find(differ->started, "disk", key), *next = find(differ->next, "disk", key);
    g_autofree char *is = io_definition_disk_name(now);
    g_autofree char *was = started ? io_definition_disk_name(started) : NULL;
    g_autofree char *will = next ? io_definition_disk_name(next) : NULL;

    if (started && next && is_drive(now) && g_strcmp0(is, was) != 0 && g_strcmp0(will, was) == 0)
        say(differ, "the medium in drive %s was changed (%s instead of %s)", key, is ? is : "none", was ? was : "none");
}

static void compare_devices(Differ *differ, const char *element)
{
    const xmlNode *sides[] = {io_xml_child(differ->now, "devices"), io_xml_child(differ->started, "devices")};

    if (!are_told_apart(differ->started, element) || !are_told_apart(differ->next, element))
        return;
    for (const xmlNode *node = sides[0] ? sides[0]->children : NULL; node; node = node->next) {
        g_autofree char *key = io_xml_is(node, element) ? key_of(node) : NULL;
        g_autofree char *source = key ? source_of(node) : NULL;

        if (key && !find(differ->started, element, key) && !find(differ->next, element, key))
            say(differ, "%s %s (%s) was attached", element, key, source);
        else if (key && strcmp(element, "disk") == 0)
            compare_medium(differ, node, key);
    }
    for (const xmlNode *node = sides[1] ? sides[1]->children : NULL; node; node = node->next) {
        g_autofree char *key = io_xml_is(node, element) ? key_of(node) : NULL;

        if (key && !find(differ->now, element, key) && find(differ->next, element, key) &&
            !io_xml_child(node, "teaming"))
            say(differ, "%s %s was detached", element, key);
    }
}

/* ---- sizes ---- */

static guint64 processors(const xmlNode *root)
{
    const xmlNode *vcpu = io_xml_child(root, "vcpu");
    g_autofree char *maximum = io_xml_copy_content(vcpu), *current = io_xml_copy_attr(vcpu, "current");
    const char *text = current ? current : maximum;

    return text ? g_ascii_strtoull(text, NULL, 10) : 1;
}

/* Rounded up, as libvirt does when it starts the VM. */
static guint64 memory_mib(const xmlNode *root)
{
    const xmlNode *memory = io_xml_child(root, "memory");
    g_autofree char *text = io_xml_copy_content(memory), *unit = io_xml_copy_attr(memory, "unit");

    guint64 bytes = text ? g_ascii_strtoull(text, NULL, 10) * io_definition_unit(unit ? unit : "KiB") : 0;

    return (bytes + MIB - 1) / MIB;
}

static void compare_size(Differ *differ, guint64 (*size)(const xmlNode *root), guint64 slack, const char *what)
{
    guint64 next = size(differ->next), started = size(differ->started), now = size(differ->now);

    if (MAX(now, started) - MIN(now, started) > slack && next == started)
        say(differ, "the VM has %" G_GUINT64_FORMAT " %s instead of %" G_GUINT64_FORMAT, now, what, started);
}

char *io_definition_differ(const char *next, const char *started, const char *now)
{
    g_autoptr(xmlDoc) next_doc = io_definition_document(next, strlen(next), NULL);
    g_autoptr(xmlDoc) started_doc = io_definition_document(started, strlen(started), NULL);
    g_autoptr(xmlDoc) now_doc = io_definition_document(now, strlen(now), NULL);

    if (!next_doc || !started_doc || !now_doc)
        return NULL;
    Differ differ = {xmlDocGetRootElement(next_doc), xmlDocGetRootElement(started_doc), xmlDocGetRootElement(now_doc),
        g_string_new(NULL)};
    compare_devices(&differ, "disk");
    compare_devices(&differ, "interface");
    compare_size(&differ, processors, 0, "vCPUs");
    compare_size(&differ, memory_mib, MEMORY_SLACK_MIB, "MiB of memory");
    return g_string_free(differ.words, differ.words->len == 0);
}
