# Recorded outputs of hardware tools, read into the readings that ha_health judges. Opens files, no device and no connection.
ha_library(ha_health USES ha_core PkgConfig::GIO PkgConfig::JSON)
