# The simulator: real cores, faked everything else, one seed. A library, so that tests can link it, and hactl-sim, which is installed.
# Of the client it uses only the list of problems.
ha_library(ha_sim FOLDERS replay script seed program EXCEPT program/sim_main.c USES ha_cli)

add_executable(hactl-sim program/sim_main.c)
target_link_libraries(hactl-sim PRIVATE ha_sim)
install(TARGETS hactl-sim RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
