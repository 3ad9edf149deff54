# The tests of agent/alertd.
ha_unit_test(alertd ha_alertd)
target_sources(test_alertd PRIVATE ${HA_UNIT_SUPPORT}/cli_fixture.c ${HA_UNIT_SUPPORT}/cli_server.c)
target_compile_definitions(test_alertd PRIVATE HACTL_ALERTD="$<TARGET_FILE:hactl-alertd>")
add_dependencies(test_alertd hactl-alertd)
