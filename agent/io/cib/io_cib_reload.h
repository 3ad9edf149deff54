/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_reload - make it safe to change the parameters of a VM that a probe found running. Plain libxml2.
 *
 * While such a probe is the VM's latest action, its copy in VM_last_failure_0 turns any change of a parameter into a
 * restart (io_cib_forget.h). Deleting the copy is not enough: the host's controller keeps it in memory, and it returns
 * with every election, and on the DC whenever a host joins. That can happen just after any check.
 *
 * The scheduler ignores all records before the latest start, and the controller remembers a reload as a start. So the
 * VM is reloaded first, with its parameters unchanged, by overwriting the digest in the probe's record. An election in
 * between restores the true digest, which still matches, and the record is marked again. Afterwards no election
 * matters.
 *
 * Source: Pacemaker 2.1.5 and 3.0.0: update_history_cache(), do_dc_join_ack(), process_rsc_history() and
 * pcmk__check_action_config().
 */
#ifndef IO_CIB_RELOAD_H
#define IO_CIB_RELOAD_H

#include "agent/io/cib/io_cib_change.h"

typedef enum {
    IO_CIB_RELOAD_READY,     /* a change of its parameters leads to a reload at most */
    IO_CIB_RELOAD_DUE,       /* a probe found it: write the mark */
    IO_CIB_RELOAD_AWAITED,   /* it is marked, an action is pending, or its host's history is being rewritten */
    IO_CIB_RELOAD_UNMANAGED, /* a probe found it, and Pacemaker does not reload it in maintenance */
} IoCibReloadState;

typedef struct {
    IoCibReloadState state;
    const char *node;  /* borrowed from the CIB; where the probe found it, or NULL */
    char *path, *mark; /* DUE: the XPath of the record, and the XML to modify it with */
} IoCibReload;

/**
 * io_cib_reload_read - may the parameters of a VM change now?
 * @config: io_cib_decode() of @cib. @id: of the VM's primitive. @runs_on: nullable; the host that reports it running.
 * @ret_reload: overwritten.
 */
void io_cib_reload_read(
    const xmlNode *cib, const HaConfig *config, const char *id, const char *runs_on, IoCibReload *ret_reload);
void io_cib_reload_clear(IoCibReload *reload);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(IoCibReload, io_cib_reload_clear)

/** io_cib_reload_changed - the VMs whose parameters @write changes. Returns: (transfer full) char*, their ids. */
GPtrArray *io_cib_reload_changed(const IoCibWrite *write, const xmlNode *cib);

/** io_cib_reload_refusal - why the VM @name was not changed in time. Returns: (transfer full). */
char *io_cib_reload_refusal(const char *name);

#endif
