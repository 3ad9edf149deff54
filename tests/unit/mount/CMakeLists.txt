# The tests of agent/mount.
ha_unit_test(io_device ha_probe ha_local)
ha_unit_test(io_mount ha_io)
ha_unit_test(io_mount_use ha_io)
