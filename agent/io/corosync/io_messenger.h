/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_messenger - run the admin's notification programs for events: every executable file in a directory, see
 * hactl.conf(5).
 *
 * A program gets the events as lines of JSON on its standard input, and a subject in HACTL_SUBJECT. The first event is
 * delivered at once; those that follow within IO_MESSENGER_PAUSE_MS are delivered as one batch. A program that hangs is
 * killed.
 */
#ifndef IO_MESSENGER_H
#define IO_MESSENGER_H

#include <glib.h>

#define IO_MESSENGER_PAUSE_MS 10000u
#define IO_MESSENGER_PATIENCE_MS 30000u
#define IO_MESSENGER_LINES_MAX 256u /* that wait; of more the oldest go, and HACTL_DROPPED says how many */

typedef struct IoMessenger IoMessenger;

/** io_messenger_new - @dir: copied. @quicker: tests: pauses are so many times as short; else 1. */
IoMessenger *io_messenger_new(const char *dir, guint quicker);
/** io_messenger_free - @messenger: nullable. */
void io_messenger_free(IoMessenger *messenger);

/** io_messenger_tell - @subject: for people; the one of the greatest @weight is that of all that are told together.
 * @json: one line, copied. */
void io_messenger_tell(IoMessenger *messenger, guint weight, const char *subject, const char *json);

/* What a program made of an event that tries it. */
typedef struct {
    char *program; /* its name */
    char *error;   /* nullable: it took the event */
} IoMessengerAnswer;

/** IoMessengerTried - @answers: IoMessengerAnswer*, ascending, borrowed. */
typedef void (*IoMessengerTried)(const GPtrArray *answers, gpointer data);

/** io_messenger_try - give every program this event alone, now, and hear what becomes of it. */
void io_messenger_try(
    IoMessenger *messenger, const char *subject, const char *json, IoMessengerTried tried, gpointer data);

#endif
