/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_suspend - --suspend-rules of `hactl drain` and `hactl update`. */
#ifndef CLI_SUSPEND_H
#define CLI_SUSPEND_H

#include "agent/cli/line/cli_verb.h"

#define CLI_SUSPEND_RULES                                                                                              \
    {                                                                                                                  \
        "suspend-rules", CLI_VALUE_FLAG, CLI_AT(suspend_rules), NULL,                                                  \
            "Let VMs leave against their group's hard affinity or anti-affinity, if no placement keeps the rule. "     \
            "hactl restores it afterward. A hard only_on still holds"                                                  \
    }

/** cli_suspend_supported - FALSE with CLI_EXIT_REFUSED if a host of @view would, as the leader, ignore the option. */
gboolean cli_suspend_supported(const Hactl__View *view, const char *title, GError **error);

#endif
