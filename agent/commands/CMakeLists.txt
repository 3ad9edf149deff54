# hactl: the commands are listed in cmd_rows.h. Everything but main is a library, so that tests can link it.
ha_library(ha_commands FOLDERS support EXCEPT hactl.c USES ha_ops ha_manifest ha_health)

add_executable(hactl hactl.c)
target_link_libraries(hactl PRIVATE ha_commands)
install(TARGETS hactl RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
