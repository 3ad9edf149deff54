/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_hardware - print hosts' hardware alerts as text and JSON, with one entry per fault, however many sources report
 * it.
 */
#ifndef CLI_HARDWARE_H
#define CLI_HARDWARE_H

#include "agent/cli/show/cli_json.h"
#include "agent/cli/cli_style.h"
#include "agent/core/model/ha_health.h"

/* What is said of one fault: alerts[0..n) of its node's, the heaviest first. */
typedef struct {
    Hactl__Alert *const *alerts;
    gsize n;
} CliFault;

/** cli_hardware_next - the fault that begins at alerts[*at]; *at moves past it. Returns: FALSE at the end. */
gboolean cli_hardware_next(const Hactl__ViewNode *node, gsize *at, CliFault *ret_fault);

CliColour cli_hardware_colour(HaHealthGrade grade);

/** cli_hardware_state - "new", "known", "muted", "ended 5 min ago". Returns: (transfer full). */
char *cli_hardware_state(const Hactl__Alert *alert, gint64 now_s);

typedef enum {
    CLI_EVACUATION_NONE,
    CLI_EVACUATION_HELD,
    CLI_EVACUATION_RUNNING,
    CLI_EVACUATION_PARTIAL,
    CLI_EVACUATION_DONE, /* every VM that is to leave has left */
} CliEvacuation;

CliEvacuation cli_hardware_evacuation(const Hactl__ViewNode *node);
/** cli_hardware_evacuation_word, _text - for JSON, and for people. The text is NULL if there is nothing to say. */
const char *cli_hardware_evacuation_word(CliEvacuation evacuation);
const char *cli_hardware_evacuation_text(CliEvacuation evacuation);

/** cli_hardware_problem - add the problem "hardware" to @problems if @node is degraded or failing. */
void cli_hardware_problem(const Hactl__View *view, const Hactl__ViewNode *node, GPtrArray *problems);

/** cli_hardware_table - the faults of @node, of every node when it is NULL. */
void cli_hardware_table(const CliStyle *style, const Hactl__View *view, const Hactl__ViewNode *node, GString *out);
/** cli_hardware_fault - all that is said of one fault, to be pasted into a ticket. */
void cli_hardware_fault(
    const CliStyle *style, const Hactl__ViewNode *node, const CliFault *fault, gint64 now_s, GString *out);

/* Each adds one value to an open array, or after a member's name. */
void cli_hardware_json_alerts(JsonBuilder *json, const Hactl__ViewNode *node);
void cli_hardware_json_node(JsonBuilder *json, const Hactl__ViewNode *node);

#endif
