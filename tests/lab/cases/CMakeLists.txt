# Each case is a CTest lab.NAME; the lab is started before the first and taken down after the last. They have the machine to themselves.
set(lab_env "HACTL_LAB_PREFIX=check" "HACTL_BUILD=${PROJECT_BINARY_DIR}")

add_test(NAME lab.up COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/up)
add_test(NAME lab.down COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/../lab down)
set_tests_properties(lab.up PROPERTIES FIXTURES_SETUP lab)
set_tests_properties(lab.down PROPERTIES FIXTURES_CLEANUP lab)
set_tests_properties(lab.up lab.down PROPERTIES LABELS "lab" RUN_SERIAL TRUE TIMEOUT 1800 ENVIRONMENT "${lab_env}")

function(ha_lab_case name label)
    add_test(NAME lab.${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${name}.sh)
    set_tests_properties(lab.${name} PROPERTIES LABELS ${label} RUN_SERIAL TRUE TIMEOUT 1800 SKIP_RETURN_CODE 77 ENVIRONMENT "${lab_env}" FIXTURES_REQUIRED lab)
endfunction()

# The most valuable first: on a slow machine the last ones are left out (tests/run).
function(ha_lab_own name) # with a lab of its own
    add_test(NAME lab.${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${name}.sh)
    set_tests_properties(lab.${name} PROPERTIES LABELS lab RUN_SERIAL TRUE TIMEOUT 900 SKIP_RETURN_CODE 77
        ENVIRONMENT "HACTL_BUILD=${PROJECT_BINARY_DIR}")
endfunction()

# Random faults. Each round has its seed in the output: the same one can be run again by itself.
function(ha_lab_campaign name label)
    add_test(NAME lab.${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/../campaign ${ARGN})
    set_tests_properties(lab.${name} PROPERTIES LABELS ${label} RUN_SERIAL TRUE TIMEOUT 36000 SKIP_RETURN_CODE 77 ENVIRONMENT "${lab_env}" FIXTURES_REQUIRED lab)
endfunction()

ha_lab_own(init)
ha_lab_own(first_reboot)
ha_lab_own(large)
foreach(name drain reboot failover storage_hangs stale_lock alert double)
    ha_lab_case(${name} lab)
    set_tests_properties(lab.${name} PROPERTIES TIMEOUT 900)
endforeach()
# Daemons, hosts and networks die and hang in it, in turn: the cases of single ones are long. Its seed is fixed, so that a second try sees the same rounds.
ha_lab_campaign(campaign lab --minutes 5 --seed 2911) # the first round pulls a cord
# In 57249 a virsh snapshot follows a storage move; 57251 cuts the power at the pivot of a snapshot delete; 57252 reverts to a snapshot.
ha_lab_campaign(campaign_data lab --data --rounds 4 --seed 57249)
# stale_cache is the last, because its warning lasts for up to 30 s after it.
foreach(name groups by_hand import apply bad_input stale_cache)
    ha_lab_case(${name} lab)
    set_tests_properties(lab.${name} PROPERTIES TIMEOUT 900)
endforeach()

# `tests/run long` runs them, `tests/run` does not, so that it ends in 35 minutes. pacemaker_traps proves that a naive agent falls into them.
foreach(name console found_running ownership quiet_libvirt sites update update_fencing update_storage fence_faults moves switch_over deadlines phases compat policies backup saved disks behind storage_move copy_storage disk_safety daemons leader_lost hactld_killed pacemaker_killed libvirt_killed alert_hold alertd partition outage split heartbeat migration_fails io_error disarm
             storage_lost storage_hangs_more history network definitions names change roles stops restart firmware nothing_fits drain_rejoin fencing shutdown balance capacity contract pacemaker_traps guests guests_spared broken_agent)
    ha_lab_case(${name} long)
endforeach()
foreach(name ansible report clone tutorial first_week power_off power_off_faults members keys checkpoints restore border two_lost site_fails clocks page capture upgrade upgrade_last releases qdisk qnetd pools qdisk_random disarm_two import_ova storage_kinds)
    ha_lab_own(${name})
    set_tests_properties(lab.${name} PROPERTIES LABELS long TIMEOUT 3600)
endforeach()
ha_lab_own(create)
set_tests_properties(lab.create PROPERTIES LABELS long)
add_test(NAME lab.upgrade_second COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/upgrade_last.sh 119ca50)
set_tests_properties(lab.upgrade_second PROPERTIES LABELS long RUN_SERIAL TRUE TIMEOUT 3600 ENVIRONMENT "HACTL_BUILD=${PROJECT_BINARY_DIR}")
ha_lab_case(snapshots long)

ha_lab_campaign(campaign_300 long --rounds 300)
ha_lab_campaign(campaign_data_200 long --data --rounds 200 --seed 100)
ha_lab_campaign(campaign_moves long --moves --rounds 40 --seed 200) # 234: a disk error in post-copy

# Whole machines: `tests/run machines`. They are also labelled long, so that every run which leaves out "lab|long" leaves them out.
add_test(NAME lab.machines_up COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/machines.sh up cluster)
set_tests_properties(lab.machines_up PROPERTIES FIXTURES_SETUP machines)
add_test(NAME lab.machines_down COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/../lab down)
set_tests_properties(lab.machines_down PROPERTIES FIXTURES_CLEANUP machines)
set(machine_parts drain overlap reboot power cut squash watchdog)
foreach(part ${machine_parts})
    add_test(NAME lab.machines_${part} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/machines.sh ${part})
    set_tests_properties(lab.machines_${part} PROPERTIES FIXTURES_REQUIRED machines)
endforeach()
foreach(part up down ${machine_parts})
    set_tests_properties(lab.machines_${part} PROPERTIES LABELS "long;machines" RUN_SERIAL TRUE TIMEOUT 3600
        ENVIRONMENT "HACTL_LAB_PREFIX=machines;HACTL_BUILD=${PROJECT_BINARY_DIR}")
endforeach()
add_test(NAME lab.machines_tutorial COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tutorial.sh --machines)
set_tests_properties(lab.machines_tutorial PROPERTIES LABELS "long;machines" RUN_SERIAL TRUE TIMEOUT 3600 DEPENDS lab.machines_down
    ENVIRONMENT "HACTL_BUILD=${PROJECT_BINARY_DIR}")
set_tests_properties(lab.machines_watchdog PROPERTIES TIMEOUT 10800)
