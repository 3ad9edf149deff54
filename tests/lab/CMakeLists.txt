# The lab's programs are compiled by the lab itself when it needs them; here they meet the project's warnings and tests.
add_library(ha_ticks STATIC ticks/ha_ticks.c)
add_executable(ha-ticks ticks/main.c)
target_link_libraries(ha-ticks PRIVATE ha_ticks)

add_executable(ha-guest guest/ha_guest.c)
if(NOT HACTL_SANITIZE AND NOT HACTL_COVERAGE)
    target_link_options(ha-guest PRIVATE -static)
    # A kernel: no operating system, no library, 32 bit. Compiled here for its warnings only, and linked in the lab.
    add_library(ha-tiny OBJECT guest/ha_tiny.c guest/ha_tiny_fill.c guest/ha_tiny_net.c)
    target_compile_options(ha-tiny PRIVATE -m32 -ffreestanding -fno-pic -fno-stack-protector -mgeneral-regs-only)
endif()

add_executable(test_ha_ticks ticks/test_ha_ticks.c)
target_link_libraries(test_ha_ticks PRIVATE ha_ticks PkgConfig::CMOCKA)
add_test(NAME unit.ha_ticks COMMAND test_ha_ticks)
add_test(NAME unit.ha_ticks_program COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/ticks/test_program $<TARGET_FILE:ha-ticks>)
set_tests_properties(unit.ha_ticks unit.ha_ticks_program PROPERTIES LABELS unit TIMEOUT 60)

add_library(ha_watch STATIC watch/ha_watch.c)
add_executable(ha-watch watch/main.c)
target_link_libraries(ha-watch PRIVATE ha_watch)
add_executable(test_ha_watch watch/test_ha_watch.c)
target_link_libraries(test_ha_watch PRIVATE ha_watch PkgConfig::CMOCKA)
add_test(NAME unit.ha_watch COMMAND test_ha_watch)
set_tests_properties(unit.ha_watch PROPERTIES LABELS unit TIMEOUT 60)

add_library(ha_cpu STATIC cpu/ha_cpu.c)
add_executable(ha-cpu cpu/main.c)
target_link_libraries(ha-cpu PRIVATE ha_cpu)
add_executable(test_ha_cpu cpu/test_ha_cpu.c)
target_link_libraries(test_ha_cpu PRIVATE ha_cpu PkgConfig::CMOCKA)
add_test(NAME unit.ha_cpu COMMAND test_ha_cpu)
set_tests_properties(unit.ha_cpu PROPERTIES LABELS unit TIMEOUT 60)

file(GLOB LAB_SCRIPTS CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/lib/*.sh ${CMAKE_CURRENT_SOURCE_DIR}/host/*
    ${CMAKE_CURRENT_SOURCE_DIR}/machine/*)
list(FILTER LAB_SCRIPTS EXCLUDE REGEX "/host/phase$") # Perl
add_test(NAME lint.lab WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
    COMMAND shellcheck --external-sources ${CMAKE_CURRENT_SOURCE_DIR}/lab ${CMAKE_CURRENT_SOURCE_DIR}/selftest
        ${CMAKE_CURRENT_SOURCE_DIR}/guest/init ${LAB_SCRIPTS})
set_tests_properties(lint.lab PROPERTIES LABELS style)
