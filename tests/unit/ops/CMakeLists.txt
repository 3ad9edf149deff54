# The tests of agent/ops.
ha_unit_test(backup/cli_backup_domain ha_commands)
ha_unit_test(create/cli_create ha_commands)

ha_unit_test(pool/cli_lvm ha_commands)
ha_unit_test(pool/cli_pool_host ha_commands)
ha_unit_test(pool/cli_rbd ha_commands)
ha_unit_test(pool/cli_volume ha_commands)

ha_unit_test(report/cli_redact ha_commands)
ha_program_test(report/cli_report)

ha_unit_test(setup/cli_change ha_commands)
ha_unit_test(setup/cli_import ha_commands)
ha_unit_test(setup/cli_node ha_commands)
ha_unit_test(setup/cli_rekey ha_commands)
ha_unit_test(setup/cli_watchdog ha_commands)

ha_unit_test(v2v/cli_v2v ha_commands)

ha_unit_test(vm/cli_cpu ha_commands)
ha_program_test(vm/cli_live)
ha_unit_test(vm/cli_pci ha_commands)
ha_unit_test(vm/cli_vm_defaults ha_commands)
target_sources(test_cli_vm_defaults PRIVATE ${HA_UNIT_SUPPORT}/cli_fixture.c)
