/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/storage/io_drbd_split.h"

#include "agent/base/io_run.h"
#include "agent/core/ground/ha_ground_drbd.h"
#include "agent/core/model/ha_fact.h"
#include "agent/mount/io_device_below.h"
#include "agent/state/st_file.h"

#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#define DRBD_MAJOR 147U
#define SHOW_MS 10000U
#define DEVICES_MAX 256U
#define DEPTH_MAX 8U
#define BLANKS " \t\r\n"
#define ADJUST ", then run drbdadm adjust on every host"

/* ---- the devices ---- */

static void add_minor(GArray *minors, guint number)
{
    for (guint i = 0; i < minors->len; i++)
        if (g_array_index(minors, guint, i) == number)
            return;
    g_array_append_val(minors, number);
}

GArray *io_drbd_split_minors(const char *root, const char *path)
{
    GArray *minors = g_array_new(FALSE, FALSE, sizeof(guint));
    g_autofree char *kernel = io_device_kernel(path);
    g_autoptr(GPtrArray) below = io_device_below(root, kernel);
    struct stat file;
    if (stat(path, &file) == 0 && S_ISBLK(file.st_mode) && major(file.st_rdev) == DRBD_MAJOR)
        add_minor(minors, minor(file.st_rdev)); /* a resource can name its device file */
    for (guint i = 0; i < below->len && i < DEVICES_MAX; i++) {
        const char *name = below->pdata[i];
        guint64 number = 0;
        if (g_str_has_prefix(name, "/dev/")) { /* a loop device on another device */
            g_autofree char *backing = io_device_kernel(name);
            g_ptr_array_extend_and_steal(below, io_device_below(root, backing));
        } else if (g_str_has_prefix(name, "drbd") &&
                   g_ascii_string_to_unsigned(name + strlen("drbd"), 10, 0, G_MAXUINT, &number, NULL)) {
            add_minor(minors, (guint)number);
        }
    }
    return minors;
}

/* ---- drbdsetup's output ---- */

/* "NAME ... VALUE;" or "NAME ... VALUE { ... }". */
typedef struct {
    char *name, *value; /* nullable: the first word, and the last one after it */
    GPtrArray *items;   /* Item* */
} Item;

static void item_free(Item *item)
{
    g_free(item->name);
    g_free(item->value);
    g_ptr_array_unref(item->items);
    g_free(item);
}
G_DEFINE_AUTOPTR_CLEANUP_FUNC(Item, item_free)

static Item *item_new(void)
{
    Item *item = g_new0(Item, 1);
    item->items = g_ptr_array_new_with_free_func((GDestroyNotify)item_free);
    return item;
}

/* Returns: where the word ends. */
static const char *read_word(const char *at, Item *item)
{
    gboolean quoted = *at == '"';
    const char *begin = quoted ? at + 1 : at, *end = quoted ? begin : at + strcspn(at, BLANKS ";{}");
    while (quoted && *end && *end != '"')
        end += *end == '\\' && end[1] ? 2 : 1;
    char **word = item->name ? &item->value : &item->name;
    g_free(*word);
    *word = g_strndup(begin, (gsize)(end - begin));
    return quoted && *end ? end + 1 : end;
}

/* Returns: where @section ends; NULL if the text is incomplete or malformed. */
static const char *read_items(const char *at, Item *section, guint depth)
{
    Item *item = NULL;
    while (at && *(at += strspn(at, BLANKS))) {
        if (*at == '#') {
            at += strcspn(at, "\n");
        } else if (*at == '}') {
            return depth > 0 && !item ? at + 1 : NULL;
        } else if (*at == '{') {
            at = item && depth < DEPTH_MAX ? read_items(at + 1, item, depth + 1) : NULL;
            item = NULL;
        } else if (*at == ';') {
            at++;
            item = NULL;
        } else {
            if (!item)
                g_ptr_array_add(section->items, item = item_new());
            at = read_word(at, item);
        }
    }
    return depth == 0 && !item ? at : NULL;
}

/* @section: nullable. */
static const Item *find(const Item *section, const char *name)
{
    for (guint i = 0; section && i < section->items->len; i++) {
        const Item *item = section->items->pdata[i];
        if (g_str_equal(item->name, name))
            return item;
    }
    return NULL;
}

/* A volume has "disk" twice, as a statement and as a section. Returns: nullable. */
static const char *option(const Item *parent, const char *section, const char *name)
{
    for (guint i = 0; i < parent->items->len; i++) {
        const Item *item = parent->items->pdata[i], *found = g_str_equal(item->name, section) ? find(item, name) : NULL;
        if (found)
            return found->value;
    }
    return NULL;
}

