/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_after - the VMs that the groups' `after` relates to those that a command starts or stops, directly or through
 * other groups. Pure. */
#ifndef CLI_AFTER_H
#define CLI_AFTER_H

#include "agent/cli/cli_view.h"

typedef enum {
    CLI_AFTER_PREREQUISITES, /* for a start: VMs that start earlier, and are stopped or cannot start */
    CLI_AFTER_DEPENDENTS,    /* for a stop: VMs that start later, and keep running */
} CliAfter;

/**
 * cli_after_find - the prerequisites or dependents of @vm.
 * @named: char*: the VMs that the command starts or stops, which are left out.
 * Returns: (transfer full) char*, in the view's order; empty for an unknown VM.
 */
GPtrArray *cli_after_find(const Hactl__View *view, CliAfter which, const char *vm, const GPtrArray *named);

/** cli_after_text - one warning for all of @named, with the command to type. Returns: (transfer full) NULL if there is
 * nothing to say. */
char *cli_after_text(const Hactl__View *view, CliAfter which, const GPtrArray *named);

#endif
