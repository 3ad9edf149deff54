/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_defaults - in a large cluster, the part of a group's policy that most VMs share stands once, in rsc_defaults
 * and op_defaults, under a rule that selects ocf:hactl:vm. A VM's copy (io_cib_copy.h) is then *short*: it has only
 * what differs, and the operations monitor and migrate_to. Plain libxml2.
 *
 * After every update of the CIB, pacemaker-fenced 2.1.5 runs an XPath search whose time grows with the square of the
 * number of meta attributes in all resources: a quarter of a second for 1,000 full copies.
 *
 * "Large" is a cluster with the constraint of io_cib_discovery.h. The defaults are written together with it, and the
 * copies are shortened by later writes, so that no VM is ever without a value. Without the constraint the copies are
 * completed again, since older versions of hactl do not read the defaults.
 */
#ifndef IO_CIB_DEFAULTS_H
#define IO_CIB_DEFAULTS_H

#include "agent/io/cib/io_cib_build.h"

/** io_cib_defaults_put - write the defaults. */
void io_cib_defaults_put(const IoCibBuild *build);

/** io_cib_defaults_meta - Returns: borrowed from @cib: what they give a VM for the meta attribute @name; or NULL. */
const char *io_cib_defaults_meta(const xmlNode *cib, const char *name);

/**
 * io_cib_defaults_shorten - take out of @copy what the defaults say, if this cluster's copies are short.
 * @copy: of io_cib_copy_make. @is_new: the VM is added by this write, so that defaults written by it count too.
 */
void io_cib_defaults_shorten(const IoCibBuild *build, xmlNode *copy, gboolean is_new);

/** io_cib_defaults_lacks - is @primitive's copy short in a cluster in which it has to be complete? */
gboolean io_cib_defaults_lacks(const xmlNode *cib, const xmlNode *primitive);

/** io_cib_defaults_damaged - is any of the defaults missing or changed in a large cluster? */
gboolean io_cib_defaults_damaged(const xmlNode *cib);

/** io_cib_defaults_possible - does the CIB's schema permit their rules? */
gboolean io_cib_defaults_possible(const xmlNode *cib);

/** io_cib_defaults_due - does any copy have to be shortened or completed? */
gboolean io_cib_defaults_due(const xmlNode *cib);

/** io_cib_defaults_settle - in a large cluster whose defaults are whole, shorten the next 250 copies. */
void io_cib_defaults_settle(const IoCibBuild *build);

#endif
