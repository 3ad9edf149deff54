/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the kernel shows in small files: memory controllers, temperatures and fans, network links. They are read in a
 * thread, since a driver may take its time, and judged by what has grown since the day before. */
#include <dirent.h>
#include <string.h>
#include <unistd.h>

#include "agent/health/hr_read.h"
#include "agent/base/io_task.h"
#include "agent/sensor/sn_hwmon.h"
#include "agent/sensor/sn_isolated.h"
#include "agent/sensor/sn_sensor.h"

#define READ_MS 10000
#define VALUE_BYTES_MAX 256u
#define DAY_US (G_GINT64_CONSTANT(86400) * G_USEC_PER_SEC)
#define FILES_MAX 20000u

/* ---- in the thread: files as "path:value" lines ---- */

typedef struct {
    char *dir;        /* "/sys/class/net" */
    guint depth;      /* of folders below it */
    GRegex *wanted;   /* paths below dir */
    const char *sign; /* nullable: folders in dir without this entry are passed over */
    char *more;       /* nullable: a folder whose files are read whole, each after a line "== NAME" */
    gboolean links;   /* dir holds network interfaces */
} Tree;

static void tree_free(gpointer data)
{
    Tree *tree = data;
    g_free(tree->dir);
    g_free(tree->more);
    g_regex_unref(tree->wanted);
    g_free(tree);
}

static void read_value(const char *path, const char *shown, GString *out)
{
    g_autofree char *text = NULL;
    gsize len = 0;
    if (g_file_get_contents(path, &text, &len, NULL) && len <= VALUE_BYTES_MAX && !memchr(text, '\0', len))
        g_string_append_printf(out, "%s:%s\n", shown, g_strstrip(text));
}

/* A link is known by what it leads to: "device:0000:01:00.0". */
static void add_link(const char *path, const char *shown, GString *out)
{
    g_autofree char *target = g_file_read_link(path, NULL);
    g_autofree char *name = target ? g_path_get_basename(target) : g_strdup("yes");
    g_string_append_printf(out, "%s:%s\n", shown, name);
}

static gboolean is_folder(const char *path, const struct dirent *entry)
{
    return entry->d_type == DT_DIR || (entry->d_type != DT_REG && g_file_test(path, G_FILE_TEST_IS_DIR));
}

/* The first folders below /sys/class are links to the devices; further links lead away from them. A host with many VMs
 * has thousands of files there: nothing is asked about one that is not wanted. */
static void walk(const Tree *tree, const char *path, const char *below, guint depth, guint *files, GString *out)
{
    g_autofree char *sign = depth == 1 && tree->sign ? g_build_filename(path, tree->sign, NULL) : NULL;
    DIR *dir = !sign || access(sign, F_OK) == 0 ? opendir(path) : NULL;
    const struct dirent *entry;
    while (dir && (entry = readdir(dir)) && *files < FILES_MAX) {
        g_autofree char *shown = *below ? g_strconcat(below, "/", entry->d_name, NULL) : g_strdup(entry->d_name);
        gboolean wanted = g_regex_match(tree->wanted, shown, 0, NULL);
        gboolean deeper = depth < tree->depth && entry->d_type != DT_REG && (depth == 0 || entry->d_type != DT_LNK);
        if (entry->d_name[0] == '.' || (!wanted && !deeper))
            continue;
        g_autofree char *full = g_build_filename(path, entry->d_name, NULL);
        gboolean folder = is_folder(full, entry);
        if (folder && deeper)
            walk(tree, full, shown, depth + 1, files, out);
        if (!wanted)
            continue;
        ++*files;
        if (folder && entry->d_type == DT_LNK)
            add_link(full, shown, out);
        else if (folder)
            g_string_append_printf(out, "%s:yes\n", shown);
        else
            read_value(full, shown, out);
    }
    if (dir)
        closedir(dir);
}

