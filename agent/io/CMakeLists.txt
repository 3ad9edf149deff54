# Thin adapters: they translate and queue, and decide nothing.
file(GLOB_RECURSE HA_IO_SOURCES CONFIGURE_DEPENDS io_*.c ../base/io_*.c ../definition/io_*.c)
list(FILTER HA_IO_SOURCES EXCLUDE REGEX "/io_(xml|run|tool|user|qcow2|cmap|child_main|.*_work)\\.c$")

# Below everything that reads libvirt's or Pacemaker's XML.
add_library(ha_xml STATIC ../base/io_xml.c)
target_link_libraries(ha_xml PUBLIC PkgConfig::GLIB PkgConfig::LIBXML)

# Below everything that runs a command.
add_library(ha_run STATIC ../base/io_run.c ../base/io_tool.c)
target_link_libraries(ha_run PUBLIC PkgConfig::GLIB)

# Needs the C library only, for hactl-storage.
add_library(ha_user STATIC ../base/io_qcow2.c ../base/io_user.c)

# What may hang in the kernel. Of GLib it takes the names of types: several run at once, and are to be small.
add_executable(hactl-storage storage/io_child_main.c storage/io_beat_work.c storage/io_device_work.c storage/io_lock_work.c storage/io_look_work.c storage/io_owner_work.c)
target_include_directories(hactl-storage PRIVATE $<TARGET_PROPERTY:PkgConfig::GLIB,INTERFACE_INCLUDE_DIRECTORIES>)
target_link_libraries(hactl-storage PRIVATE ha_user)
install(TARGETS hactl-storage RUNTIME DESTINATION lib/hactl)

# By itself, for the resource agent, which needs nothing else of them.
add_library(ha_cmap STATIC corosync/io_cmap.c)
target_link_libraries(ha_cmap PUBLIC PkgConfig::GLIB PkgConfig::GIO PkgConfig::CMAP PkgConfig::COROSYNC_COMMON)

# Definitions and their store know nothing of the cluster: the resource agent reads them too.
set(HA_DEFINITION_SOURCES ${HA_IO_SOURCES})
list(FILTER HA_DEFINITION_SOURCES INCLUDE REGEX "/io_(age|definition.*|conf|device.*|firmware|checkpoints|images?|apparmor|lineage|note|overlay|trail|former|local_images|child|cib_history|cib_xml|lock|nfs_lease|ping|look|owner|storage_way|mount.*|notifier|snapshots|pages)\\.c$")
list(REMOVE_ITEM HA_IO_SOURCES ${HA_DEFINITION_SOURCES})
add_library(ha_definition STATIC ${HA_DEFINITION_SOURCES})
target_link_libraries(ha_definition PUBLIC ha_state ha_run ha_user ha_xml ha_core PkgConfig::GLIB PkgConfig::GIO PkgConfig::JSON PkgConfig::LIBXML PkgConfig::LIBVIRT)

add_library(ha_io STATIC ${HA_IO_SOURCES})
string(REGEX MATCH "^[0-9]+" HA_PACEMAKER_MAJOR "${PACEMAKER_CIB_pacemaker_VERSION}")
set_source_files_properties(cib/io_simulate.c PROPERTIES COMPILE_DEFINITIONS HACTL_PACEMAKER_MAJOR=${HA_PACEMAKER_MAJOR})
target_link_libraries(ha_io PUBLIC ha_hook ha_setup ha_migrate ha_definition qd_rule ha_cmap ha_wire ha_core PkgConfig::GLIB PkgConfig::GIO PkgConfig::JSON PkgConfig::LIBXML PkgConfig::LIBVIRT
    PkgConfig::CPG PkgConfig::QUORUM PkgConfig::VOTEQUORUM PkgConfig::CMAP PkgConfig::COROSYNC_COMMON PkgConfig::PACEMAKER_CIB Threads::Threads)
