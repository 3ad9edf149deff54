# ocf:hactl:vm, a C program over a library (so that tests reach its parts), and ocf:hactl:agent, a script.
set(HA_OCF_DIR /usr/lib/ocf/resource.d/hactl)

ha_library(ha_ra FOLDERS common start migrate vm EXCEPT vm/ra_main.c vm/ra_front_main.c
    USES ha_migrate ha_hook ha_probe ha_local PkgConfig::QUORUM)

add_executable(ocf_vm vm/ra_main.c)
set_target_properties(ocf_vm PROPERTIES OUTPUT_NAME ocf-vm)
target_link_libraries(ocf_vm PRIVATE ha_ra)

# What Pacemaker starts: it has to run when libraries are missing that the agent proper needs.
add_executable(ocf_front vm/ra_front_main.c)
set_target_properties(ocf_front PROPERTIES OUTPUT_NAME vm)
target_link_libraries(ocf_front PRIVATE ha_ra)

add_subdirectory(guard)

install(TARGETS ocf_vm RUNTIME DESTINATION lib/hactl)
install(TARGETS ocf_front RUNTIME DESTINATION ${HA_OCF_DIR})
install(PROGRAMS agent DESTINATION ${HA_OCF_DIR})
