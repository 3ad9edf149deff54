# What the page for Cockpit does without a browser. `run` has the rest.
add_test(NAME unit.page-node COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/need-node)
set_tests_properties(unit.page-node PROPERTIES LABELS tools FIXTURES_SETUP node)
add_test(NAME unit.page COMMAND node --test ${CMAKE_CURRENT_SOURCE_DIR}/model.test.mjs ${CMAKE_CURRENT_SOURCE_DIR}/plan.test.mjs)
set_tests_properties(unit.page PROPERTIES LABELS tools TIMEOUT 60 FIXTURES_REQUIRED node)
