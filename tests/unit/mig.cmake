# The migration engine's pure parts.
foreach(module options policy outcome side domain)
    ha_unit_test(mig_${module} ha_migrate PkgConfig::LIBVIRT)
endforeach()
ha_unit_test(mig_host ha_migrate)
ha_unit_test(mig_settle ha_migrate PkgConfig::LIBVIRT ${CMAKE_DL_LIBS})
ha_unit_test(mig_mend ha_migrate PkgConfig::LIBVIRT)
ha_unit_test(mig_busy ha_migrate PkgConfig::LIBVIRT)
ha_unit_test(mig_witness ha_migrate PkgConfig::GIO PkgConfig::LIBVIRT)
