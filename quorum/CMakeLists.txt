# hactl-qdiskd: the vote of a shared disk, for corosync. The rule (qd_rule, qd_slot) is pure; the rest is its hands.
add_library(qd_rule STATIC qd_rule.c qd_slot.c)
target_link_libraries(qd_rule PUBLIC PkgConfig::GLIB)

add_library(qd_hands STATIC qd_disk.c qd_io.c qd_corosync.c)
target_link_libraries(qd_hands PUBLIC qd_rule PRIVATE PkgConfig::VOTEQUORUM PkgConfig::CMAP PkgConfig::COROSYNC_COMMON)

add_executable(hactl-qdiskd qdiskd.c ${PROJECT_SOURCE_DIR}/agent/base/io_notify.c)
target_link_libraries(hactl-qdiskd PRIVATE qd_hands Threads::Threads)
install(TARGETS hactl-qdiskd RUNTIME DESTINATION ${CMAKE_INSTALL_SBINDIR})
