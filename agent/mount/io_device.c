/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/mount/io_device.h"

#include "agent/core/model/ha_device.h"
#include "agent/mount/io_mount.h"

#include <string.h>

#define BY_ID "/dev/disk/by-id/"
#define MAPPER "/dev/mapper/"

/* Returns: (transfer full) the first line of /sys/class/block/KERNEL/FILE; NULL: there is none. */
static char *attribute(const char *root, const char *kernel, const char *file)
{
    g_autofree char *path = g_strdup_printf("%s/sys/class/block/%s/%s", root, kernel, file), *text = NULL;

    if (!g_file_get_contents(path, &text, NULL, NULL) || *g_strstrip(text) == '\0')
        return NULL;
    return g_steal_pointer(&text);
}

/* "mpath-3600140", "part1-mpath-3600140": as udev names the paths themselves, which a host without multipath has alone.
 * "mpatha" may be another LUN on another host. Returns: (transfer full) NULL: no multipath device. */
static char *multipath_name(const char *uuid)
{
    static const char *const kinds[][2] = {{"3", "wwn-0x"}, {"2", "scsi-2"}, {"1", "scsi-1"}, {"eui.", "nvme-eui."},
        {"uuid.", "nvme-uuid."}, {"nvme.", "nvme-nvme."}};
    const char *map = g_str_has_prefix(uuid, "part") ? strstr(uuid, "-mpath-") : NULL, *at = map ? map + 1 : uuid;
    g_autofree char *part = map ? g_strndup(uuid + strlen("part"), (gsize)(map - uuid) - strlen("part")) : NULL;
    const char *tail = map ? "-part" : "";

    if (!g_str_has_prefix(at, "mpath-"))
        return NULL;
    for (gsize i = 0; i < G_N_ELEMENTS(kinds); i++) {
        const char *disk = at + strlen("mpath-");
        if (g_str_has_prefix(disk, kinds[i][0]))
            return g_strconcat(BY_ID, kinds[i][1], disk + strlen(kinds[i][0]), tail, part, NULL);
    }
    return g_strconcat(BY_ID "dm-uuid-", uuid, NULL);
}

static char *mapped_name(const char *root, const char *kernel)
{
    g_autofree char *uuid = attribute(root, kernel, "dm/uuid");
    g_autofree char *name = attribute(root, kernel, "dm/name");

    char *multipath = uuid ? multipath_name(uuid) : NULL;

    if (multipath)
        return multipath;
    return name ? g_strconcat(MAPPER, name, NULL) : NULL;
}

/* As udev spells it, since definitions do so too. */
static char *wide_name(const char *root, const char *kernel)
{
    g_autofree char *part = attribute(root, kernel, "partition");
    g_autofree char *scsi = attribute(root, kernel, part ? "../device/wwid" : "device/wwid");
    g_autofree char *nvme = attribute(root, kernel, part ? "../wwid" : "wwid");
    const char *tail = part ? "-part" : "";

    if (scsi && g_str_has_prefix(scsi, "naa."))
        return g_strconcat(BY_ID "wwn-0x", scsi + strlen("naa."), tail, part, NULL);
    if (scsi && g_str_has_prefix(scsi, "eui."))
        return g_strconcat(BY_ID "scsi-2", scsi + strlen("eui."), tail, part, NULL);
    return nvme && !strchr(nvme, ' ') ? g_strconcat(BY_ID "nvme-", nvme, tail, part, NULL) : NULL;
}

/* "/dev/VG/LV" is what "/dev/mapper/VG-LV" is, with each hyphen of theirs doubled. */
static char *volume_name(const char *below_dev)
{
    static const char *const others[] = {"block", "cciss", "char", "etherd", "mapper", "md", "shm", NULL};
    g_auto(GStrv) words = g_strsplit(below_dev, "/", -1);

    if (g_strv_length(words) != 2 || g_strv_contains(others, words[0]))
        return NULL;
    g_auto(GStrv) group = g_strsplit(words[0], "-", -1), volume = g_strsplit(words[1], "-", -1);
    g_autofree char *group_name = g_strjoinv("--", group), *name = g_strjoinv("--", volume);
    return g_strconcat(MAPPER, group_name, "-", name, NULL);
}

/* Of a device that is not attached here, or that has no name of its own. */
static char *spelled_name(const char *written)
{
    static const char *const links[][2] = {{BY_ID "scsi-3", BY_ID "wwn-0x"}, {BY_ID "dm-name-", MAPPER}};
    static const char by_uuid[] = BY_ID "dm-uuid-";
    char *multipath = g_str_has_prefix(written, by_uuid) ? multipath_name(written + strlen(by_uuid)) : NULL;

    if (multipath)
        return multipath;

    for (gsize i = 0; i < G_N_ELEMENTS(links); i++) {
        if (g_str_has_prefix(written, links[i][0]))
            return g_strconcat(links[i][1], written + strlen(links[i][0]), NULL);
    }
    char *volume = g_str_has_prefix(written, "/dev/") ? volume_name(written + strlen("/dev/")) : NULL;
    return volume ? volume : g_strdup(written);
}

