# Storage probes, which may hang in the kernel and therefore run in a child process.
ha_library(ha_probe EXCEPT io_child_main.c USES ha_image qd_rule)

# Several run at once, so it is to be small. It links the bare archives: a call into GLib fails the build.
add_executable(hactl-storage io_child_main.c)
target_include_directories(hactl-storage PRIVATE $<TARGET_PROPERTY:PkgConfig::GLIB,INTERFACE_INCLUDE_DIRECTORIES>)
target_link_libraries(hactl-storage PRIVATE $<TARGET_FILE:ha_probe> $<TARGET_FILE:ha_base>)
add_dependencies(hactl-storage ha_probe ha_base)
install(TARGETS hactl-storage RUNTIME DESTINATION lib/hactl)
