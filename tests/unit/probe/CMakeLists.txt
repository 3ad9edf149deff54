# The tests of agent/probe.
ha_unit_test(io_child ha_io)
ha_unit_test(io_look ha_io)
ha_unit_test(io_look_device ha_io)
ha_unit_test(io_owner ha_io)
ha_unit_test(io_stale ha_io)
