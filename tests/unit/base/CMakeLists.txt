# The tests of agent/base.
ha_unit_test(io_notify ha_io)
ha_unit_test(io_run ha_base)
ha_unit_test(io_task ha_io)
ha_unit_test(io_transient ha_base)
ha_unit_test(io_trim ha_io)
ha_unit_test(io_user ha_base)
