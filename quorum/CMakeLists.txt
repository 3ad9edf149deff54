# hactl-qdiskd: the vote of a shared disk, for corosync.
add_subdirectory(rule)
ha_library(qd_hands EXCEPT qdiskd.c USES qd_rule ha_base PkgConfig::VOTEQUORUM PkgConfig::CMAP PkgConfig::COROSYNC_COMMON)

add_executable(hactl-qdiskd qdiskd.c)
target_link_libraries(hactl-qdiskd PRIVATE qd_hands)
install(TARGETS hactl-qdiskd RUNTIME DESTINATION ${CMAKE_INSTALL_SBINDIR})
