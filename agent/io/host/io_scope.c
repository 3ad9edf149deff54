/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_scope.h"

#include "agent/base/io_run.h"
#include "agent/core/model/ha_weight.h"
#include "agent/migrate/mig_qemu.h"
#include "agent/state/st_file.h"

#include <string.h>

#define CONTROLLERS "/sys/fs/cgroup/cgroup.controllers"
#define WEIGHT_MAX 10000U

static gboolean names_cpu(const char *controllers)
{
    g_auto(GStrv) names = g_strsplit_set(controllers ? controllers : "", ", \n", -1);
    return g_strv_contains((const char *const *)names, "cpu");
}

char *io_scope_read(const char *cgroups, const char *controllers, int id, gboolean *ret_effective)
{
    g_autofree char *prefix = g_strdup_printf("/machine-qemu\\x2d%d\\x2d", id);
    g_auto(GStrv) lines = g_strsplit(cgroups, "\n", -1);
    char *unit = NULL;
    gboolean effective = FALSE;
    for (guint i = 0; lines[i]; i++) {
        g_auto(GStrv) fields = g_strsplit(lines[i], ":", 3); /* hierarchy, its controllers (none in v2), path */
        const char *found = g_strv_length(fields) == 3 ? strstr(fields[2], prefix) : NULL;
        if (!found)
            continue;
        if (!unit)
            unit = g_strndup(found + 1, strcspn(found + 1, "/"));
        effective |= names_cpu(*fields[1] ? fields[1] : controllers);
    }
    if (unit)
        *ret_effective = effective;
    return unit;
}

static gboolean update(const char *unit, guint32 wanted, guint32 *ret_weight, GError **error)
{
    const char *show[] = {"systemctl", "show", "--property=CPUWeight", "--value", unit, NULL};
    g_autofree char *shown = io_run_output(show, NULL, IO_RUN_QUICK_MS, error);
    if (!shown)
        return FALSE;
    guint64 current = 0; /* stays 0 for "[not set]" */
    g_ascii_string_to_unsigned(g_strstrip(shown), 10, 1, WEIGHT_MAX, &current, NULL);
    guint32 next = ha_weight_next((guint32)current, wanted);
    if (next != current) {
        g_autofree char *property = next ? g_strdup_printf("CPUWeight=%u", next) : g_strdup("CPUWeight=");
        const char *set[] = {"systemctl", "set-property", "--runtime", unit, property, NULL};
        g_autofree char *output = io_run_output(set, NULL, IO_RUN_QUICK_MS, error);
        if (!output)
            return FALSE;
    }
    *ret_weight = next;
    return TRUE;
}

IoScopeOutcome io_scope_set_weight(const char *vm, int id, guint32 wanted, guint32 *ret_weight, GError **error)
{
    g_auto(MigQemu) qemu = {.fd = -1};
    if (!mig_qemu_open(&qemu, NULL, vm, NULL))
        return IO_SCOPE_GONE;
    g_autofree char *path = g_strdup_printf("/proc/%d/cgroup", (int)qemu.pid);
    g_autofree char *cgroups = st_file_read(path), *controllers = st_file_read(CONTROLLERS);
    if (!cgroups)
        return IO_SCOPE_GONE;
    gboolean effective = FALSE;
    g_autofree char *unit = io_scope_read(cgroups, controllers, id, &effective);
    if (!unit)
        return IO_SCOPE_NONE;
    g_autoptr(GError) failure = NULL;
    if (update(unit, wanted, ret_weight, &failure))
        return effective ? IO_SCOPE_DONE : IO_SCOPE_INEFFECTIVE;
    if (mig_qemu_await_end(&qemu, 0))
        return IO_SCOPE_GONE;
    g_propagate_error(error, g_steal_pointer(&failure));
    return IO_SCOPE_FAILED;
}
