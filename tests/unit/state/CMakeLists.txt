# The tests of agent/state.
ha_unit_test(st_file ha_state)
ha_unit_test(st_mover ha_state)

# A path is spelled out only in agent/state/st_file_rows.h.
add_test(NAME unit.st_file-names
    COMMAND sh -c [=[grep -rnE --include='*.[ch]' --exclude-dir=state '"/(run|var/lib)/hactl[/"]' agent resource-agents; [ $? = 1 ] ]=]
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
set_tests_properties(unit.st_file-names PROPERTIES LABELS unit TIMEOUT 60)
