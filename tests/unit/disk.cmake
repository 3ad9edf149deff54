# Copies of disks: what is decided, and what is kept in files.
ha_unit_test(disk_rule ha_disk_copy)
ha_unit_test(disk_copy ha_disk_copy)
ha_unit_test(disk_place ha_disk_copy)
ha_unit_test(disk_check ha_disk_copy)
ha_unit_test(disk_cib ha_disk_copy)
ha_unit_test(io_job ha_io)
