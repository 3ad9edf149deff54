# The page for Cockpit: what needs no browser where there is node, the rest with `run`, which installs what it needs.
find_program(NODE node)
if(NODE)
    add_test(NAME unit.page COMMAND ${NODE} --test ${CMAKE_CURRENT_SOURCE_DIR}/model.test.mjs
        ${CMAKE_CURRENT_SOURCE_DIR}/plan.test.mjs)
    set_tests_properties(unit.page PROPERTIES LABELS unit TIMEOUT 60)
endif()
add_test(NAME page COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run)
set_tests_properties(page PROPERTIES LABELS long TIMEOUT 1200)
