/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim_verbs - the commands of scenarios and of "hactl-sim whatif": what admins type, what goes wrong, and time that
 * passes. sim_verbs_help() lists them.
 */
#ifndef SIM_VERBS_H
#define SIM_VERBS_H

#include "agent/sim/sim_world.h"

typedef struct {
    Sim *sim; /* owned; NULL until "nodes" */
    gboolean verbose;
    gboolean started;
    char **words; /* of the line at hand */
} SimVerbs;

/** sim_verbs_do - carry out one line. Returns: FALSE when it makes no sense; @ret_why (transfer full) then has the
 * line, the cause and the remedy. */
gboolean sim_verbs_do(SimVerbs *verbs, const char *line, char **ret_why);

/** sim_verbs_help - a line a command. Returns: (transfer full). */
char *sim_verbs_help(void);

#endif
