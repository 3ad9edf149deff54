/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_plan - plan a storage move, on the VM's host: which disks to copy, and whether all their contents would be
 * preserved. Changes nothing. A move of all disks first plans for all of them; each copy is planned again when it
 * begins. */
#ifndef DK_PLAN_H
#define DK_PLAN_H

#include "agent/disk/dk_domain.h"
#include "agent/disk/dk_place.h"

typedef struct {
    const DkDisk *disk; /* borrowed from the plan */
    IoImage image;
} DkPlanDisk;

typedef struct {
    char *xml; /* live where the VM runs, else its definition */
    char *uuid;
    gboolean off;
    DkPlace *place;
    GPtrArray *all;    /* DkDisk*: of xml */
    GPtrArray *copied; /* DkPlanDisk* */
    GString *remarks;  /* what the admin should know, a line each */
} DkPlan;

/**
 * dk_plan_new - @disk: "vda"; NULL: all that the VM writes to. @to: as dk_place_parse takes it. @node: this host.
 * Returns: (transfer full); NULL with DK_COPY_ERROR.
 */
DkPlan *dk_plan_new(const char *vm, const char *disk, const char *to, const char *node, GError **error);
void dk_plan_free(DkPlan *plan);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(DkPlan, dk_plan_free)

/** dk_plan_format - the format of the copy of @disk. Returns: borrowed. */
const char *dk_plan_format(const DkPlan *plan, const DkDisk *disk);

/** dk_plan_accept - @why: (transfer full) the answer of a check. Returns: TRUE if it is NULL; else it becomes @error.
 */
gboolean dk_plan_accept(char *why, GError **error);

#endif
