# The adapters that the resource agent shares with hactld. They need neither hactld nor Pacemaker's libraries.
ha_library(ha_local USES ha_base ha_state PkgConfig::LIBVIRT PkgConfig::CMAP PkgConfig::COROSYNC_COMMON)
