# Rules for the whole product: what is pure, what may include or call what, and what may start a process.
add_test(NAME unit.core-purity
    COMMAND ${CMAKE_COMMAND} -DNM=${CMAKE_NM} -DARCHIVE=$<TARGET_FILE:ha_core> -DALLOWED=${CMAKE_CURRENT_LIST_DIR}/allowed.txt
        -P ${CMAKE_CURRENT_LIST_DIR}/check.cmake)
set_tests_properties(unit.core-purity PROPERTIES LABELS unit TIMEOUT 60)
foreach(library ha_core ha_wire ha_cli ha_ops ha_commands ha_daemon ha_check ha_health ha_image ha_setup ha_ra)
    add_test(NAME unit.circles-${library} COMMAND ${CMAKE_CURRENT_LIST_DIR}/circles ${CMAKE_NM} $<TARGET_FILE:${library}>)
    set_tests_properties(unit.circles-${library} PROPERTIES LABELS unit TIMEOUT 60)
endforeach()
add_test(NAME unit.circles-folders COMMAND ${CMAKE_CURRENT_LIST_DIR}/folders ${PROJECT_SOURCE_DIR})
set_tests_properties(unit.circles-folders PROPERTIES LABELS unit TIMEOUT 60)
add_test(NAME unit.processes COMMAND ${CMAKE_CURRENT_LIST_DIR}/processes ${PROJECT_SOURCE_DIR})
add_test(NAME unit.transient-units COMMAND ${CMAKE_CURRENT_LIST_DIR}/transient-units ${PROJECT_SOURCE_DIR})
add_test(NAME unit.wording COMMAND ${CMAKE_CURRENT_LIST_DIR}/wording ${PROJECT_SOURCE_DIR})
set_tests_properties(unit.processes unit.transient-units unit.wording PROPERTIES LABELS unit TIMEOUT 60)
