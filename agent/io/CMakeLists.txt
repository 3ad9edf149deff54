# Thin adapters: they translate and queue, and decide nothing.
ha_library(ha_io FOLDERS cib corosync libvirt storage host
    USES ha_setup ha_probe ha_local ha_wire PkgConfig::CPG PkgConfig::QUORUM PkgConfig::VOTEQUORUM PkgConfig::PACEMAKER_CIB)
string(REGEX MATCH "^[0-9]+" HA_PACEMAKER_MAJOR "${PACEMAKER_CIB_pacemaker_VERSION}")
set_source_files_properties(cib/io_simulate.c PROPERTIES COMPILE_DEFINITIONS HACTL_PACEMAKER_MAJOR=${HA_PACEMAKER_MAJOR})