static void read_whole(const char *path, GString *out)
{
    g_autoptr(GDir) dir = g_dir_open(path, 0, NULL);
    const char *name;
    while (dir && (name = g_dir_read_name(dir))) {
        g_autofree char *full = g_build_filename(path, name, NULL);
        g_autofree char *text = NULL;
        if (g_file_get_contents(full, &text, NULL, NULL))
            g_string_append_printf(out, "== %s\n%s\n", name, text);
    }
}

static gpointer work(gpointer input)
{
    const Tree *tree = input;
    GString *out = g_string_new(NULL);
    guint files = 0;
    walk(tree, tree->dir, "", 0, &files, out);
    if (tree->links)
        sn_isolated_read(tree->dir, out);
    if (tree->more)
        read_whole(tree->more, out);
    return g_string_free(out, FALSE);
}

/* ---- in the main loop ---- */

typedef struct {
    IoTask *task;        /* nullable: under way */
    GHashTable *base;    /* path -> count, at the beginning of the day that is judged */
    GHashTable *before;  /* the same, at the last look */
    GHashTable *storms;  /* modules that had too many at once, that day -> what was seen */
    gint64 base_us;      /* 0: none yet */
    GHashTable *carried; /* links that have been up since hactld began: others may be unplugged for good */
    void (*judge)(SnSensor *sensor, char *text);
} Own;

static void on_done(gpointer result, gpointer data)
{
    SnSensor *sensor = data;
    Own *own = sensor->own;
    g_autofree char *text = result;
    own->task = NULL;
    own->judge(sensor, text);
}

static void on_overdue(gpointer data)
{
    sn_sensor_broken(data, "reading from the kernel timed out after 10 s");
    ((SnSensor *)data)->looking = TRUE; /* until the thread comes back */
}

static void on_returned(gpointer data)
{
    SnSensor *sensor = data;
    ((Own *)sensor->own)->task = NULL;
    sensor->looking = FALSE;
}

static void look(SnSensor *sensor, const char *dir, guint depth, const char *wanted, const char *sign, const char *more,
    void (*judge)(SnSensor *sensor, char *text))
{
    static const IoTaskHandler handler = {on_done, on_overdue, on_returned};
    g_autoptr(GError) error = NULL;
    Own *own = sensor->own;
    if (!own) {
        own = sensor->own = g_new0(Own, 1);
        own->base = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        own->before = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        own->storms = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        own->carried = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    }
    own->judge = judge;
    Tree *tree = g_new0(Tree, 1);
    tree->dir = g_strconcat(sensor->root, dir, NULL);
    tree->depth = depth;
    tree->wanted = g_regex_new(wanted, 0, 0, NULL);
    tree->sign = sign;
    tree->links = sensor->class == &sn_network;
    tree->more = more ? g_strconcat(sensor->root, more, NULL) : NULL;
    own->task = io_task_run(sensor->class->name, work, tree, tree_free, g_free, READ_MS, &handler, sensor, &error);
    if (!own->task)
        sn_sensor_broken(sensor, error->message);
}

static void own_free(SnSensor *sensor)
{
    Own *own = sensor->own;
    if (!own)
        return;
    io_task_drop(own->task);
    g_hash_table_unref(own->base);
    g_hash_table_unref(own->before);
    g_hash_table_unref(own->storms);
    g_hash_table_unref(own->carried);
    g_free(own);
}

/* ---- counters are judged by what they have grown by: in a day, or since hactld began ---- */

static GHashTable *base_of_day(Own *own)
{
    gint64 now_us = g_get_monotonic_time();
    if (!own->base_us || now_us - own->base_us >= DAY_US) {
        own->base_us = now_us;
        g_hash_table_remove_all(own->base);
        g_hash_table_remove_all(own->storms);
    }
    return own->base;
}

