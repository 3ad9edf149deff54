/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_group_preview - the dry run of a request about groups or rules: the leader's own checks, without the write.
 */
#ifndef HA_GROUP_PREVIEW_H
#define HA_GROUP_PREVIEW_H

#include "agent/core/ha_core.h"

typedef struct {
    HaAnswer answer;
    char *text;    /* what the leader would answer */
    char *warning; /* nullable: the spare capacity that the change would use up */
} HaGroupPreview;

void ha_group_preview_clear(HaGroupPreview *preview);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(HaGroupPreview, ha_group_preview_clear)

/** ha_group_preview_takes - is @kind one of the HA_REQUEST_GROUP_ or HA_REQUEST_RULE_ kinds? */
gboolean ha_group_preview_takes(HaRequestKind kind);

/**
 * ha_group_preview - how @request would be answered now.
 * @core: has a configuration; it need not lead, and is not changed.
 * @request: of a kind that ha_group_preview_takes.
 *
 * Returns: (transfer full).
 */
HaGroupPreview ha_group_preview(const HaCore *core, const HaRequest *request);

#endif
