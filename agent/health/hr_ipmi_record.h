/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hr_ipmi_record - parse one line of a BMC's event log, as printed by `ipmitool sel list` or FreeIPMI's ipmi-sel.
 */
#ifndef HR_IPMI_RECORD_H
#define HR_IPMI_RECORD_H

#include "agent/health/hr_ipmi_date.h"

typedef struct {
    char *who, *event; /* "Power Supply PS1", "Power Supply AC lost" */
    char *part;        /* nullable: the memory module, "CPU 0 DIMM 8" */
    gint64 at;         /* seconds; of a BMC whose clock was not set: since it began */
    gboolean timed;    /* FALSE: nobody knows when */
    gboolean gone;     /* the event is taken back */
} HrIpmiRecord;

typedef enum {
    HR_IPMI_LINE_ALIEN,  /* no line of such a log */
    HR_IPMI_LINE_SILENT, /* one, whose meaning only its vendor knows */
    HR_IPMI_LINE_RECORD,
    HR_IPMI_LINE_UNDATED, /* a record, and its date can't be read */
} HrIpmiLine;

/**
 * hr_ipmi_record_read - read a line.
 * @heads: nullable; the headings of FreeIPMI's table. Its lines are known without them.
 * @order: of the log's dates.
 * @ret_record: (transfer full) of the last two outcomes.
 */
HrIpmiLine hr_ipmi_record_read(char *const *heads, char *const *cells, HrIpmiOrder order, HrIpmiRecord *ret_record);
void hr_ipmi_record_clear(HrIpmiRecord *record);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(HrIpmiRecord, hr_ipmi_record_clear)

#endif
