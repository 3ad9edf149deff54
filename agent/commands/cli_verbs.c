/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/commands/cli_verbs.h"

#include "agent/commands/cmd.h"

const CliVerb *const *cli_verbs(void)
{
    static const CliVerb *const all[] = {
#define ROW(name) &cmd_verb_##name,
#include "agent/commands/cmd_rows.h"
#undef ROW
        NULL,
    };
    return all;
}
