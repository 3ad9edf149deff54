/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_rename - a VM's new name throughout the CIB. A part of io_cib_change.c.
 *
 * The primitive, and every constraint, tag and ACL role that refers to it, is removed and created anew in one patch
 * (io_cib_patch.h), which applies only to the configuration that was read. So the CIB never has both names, or neither.
 */
#ifndef IO_CIB_RENAME_H
#define IO_CIB_RENAME_H

#include "agent/io/cib/io_cib_build.h"

/**
 * io_cib_rename - add a HA_CHANGE_VM_RENAME, which must be the only change of its list.
 * Returns: FALSE with IO_CIB_CHANGE_IMPOSSIBLE: the VM is not stopped, the new ID is in use, or an rsc-pattern covers
 * only one of the two names.
 */
gboolean io_cib_rename(const IoCibBuild *build, const HaChange *change, GError **error);

#endif
