/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cmd - the verbs' functions, one file each (cmd_NAME.c). Their contract is CliVerbFunc.
 */
#ifndef CMD_H
#define CMD_H

#include "agent/cli/line/cli_verb.h"

CliExit cmd_status(CliRun *run, GError **error);
CliExit cmd_node_list(CliRun *run, GError **error);
CliExit cmd_node_show(CliRun *run, GError **error);
CliExit cmd_node_add(CliRun *run, GError **error);
CliExit cmd_node_remove(CliRun *run, GError **error);
CliExit cmd_node_address(CliRun *run, GError **error);
CliExit cmd_layout(CliRun *run, GError **error);
CliExit cmd_leave(CliRun *run, GError **error);
CliExit cmd_vm_list(CliRun *run, GError **error);
CliExit cmd_vm_show(CliRun *run, GError **error);
CliExit cmd_vm_add(CliRun *run, GError **error);
CliExit cmd_vm_remove(CliRun *run, GError **error);
CliExit cmd_vm_start(CliRun *run, GError **error);
CliExit cmd_vm_restart(CliRun *run, GError **error);
CliExit cmd_vm_resume(CliRun *run, GError **error);
CliExit cmd_vm_stop(CliRun *run, GError **error);
CliExit cmd_vm_set(CliRun *run, GError **error);
CliExit cmd_vm_edit(CliRun *run, GError **error);
CliExit cmd_vm_diff(CliRun *run, GError **error);
CliExit cmd_import_virtualdomain(CliRun *run, GError **error);
CliExit cmd_migrate(CliRun *run, GError **error);
CliExit cmd_migrate_list(CliRun *run, GError **error);
CliExit cmd_migrate_show(CliRun *run, GError **error);
CliExit cmd_migrate_history(CliRun *run, GError **error);
CliExit cmd_migrate_stats(CliRun *run, GError **error);
CliExit cmd_migrate_cancel(CliRun *run, GError **error);
CliExit cmd_drain(CliRun *run, GError **error);
CliExit cmd_undrain(CliRun *run, GError **error);
CliExit cmd_disarm(CliRun *run, GError **error);
CliExit cmd_arm(CliRun *run, GError **error);
CliExit cmd_handover(CliRun *run, GError **error);
CliExit cmd_fence_list(CliRun *run, GError **error);
CliExit cmd_fence_add(CliRun *run, GError **error);
CliExit cmd_fence_remove(CliRun *run, GError **error);
CliExit cmd_fence_check(CliRun *run, GError **error);
CliExit cmd_fence_test(CliRun *run, GError **error);
CliExit cmd_fence_confirm(CliRun *run, GError **error);
CliExit cmd_check(CliRun *run, GError **error);
CliExit cmd_balance(CliRun *run, GError **error);
CliExit cmd_explain(CliRun *run, GError **error);
CliExit cmd_apply(CliRun *run, GError **error);
CliExit cmd_diff(CliRun *run, GError **error);
CliExit cmd_export(CliRun *run, GError **error);
CliExit cmd_events(CliRun *run, GError **error);
CliExit cmd_notify_test(CliRun *run, GError **error);
CliExit cmd_group_list(CliRun *run, GError **error);
CliExit cmd_group_show(CliRun *run, GError **error);
CliExit cmd_group_create(CliRun *run, GError **error);
CliExit cmd_group_set(CliRun *run, GError **error);
CliExit cmd_group_delete(CliRun *run, GError **error);
CliExit cmd_group_add(CliRun *run, GError **error);
CliExit cmd_group_remove(CliRun *run, GError **error);
CliExit cmd_migrate_check(CliRun *run, GError **error); /* migrate --check */
CliExit cmd_migrate_out(CliRun *run, GError **error);   /* migrate --to-uri */
CliExit cmd_compat(CliRun *run, GError **error);
CliExit cmd_cpu_baseline(CliRun *run, GError **error);
CliExit cmd_capacity(CliRun *run, GError **error);
CliExit cmd_failover_list(CliRun *run, GError **error);
CliExit cmd_failover_show(CliRun *run, GError **error);
CliExit cmd_health(CliRun *run, GError **error);
CliExit cmd_health_judge(CliRun *run, GError **error);
CliExit cmd_alert_list(CliRun *run, GError **error);
CliExit cmd_alert_show(CliRun *run, GError **error);
CliExit cmd_alert_raise(CliRun *run, GError **error);
CliExit cmd_alert_clear(CliRun *run, GError **error);
CliExit cmd_alert_ack(CliRun *run, GError **error);
CliExit cmd_alert_mute(CliRun *run, GError **error);
CliExit cmd_alert_unmute(CliRun *run, GError **error);
CliExit cmd_update(CliRun *run, GError **error);
CliExit cmd_update_stop(CliRun *run, GError **error);
CliExit cmd_update_list(CliRun *run, GError **error);
CliExit cmd_update_show(CliRun *run, GError **error);
CliExit cmd_version(CliRun *run, GError **error);
CliExit cmd_help(CliRun *run, GError **error);
CliExit cmd_complete(CliRun *run, GError **error);

/* the first words of a cluster */
CliExit cmd_init(CliRun *run, GError **error);
CliExit cmd_invite(CliRun *run, GError **error);
CliExit cmd_join(CliRun *run, GError **error);
CliExit cmd_pki_init(CliRun *run, GError **error);
CliExit cmd_pki_keep(CliRun *run, GError **error);
CliExit cmd_pki_ready(CliRun *run, GError **error);
CliExit cmd_pki_renew(CliRun *run, GError **error);
CliExit cmd_pki_show(CliRun *run, GError **error);
CliExit cmd_storage_move(CliRun *run, GError **error);
CliExit cmd_storage_cancel(CliRun *run, GError **error);
CliExit cmd_cpu_for_hactld(CliRun *run, GError **error);
CliExit cmd_backup(CliRun *run, GError **error);
CliExit cmd_restore_host(CliRun *run, GError **error);
CliExit cmd_restore_cluster(CliRun *run, GError **error);
CliExit cmd_storage_claim(CliRun *run, GError **error);
CliExit cmd_storage_list(CliRun *run, GError **error);
CliExit cmd_disk(CliRun *run, GError **error);
CliExit cmd_pool_list(CliRun *run, GError **error);
CliExit cmd_pool_show(CliRun *run, GError **error);
CliExit cmd_pool_check(CliRun *run, GError **error);
CliExit cmd_quorum_status(CliRun *run, GError **error);
CliExit cmd_quorum_check(CliRun *run, GError **error);
CliExit cmd_quorum_disk_init(CliRun *run, GError **error);
CliExit cmd_quorum_disk_show(CliRun *run, GError **error);

#endif
