/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/cli/show/cli_outlook.h"

#include "agent/cli/cli_format.h"
#include "agent/cli/show/cli_json.h"

char *cli_outlook_time(const Hactl__Outlook *outlook)
{
    if (!outlook)
        return NULL;
    guint low_s = MAX((outlook->low_ms + 500) / 1000, 1), high_s = MAX((outlook->high_ms + 500) / 1000, 1);
    if (high_s < 60)
        return low_s < high_s ? g_strdup_printf("%u-%u s", low_s, high_s) : g_strdup_printf("%u s", high_s);
    g_autofree char *low = cli_format_duration((gint64)low_s * 1000),
                    *high = cli_format_duration((gint64)high_s * 1000);
    return g_strdup_printf("%s to %s", low, high);
}

char *cli_outlook_pause(const Hactl__Outlook *outlook)
{
    return outlook ? cli_format_duration(((gint64)outlook->pause_ms + 99) / 100 * 100) : NULL; /* "up to" */
}

char *cli_outlook_disks(const Hactl__Outlook *outlook)
{
    return outlook && outlook->disk_bytes ? cli_format_mib(outlook->disk_bytes >> 20) : NULL;
}

void cli_outlook_json(JsonBuilder *json, const Hactl__Outlook *outlook)
{
    cli_json_known(json, "estimate_low_ms", outlook != NULL, outlook ? outlook->low_ms : 0);
    cli_json_known(json, "estimate_high_ms", outlook != NULL, outlook ? outlook->high_ms : 0);
    cli_json_known(json, "pause_ms", outlook != NULL, outlook ? outlook->pause_ms : 0);
    json_builder_set_member_name(json, "may_not_converge");
    if (outlook)
        json_builder_add_boolean_value(json, outlook->may_not_end);
    else
        json_builder_add_null_value(json);
    if (outlook && outlook->disk_bytes)
        cli_json_int(json, "copied_bytes", (gint64)outlook->disk_bytes);
}
