# ocf:hactl:vm
foreach(module after aim carry_mark carry_rule cib env front gate guard guard_rule hook missing reach ready room_rule route settle_rule share state proc qemu meta turn)
    ha_unit_test(ra_${module} ha_ra)
endforeach()
target_link_libraries(test_ra_aim PRIVATE PkgConfig::LIBXML)
target_link_libraries(test_ra_cib PRIVATE PkgConfig::LIBXML)
target_link_libraries(test_ra_meta PRIVATE PkgConfig::LIBXML)
ha_unit_test(ra_actions ha_ra PkgConfig::LIBVIRT ${CMAKE_DL_LIBS})
ha_unit_test(ra_needs ha_ra PkgConfig::LIBVIRT)
