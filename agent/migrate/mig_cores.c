/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/migrate/mig_cores.h"

#include <string.h>

#define SAMPLE_US 100000
#define SAMPLES_MAX 7U /* the /proc/stat of a container may advance in steps */
#define PLENTY 8.0     /* no migration uses more cores */
#define ALL_CORES "cpu "

/* The columns after these count guests, whose time is in the first two as well. */
enum { USER, NICE, SYSTEM, IDLE, IOWAIT, IRQ, SOFTIRQ, STEAL, COLUMNS };

typedef struct {
    double idle, total;
} Ticks;

static gboolean parse(const char *text, Ticks *ret_ticks)
{
    if (!g_str_has_prefix(text, ALL_CORES))
        return FALSE;
    const char *at = text + strlen(ALL_CORES);
    *ret_ticks = (Ticks){0};
    for (guint column = 0; column < COLUMNS; column++) {
        char *end = NULL;
        double ticks = (double)g_ascii_strtoull(at, &end, 10);
        if (end == at)
            return FALSE;
        ret_ticks->total += ticks;
        ret_ticks->idle += column == IDLE || column == IOWAIT ? ticks : 0;
        at = end;
    }
    return TRUE;
}

double mig_cores_idle_share(const char *before, const char *after)
{
    Ticks first, last;

    if (!parse(before, &first) || !parse(after, &last) || last.total <= first.total)
        return 0;
    double share = (last.idle - first.idle) / (last.total - first.total);
    return CLAMP(share, 0, 1);
}

static double idle_now(void)
{
    g_autofree char *before = NULL, *after = NULL;

    if (!g_file_get_contents("/proc/stat", &before, NULL, NULL))
        return 0;
    for (guint i = 0; i < SAMPLES_MAX && (!after || g_str_equal(before, after)); i++) {
        g_clear_pointer(&after, g_free);
        g_usleep(SAMPLE_US);
        if (!g_file_get_contents("/proc/stat", &after, NULL, NULL))
            return 0;
    }
    return g_get_num_processors() * mig_cores_idle_share(before, after);
}

/* getloadavg() of Debian 13 asks the kernel past /proc, where a host that shares its kernel has a number of its own. */
static double idle_lately(void)
{
    g_autofree char *text = NULL;

    if (!g_file_get_contents("/proc/loadavg", &text, NULL, NULL))
        return 0;
    return g_get_num_processors() - g_ascii_strtod(text, NULL);
}

double mig_cores_idle(void)
{
    double lately = idle_lately(), now = lately < PLENTY ? idle_now() : 0;

    return MAX(lately, now);
}
