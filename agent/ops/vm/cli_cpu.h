/* SPDX-License-Identifier: GPL-2.0-or-later */
/* cli_cpu - the baseline CPU model that every host of the cluster can provide to a VM, computed from the hosts'
 * reports. */
#ifndef CLI_CPU_H
#define CLI_CPU_H

#include "proto/hactl.pb-c.h"

#include <glib.h>

typedef struct {
    char *xml;         /* a <cpu> element */
    char *arch, *virt; /* "x86_64", "kvm" */
    GPtrArray *nodes;  /* char*: that count */
    GPtrArray *silent; /* char*: that have not said what they can give, or in words that libvirt here does not know */
    char *older;       /* nullable: the host that should have been asked, since its libvirt knows least */
} CliCpu;

void cli_cpu_free(CliCpu *cpu);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(CliCpu, cli_cpu_free)

/** cli_cpu_common - ask hactld, and this host's libvirt. @what: for the error. Returns: (transfer full). */
CliCpu *cli_cpu_common(const char *what, GError **error);

/** cli_cpu_format - as hactld passes it on to those who may not ask libvirt. Returns: (transfer full). */
char *cli_cpu_format(const CliCpu *cpu);

/** cli_cpu_warn - which hosts may lack it, on standard error; nothing when none does. */
void cli_cpu_warn(const CliCpu *cpu, const char *what);

/**
 * cli_cpu_put - give a definition that processor: @wish "cluster" is the only one there is.
 * Returns: (transfer full) the changed definition.
 */
GBytes *cli_cpu_put(GBytes *xml, const char *wish, const char *what, GError **error);

/** cli_cpu_change - the same of a VM that the cluster has, for its next start. */
gboolean cli_cpu_change(const char *vm, const char *wish, const char *what, GError **error);

#endif
