# The tests of quorum.
ha_unit_test(qd_disk qd_hands)

ha_unit_test(rule/qd_random qd_rule)
target_sources(test_qd_random PRIVATE rule/qd_cluster.c)
ha_unit_test(rule/qd_rule qd_rule)
target_sources(test_qd_rule PRIVATE rule/qd_cluster.c)
ha_unit_test(rule/qd_slot qd_rule)

add_test(NAME unit.qd_model COMMAND ${PROJECT_SOURCE_DIR}/tests/model/check)
set_tests_properties(unit.qd_model PROPERTIES LABELS tools TIMEOUT 600 SKIP_RETURN_CODE 77)
add_test(NAME unit.qd_purity
    COMMAND ${CMAKE_COMMAND} -DNM=${CMAKE_NM} -DARCHIVE=$<TARGET_FILE:qd_rule> -DALLOWED=${CMAKE_CURRENT_LIST_DIR}/../purity/allowed.txt
        -P ${CMAKE_CURRENT_LIST_DIR}/../purity/check.cmake)
set_tests_properties(unit.qd_purity PROPERTIES LABELS unit TIMEOUT 60)
# Two real corosyncs and daemons. Their times are real, too.
add_test(NAME unit.qd_two_hosts COMMAND ${PROJECT_SOURCE_DIR}/tests/quorum/two_hosts ${PROJECT_BINARY_DIR})
set_tests_properties(unit.qd_two_hosts PROPERTIES LABELS "unit;corosync;long" RUN_SERIAL TRUE TIMEOUT 600 SKIP_RETURN_CODE 77)
