# The simulator (agent/sim) tested, and the core by it.

# These tests only compute, so the timeout merely ends a hang. Under the sanitizers, the longest takes a slow machine 1,000 s.
if(HACTL_SANITIZE)
    set(HA_SIM_TIMEOUT 3600)
else()
    set(HA_SIM_TIMEOUT 1200)
endif()

# The fake scheduler and the real one plan the same, on what the real adapter writes.
foreach(name contract overrides)
    add_executable(test_${name} contract/test_${name}.c contract/contract_cib.c contract/contract_compare.c)
    target_link_libraries(test_${name} PRIVATE ha_sim ha_io PkgConfig::CMOCKA PkgConfig::LIBXML)
    target_compile_definitions(test_${name} PRIVATE HA_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
    add_test(NAME sim.${name} COMMAND test_${name})
endforeach()

add_executable(test_excuses test_excuses.c)
target_link_libraries(test_excuses PRIVATE ha_sim PkgConfig::CMOCKA)
add_test(NAME sim.excuses COMMAND test_excuses)

add_executable(test_reference test_reference.c)
target_link_libraries(test_reference PRIVATE ha_sim ha_io PkgConfig::CMOCKA)
add_test(NAME sim.reference COMMAND test_reference)

# What hactl says of simulated runs is true.
add_executable(test_client test_client.c)
target_link_libraries(test_client PRIVATE ha_commands ha_sim PkgConfig::CMOCKA)
target_compile_definitions(test_client PRIVATE HA_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
add_test(NAME sim.client COMMAND test_client)
set_tests_properties(sim.client PROPERTIES LABELS sim TIMEOUT ${HA_SIM_TIMEOUT})

add_subdirectory(admin)

# The program as an admin meets it.
add_test(NAME sim.program COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/program/test_program $<TARGET_FILE:hactl-sim>)

# Seeds that once failed, new ones, and proof that the checkers check: each planted bug is found.
add_test(NAME sim.regressions COMMAND hactl-sim search --list ${CMAKE_CURRENT_SOURCE_DIR}/regressions.txt)
add_test(NAME sim.search COMMAND hactl-sim search --seeds 300 --uncounted)
add_test(NAME sim.search-3 COMMAND hactl-sim search --seeds 200 --hosts 3 --uncounted)
add_test(NAME sim.search-utilization COMMAND hactl-sim search --seeds 100)
set(HA_SIM_TESTS sim.contract sim.overrides sim.excuses sim.program sim.regressions sim.search sim.search-3 sim.search-utilization)
# The same with hosts that are too old for the mover.
add_test(NAME sim.regressions-pins
    COMMAND hactl-sim search --pacemaker-moves --list ${CMAKE_CURRENT_SOURCE_DIR}/regressions.txt)
add_test(NAME sim.search-pins COMMAND hactl-sim search --pacemaker-moves --seeds 100)
list(APPEND HA_SIM_TESTS sim.regressions-pins sim.search-pins)
set(HA_PIN_BUGS clean-early unguarded hasty)
set(HA_FIRST_SEED_unguarded 7300) # rare: one run in a thousand shows them, so the search begins shortly before
set(HA_FIRST_SEED_clean-early 900)
set(HA_FIRST_SEED_hasty 610)
foreach(bug clear-pin standby-first clean-early inquorate-write no-cleanup no-unpin mute storm stray unguarded anonymous leash stubborn
        lawless evict heavy orderless tierless restless curfew stampede alarmist meddle panic ghost hasty rash nurse)
    if(NOT HA_FIRST_SEED_${bug})
        set(HA_FIRST_SEED_${bug} 1)
    endif()
    set(mode)
    if(bug IN_LIST HA_PIN_BUGS)
        set(mode --pacemaker-moves)
    endif()
    add_test(NAME sim.plant-${bug} COMMAND hactl-sim search --from ${HA_FIRST_SEED_${bug}} --seeds 5000 --plant ${bug} ${mode})
    list(APPEND HA_SIM_TESTS sim.plant-${bug})
endforeach()
# Few hosts leave a hard rule no placement more often.
foreach(bug crowd no-repair)
    add_test(NAME sim.plant-${bug} COMMAND hactl-sim search --hosts 3 --seeds 5000 --plant ${bug})
    list(APPEND HA_SIM_TESTS sim.plant-${bug})
endforeach()
# What hactl says is true.
foreach(bug boast disguise hush fickle)
    add_test(NAME sim.plant-${bug} COMMAND hactl-sim search --uncounted --seeds 300 --plant ${bug})
    list(APPEND HA_SIM_TESTS sim.plant-${bug})
endforeach()
# Few seeds are short of memory when they lose a host, so this search begins shortly before one that is.
add_test(NAME sim.plant-roomy COMMAND hactl-sim search --uncounted --hosts 3 --from 550 --seeds 5000 --plant roomy)
list(APPEND HA_SIM_TESTS sim.plant-roomy)
# Four hosts in two sites, with a third vote.
add_test(NAME sim.search-sites COMMAND hactl-sim search --sites --seeds 200)
add_test(NAME sim.search-sites-uncounted COMMAND hactl-sim search --sites --from 201 --seeds 200 --uncounted)
add_test(NAME sim.regressions-sites
    COMMAND hactl-sim search --sites --list ${CMAKE_CURRENT_SOURCE_DIR}/regressions-sites.txt)
list(APPEND HA_SIM_TESTS sim.search-sites sim.search-sites-uncounted sim.regressions-sites)
foreach(bug two-votes short-wait no-pill one-level)
    add_test(NAME sim.plant-${bug} COMMAND hactl-sim search --sites --seeds 5000 --plant ${bug})
    list(APPEND HA_SIM_TESTS sim.plant-${bug})
endforeach()
# Ordinary life, and the progress check.
add_test(NAME sim.search-life COMMAND hactl-sim search --life --seeds 300 --hosts 3 --uncounted)
add_test(NAME sim.search-life-5 COMMAND hactl-sim search --life --from 301 --seeds 100 --uncounted)
add_test(NAME sim.search-life-utilization COMMAND hactl-sim search --life --seeds 60 --hosts 3)
add_test(NAME sim.search-life-pins COMMAND hactl-sim search --life --pacemaker-moves --seeds 60 --hosts 3 --uncounted)
add_test(NAME sim.search-rules COMMAND hactl-sim search --life --rules --seeds 120 --hosts 3 --uncounted)
add_test(NAME sim.regressions-rules
    COMMAND hactl-sim search --life --rules --list ${CMAKE_CURRENT_SOURCE_DIR}/regressions-rules.txt)
add_test(NAME sim.regressions-rules-faults
    COMMAND hactl-sim search --rules --list ${CMAKE_CURRENT_SOURCE_DIR}/regressions-rules-faults.txt)
add_test(NAME sim.plant-unruly COMMAND hactl-sim search --life --rules --hosts 3 --uncounted --seeds 300 --plant unruly)
list(APPEND HA_SIM_TESTS sim.search-rules sim.regressions-rules sim.regressions-rules-faults sim.plant-unruly)
add_test(NAME sim.regressions-life
    COMMAND hactl-sim search --life --list ${CMAKE_CURRENT_SOURCE_DIR}/regressions-life.txt)
list(APPEND HA_SIM_TESTS sim.search-life sim.search-life-5 sim.search-life-utilization sim.search-life-pins
    sim.regressions-life)
foreach(bug stale-job vague eager timid homesick)
    add_test(NAME sim.plant-${bug} COMMAND hactl-sim search --life --hosts 3 --uncounted --seeds 5000 --plant ${bug})
    list(APPEND HA_SIM_TESTS sim.plant-${bug})
endforeach()
# Servers of real size. Six seeds are one of each kind; those of the sixteen hosts are a long case.
add_test(NAME sim.search-small COMMAND hactl-sim search --cluster small --seeds 30)
add_test(NAME sim.search-large COMMAND hactl-sim search --cluster large --seeds 6)
list(APPEND HA_SIM_TESTS sim.reference sim.search-small sim.search-large)
file(GLOB HA_SCENARIOS CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/scenarios/*.txt)
foreach(scenario ${HA_SCENARIOS})
    get_filename_component(name ${scenario} NAME_WE)
    add_test(NAME sim.scenario-${name} COMMAND hactl-sim run ${scenario})
    list(APPEND HA_SIM_TESTS sim.scenario-${name})
endforeach()
set_tests_properties(${HA_SIM_TESTS} PROPERTIES LABELS sim TIMEOUT ${HA_SIM_TIMEOUT})
