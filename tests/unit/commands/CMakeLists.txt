# The tests of agent/commands.
ha_program_test(cli_apply)
ha_cli_test(cli_arrival)
ha_program_test(cli_completion)
ha_program_test(cli_config)
ha_program_test(cli_define)
ha_program_test(cli_fence)
ha_program_test(cli_preview)
ha_program_test(cli_program)
ha_cli_test(cli_reference)
ha_program_test(cli_rules)
target_compile_definitions(test_cli_rules PRIVATE HACTL_SIM_DIR="$<TARGET_FILE_DIR:hactl-sim>")
add_dependencies(test_cli_rules hactl-sim)
ha_program_test(cli_snapshot)
ha_program_test(cli_storage)
ha_unit_test(cli_vm_import ha_commands util)
target_sources(test_cli_vm_import PRIVATE ${HA_UNIT_SUPPORT}/cli_fixture.c ${HA_UNIT_SUPPORT}/cli_schema.c
    ${HA_UNIT_SUPPORT}/cli_server.c ${HA_UNIT_SUPPORT}/cli_film.c)
target_compile_definitions(test_cli_vm_import PRIVATE HACTL_PROGRAM="$<TARGET_FILE:test_cli_vm_import>")

ha_program_test(support/cli_after)
ha_unit_test(support/cli_revision ha_commands)
ha_unit_test(support/cli_rule_words ha_commands)
ha_program_test(support/cli_site)
ha_unit_test(support/cli_start_order ha_commands)
ha_unit_test(support/cli_steps ha_commands)
ha_unit_test(support/cli_topic ha_commands)

# Regenerates docs/commands.md, docs/troubleshooting.md and the commands in docs/man/hactl.8.
add_custom_target(reference COMMAND ${CMAKE_COMMAND} -E env HACTL_UPDATE_GOLDEN=1 $<TARGET_FILE:test_cli_reference>
    DEPENDS test_cli_reference)
add_dependencies(reference reference-schemas)
