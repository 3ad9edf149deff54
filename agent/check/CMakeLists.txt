# hactl check: pure checks over the facts that collect/ gathers.
ha_library(ha_check USES ha_core)
target_compile_definitions(ha_check PRIVATE HACTL_DOC_DIR="${CMAKE_INSTALL_FULL_DOCDIR}") # docs/*.md, installed
add_subdirectory(collect)
