# The simulator: real cores, faked everything else, one seed. A library, so that tests can link it, and hactl-sim, which is installed.
file(GLOB HA_SIM_SOURCES CONFIGURE_DEPENDS sim_*.c)
list(REMOVE_ITEM HA_SIM_SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/sim_main.c)
add_library(ha_sim STATIC ${HA_SIM_SOURCES})
target_link_libraries(ha_sim PUBLIC ha_cli ha_wire ha_core PkgConfig::GIO PkgConfig::GLIB PkgConfig::JSON m)

add_executable(hactl-sim sim_main.c)
target_link_libraries(hactl-sim PRIVATE ha_sim)
target_link_options(hactl-sim PRIVATE -Wl,--as-needed) # of the client it uses only the list of problems
install(TARGETS hactl-sim RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
