# The tests of agent/cli.
ha_program_test(cli_await)
ha_cli_test(cli_format)
ha_unit_test(cli_screen ha_commands)
ha_unit_test(cli_time ha_commands)
ha_cli_test(cli_track)

ha_program_test(call/cli_job_follow)
ha_unit_test(call/cli_start_wait ha_commands)

ha_cli_test(line/cli_options)

ha_program_test(show/cli_changes)
ha_program_test(show/cli_compat)
ha_cli_test(show/cli_group)
ha_cli_test(show/cli_hardware)
ha_unit_test(show/cli_many_hosts ha_commands)
ha_program_test(show/cli_nagios)
ha_cli_test(show/cli_narrow)
ha_program_test(show/cli_pool)
ha_cli_test(show/cli_problems)
ha_unit_test(show/cli_remedy ha_commands)
ha_cli_test(show/cli_show)
ha_cli_test(show/cli_shutdown)
