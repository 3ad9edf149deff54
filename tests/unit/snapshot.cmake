# Snapshots: their record, the decisions, and a stopped VM's images. The commands' test is in cli.cmake.
ha_unit_test(disk_snapshot_rule ha_disk_copy)
ha_unit_test(disk_snapshot ha_disk_copy)
ha_unit_test(disk_history ha_disk_copy)
ha_unit_test(disk_overlay ha_disk_copy)
