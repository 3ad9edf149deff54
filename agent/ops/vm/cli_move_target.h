/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_move_target - does every host that may run a VM reach the target of its storage move? */
#pragma once

#include "agent/disk/dk_place.h"
#include "agent/wire/wire_result.h"

typedef struct {
    const char *title;
    const char *typed; /* the value of --to */
    const DkPlace *place;
    const char *node; /* that copies the disks */
    gboolean allow_local, is_pool;
} CliMoveTarget;

/** cli_move_target_check - a host that does not respond only gets a warning. Returns: FALSE with a CLI_ERROR. */
gboolean cli_move_target_check(
    const CliMoveTarget *target, const Hactl__View *view, const Hactl__ViewVm *vm, GError **error);
