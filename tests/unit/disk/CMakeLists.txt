# The tests of agent/disk.
ha_unit_test(disk_check ha_disk_copy)
ha_unit_test(disk_cib ha_disk_copy)
ha_unit_test(disk_copy ha_disk_copy)
ha_unit_test(disk_history ha_disk_copy)
ha_unit_test(disk_place ha_disk_copy)
ha_unit_test(disk_rule ha_disk_copy)
ha_unit_test(disk_snapshot ha_disk_copy)
ha_unit_test(disk_snapshot_rule ha_disk_copy)
