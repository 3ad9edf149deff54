/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_view - reading a view: look-ups, counts, and what in it needs a hand. Pure.
 *
 * Views come from wire_result_decode, so every enumeration in them is in range and every text is UTF-8.
 */
#ifndef CLI_VIEW_H
#define CLI_VIEW_H

#include "agent/core/problem/ha_finding.h"
#include "agent/core/ha_core.h"
#include "agent/core/storage/ha_beat.h"
#include "proto/hactl.pb-c.h"

/** cli_view_node, cli_view_vm - Returns: borrowed, NULL when the view has none of that name. */
const Hactl__ViewNode *cli_view_node(const Hactl__View *view, const char *name);
const Hactl__ViewVm *cli_view_vm(const Hactl__View *view, const char *name);

/** cli_view_settings - Returns: (transfer full) a configuration that has only the cluster properties. */
HaConfig *cli_view_settings(const Hactl__View *view);

/** cli_view_dc - Returns: borrowed node name, NULL when unknown. */
const char *cli_view_dc(const Hactl__View *view);

/** cli_view_old_leader - Returns: borrowed: the leader's name if its hactl is from before `hactl config`; else NULL. */
const char *cli_view_old_leader(const Hactl__View *view);

/** cli_view_in_state - how many VMs are in this state. */
guint cli_view_in_state(const Hactl__View *view, HaVmState state);

/** cli_view_moving - is this VM on its way now (pinned, moving or landing)? */
gboolean cli_view_moving(const Hactl__ViewVm *vm);

/** cli_view_drain - the state of an admin's drain of @node, or of its shutdown. An evacuation is neither. */
HaDrainState cli_view_drain(const Hactl__ViewNode *node);

/** cli_view_alert - name the worst alert that counts for the grade of @node. Returns: (transfer full) NULL if the host
 * is neither degraded nor failing. */
char *cli_view_alert(const Hactl__ViewNode *node);

/** cli_view_reason - why @vm moves, for people. Returns: static. */
const char *cli_view_reason(const Hactl__ViewVm *vm);

/** cli_view_jobs_on - the jobs that are running on @node, which its reboot would interrupt. A job that drains
 * hosts itself is not told to wait for itself. Returns: (transfer full) HaJob*. */
GPtrArray *cli_view_jobs_on(const Hactl__View *view, const char *node);

/** cli_view_definition_waits - does it run with another definition than it will be started with? */
gboolean cli_view_definition_waits(const Hactl__ViewVm *vm);

/** cli_view_sound - can the view be trusted about the cluster: quorate, and Pacemaker's configuration read? */
gboolean cli_view_sound(const Hactl__View *view);

/**
 * cli_view_check_node, cli_view_check_vm - is there one of that name?
 * Returns: borrowed; NULL with CLI_EXIT_UNKNOWN, or with why the view can't tell.
 */
const Hactl__ViewNode *cli_view_check_node(const Hactl__View *view, const char *name, GError **error);
const Hactl__ViewVm *cli_view_check_vm(const Hactl__View *view, const char *name, GError **error);

/** cli_view_note - the event as a core type. Returns: (transfer full). */
HaNote *cli_view_note(const Hactl__Note *message);
/** cli_view_sentence - the event in one line, without its time. Returns: (transfer full). */
char *cli_view_sentence(const Hactl__Note *message);

/** cli_view_left_ms - how long a migration goes on, if its guest goes on as it does. @migration: nullable. Returns: -1:
 * that can't be told. */
gint64 cli_view_left_ms(const Hactl__Migration *migration);

/** cli_view_beat - the same as the core's verdict; one that is not known here is none. Borrowed from @node. */
HaBeatVerdict cli_view_beat(const Hactl__ViewNode *node);
/** cli_view_heartbeat - what a lost node's heartbeat on storage tells. Returns: (transfer full) a clause; NULL when
 * nothing is known. */
char *cli_view_heartbeat(const Hactl__ViewNode *node);

/** cli_view_fence_remedy - how to make @node fenceable. It must have a fence_gap. */
HaRemedy cli_view_fence_remedy(const Hactl__View *view, const Hactl__ViewNode *node);
/** cli_view_concern - add a finding of hactld's health checks to @findings. */
void cli_view_concern(const Hactl__Concern *concern, GPtrArray *findings);

#endif
