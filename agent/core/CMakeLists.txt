# Pure decisions: no clock, no I/O, no threads, no logging (unit.core-purity proves it).
file(GLOB HA_CORE_SOURCES CONFIGURE_DEPENDS model/ha_*.c ground/ha_*.c plan/ha_*.c rules/ha_*.c requests/ha_*.c entry/ha_*.c ha_*.c)
add_library(ha_core STATIC ${HA_CORE_SOURCES})
target_link_libraries(ha_core PUBLIC PkgConfig::GLIB m)
