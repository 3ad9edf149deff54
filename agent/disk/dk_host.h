/* SPDX-License-Identifier: GPL-2.0-or-later */
/* dk_host - the calls to this host's libvirt for copying a disk. They block; the copy runs in a process of its own. */
#ifndef DK_HOST_H
#define DK_HOST_H

#include "agent/disk/dk_copy.h"

#include <libvirt/libvirt.h>

typedef enum {
    DK_HOST_HERE,  /* the VM runs, or stands still */
    DK_HOST_GONE,  /* it does not run here */
    DK_HOST_SILENT /* libvirt does not say: it may be starting */
} DkHostVm;

typedef struct {
    virConnectPtr conn; /* NULL: not connected */
} DkHost;

void dk_host_close(DkHost *host);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(DkHost, dk_host_close)

/** dk_host_look - connects where need be. @ret_xml: nullable; (transfer full), set where it is here. */
DkHostVm dk_host_look(DkHost *host, const char *uuid, char **ret_xml);

/** dk_host_refusal - what speaks against a copy. Returns: (transfer full); NULL: nothing. */
char *dk_host_refusal(DkHost *host, const char *uuid);

typedef struct {
    guint64 qemu_version; /* as libvirt gives it; 0 unknown */
    gboolean checkpoints; /* the VM has some, of incremental backups */
} DkHostFacts;

/** dk_host_facts - of a VM that runs here. */
DkHostFacts dk_host_facts(DkHost *host, const char *uuid);

/* Each: FALSE with libvirt's reason. */
gboolean dk_host_copy(DkHost *host, const DkCopy *copy, GError **error);
gboolean dk_host_abort(DkHost *host, const DkCopy *copy, gboolean pivot, GError **error);
gboolean dk_host_stop(DkHost *host, const char *uuid, gboolean stop, GError **error);
/** dk_host_progress - Returns: FALSE when there is nothing to tell. */
gboolean dk_host_progress(DkHost *host, const DkCopy *copy, guint64 *ret_done, guint64 *ret_total);

#endif