/* @text with every counter that @counts matches less what it was. @counted: path -> what it was; takes what is new. */
static char *growth(GHashTable *counted, const char *text, const char *counts)
{
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    GString *out = g_string_new(NULL);
    for (char **line = lines; *line; line++) {
        char *colon = strchr(*line, ':');
        if (!colon || !g_regex_match_simple(counts, *line, 0, 0)) {
            g_string_append_printf(out, "%s%s", *line, line[1] ? "\n" : "");
            continue;
        }
        guint64 value = g_ascii_strtoull(colon + 1, NULL, 10);
        *colon = '\0';
        guint64 *base = g_hash_table_lookup(counted, *line);
        if (!base || *base > value) { /* the first look, or the driver began anew */
            guint64 first = base ? 0 : value;
            g_hash_table_insert(counted, g_strdup(*line), base = g_memdup2(&first, sizeof first));
        }
        g_string_append_printf(out, "%s:%" G_GUINT64_FORMAT "\n", *line, value - *base);
    }
    return g_string_free(out, FALSE);
}

/* ---- memory ---- */

#define CORRECTED "ce(_noinfo)?_count:"
#define STORM_MIN 15u /* corrected errors of one module between two looks: more than a day may have */

static void add_storms(Own *own, const char *text, GPtrArray *readings)
{
    g_autofree char *grown = growth(own->before, text, CORRECTED);
    g_autoptr(GPtrArray) fresh = hr_read_text("edac", grown, NULL, NULL);
    for (guint i = 0; fresh && i < fresh->len; i++) {
        const HaHealthReading *reading = fresh->pdata[i];
        if (reading->kind == HA_HEALTH_MEMORY_CORRECTED && reading->number >= STORM_MIN)
            g_hash_table_replace(own->storms, g_strdup(reading->component),
                g_strdup_printf("%" G_GUINT64_FORMAT " new errors within seconds", reading->number));
    }
    GHashTableIter iter;
    gpointer module, seen;
    g_hash_table_iter_init(&iter, own->storms);
    while (g_hash_table_iter_next(&iter, &module, &seen))
        ha_health_add(readings, HA_HEALTH_MEMORY_STORM, 0, module, g_strdup(seen));
    g_hash_table_remove_all(own->before);
    g_free(growth(own->before, text, CORRECTED)); /* now is the last look of the next one */
}

/* An uncorrected error counts since the boot: hactld may not have been there. */
static void judge_edac(SnSensor *sensor, char *text)
{
    if (!strstr(text, "_count:")) {
        sn_sensor_none(sensor);
        return;
    }
    g_autoptr(GError) error = NULL;
    g_autofree char *grown = growth(base_of_day(sensor->own), text, CORRECTED);
    g_autoptr(GPtrArray) readings = hr_read_text("edac", grown, NULL, &error);
    if (!readings) {
        sn_sensor_broken(sensor, error->message);
        return;
    }
    add_storms(sensor->own, text, readings);
    sn_sensor_done(sensor, readings);
}

static void look_edac(SnSensor *sensor)
{
    look(sensor, "/sys/devices/system/edac/mc", 2, "_count$|_label$", NULL, NULL, judge_edac);
}

const SnClass sn_edac = {
    .name = "edac", .period_ms = 5000, .first_ms = 500, .looks = 1, .lasts = TRUE, .look = look_edac, .free = own_free};

/* ---- temperatures and fans ---- */

static void judge_hwmon(SnSensor *sensor, char *text)
{
    if (!strstr(text, "_input:")) {
        sn_sensor_none(sensor);
        return;
    }
    g_autoptr(GError) error = NULL;
    g_autofree char *json = sn_hwmon_json(text);
    g_autoptr(GPtrArray) readings = hr_read_text("sensors", json, NULL, &error);
    if (readings)
        sn_sensor_done(sensor, readings);
    else
        sn_sensor_broken(sensor, error->message);
}

static void look_hwmon(SnSensor *sensor)
{
    look(sensor, "/sys/class/hwmon", 1,
        "/(name|device|(temp|fan|in)\\d+_(label|input|crit|emergency|min|lcrit|fault|.*alarm))$", NULL, NULL,
        judge_hwmon);
}

const SnClass sn_hwmon = {
    .name = "hwmon", .period_ms = 30000, .first_ms = 3000, .looks = 2, .look = look_hwmon, .free = own_free};

/* ---- network ---- */

