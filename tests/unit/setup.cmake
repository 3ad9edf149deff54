# Making a cluster out of plain hosts.
foreach(module cluster invitation host pki takeover quorum server own trust layout corosync forget rekey stall)
    ha_unit_test(su_${module} ha_setup)
endforeach()
