/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_forget - which records of past migrations Pacemaker has to forget, so that they are not taken for present
 * ones.
 *
 * Pacemaker keeps the last migrate_to and migrate_from of a VM on every node until something overwrites them, and reads
 * them again at every pass. Old ones mislead it, each time into a stop and a start of a running VM:
 * - a migrate_from left by an earlier move over the same pair makes a migration that is under way look finished;
 * - a migrate_to whose target has lost its history (a cleanup, a refresh) makes the VM look half migrated, or running
 * twice. Refreshing the resource is no remedy: it takes the history away node by node, which is the second case. So
 * exactly the superseded records are deleted, in one operation.
 */
#ifndef IO_CIB_FORGET_H
#define IO_CIB_FORGET_H

#include <glib.h>
#include <libxml/tree.h>

/**
 * io_cib_forget_paths - the superseded migration records of a VM.
 * @cib: borrowed; the cached <cib>.
 * @paths: appended to: char*, XPaths relative to <cib>, each of one record by its node, id and call-id.
 *
 * Only when the VM is active on exactly one node and nothing but a monitor is pending anywhere. There its successful
 * migrate_to goes, and its arrival stays; on every other node that is not unclean both go, if they succeeded. Failures
 * stay: they are cleaned up, not forgotten. Returns: borrowed; the node where the VM is at rest, NULL when it is at
 * rest on none (then nothing is appended).
 */
const char *io_cib_forget_paths(const xmlNode *cib, const char *vm, GPtrArray *paths);

/** io_cib_forget_is_busy - is an action other than a monitor pending for the VM anywhere? @cib: borrowed. */
gboolean io_cib_forget_is_busy(const xmlNode *cib, const char *vm);

/*
 * XPath, relative to <cib>, of the probes that found a VM running and that Pacemaker recorded as failures.
 *
 * Pacemaker expects a probe to find nothing. One that finds the VM (after a takeover, a cleanup or a refresh) is
 * recorded twice, as VM_last_0 and as VM_last_failure_0, and only the first has the op-restart-digest that marks the
 * agent's parameters as reloadable (pcmk__create_history_xml). While the second exists, any change of a parameter
 * restarts the VM. It is selected only while the first one, or a later result, still says that the VM runs.
 * Exit code 190 is "running, degraded".
 */
#define IO_CIB_FORGET_PROBES                                                                                           \
    "status/node_state/lrm/lrm_resources/lrm_resource[@provider='hactl' and @type='vm']/lrm_rsc_op["                   \
    "@id=concat(../@id, '_last_failure_0') and @operation='monitor' and @interval='0' and @op-status='0' and "         \
    "(@rc-code='0' or @rc-code='190') and @call-id <= ../lrm_rsc_op[@id=concat(../@id, '_last_0')]/@call-id]"

/** io_cib_forget_has_probes - does IO_CIB_FORGET_PROBES select anything? @cib: borrowed; the cached <cib>. */
gboolean io_cib_forget_has_probes(const xmlNode *cib);

#endif
