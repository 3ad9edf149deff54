# The client of hactld: command line, requests and output.
ha_library(ha_cli FOLDERS line show call USES ha_collect ha_io PkgConfig::SMARTCOLS)
target_compile_definitions(ha_cli PUBLIC HACTL_DOC_DIR="${CMAKE_INSTALL_FULL_DOCDIR}") # docs/*.md, installed
