/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reports the VMs that commands on this host are changing (agent/core/storage/ha_vm_hold.h). */
#include "agent/daemon/hd_daemon.h"

#include "agent/state/st_file.h"
#include "agent/state/st_hold.h"

static void fill_report(HdDaemon *daemon, HaReport *report)
{
    st_hold_add_facts(ST_HOLDS, report->facts);
}

const HdPart hd_part_hold = {.fill_report = fill_report};
