/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_fence_login - test whether this host can log in to a fence device, by running its agent's monitor as Pacemaker's
 * fencer does, with the same parameters. `stonith_admin --query` is no such test: after a failed monitor it settles for
 * the list of hosts, which always succeeds if the list is static.
 */
#ifndef IO_FENCE_LOGIN_H
#define IO_FENCE_LOGIN_H

#include "agent/core/model/ha_fence_device.h"

#define IO_FENCE_LOGIN_S 20 /* what a device has to answer */

typedef struct {
    char *id;
    char *agent;
    gboolean disabled;     /* target-role Stopped */
    GPtrArray *banned;     /* char*: nodes that may not use it */
    GPtrArray *parameters; /* HaFenceParameter*, ascending name: as they stand in the CIB */
} IoFenceLogin;

void io_fence_login_free(IoFenceLogin *device);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(IoFenceLogin, io_fence_login_free)

/** io_fence_login_xpath - what to ask the CIB for (cibadmin --query --xpath). Static. */
const char *io_fence_login_xpath(void);

/** io_fence_login_read - the devices in the answer. @xml: may be empty. Returns: (transfer full) IoFenceLogin*. */
GPtrArray *io_fence_login_read(const char *xml);

/** io_fence_login_argv - the command, its path in @ret_path, (transfer full). Returns: (transfer container); NULL when
 * the agent is not installed here, or none of fence-agents'. */
const char **io_fence_login_argv(const IoFenceLogin *device, char **ret_path);

/** io_fence_login_input - what the agent reads from its standard input: secrets included. Returns: (transfer full). */
char *io_fence_login_input(const IoFenceLogin *device);

/** io_fence_login_reason - the agent's own words in what it wrote to standard error. Returns: (transfer full). */
char *io_fence_login_reason(const char *err);

/** io_fence_login_stamp - changes with the parameters, and with the files that they name. Returns: (transfer full). */
char *io_fence_login_stamp(const IoFenceLogin *device);

/** io_fence_login_cause - what ipmitool told the agent, where the agent itself keeps silent of it: the wrong user or
 * password. @err: of an agent that was told to be verbose. Returns: static; NULL: nothing of the kind. */
const char *io_fence_login_cause(const char *err);

/** io_fence_login_try - blocks, for any thread. @ret_took_ms: how long it took. @ret_rejected: the device has rejected
 * the user or the password, which only the agents for IPMI and Redfish tell. Returns: (transfer full) why it does not
 * answer; NULL: it does. */
char *io_fence_login_try(const IoFenceLogin *device, gint64 *ret_took_ms, gboolean *ret_rejected);

/** io_fence_login_poll - the same for a periodic caller: a rejected login is not repeated (io_rejected.h). */
char *io_fence_login_poll(const IoFenceLogin *device, const char *rejected_dir, gint64 *ret_took_ms);

#endif
