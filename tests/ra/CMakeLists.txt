# The agents' checks that need no lab; tests/ra/lab-test is the one that does.
foreach(agent ${CMAKE_CURRENT_SOURCE_DIR}/naive/vm ${CMAKE_CURRENT_SOURCE_DIR}/../../resource-agents/agent)
    get_filename_component(name ${agent} NAME)
    add_test(NAME ra.meta-data.${name} COMMAND sh -c "${agent} meta-data | xmllint --noout --relaxng ${CMAKE_CURRENT_SOURCE_DIR}/meta-data.rng -")
    set_tests_properties(ra.meta-data.${name} PROPERTIES LABELS tools)
endforeach()
add_test(NAME lint.ra COMMAND shellcheck ${CMAKE_CURRENT_SOURCE_DIR}/../../resource-agents/agent
    ${CMAKE_CURRENT_SOURCE_DIR}/naive/vm ${CMAKE_CURRENT_SOURCE_DIR}/lab-test)
set_tests_properties(lint.ra PROPERTIES LABELS style)
