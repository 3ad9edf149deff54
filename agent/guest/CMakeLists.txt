# What asks guests how they are, in a process of its own: whatever hangs in it ends with it.
add_executable(hactl-guest gu_main.c gu_ask.c gu_keep.c gu_network.c)
target_link_libraries(hactl-guest PRIVATE ha_migrate ha_xml ha_core PkgConfig::GLIB PkgConfig::GIO PkgConfig::JSON PkgConfig::LIBXML PkgConfig::LIBVIRT PkgConfig::LIBVIRT_QEMU)
install(TARGETS hactl-guest RUNTIME DESTINATION lib/hactl)
