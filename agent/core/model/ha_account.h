/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_account - an index of the reports in ha_view: which hosts report each VM. Without it, every lookup of a VM's
 * location would search every host's report; with 5,000 VMs on 64 hosts, that took most of hactld's time.
 */
#ifndef HA_ACCOUNT_H
#define HA_ACCOUNT_H

#include "agent/core/model/ha_report.h"

typedef struct {
    const char *node;     /* first: accounts are sorted by it */
    const HaReportVm *vm; /* what its report says */
} HaAccount;

typedef struct HaAccounts HaAccounts;

HaAccounts *ha_accounts_new(void);
void ha_accounts_free(HaAccounts *accounts);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(HaAccounts, ha_accounts_free)

/** ha_accounts_put - a node's report came. @report: borrowed until ha_accounts_drop; no other of its node is there. */
void ha_accounts_put(HaAccounts *accounts, const HaReport *report);
/** ha_accounts_drop - @report: one that was put, about to be released or set aside. */
void ha_accounts_drop(HaAccounts *accounts, const HaReport *report);
/** ha_accounts_of - Returns: borrowed, HaAccount*, ascending node; NULL: no host speaks of it. */
const GPtrArray *ha_accounts_of(const HaAccounts *accounts, const char *vm);

#endif