char *io_device_name(const char *root, const char *written, const char *node)
{
    const char *kernel = node + strlen("/dev/");

    if (!g_str_has_prefix(node, "/dev/"))
        return g_strdup(node);
    if (strchr(kernel, '/')) /* a link that is not there now */
        return spelled_name(node);
    if (g_str_has_prefix(kernel, "drbd")) /* the same number on every host, by DRBD's own configuration */
        return g_strdup(node);
    char *name = mapped_name(root, kernel);
    name = name ? name : wide_name(root, kernel);
    return name ? name : spelled_name(written);
}

/* ---- names that last ---- */

gboolean io_device_is_fleeting(const char *path)
{
    g_autofree char *at = g_canonicalize_filename(path, "/");

    return g_regex_match_simple("^/dev/((sd|hd|vd|xvd)[a-z]+[0-9]*|(dm-|loop|nbd|rbd|zd|md|sr|pmem)[0-9]+(p[0-9]+)?|"
                                "nvme[0-9]+n[0-9]+(p[0-9]+)?|mapper/mpath[a-z]+(-part|p)?[0-9]*|"
                                "disk/by-(path|diskseq)/.*)$",
        at, 0, 0);
}

/* The one that other hosts are surest to have. */
static guint rank(const char *name)
{
    static const char *const prefixes[] = {"wwn-", "nvme-eui.", "dm-uuid-", "scsi-", "nvme-", ""};
    guint i = 0;

    while (!g_str_has_prefix(name, prefixes[i]))
        i++;
    return i;
}

char *io_device_lasting(const char *path)
{
    g_autoptr(GDir) dir = g_dir_open(BY_ID, 0, NULL);
    g_autofree char *node = io_mount_resolve(path), *best = NULL;

    for (const char *name; dir && (name = g_dir_read_name(dir));) {
        g_autofree char *link = g_strconcat(BY_ID, name, NULL), *target = io_mount_resolve(link);
        if (strcmp(target, node) != 0 || (best && rank(name) >= rank(best)))
            continue;
        g_free(best);
        best = g_strdup(name);
    }
    return best ? g_strconcat(BY_ID, best, NULL) : NULL;
}

/* ---- identity ---- */

/* scsi_id's words, which multipath takes, begin with the kind of the name as a digit. */
static char *spell_multipath(const char *uuid)
{
    static const char *const kinds[][2] = {{"1", "t10."}, {"2", "eui."}, {"3", "naa."}};

    for (gsize i = 0; i < G_N_ELEMENTS(kinds); i++) {
        if (*uuid == *kinds[i][0])
            return g_strconcat(kinds[i][1], uuid + 1, NULL);
    }
    return g_strdup(uuid);
}

/* "CRYPT-LUKS2-UUID-NAME": each host may name it as it likes. */
static char *spell_mapped(const char *uuid)
{
    const char *map = g_str_has_prefix(uuid, "part") ? strstr(uuid, "-mpath-") : NULL;
    g_auto(GStrv) words = g_strsplit(uuid, "-", 4);

    if (map) {
        g_autofree char *disk = spell_multipath(map + strlen("-mpath-"));
        return g_strdup_printf("%s-part%u", disk, (guint)g_ascii_strtoull(uuid + strlen("part"), NULL, 10));
    }
    if (g_str_has_prefix(uuid, "mpath-"))
        return spell_multipath(uuid + strlen("mpath-"));
    if (g_str_has_prefix(uuid, "CRYPT-LUKS") && g_strv_length(words) == 4)
        return g_strjoin("-", words[0], words[1], words[2], NULL);
    return g_strdup(uuid);
}

/* As udev does it: runs of blanks become one low line. */
static char *without_blanks(const char *text)
{
    g_autoptr(GString) word = g_string_new(NULL);
    g_autofree char *copy = g_strstrip(g_strdup(text));

    for (const char *at = copy; *at; at++) {
        gboolean blank = !g_ascii_isgraph(*at);

        if (!blank || word->len == 0 || word->str[word->len - 1] != '_')
            g_string_append_c(word, blank ? '_' : *at);
    }
    return word->len ? g_string_free(g_steal_pointer(&word), FALSE) : NULL;
}

char *io_device_identity(const char *raw, guint partition)
{
    const char *text = strchr(raw, ' ');
    g_autofree char *word = text ? without_blanks(text) : g_strdup(*raw ? raw : NULL);

    if (word == NULL)
        return NULL;
    if (g_str_has_prefix(raw, "dm "))
        return spell_mapped(word);
    const char *kind = g_str_has_prefix(raw, "loop ") ? HA_DEVICE_LOOP : g_str_has_prefix(raw, "rbd ") ? "rbd-" : "";
    return partition ? g_strdup_printf("%s%s-part%u", kind, word, partition) : g_strconcat(kind, word, NULL);
}
