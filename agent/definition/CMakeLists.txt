# VM definitions and their store. They know nothing of the cluster: the resource agent and the hook read them too.
ha_library(ha_definition USES ha_mount ha_base ha_core PkgConfig::JSON PkgConfig::LIBVIRT)
