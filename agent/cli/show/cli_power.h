/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_power - print whether VMs would be recovered after a host's power loss, according to a view
 * (agent/core/fencing/ha_power.h). Pure.
 */
#ifndef CLI_POWER_H
#define CLI_POWER_H

#include "agent/cli/cli_style.h"
#include "agent/core/fencing/ha_power.h"
#include "proto/hactl.pb-c.h"

#include <json-glib/json-glib.h>

HaPower cli_power_of(const Hactl__ViewNode *node);

/** cli_power_sbd - Returns: FALSE if the host does not report on its sbd. @ret_sbd: borrows from @node. */
gboolean cli_power_sbd(const Hactl__ViewNode *node, HaSbd *ret_sbd);

/** cli_power_any_without_disk - does sbd run without a disk on any host, which then resets itself without quorum? */
gboolean cli_power_any_without_disk(const Hactl__View *view);

/** cli_power_show - "Power loss  any host: ...", or a line for each group of hosts; nothing if it is not known. */
void cli_power_show(const CliStyle *style, const Hactl__View *view, GString *out);

/** cli_power_json - the members power_loss and power_loss_recovery_s of a host. */
void cli_power_json(JsonBuilder *json, const Hactl__ViewNode *node);

#endif
