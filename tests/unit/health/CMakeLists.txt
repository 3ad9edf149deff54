# The tests of agent/health.
ha_unit_test(health ha_health)
ha_unit_test(health_alertmanager ha_health)
ha_unit_test(health_bmc ha_health)
ha_unit_test(health_kmsg ha_health)
ha_unit_test(health_text ha_health)
