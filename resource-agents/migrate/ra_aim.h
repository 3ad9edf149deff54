/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_aim - is a migration's target still where the cluster wants the VM?
 *
 * When a VM's place changes while migrate_to runs (the pin removed, the target banned, in standby or its health red,
 * another host preferred with INFINITY), Pacemaker takes a
 * successful migrate_to for half a migration that can't go on: it stops the VM on both hosts and starts it anew. A
 * migrate_to that reports a failure is blocked instead (on-fail=block): the VM runs on where it is, hactl cleans up,
 * and Pacemaker moves it on, live. So the agent looks before it reports success. It reads the CIB; it never writes it.
 */
#pragma once

#include <glib.h>
#include <libxml/tree.h>

typedef struct {
    char *pin;        /* nullable: the target of its pin or mark */
    gboolean standby; /* the target's, permanent or until its reboot */
    char *against;    /* ids, a space after each: an admin's constraints and the health attributes that rule the
                         target out; nullable for none */
    char *move;       /* nullable: hactl-move: who moves it and why, and what outranks its group's policy */
} RaAim;

void ra_aim_clear(RaAim *aim);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(RaAim, ra_aim_clear)

/** ra_aim_parse - read it out of a CIB. @cib: borrowed document, any. */
void ra_aim_parse(xmlDoc *cib, const char *vm, const char *target, RaAim *ret_aim);

/** ra_aim_read - ra_cib_read of what ra_aim_parse needs. @more: nullable; a further XPath. */
xmlDoc *ra_aim_read(const char *vm, const char *target, const char *more, gint64 timeout_ms);

/** A question to the local CIB (`cibadmin --query --local`), under way beside whoever asked. */
typedef struct {
    const char *vm, *target;
    gint64 timeout_ms;
    GThread *thread; /* NULL: it was answered, or never asked */
    gboolean known;
    RaAim aim;
} RaAimQuestion;

/** ra_aim_ask - @question: all 0; stays where it is until it is cleared. @vm, @target: borrowed as long. */
void ra_aim_ask(RaAimQuestion *question, const char *vm, const char *target, gint64 timeout_ms);

/** ra_aim_answer - wait for it. Returns: borrowed; an empty one where @question->known is FALSE afterwards. */
RaAim *ra_aim_answer(RaAimQuestion *question);

void ra_aim_question_clear(RaAimQuestion *question);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(RaAimQuestion, ra_aim_question_clear)

/** ra_aim_urgent - does hactl move it since its host is being shut down, or its hardware is failing? */
gboolean ra_aim_urgent(const RaAim *aim);

/** ra_aim_carries - did an admin ask that its disks go along to @target? */
gboolean ra_aim_carries(const RaAim *aim, const char *target);

/** ra_aim_changed - Returns: NULL, or (static) what has changed, for the exit reason. */
const char *ra_aim_changed(const RaAim *before, const RaAim *now, const char *target);

/** ra_aim_elsewhere - the same for a pin on another host, however old: Pacemaker turns to that host as soon as it can. */
const char *ra_aim_elsewhere(const RaAim *now, const char *target);
