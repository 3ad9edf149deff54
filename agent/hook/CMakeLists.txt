# What libvirt calls before a start. It needs no shared library beyond GLib's and libxml2: it runs in milliseconds, whatever hangs
# beside it (unit.hook.slim).
ha_library(ha_hook EXCEPT hk_main.c USES ha_definition ha_state)

add_executable(hactl-hook hk_main.c)
target_link_libraries(hactl-hook PRIVATE ha_hook)

install(TARGETS hactl-hook RUNTIME DESTINATION ${CMAKE_INSTALL_SBINDIR})
install(PROGRAMS qemu.d/hactl qemu.d/hactl-lvm DESTINATION /etc/libvirt/hooks/qemu.d)
