# ocf:hactl:vm, a C program over a small library (so that tests reach its parts), and ocf:hactl:agent, a script.
set(HA_OCF_DIR /usr/lib/ocf/resource.d/hactl)

add_library(ha_ra STATIC
    ra_adopt.c ra_after.c ra_aim.c ra_carry.c ra_carry_begin.c ra_carry_files.c ra_carry_mark.c ra_carry_rule.c ra_cause.c ra_checkpoints.c ra_cib.c ra_deadline.c ra_disk.c ra_disk_host.c ra_env.c ra_firmware.c ra_front.c ra_gate.c ra_guard.c ra_guard_rule.c ra_hook.c ra_hook_child.c ra_departure.c ra_lease.c ra_local.c ra_lock.c ra_meta.c ra_migrate.c ra_missing.c ra_monitor.c ra_move.c ra_move_sight.c ra_mover.c ra_networks.c ra_off.c ra_owner.c ra_pace.c ra_patience.c ra_peers.c ra_pool.c ra_proc.c
    ra_anchor.c ra_inbound.c
    ra_progress.c ra_hang.c ra_qemu.c ra_rate.c ra_rate_rule.c ra_reach.c ra_ready.c ra_refused.c ra_room.c ra_route.c ra_room_rule.c ra_settle.c ra_settle_rule.c ra_share.c ra_start.c ra_state.c ra_stop.c ra_transfer.c ra_turn.c ra_validate.c)
target_link_libraries(ha_ra PUBLIC ha_migrate ha_hook ha_definition ha_cmap ha_core PkgConfig::GLIB PkgConfig::LIBXML PRIVATE PkgConfig::LIBVIRT PkgConfig::QUORUM)

add_executable(ocf_vm ra_main.c)
set_target_properties(ocf_vm PROPERTIES OUTPUT_NAME ocf-vm)
target_link_libraries(ocf_vm PRIVATE ha_ra)

# What Pacemaker starts: it has to run when libraries are missing that the agent proper needs.
add_executable(ocf_front ra_front_main.c)
set_target_properties(ocf_front PROPERTIES OUTPUT_NAME vm)
target_link_options(ocf_front PRIVATE -Wl,--as-needed)
target_link_libraries(ocf_front PRIVATE ha_ra)

add_library(ha_guard STATIC ra_backlog.c ra_daemons.c ra_epoch.c ra_grace.c ra_incoming.c ra_pause.c ra_pending.c ra_return.c ra_witness.c)
target_link_libraries(ha_guard PUBLIC ha_ra ha_io)
add_executable(hactl-guard ra_guard_main.c)
target_link_options(hactl-guard PRIVATE -Wl,--as-needed)
target_link_libraries(hactl-guard PRIVATE ha_guard)

install(TARGETS ocf_vm hactl-guard RUNTIME DESTINATION lib/hactl)
install(TARGETS ocf_front RUNTIME DESTINATION ${HA_OCF_DIR})
install(PROGRAMS agent DESTINATION ${HA_OCF_DIR})
