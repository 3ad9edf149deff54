/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_tracks - what the tests of cli_track share. Include cmocka first. */
#pragma once

#include "agent/cli/cli_track.h"
#include "tests/unit/support/cli_fixture.h"

#include <string.h>

static CliTrackMove *move_of(const CliTrack *job, const char *vm)
{
    for (guint i = 0; i < job->moves->len; i++)
        if (g_str_equal(((CliTrackMove *)job->moves->pdata[i])->vm, vm))
            return job->moves->pdata[i];
    fail_msg("no move of %s", vm);
    return NULL;
}

static gboolean told(const CliTrack *job, const char *text)
{
    for (guint i = 0; i < job->news->len; i++)
        if (strstr(((CliNews *)job->news->pdata[i])->text, text))
            return TRUE;
    return FALSE;
}

static void land(Hactl__ViewVm *vm, const char *node)
{
    vm->state = HA_VM_RUNNING;
    vm->node = (char *)node;
    vm->move = HA_MOVE_NONE;
    vm->move_to = vm->move_from = NULL;
    vm->migration = NULL;
}

static void queue(Hactl__ViewVm *vm)
{
    vm->move = HA_MOVE_QUEUED;
    vm->move_reason = HA_REASON_DRAIN;
}

/* node3 has vm5 and vm6. */
static CliFixture *begin_drain(CliTrack **ret_job)
{
    CliFixture *f = cli_fixture_cluster();
    cli_fixture_move(f, "vm5", "node3", "node1");
    cli_fixture_move(f, "vm6", "node3", "node2");
    f->view.nodes[2]->drain = HA_DRAIN_MOVING;
    queue(f->view.vms[4]);
    queue(f->view.vms[5]);
    *ret_job = cli_track_new(CLI_TRACK_DRAIN, "node3", NULL, &f->plan, 1000);
    return f;
}
