# The tests of agent/local.
ha_unit_test(cib_history ha_io)
ha_unit_test(io_checkpoints ha_io)
ha_unit_test(io_firmware ha_probe ha_local)
ha_unit_test(io_nfs_lease ha_probe ha_local)
ha_unit_test(io_storage_way ha_probe ha_local)
