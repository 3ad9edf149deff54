# hactl-guard, which runs beside Pacemaker on every host (docs/internals/architecture.md).
ha_library(ha_guard EXCEPT ra_guard_main.c USES ha_ra ha_io)

add_executable(hactl-guard ra_guard_main.c)
target_link_libraries(hactl-guard PRIVATE ha_guard)
install(TARGETS hactl-guard RUNTIME DESTINATION lib/hactl)
