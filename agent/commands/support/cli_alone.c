/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/support/cli_alone.h"

#include "agent/base/io_run.h"
#include "agent/cli/cli_error.h"
#include "agent/io/host/io_power.h"
#include "agent/io/libvirt/io_off.h"
#include "agent/state/st_file.h"

#define TOOL_MS 10000u

static gint64 now_ms(void)
{
    return g_get_monotonic_time() / 1000;
}

/* A guest that outlasts its time is powered off by Pacemaker's stop, or else with the host. */
static void ask_guests(gint64 end_ms)
{
    const char *argv[] = {"virsh", "--connect", "qemu:///system", "list", "--name", NULL};
    g_autoptr(GError) unlisted = NULL;
    g_autofree char *listed = io_run_output(argv, NULL, TOOL_MS, &unlisted);
    if (!listed) {
        cli_error_warn("shutdown: cannot list this host's VMs", unlisted->message);
        return;
    }
    g_auto(GStrv) vms = g_strsplit(listed, "\n", -1);
    g_autoptr(IoOff) off = io_off_new(ST_OFF, IO_AGENT_PATH);
    for (guint i = 0; vms[i]; i++) {
        g_autoptr(GError) error = NULL;
        while (i >= IO_OFF_AGENTS_MAX && i % IO_OFF_AGENTS_MAX == 0 && io_off_busy(off))
            g_main_context_iteration(NULL, TRUE);
        if (*vms[i] && !io_off_ask(off, vms[i], NULL, MAX(end_ms - now_ms(), 0), &error))
            cli_error_warn("shutdown", error->message);
    }
    while (io_off_busy(off))
        g_main_context_iteration(NULL, TRUE);
}

gboolean cli_alone_begin(gint64 within_s, gboolean by_hactld, GError **error)
{
    HaPowerOff state = io_power_read();
    if (state.going)
        return TRUE;
    ha_power_off_alone(&state, now_ms(), within_s);
    if (!io_power_write(&state, error))
        return FALSE;
    if (by_hactld)
        return TRUE;
    ask_guests(state.end_ms - (state.within_s - ha_shutdown_guests_s(state.within_s)) * 1000);
    state = io_power_read();
    if (!state.end_ms || state.going) /* canceled, or hactld has taken over */
        return TRUE;
    state.going = TRUE;
    g_auto(GStrv) argv = io_power_off_command(&state);
    g_autofree char *out =
        io_power_write(&state, error) ? io_run_output((const char *const *)argv, NULL, TOOL_MS, error) : NULL;
    return out != NULL;
}

gboolean cli_alone_cancel(gboolean *ret_canceled, GError **error)
{
    HaPowerOff state = io_power_read();
    if (state.going) {
        g_set_error(error, CLI_ERROR, CLI_EXIT_REFUSED,
            "shutdown: it is too late, this host is powering off; power it on again afterward");
        return FALSE;
    }
    gboolean alone = state.end_ms && !state.until_s;
    if (alone && !io_power_write(&(HaPowerOff){0}, error))
        return FALSE;
    *ret_canceled = alone;
    return TRUE;
}
