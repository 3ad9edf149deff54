/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/verbs/cli_verbs.h"

#include "agent/cli/verbs/cmd.h"

const CliVerb *const *cli_verbs(void)
{
    static const CliVerb *const all[] = {
#define ROW(name) &cmd_verb_##name,
#include "agent/cli/verbs/cmd_rows.h"
#undef ROW
        NULL,
    };
    return all;
}
