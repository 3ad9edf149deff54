/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_hotplug - give a VM a new device: first its definition, so that a failover keeps it, then the running domain. */
#ifndef CLI_HOTPLUG_H
#define CLI_HOTPLUG_H

#include "agent/ops/change/cli_device.h"
#include "agent/ops/vm/cli_live.h"
#include "agent/cli/line/cli_verb.h"

/** cli_hotplug_documents - Returns: its members are borrowed from @vm. */
CliDeviceVm cli_hotplug_documents(const CliLiveVm *vm);

typedef enum {
    CLI_HOTPLUG_DEFINED,
    CLI_HOTPLUG_UNCHANGED, /* certainly: whatever was made for the device can be removed */
    CLI_HOTPLUG_UNKNOWN,   /* the definition may have the device, now or in a moment */
} CliHotplugOutcome;

/** cli_hotplug_define - the first step. @error is set unless it returns CLI_HOTPLUG_DEFINED. */
CliHotplugOutcome cli_hotplug_define(const CliLiveVm *vm, const CliDevicePlan *plan, GError **error);

/**
 * cli_hotplug_finish - the second step; then record and print the result.
 * @what: "disk vdb (10 GiB, /srv/vms/web1-vdb.qcow2)".
 * Returns: CLI_EXIT_DONE, or CLI_EXIT_PARTIAL if the VM is running without the device.
 */
CliExit cli_hotplug_finish(const CliRun *run, const CliLiveVm *vm, const CliDevicePlan *plan, const char *what);

#endif
