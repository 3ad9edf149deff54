/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * hk_rule - decide whether a domain may start on this host although the cluster did not request the start. Pure.
 *
 * A start is refused if it would or might create a second instance of a VM, or would use a disk that the VM has moved
 * away from. A domain that is not a cluster VM, and writes to no disk of one, is never refused. Source:
 * docs/internals/architecture.md, "A start past the cluster".
 */
#ifndef HK_RULE_H
#define HK_RULE_H

#include "agent/hook/hk_domain.h"
#include "agent/state/hk_places.h"

/**
 * hk_rule_refusal - why not.
 * @places: as last known. @current: hactld keeps them up to date. @boot: the present boot's id. @domain: that is to
 * start: a VM of the cluster by its uuid, or by a disk that it would write to.
 * Returns: (transfer full) where the VM runs, and what to do instead; NULL: let it start.
 */
char *hk_rule_refusal(const HkPlaces *places, gboolean current, const char *boot, const HkDomain *domain);

/**
 * hk_rule_restore - may this memory, saved by `virsh save` or `managedsave`, be let go on here?
 * The cluster starts a VM anew as soon as it was saved, so that its disks have gone on.
 * Returns: (transfer full) why not, and what to type instead; NULL: it is none of the cluster's.
 */
char *hk_rule_restore(const HkPlaces *places, const HkDomain *domain);

/**
 * hk_rule_disk - the same of a start that the cluster wants, for its resource agent: may it have its disks? Only what
 * is certain counts: a VM that runs and writes to one of them, or to what one is based on; or one, running or not, that
 * is based on what this one would write to. Returns: (transfer full) why not; NULL: let it start.
 */
char *hk_rule_disk(const HkPlaces *places, const HkDomain *domain);

#endif
