/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_outlook - format the estimated duration and downtime of a live migration, as text and JSON. */
#ifndef CLI_OUTLOOK_H
#define CLI_OUTLOOK_H

#include "proto/hactl.pb-c.h"

#include <json-glib/json-glib.h>

/** cli_outlook_time - "12-20 s", "45 s to 2 min 10 s". @outlook: nullable. Returns: (transfer full); NULL: nobody
 * knows. */
char *cli_outlook_time(const Hactl__Outlook *outlook);

/** cli_outlook_pause - "0.5 s". The same. */
char *cli_outlook_pause(const Hactl__Outlook *outlook);

/** cli_outlook_disks - "3.2 GiB"; NULL where none goes along. */
char *cli_outlook_disks(const Hactl__Outlook *outlook);

/** cli_outlook_json - the members estimate_low_ms, estimate_high_ms, pause_ms and may_not_converge, into an open
 * object. @outlook: nullable: each null. */
void cli_outlook_json(JsonBuilder *json, const Hactl__Outlook *outlook);

#endif
