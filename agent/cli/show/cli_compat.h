/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_compat - print which VMs can move to which hosts, as text and JSON. Only the exceptions are listed, whatever the
 * cluster's size.
 */
#ifndef CLI_COMPAT_H
#define CLI_COMPAT_H

#include "agent/cli/cli_style.h"
#include "proto/hactl.pb-c.h"

#include <json-glib/json-glib.h>

/** cli_compat_show - @vm: nullable; the only one that was asked about. */
void cli_compat_show(const CliStyle *style, const Hactl__Compat *compat, const char *vm, GString *out);

/** cli_compat_json - the object of compat.json. @vm: as above. */
void cli_compat_json(JsonBuilder *json, const Hactl__Compat *compat, const char *vm);

/** cli_compat_has_target - whether some host besides the VM's own could take it. */
gboolean cli_compat_has_target(const Hactl__Compat *compat);

/** cli_compat_refusal - what keeps the VM from the host that was asked about. Returns: borrowed, nullable. */
const Hactl__CompatCase *cli_compat_refusal(const Hactl__Compat *compat);

#endif
