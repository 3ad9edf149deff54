# New VMs: their defaults, `hactl vm create`, and the removal of their disks.
ha_unit_test(cli_vm_defaults ha_commands)
target_sources(test_cli_vm_defaults PRIVATE ${CMAKE_CURRENT_LIST_DIR}/cli/cli_fixture.c)
ha_unit_test(cli_create ha_commands)
