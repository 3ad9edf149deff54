# The folders here mirror those of the product. support/ has the helpers and fixtures that several of them share.
set(HA_UNIT_SUPPORT ${CMAKE_CURRENT_SOURCE_DIR}/support)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})

# ha_unit_test([SUBFOLDER/]NAME LIB...) - [SUBFOLDER/]test_NAME.c, a cmocka binary, run by CTest as unit.NAME.
function(ha_unit_test path)
    get_filename_component(folder ./${path} DIRECTORY)
    get_filename_component(name ${path} NAME)
    add_executable(test_${name} ${folder}/test_${name}.c)
    target_link_libraries(test_${name} PRIVATE ${ARGN} PkgConfig::CMOCKA PkgConfig::GLIB)
    target_compile_definitions(test_${name} PRIVATE HA_SOURCE_DIR="${PROJECT_SOURCE_DIR}" HA_BINARY_DIR="${PROJECT_BINARY_DIR}")
    add_test(NAME unit.${name} COMMAND test_${name} WORKING_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
    set_tests_properties(unit.${name} PROPERTIES LABELS unit TIMEOUT 600
        ENVIRONMENT HACTL_STORAGE_PROGRAM=$<TARGET_FILE:hactl-storage>)
endfunction()

# ha_cli_test([SUBFOLDER/]NAME) - a test of hactl's code, with sample views and the JSON schemas.
function(ha_cli_test path)
    get_filename_component(name ${path} NAME)
    ha_unit_test(${path} ha_commands ${ARGN})
    target_sources(test_${name} PRIVATE ${HA_UNIT_SUPPORT}/cli_fixture.c ${HA_UNIT_SUPPORT}/cli_schema.c)
endfunction()

# ha_program_test([SUBFOLDER/]NAME) - a test that runs the program hactl against a fake hactld.
function(ha_program_test path)
    get_filename_component(name ${path} NAME)
    ha_cli_test(${path} util)
    target_sources(test_${name} PRIVATE ${HA_UNIT_SUPPORT}/cli_server.c ${HA_UNIT_SUPPORT}/cli_film.c)
    target_compile_definitions(test_${name} PRIVATE HACTL_PROGRAM="$<TARGET_FILE:hactl>")
    add_dependencies(test_${name} hactl)
endfunction()

foreach(folder alertd base check cli commands core daemon definition disk health hook image io local manifest migrate
        mount ops packaging probe purity quorum resource-agents sensor setup state wire)
    add_subdirectory(${folder})
endforeach()
