# What virt-install and virt-v2v write (imports/README.md), and `hactl vm import`.
ha_unit_test(io_definition_adopt ha_io PkgConfig::LIBVIRT)
ha_unit_test(cli_v2v ha_commands)
ha_unit_test(cli_vm_import ha_commands util)
target_sources(test_cli_vm_import PRIVATE ${CMAKE_CURRENT_LIST_DIR}/cli/cli_fixture.c ${CMAKE_CURRENT_LIST_DIR}/cli/cli_schema.c
    ${CMAKE_CURRENT_LIST_DIR}/cli/cli_server.c ${CMAKE_CURRENT_LIST_DIR}/cli/cli_film.c)
target_compile_definitions(test_cli_vm_import PRIVATE HACTL_PROGRAM="$<TARGET_FILE:test_cli_vm_import>")
