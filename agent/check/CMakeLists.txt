# The doctor: checks over collected facts (chk_*.c, pure), and what collects them (chk_collect*.c).
file(GLOB CHK_SOURCES CONFIGURE_DEPENDS chk_*.c)
file(GLOB CHK_COLLECT_SOURCES CONFIGURE_DEPENDS chk_collect*.c)
list(REMOVE_ITEM CHK_SOURCES ${CHK_COLLECT_SOURCES})
add_library(ha_check STATIC ${CHK_SOURCES})
target_compile_definitions(ha_check PRIVATE HACTL_DOC_DIR="${CMAKE_INSTALL_FULL_DOCDIR}") # docs/*.md, installed
target_link_libraries(ha_check PUBLIC ha_core)
add_library(ha_collect STATIC ${CHK_COLLECT_SOURCES})
target_link_libraries(ha_collect PUBLIC ha_check ha_disk_copy ha_setup ha_migrate ha_io)
