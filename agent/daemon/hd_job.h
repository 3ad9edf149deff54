/* SPDX-License-Identifier: GPL-2.0-or-later */
/* hd_job - cancel jobs, on behalf of the part of hactld that handles disk orders. */
#pragma once

#include "agent/daemon/hd_daemon.h"

/** hd_job_cancel - cancel a job of this host. It is no error if it has ended.
 * @only_moves: the caller is an operator, who may cancel nothing but a storage move. */
gboolean hd_job_cancel(HdDaemon *daemon, const char *id, const char *by, gboolean only_moves, GError **error);

/** hd_job_cancel_moves - every host calls it when somebody cancels the copy of a disk of @vm, and cancels its own
 * storage moves of that VM. Returns: FALSE if no host runs one. */
gboolean hd_job_cancel_moves(HdDaemon *daemon, const char *vm, const char *by);

/** hd_job_announce - write @text to the journal; the leader also raises an event.
 * @vm: nullable; without it the event is about @node. */
void hd_job_announce(HdDaemon *daemon, const char *node, const char *vm, const char *text);
