# The tests of agent/hook.
ha_unit_test(hook ha_hook)
target_compile_definitions(test_hook PRIVATE HOOK="$<TARGET_FILE:hactl-hook>")
add_dependencies(test_hook hactl-hook)

# With libvirt's library it would take several times as long to start.
add_test(NAME unit.hook-slim COMMAND sh -c "ldd \"$0\" | grep libxml2 && ! ldd \"$0\" | grep libvirt" $<TARGET_FILE:hactl-hook>)
set_tests_properties(unit.hook-slim PROPERTIES LABELS unit TIMEOUT 60)
