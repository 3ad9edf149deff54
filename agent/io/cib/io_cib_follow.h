/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * io_cib_follow - keep a copy of the CIB up to date with the patchsets that the CIB manager sends.
 *
 * libcib's own function needs a tree of libxml2's, takes quadratic time to find the position of each new element, and
 * copies the whole CIB for each patchset that has a digest.
 */
#ifndef IO_CIB_FOLLOW_H
#define IO_CIB_FOLLOW_H

#include "agent/io/cib/io_cib_tree.h"

/**
 * io_cib_follow - apply @patch, the <diff> of a notification, to @tree. Once a minute a patchset has a digest of the
 * resulting CIB, which is verified.
 *
 * Returns: NULL, or why the CIB has to be read again (static); @tree may then be patched in part. That includes a
 * patchset that leaves the version unchanged: when a host joins, the DC may replace the whole CIB in that way, and
 * later patchsets would apply to the outdated copy.
 */
const char *io_cib_follow(IoCibTree *tree, const xmlNode *patch);

#endif
