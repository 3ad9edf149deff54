# Making a cluster out of plain hosts: corosync's configuration, the invitation to it, and a host's own files and services.
file(GLOB SU_SOURCES CONFIGURE_DEPENDS su_*.c)
add_library(ha_setup STATIC ${SU_SOURCES})
target_link_libraries(ha_setup PUBLIC ha_run ha_core PkgConfig::GIO PRIVATE ha_migrate PkgConfig::GNUTLS)
