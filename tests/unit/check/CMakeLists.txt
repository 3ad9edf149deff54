# The tests of agent/check.
ha_unit_test(check ha_commands)
ha_unit_test(check_site ha_commands)

ha_unit_test(collect/check_collect ha_collect)
