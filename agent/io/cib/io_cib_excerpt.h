/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_excerpt - reduce a CIB to the parts that affect the placement of some VMs, so that the time to simulate them
 * does not depend on the number of other VMs. Plain libxml2.
 *
 * With the default placement strategy and a stickiness, the scheduler places a running VM by its scores alone. Other
 * VMs count only through constraints that link them to it, directly or by way of further resources.
 */
#ifndef IO_CIB_EXCERPT_H
#define IO_CIB_EXCERPT_H

#include <glib.h>
#include <libxml/tree.h>

/**
 * io_cib_excerpt - copy the CIB without the VMs that have no bearing on @vms, and without their constraints and
 * history.
 * @cib: borrowed; the cached <cib>.
 * @vms: char*, resource ids.
 *
 * Resources that are not VMs always stay. Returns: (transfer full), xmlFreeDoc. It is a copy of everything if all VMs
 * may have a bearing (another placement strategy, no stickiness), or if what stays refers to a part of another VM.
 */
xmlDoc *io_cib_excerpt(const xmlNode *cib, const GPtrArray *vms);

#endif
