/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cli_task_rows - what one host's hactl may have another host do (agent/cli/cli_remote.h). ROW(NAME, FUNCTION) declares
 *
 *     gboolean FUNCTION(const char *input, GString *output, GError **error);
 *
 * in cli_task.h. @input is "" if there is none. The caller gets @output, after whatever the function has printed. Hosts
 * of different versions call each other, so a released task keeps its name, its input and its output.
 */
ROW("corosync-test", cli_task_corosync_test)
ROW("disk-users", cli_task_disk_users)
ROW("pacemaker-nodes", cli_task_pacemaker_nodes)
ROW("qdevice-inspect", cli_task_qdevice_inspect)
ROW("qdevice-reach", cli_task_qdevice_reach)
ROW("qdevice-import", cli_task_qdevice_import)
ROW("qdevice-export", cli_task_qdevice_export)
ROW("qdevice-start", cli_task_qdevice_start)
ROW("qdevice-remove", cli_task_qdevice_remove)
ROW("snapshot-start", cli_task_snapshot_start)
ROW("snapshot-wait", cli_task_snapshot_wait)
ROW("watchdog-inspect", cli_task_watchdog_inspect)
ROW("watchdog-install", cli_task_watchdog_install)
ROW("watchdog-format", cli_task_watchdog_format)
ROW("watchdog-apply", cli_task_watchdog_apply)
ROW("watchdog-restart", cli_task_watchdog_restart)
ROW("watchdog-test", cli_task_watchdog_test)
ROW("watchdog-freeze", cli_task_watchdog_freeze)
ROW("vm-describe", cli_task_vm_describe)
ROW("vm-attach", cli_task_vm_attach)
ROW("vm-disk-size", cli_task_vm_disk_size)
ROW("vm-network", cli_task_vm_network)
ROW("vm-rename", cli_task_vm_rename)
ROW("fence-password", cli_task_fence_password)
ROW("pki-replace", cli_task_pki_replace)
ROW("pki-reloaded", cli_task_pki_reloaded)
ROW("pool-inspect", cli_task_pool_inspect)
ROW("pool-try", cli_task_pool_try)
ROW("pool-undo", cli_task_pool_undo)
ROW("pool-remove", cli_task_pool_remove)
ROW("pool-sync", cli_task_pool_sync)
ROW("pool-mark", cli_task_pool_mark)
ROW("pool-unmark", cli_task_pool_unmark)
ROW("pool-test", cli_task_pool_test)
