# The tests of agent/sensor.
ha_unit_test(sensor_redfish ha_sensor)
ha_unit_test(sensor_sysfs ha_sensor)
ha_unit_test(sensor_tools ha_sensor)