static const Item *find_volume(const Item *resource, guint number)
{
    const Item *host = find(resource, "_this_host");
    g_autofree char *text = g_strdup_printf("%u", number);
    for (guint i = 0; host && i < host->items->len; i++) {
        const Item *device = find(host->items->pdata[i], "device");
        if (device && g_strcmp0(device->value, text) == 0)
            return host->items->pdata[i];
    }
    return NULL;
}

/* ---- the rule ---- */

static gboolean has_majority_quorum(const Item *resource, guint n_nodes)
{
    const char *quorum = option(resource, "options", "quorum");
    return quorum && (g_str_equal(quorum, "majority") || g_str_equal(quorum, "all") ||
                         g_ascii_strtoull(quorum, NULL, 10) > n_nodes / 2);
}

/* DRBD 8.4 has the "net" of its only peer in the resource itself, and "fencing" among the options of each disk. */
static char *judge_resource(const Item *resource, const Item *volume)
{
    const char *name = resource->value ? resource->value : "";
    g_autoptr(GPtrArray) peers = g_ptr_array_new();
    for (guint i = 0; i < resource->items->len; i++)
        if (g_str_equal(((const Item *)resource->items->pdata[i])->name, "connection"))
            g_ptr_array_add(peers, resource->items->pdata[i]);
    if (peers->len == 0)
        g_ptr_array_add(peers, (gpointer)resource);
    for (guint i = 0; i < peers->len; i++) {
        const char *protocol = option(peers->pdata[i], "net", "protocol");
        const char *fencing =
            peers->pdata[i] == resource ? option(volume, "disk", "fencing") : option(peers->pdata[i], "net", "fencing");
        if (!protocol)
            return g_strdup_printf("DRBD resource %s has no connection to a peer, so the hosts could write to "
                                   "different copies; check it with drbdadm status, and connect it",
                name);
        if (g_ascii_strcasecmp(protocol, "C") != 0)
            return g_strdup_printf("DRBD resource %s uses protocol %s, so a VM could miss its own writes on another "
                                   "host; set protocol C" ADJUST,
                name, protocol);
        if (g_strcmp0(fencing, "resource-and-stonith") != 0 && !has_majority_quorum(resource, peers->len + 1))
            return g_strdup_printf("DRBD resource %s has fencing %s and no majority quorum, so the hosts would write "
                                   "to different copies if its link failed; set fencing resource-and-stonith with a "
                                   "fence-peer handler, or quorum majority with DRBD 9" ADJUST,
                name, fencing ? fencing : "unknown");
    }
    return NULL;
}

static char *unreadable(guint number, const char *why)
{
    g_autofree char *plain = g_strdelimit(g_strdup(why), ";\n", ',');
    return g_strdup_printf("cannot read the settings of /dev/drbd%u (%s), so it may be able to split; install "
                           "drbd-utils, and check that drbdsetup show lists the device",
        number, plain);
}

char *io_drbd_split_judge(const char *show, guint minor)
{
    g_autofree char *text = g_utf8_make_valid(show, -1);
    g_autoptr(Item) all = item_new();
    if (!read_items(text, all, 0))
        return unreadable(minor, "the output of drbdsetup is not understood");
    for (guint i = 0; i < all->items->len; i++) {
        const Item *volume = find_volume(all->items->pdata[i], minor);
        if (volume)
            return judge_resource(all->items->pdata[i], volume);
    }
    return unreadable(minor, "no resource has it");
}

/* ---- this host ---- */

char *io_drbd_split_ask(const char *root, const char *path)
{
    static const char *const argv[] = {"drbdsetup", "show", "all", "--show-defaults", NULL};
    g_autoptr(GArray) minors = io_drbd_split_minors(root, path);
    g_autoptr(IoRun) run = minors->len ? io_run(argv, NULL, SHOW_MS) : NULL;
    char *why = NULL;
    for (guint i = 0; i < minors->len && !why; i++) {
        guint number = g_array_index(minors, guint, i);
        why = run->error ? unreadable(number, run->error) : io_drbd_split_judge(run->out, number);
    }
    return why;
}

void io_drbd_split_look_in(const char *root, const char *directory, GPtrArray *facts)
{
    g_autoptr(GDir) dir = g_dir_open(directory, 0, NULL); /* missing unless the host has an LVM pool */
    for (const char *pool = dir ? g_dir_read_name(dir) : NULL; pool; pool = g_dir_read_name(dir)) {
        g_autofree char *link = g_build_filename(directory, pool, NULL), *device = g_file_read_link(link, NULL);
        /* The pool's probe reports a device that is missing. */
        g_autofree char *why = device && g_file_test(link, G_FILE_TEST_EXISTS) ? io_drbd_split_ask(root, device) : NULL;
        if (why)
            g_ptr_array_add(facts, ha_fact_new(HA_GROUND_DRBD, pool, why, 0));
    }
}

void io_drbd_split_look(GPtrArray *facts)
{
    io_drbd_split_look_in("", ST_LVM, facts);
}
