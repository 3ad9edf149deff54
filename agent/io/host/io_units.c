/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/io/host/io_units.h"

#include "agent/base/io_run.h"
#include "agent/core/storage/ha_backup_due.h"

#include <string.h>

#define HOOK "/etc/libvirt/hooks/qemu.d/hactl"
#define HOOK_PROGRAM "/usr/sbin/hactl-hook"
#define GUARD "hactl-guard.service"
#define GUESTS "libvirt-guests.service"

/* hactl's drop-in gives it a virsh that does not list the cluster's VMs. */
static gboolean stops_all(const char *unit)
{
    gboolean used = strstr(unit, "ActiveState=active") || strstr(unit, "UnitFileState=enabled");
    return used && !strstr(unit, "=PATH=/usr/lib/hactl/libvirt-guests:");
}

static gboolean has_job(const char *unit)
{
    return g_regex_match_simple("^Job=[1-9]", unit, G_REGEX_MULTILINE, 0);
}

static HaFact *inactive(const char *unit)
{
    if (!g_str_equal(unit, HA_BACKUP_TIMER))
        return ha_fact_new(g_str_equal(unit, GUARD) ? "guard" : "handover", unit, NULL, 1);
    HaFact *fact = ha_fact_new(HA_BACKUP_OVERDUE, unit, NULL, 0);
    fact->cause = HA_BACKUP_TIMER_OFF;
    return fact;
}

void io_units_read(const char *text, gboolean starting, GPtrArray *facts)
{
    g_auto(GStrv) units = g_strsplit(text, "\n\n", -1);
    for (guint i = 0; units[i]; i++) {
        const char *begin = strstr(units[i], "Id=");
        g_autofree char *id = begin ? g_strndup(begin + 3, strcspn(begin + 3, "\n")) : NULL;
        if (g_strcmp0(id, GUESTS) == 0) {
            if (stops_all(units[i]))
                g_ptr_array_add(facts, ha_fact_new("libvirt-guests", NULL, NULL, 1));
        } else if (id && !strstr(units[i], "ActiveState=active") && !(starting && has_job(units[i]))) {
            g_ptr_array_add(facts, inactive(id));
        }
    }
}

void io_units_look(GPtrArray *facts)
{
    static gint looked;
    gboolean first = g_atomic_int_compare_and_exchange(&looked, FALSE, TRUE);
    const char *argv[] = {"systemctl", "show", "--property=Id,ActiveState,UnitFileState,Environment,Job",
        "hactl-handover.service", "virt-guest-shutdown.target", GUESTS, GUARD, HA_BACKUP_TIMER, NULL};
    gboolean systemd = g_file_test("/run/systemd/system", G_FILE_TEST_IS_DIR);
    g_autofree char *out = systemd ? io_run_output(argv, NULL, IO_RUN_QUICK_MS, NULL) : NULL;
    if (out)
        io_units_read(out, first, facts);
}

static void try(const char *id, const char *const *argv, GPtrArray *facts)
{
    g_autoptr(IoRun) run = io_run(argv, NULL, IO_RUN_QUICK_MS);
    if (run->error)
        g_ptr_array_add(facts, ha_fact_new(id, NULL, *run->err ? g_strstrip(run->err) : run->error, 0));
}

void io_units_look_hook(GPtrArray *facts)
{
    const char *argv[] = {
        HOOK_PROGRAM, "hactl-test", "prepare", "begin", "-", NULL}; /* no VM has this name and no uuid */
    if (g_file_test(HOOK, G_FILE_TEST_IS_EXECUTABLE))
        try("hook", argv, facts);
    else
        g_ptr_array_add(facts, ha_fact_new("hook", NULL, HOOK " is missing or not executable", 0));
}

void io_units_look_agent(GPtrArray *facts)
{
    const char *argv[] = {"/usr/lib/hactl/ocf-vm", "usage", NULL};
    try("agent", argv, facts);
}
