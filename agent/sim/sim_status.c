/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/sim/sim_status.h"

#include "agent/cli/show/cli_problem.h"
#include "agent/sim/sim_clock.h"
#include "agent/sim/sim_daemon.h"
#include "agent/wire/wire_control.h"
#include "agent/wire/wire_frame.h"

GPtrArray *sim_status_problems(const Sim *sim, guint node)
{
    g_autoptr(GError) error = NULL;
    g_autoptr(GBytes) frame = wire_view_build(
        sim_daemon_core(sim, node), NULL, sim_clock_unix_s(sim, node), sim_clock_mono_ms(sim, node), TRUE);
    gsize len = 0;
    const guint8 *data = g_bytes_get_data(frame, &len);
    g_autoptr(WireResult) result =
        wire_result_decode(data + WIRE_FRAME_HEADER_BYTES, len - WIRE_FRAME_HEADER_BYTES, &error);
    g_assert_no_error(error);
    return cli_problem_list(result->view);
}