/* The interfaces' own lines, by interface. */
static GHashTable *by_interface(char *text)
{
    GHashTable *interfaces = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
    for (char **line = lines; *line; line++) {
        char *slash = strchr(*line, '/');
        if (!slash)
            continue;
        *slash = '\0';
        const char *before = g_hash_table_lookup(interfaces, *line);
        char *whole = g_strconcat(before ? before : "", slash + 1, "\n", NULL);
        g_hash_table_replace(interfaces, g_strdup(*line), whole);
    }
    return interfaces;
}

/* Real ports, that have been up; what a bond has is judged with the bond. */
static gboolean is_watched(Own *own, const char *name, const char *files)
{
    gboolean up = strstr(files, "carrier:1\n") != NULL;
    if (!strstr(files, "device:") || strstr(files, "bonding_slave:yes\n"))
        return FALSE;
    if (up)
        g_hash_table_add(own->carried, g_strdup(name));
    return g_hash_table_contains(own->carried, name);
}

static void add_all(GPtrArray *to, GPtrArray *from)
{
    for (guint i = 0; from && i < from->len; i++) {
        const HaHealthReading *reading = from->pdata[i];
        if (reading->kind != HA_HEALTH_FINE && reading->kind != HA_HEALTH_UNREADABLE)
            g_ptr_array_add(to, (gpointer)reading);
    }
}

/* @more: "== bond0", and what /proc/net/bonding/bond0 says. */
static void judge_bonds(const char *more, GPtrArray *kept, GPtrArray *readings)
{
    g_auto(GStrv) bonds = g_strsplit(more, "== ", -1);
    for (char **bond = bonds; *bond; bond++) {
        char *end = strchr(*bond, '\n');
        if (!end || !strstr(end, "Bonding Mode:"))
            continue;
        *end = '\0';
        GPtrArray *own = hr_read_text("network", end + 1, *bond, NULL);
        if (own) {
            g_ptr_array_add(kept, own);
            add_all(readings, own);
        }
    }
}

static void judge_network(SnSensor *sensor, char *text)
{
    char *more = strstr(text, "== ");
    g_autofree char *bonds = g_strdup(more ? more : "");
    if (more)
        *more = '\0';
    g_autofree char *grown = growth(base_of_day(sensor->own), text, "/(carrier_down_count|statistics/\\w+):");
    g_autoptr(GHashTable) interfaces = by_interface(grown);
    g_autoptr(GPtrArray) kept = g_ptr_array_new_with_free_func((GDestroyNotify)g_ptr_array_unref);
    g_autoptr(GPtrArray) readings = g_ptr_array_new();
    g_autoptr(GPtrArray) fine = ha_health_readings_new();
    GHashTableIter iter;
    gpointer name, files;
    g_hash_table_iter_init(&iter, interfaces);
    while (g_hash_table_iter_next(&iter, &name, &files)) {
        GPtrArray *own = is_watched(sensor->own, name, files) ? hr_read_text("network", files, name, NULL) : NULL;
        if (own) {
            g_ptr_array_add(kept, own);
            add_all(readings, own);
        }
    }
    judge_bonds(bonds, kept, readings);
    ha_health_add(fine, HA_HEALTH_FINE, 0, NULL, g_strdup("links"));
    g_ptr_array_add(readings, fine->pdata[0]);
    if (kept->len)
        sn_sensor_done(sensor, readings);
    else
        sn_sensor_none(sensor);
}

/* Only real ports are judged, and bonds by what /proc says of them: most interfaces are the VMs'. */
static void look_network(SnSensor *sensor)
{
    look(sensor, "/sys/class/net", 2,
        "^[^/]+/(operstate|carrier|carrier_down_count|device|bonding_slave|"
        "statistics/(rx_packets|rx_crc_errors|rx_frame_errors|tx_carrier_errors))$",
        "device", "/proc/net/bonding", judge_network);
}

const SnClass sn_network = {
    .name = "network", .period_ms = 5000, .first_ms = 1000, .looks = 2, .look = look_network, .free = own_free};
