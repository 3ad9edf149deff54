/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ha_rule_rows - who goes first. ROW(NAME, WHEN) is ha_rule_NAME. A row acts when its conditions hold; no row below one
 * that writes can write in the same step, nor run a tool below one that runs one.
 */
#define AT_REST (HA_WHEN_CAN_WRITE | HA_WHEN_NO_HOST_LOST | HA_WHEN_NOTHING_MOVES)

ROW(shutdown, HA_WHEN_CAN_WRITE)
ROW(disarmed, HA_WHEN_CAN_WRITE)
ROW(host_leaves, 0)
ROW(evacuate, 0)
ROW(news, 0)
ROW(all_were_off, 0)
ROW(properties, 0)
ROW(guest_reboots, 0)
ROW(moves, 0)
ROW(start_again, 0)
ROW(lock_wait, 0)
ROW(guest_off, HA_WHEN_CAN_WRITE)
ROW(vm_ended, HA_WHEN_CAN_WRITE | HA_WHEN_NO_VM_RESTARTS)
ROW(recovery_first, HA_WHEN_CAN_WRITE)
ROW(foreign_move, HA_WHEN_CAN_WRITE | HA_WHEN_NO_VM_RESTARTS)
ROW(moves_failed, HA_WHEN_CAN_WRITE | HA_WHEN_NO_VM_RESTARTS)
ROW(moves_landed, HA_WHEN_CAN_WRITE | HA_WHEN_NO_VM_RESTARTS | HA_WHEN_NOTHING_MOVES)
ROW(guest_ill, AT_REST)
ROW(storage_lost, AT_REST)
ROW(storage_hung, HA_WHEN_NO_WRITE | HA_WHEN_NO_HOST_LOST)
ROW(host_lost, 0)
ROW(capacity_watch, 0)
ROW(concern, 0)
ROW(alerts_kept, AT_REST)
ROW(disk_host_kept, AT_REST)
ROW(parked, AT_REST)
ROW(drain, AT_REST)
ROW(return_home, AT_REST)
ROW(update, AT_REST)
ROW(balance_round, AT_REST)
ROW(define, AT_REST)
ROW(group_copies, AT_REST)
ROW(stray, HA_WHEN_NO_WRITE | HA_WHEN_NO_HOST_LOST | HA_WHEN_PACEMAKER_IDLE)
ROW(history, HA_WHEN_NO_WRITE | HA_WHEN_NO_HOST_LOST | HA_WHEN_NOTHING_MOVES)
ROW(start_refused, HA_WHEN_NO_WRITE | HA_WHEN_NOTHING_MOVES)

#undef AT_REST
