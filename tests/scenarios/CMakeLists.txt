# The scenarios and the explorer use the build of consensus/ that has a switch per rule.
sanquan_program(sanquan_scenarios SOURCES main.cc script.cc speak.cc stage.cc DEPENDS sanquan_simulation_mutable)
sanquan_unite(sanquan_scenarios)
sanquan_unoptimised(sanquan_scenarios)
sanquan_hot_first(sanquan_scenarios)
add_test(NAME scenarios COMMAND sanquan_scenarios ${CMAKE_CURRENT_SOURCE_DIR}
                                --spec ${PROJECT_SOURCE_DIR}/consensus/SPEC.md)
set_tests_properties(scenarios PROPERTIES TIMEOUT 600 LABELS "scenario")
sanquan_program(sanquan_explore SOURCES explorer.cc DEPENDS sanquan_simulation_mutable)
add_test(NAME explore COMMAND sanquan_explore --states 30000)
set_tests_properties(explore PROPERTIES TIMEOUT 600 LABELS "scenario")
foreach(rule 1.2 2.1 2.3 2.4 4.1 4.2 8.1)
  add_test(NAME explore_without_${rule} COMMAND sanquan_explore --states 30000 --without ${rule})
  set_tests_properties(explore_without_${rule} PROPERTIES TIMEOUT 600 LABELS "scenario")
endforeach()

sanquan_allow_for_sanitizers()
