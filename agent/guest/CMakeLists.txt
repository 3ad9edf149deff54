# What asks guests how they are, in a process of its own: whatever hangs in it ends with it.
ha_library(ha_guest EXCEPT gu_main.c USES ha_migrate)

add_executable(hactl-guest gu_main.c)
target_link_libraries(hactl-guest PRIVATE ha_guest)
install(TARGETS hactl-guest RUNTIME DESTINATION lib/hactl)
