/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_group_plan - what the dry run of a group command prints: the settings and the VMs that would change. Pure.
 */
#ifndef CLI_GROUP_PLAN_H
#define CLI_GROUP_PLAN_H

#include <json-glib/json-glib.h>

#include "agent/core/model/ha_group.h"
#include "proto/hactl.pb-c.h"

/* Everything is borrowed. */
typedef struct {
    const char *verb;        /* "group set" */
    const char *group;       /* the group that the command names */
    const Hactl__View *view; /* the cluster now */
    const HaGroup *wanted;   /* nullable: the settings that the group would have */
    char *const *vms;        /* nullable, NULL-terminated: the VMs that would be in @to */
    const char *to;
    gboolean deletes;
    const char *warning; /* nullable */
} CliGroupPlan;

/** cli_group_plan_show - a line for each change. A new group's settings are compared with the defaults. */
void cli_group_plan_show(const CliGroupPlan *plan, GString *out);

/** cli_group_plan_json - the object of docs/schema/group-plan.json. */
void cli_group_plan_json(const CliGroupPlan *plan, JsonBuilder *json);

#endif
