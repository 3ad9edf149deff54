# The tests of agent/image.
ha_unit_test(disk_overlay ha_disk_copy)
ha_unit_test(io_images ha_io)
