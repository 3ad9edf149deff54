/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verbs for disks on their way to another storage. */
#include "agent/cli/line/cli_verbs_private.h"

#include "agent/cli/verbs/cmd.h"

const CliVerb cli_verbs_storage[] = {
    {.subject = CLI_SUBJECT_VMS,
        .name = "storage move",
        .arguments = "VM [DISK] --to STORAGE",
        .args_min = 1,
        .args_max = 2,
        .options = CLI_OPTION_TO_STORAGE | CLI_OPTION_BANDWIDTH | CLI_OPTION_KEEP_SOURCE | CLI_OPTION_REMOVE_SOURCE |
                   CLI_OPTION_ALLOW_LOCAL_DISK | CLI_OPTION_FORCE | CLI_OPTION_WAIT | CLI_OPTION_JSON,
        .summary = "Move a VM's disks to another storage, while it runs",
        .about =
            "DISK is its name in the guest: vda. Without it all disks go, one after the other. The guest stands still "
            "for\na moment at the end; a host's death at any time costs no data. --force replaces what a device or "
            "an\nexport holds. Ctrl-C leaves the copy going on. See " HACTL_DOC_DIR "/disks.md.",
        .surplus = "hactl storage move {0} --to {1}",
        .examples = "hactl storage move web1 --to /srv/new\n"
                    "hactl storage move web1 vda --to /srv/new --bandwidth 100\n"
                    "hactl storage move web1 vda --to iscsi://san1/iqn.2026-01.org.example:web1/1\n",
        .run = cmd_storage_move},
    {.subject = CLI_SUBJECT_VMS,
        .name = "storage cancel",
        .arguments = "VM",
        .args_min = 1,
        .args_max = 1,
        .options = CLI_OPTION_JSON,
        .summary = "End the copy of a VM's disk; the disk stays where it is",
        .examples = "hactl storage cancel web1\n",
        .run = cmd_storage_cancel},
    {.subject = CLI_SUBJECT_VMS,
        .name = "storage list",
        .arguments = "",
        .options = TABLE_OPTIONS,
        .summary = "The disks that are being copied, and how far",
        .examples = "hactl storage list\n",
        .run = cmd_storage_list},
    {.subject = CLI_SUBJECT_VMS,
        .name = "storage claim",
        .arguments = "VM",
        .args_min = 1,
        .args_max = 1,
        .options = 0,
        .summary = "Declare that this host has the current local disks of a stopped VM",
        .examples = "hactl storage claim ci1\n",
        .run = cmd_storage_claim},
    {.subject = CLI_SUBJECT_VMS,
        .name = "__disk",
        .arguments = "ACT...",
        .args_min = 1,
        .args_max = 9,
        .options = 0,
        .run = cmd_disk},
    {.subject = CLI_SUBJECT_VMS, .name = "__baseline", .arguments = "", .options = 0, .run = cmd_cpu_for_hactld},
    {0},
};
