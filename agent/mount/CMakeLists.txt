# Mounted file systems and block devices.
ha_library(ha_mount USES ha_core PkgConfig::GIO)
