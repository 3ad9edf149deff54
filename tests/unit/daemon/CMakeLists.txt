# The tests of agent/daemon.
ha_unit_test(hd_parts ha_daemon)
ha_unit_test(hd_settings ha_daemon)
ha_unit_test(hd_turn ha_daemon)
ha_unit_test(hd_viewers ha_daemon)
ha_unit_test(metrics ha_daemon)
ha_unit_test(tell ha_daemon)
target_sources(test_tell PRIVATE ${HA_UNIT_SUPPORT}/cli_schema.c)
