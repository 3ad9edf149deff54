/* SPDX-License-Identifier: GPL-2.0-or-later */
/* ha_conf_row - the table of hactl.conf's keys. Private to ha_conf. */
#ifndef HA_CONF_ROW_H
#define HA_CONF_ROW_H

#include "agent/core/settings/ha_conf.h"
#include "agent/core/util/ha_typed.h"

typedef enum { HA_CONF_AMOUNT, HA_CONF_YES, HA_CONF_TEXT } HaConfKind;

typedef struct {
    const char *section, *name;
    HaConfKind kind;
    HaTypedUnit unit;                   /* AMOUNT */
    guint64 min, max;                   /* AMOUNT */
    guint64 usual;                      /* where nothing is written */
    guint64 cautious;                   /* where what is written can't be read */
    gboolean (*fits)(const char *text); /* TEXT; NULL: any */
    const char *form;                   /* what may be written */
    gboolean common;                    /* it should be the same on every host */
} HaConfRow;

/** ha_conf_row - Returns: static. */
const HaConfRow *ha_conf_row(HaConfKey key);
/** ha_conf_sections - Returns: static, NULL-terminated. */
const char *const *ha_conf_sections(void);

#endif
