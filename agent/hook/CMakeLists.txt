# What libvirt calls before a start. It needs no shared library beyond GLib's and libxml2: it runs in milliseconds, whatever hangs
# beside it (unit.hook.slim).
add_library(ha_hook STATIC hk_domain.c hk_rule.c)
target_link_libraries(ha_hook PUBLIC ha_definition ha_core PkgConfig::GLIB)

add_executable(hactl-hook hk_main.c)
target_link_libraries(hactl-hook PRIVATE ha_hook)
target_link_options(hactl-hook PRIVATE LINKER:--as-needed) # not every compiler does so by default

install(TARGETS hactl-hook RUNTIME DESTINATION ${CMAKE_INSTALL_SBINDIR})
install(PROGRAMS qemu.d/hactl qemu.d/hactl-lvm DESTINATION /etc/libvirt/hooks/qemu.d)
