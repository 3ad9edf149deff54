# The migration engine's pure parts.
foreach(module check link options policy outcome side domain)
    ha_unit_test(mig_${module} ha_migrate PkgConfig::LIBVIRT)
endforeach()
ha_unit_test(mig_host ha_migrate)
ha_unit_test(mig_settle ha_migrate PkgConfig::LIBVIRT ${CMAKE_DL_LIBS})
ha_unit_test(mig_mend ha_migrate PkgConfig::LIBVIRT)
ha_unit_test(mig_quiet ha_migrate)
ha_unit_test(mig_busy ha_migrate PkgConfig::LIBVIRT)
ha_unit_test(mig_witness ha_migrate PkgConfig::GIO PkgConfig::LIBVIRT)
ha_unit_test(mig_slow ha_migrate PkgConfig::LIBVIRT)
ha_unit_test(mig_cut ha_migrate)
ha_unit_test(mig_images ha_migrate ha_definition)

# Every policy against a model of QEMU, which tests/bench/qemu-model compares with the real one.
add_library(qemu_model STATIC ../model/qemu_model.c ../model/qemu_trial.c)
target_link_libraries(qemu_model PUBLIC ha_ra m)
ha_unit_test(mig_sizes qemu_model)
