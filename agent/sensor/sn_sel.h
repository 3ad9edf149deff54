/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sn_sel - select the records of a BMC's event log (SEL) that count: those written since hactld first read the log.
 * Internal to this folder.
 *
 * A log is the output of `ipmitool sel elist` with LC_ALL=C and TZ=UTC0, oldest record first. A record is identified by
 * its number and the BMC's timestamp, because its text varies with ipmitool and with the names of the BMC's sensors.
 */
#ifndef SN_SEL_H
#define SN_SEL_H

#include <glib.h>

/** sn_sel_keys - the number and the time of each record, a line each: "1f 1797929088". Returns: (transfer full). */
char *sn_sel_keys(const char *log);

/**
 * sn_sel_keys_until - the same up to one record.
 * @last: its line, as version 0.3.0 kept it: in any language and time zone; "" when the log was empty.
 * Returns: (transfer full) "" when the log has it no more: it was cleared, or is full and drops its oldest.
 */
char *sn_sel_keys_until(const char *log, const char *last);

/** sn_sel_since - @log without the records that @keys names. Returns: (transfer full). */
char *sn_sel_since(const char *log, const char *keys);

#endif
