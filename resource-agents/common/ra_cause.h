/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ra_cause - extract the cause of a failed start from libvirt's error message.
 *
 * Pacemaker keeps only 127 bytes of an exit reason. libvirt's error begins with a prefix of its own, and QEMU's with a
 * timestamp, the program's name and a whole command line option, so the cause itself comes after some hundred bytes.
 */
#pragma once

#include <glib.h>

/** ra_cause_of - @message: of mig_host_create(). Pure. Returns: (transfer full) one line that begins with the cause. */
char *ra_cause_of(const char *message);

/** ra_cause_log - write @message to stderr, for Pacemaker's log, in lines short enough not to be cut there. */
void ra_cause_log(const char *message);
