# hactl: the commands are in cmd_*.c, and listed in cmd_rows.h. Everything but main is a library, so that tests can link it.
file(GLOB_RECURSE HA_CLI_SOURCES CONFIGURE_DEPENDS cli_*.c cmd_*.c ../cli/*.c ../job/*.c)
add_library(ha_cli STATIC ${HA_CLI_SOURCES})
target_compile_definitions(ha_cli PUBLIC HACTL_DOC_DIR="${CMAKE_INSTALL_FULL_DOCDIR}") # docs/*.md, installed
target_link_libraries(ha_cli PUBLIC ha_health ha_setup ha_wire ha_core ha_manifest ha_check ha_collect ha_disk_copy ha_migrate ha_io qd_hands PkgConfig::GIO PkgConfig::JSON PkgConfig::SMARTCOLS PkgConfig::YAML)

add_executable(hactl hactl.c)
target_link_libraries(hactl PRIVATE ha_cli)
# The adapters' libraries come with ha_io; hactl loads those that it uses.
target_link_options(hactl PRIVATE -Wl,--as-needed)
install(TARGETS hactl RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
