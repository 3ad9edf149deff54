/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent/core/model/ha_account.h"

#include "agent/core/util/ha_sorted.h"

struct HaAccounts {
    GHashTable *by_vm; /* char* -> GPtrArray of HaAccount* */
};

HaAccounts *ha_accounts_new(void)
{
    HaAccounts *accounts = g_new0(HaAccounts, 1);
    accounts->by_vm = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_ptr_array_unref);
    return accounts;
}

void ha_accounts_free(HaAccounts *accounts)
{
    if (!accounts)
        return;
    g_hash_table_unref(accounts->by_vm);
    g_free(accounts);
}

void ha_accounts_put(HaAccounts *accounts, const HaReport *report)
{
    for (guint i = 0; i < report->vms->len; i++) {
        const HaReportVm *vm = report->vms->pdata[i];
        GPtrArray *list = g_hash_table_lookup(accounts->by_vm, vm->name);
        if (!list) {
            list = g_ptr_array_new_with_free_func(g_free);
            g_hash_table_insert(accounts->by_vm, g_strdup(vm->name), list);
        }
        HaAccount *account = g_new(HaAccount, 1);
        *account = (HaAccount){.node = report->node, .vm = vm};
        ha_sorted_put(list, account);
    }
}

void ha_accounts_drop(HaAccounts *accounts, const HaReport *report)
{
    for (guint i = 0; i < report->vms->len; i++) {
        const char *name = ((const HaReportVm *)report->vms->pdata[i])->name;
        GPtrArray *list = g_hash_table_lookup(accounts->by_vm, name);
        guint index;
        if (list && ha_sorted_index(list, report->node, &index))
            g_ptr_array_remove_index(list, index);
        if (list && !list->len)
            g_hash_table_remove(accounts->by_vm, name);
    }
}

const GPtrArray *ha_accounts_of(const HaAccounts *accounts, const char *vm)
{
    return g_hash_table_lookup(accounts->by_vm, vm);
}
