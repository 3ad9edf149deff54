/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * dk_cib - read from the CIB which definition a VM's next start uses, and change it between two disk writes of the
 * guest.
 *
 * The guest is paused during the change. So it is a single conditional write with Pacemaker's own tool, which does not
 * wait for hactl's leader. The write applies only if the definition is still the one that was read.
 */
#ifndef DK_CIB_H
#define DK_CIB_H

#include <glib.h>

typedef struct {
    char *definition; /* its hash */
    char *nvpair;     /* id of what holds it */
    char *disk_host;  /* nullable: ha_disk_host.h */
    gboolean stopped; /* the VM is not to run */
    char *same_run;   /* nullable: dk_cib_same_run, a further condition of dk_cib_define */
} DkNext;

void dk_next_clear(DkNext *next);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(DkNext, dk_next_clear)

/** dk_cib_parse - a <primitive>; pure. @vm: its name. */
gboolean dk_cib_parse(const char *xml, DkNext *ret_next, GError **error);
/** dk_cib_read - as the quorate cluster has it; FALSE with @error where this host is not part of that. */
gboolean dk_cib_read(const char *vm, DkNext *ret_next, GError **error);

/** dk_cib_condition - the XPath that finds the definition only while @next holds; pure. Returns: (transfer full). */
char *dk_cib_condition(const char *vm, const DkNext *next);
/** dk_cib_preview - @cib: the whole configuration. Returns: (transfer full) the same with another definition of that
 * VM; pure. */
char *dk_cib_preview(const char *cib, const DkNext *next);
/** dk_cib_is_quiet - see to it that Pacemaker leaves the VM, which runs, alone when its definition changes, and ask its
 * scheduler. Takes about half a second. FALSE with @error. */
gboolean dk_cib_is_quiet(const char *vm, const DkNext *next, GError **error);
/** dk_cib_define - the next start takes @hash. Where next->stopped, only as long as the VM is not to run.
 * DK_COPY_ERROR_UNKNOWN: that condition did not hold, and nothing was written. */
gboolean dk_cib_define(const char *vm, const DkNext *next, const char *hash, GError **error);

/** dk_cib_set_disk_host - write the @record of which host has the VM's local disks. */
gboolean dk_cib_set_disk_host(const char *vm, const char *record, GError **error);

/** dk_cib_same_run - a VM that restarts during a write of its definition runs from the old images. So call this, then
 * make sure that the VM is still running, and then write.
 * Returns: (transfer full) an XPath predicate that holds until Pacemaker begins another action for the VM. */
char *dk_cib_same_run(const char *vm, GError **error);

#endif
