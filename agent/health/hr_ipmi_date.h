/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hr_ipmi_date - parse the dates and times in a BMC's event log, as the IPMI tools print them in any locale.
 *
 * ipmitool 1.8.19 uses the caller's locale: 12/22/26, 22.12.2026, 2026年12月22日.
 */
#ifndef HR_IPMI_DATE_H
#define HR_IPMI_DATE_H

#include <glib.h>

typedef enum {
    HR_IPMI_ORDER_OPEN, /* no date has told */
    HR_IPMI_MONTH_FIRST,
    HR_IPMI_DAY_FIRST,
    HR_IPMI_ORDER_TORN, /* some dates tell this, some that */
} HrIpmiOrder;

/** hr_ipmi_date_order - what @date tells of the order of months and days where slashes divide them. @before: what the
 * dates before it told. */
HrIpmiOrder hr_ipmi_date_order(HrIpmiOrder before, const char *date);

/**
 * hr_ipmi_date - seconds since a fixed day.
 * @order: of the whole log; an open one counts as month first, as the C locale has it.
 * Returns: FALSE when one of them can't be read without guessing.
 */
gboolean hr_ipmi_date(const char *date, const char *time, HrIpmiOrder order, gint64 *ret_seconds);

/** hr_ipmi_date_none - @date says that the BMC knew no time. */
gboolean hr_ipmi_date_none(const char *date);

#endif
