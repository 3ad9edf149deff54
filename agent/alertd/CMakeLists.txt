# hactl-alertd: alerts by HTTP. It talks to hactld as hactl does, and is the only program that loads libmicrohttpd.
ha_library(ha_alertd EXCEPT hactl-alertd.c USES ha_cli ha_health PkgConfig::MICROHTTPD)

add_executable(hactl-alertd hactl-alertd.c)
target_link_libraries(hactl-alertd PRIVATE ha_alertd)
install(TARGETS hactl-alertd RUNTIME DESTINATION ${CMAKE_INSTALL_SBINDIR})
