# LVM pools. LVM's tools are played by scripts, so that the tests need neither lvm2 nor a device mapper.
ha_unit_test(io_lvm ha_io)
ha_unit_test(cli_lvm ha_commands)
ha_unit_test(io_drbd_split ha_io)
