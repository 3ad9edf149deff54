# hactl: its pure parts by themselves, and the program against a hactld that the test plays.
set(HA_CLI_TESTS ${CMAKE_CURRENT_LIST_DIR}/cli)
foreach(name cli_format cli_options cli_problems cli_reference cli_shutdown cli_show cli_track cli_group cli_hardware)
    ha_unit_test(${name} ha_cli)
    target_sources(test_${name} PRIVATE ${HA_CLI_TESTS}/cli_fixture.c ${HA_CLI_TESTS}/cli_schema.c)
endforeach()

foreach(name cli_preview cli_program cli_completion cli_await cli_define cli_live cli_apply cli_compat cli_pool cli_storage cli_snapshot cli_nagios cli_report cli_site cli_changes)
    ha_unit_test(${name} ha_cli util)
    target_sources(test_${name} PRIVATE ${HA_CLI_TESTS}/cli_fixture.c ${HA_CLI_TESTS}/cli_schema.c
        ${HA_CLI_TESTS}/cli_server.c ${HA_CLI_TESTS}/cli_film.c)
    target_compile_definitions(test_${name} PRIVATE HACTL_PROGRAM="$<TARGET_FILE:hactl>")
    add_dependencies(test_${name} hactl)
endforeach()
ha_unit_test(cli_import ha_cli)
ha_unit_test(cli_change ha_cli)
ha_unit_test(cli_cpu ha_cli)
ha_unit_test(cli_redact ha_cli)
ha_unit_test(cli_screen ha_cli)
ha_unit_test(cli_many_hosts ha_cli)
ha_unit_test(cli_node ha_cli)
ha_unit_test(cli_rekey ha_cli)
ha_unit_test(cli_pool_host ha_cli)
ha_unit_test(cli_volume ha_cli)
ha_unit_test(cli_time ha_cli)
ha_unit_test(cli_start_wait ha_cli)
ha_unit_test(cli_revision ha_cli)
ha_unit_test(cli_remedy ha_cli)

# Regenerates docs/commands.md, docs/troubleshooting.md and the commands in docs/man/hactl.8.
add_custom_target(reference COMMAND ${CMAKE_COMMAND} -E env HACTL_UPDATE_GOLDEN=1 $<TARGET_FILE:test_cli_reference>
    DEPENDS test_cli_reference)
ha_unit_test(cli_start_order ha_cli)
ha_unit_test(cli_steps ha_cli)
