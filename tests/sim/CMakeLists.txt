set(SANQUAN_SIM_SOURCES checker.cc sim_node.cc world.cc)
sanquan_library(simulation SOURCES ${SANQUAN_SIM_SOURCES} DEPENDS sanquan_consensus)
# The same on the build of consensus/ that has a switch per rule.
sanquan_library(simulation_mutable SOURCES ${SANQUAN_SIM_SOURCES} DEPENDS sanquan_consensus_mutable)
sanquan_program(sanquan_sim SOURCES drills.cc faults.cc main.cc simulator.cc villains.cc witness.cc
                DEPENDS sanquan_simulation_mutable)
sanquan_unite(sanquan_sim)

add_test(NAME sim_seeds COMMAND sanquan_sim --seeds 1..60 --ticks 1500)
add_test(NAME sim_deterministic COMMAND sanquan_sim --seeds 1..6 --ticks 500 --twice)
add_test(NAME sim_crash_steps COMMAND sanquan_sim --seeds 1..2 --nodes 4 --ticks 300 --crash-steps)
set_tests_properties(sim_seeds sim_deterministic sim_crash_steps PROPERTIES TIMEOUT 600 LABELS "sim")

function(sanquan_sim_test name labels)
  add_test(NAME sim_${name} COMMAND sanquan_sim ${ARGN})
  set_tests_properties(sim_${name} PROPERTIES TIMEOUT 1200 LABELS "${labels}")
endfunction()

# A node loses its log, crashes before its abstain record is durable, and then loses its last blocks.
sanquan_sim_test(log_and_blocks_lost sim --seeds 103790 --nodes 7)

foreach(drill clocks_corrected leader_killed partition_healed all_restarted all_paused slow_clock fast_clock)
  sanquan_sim_test(${drill} sim --drill ${drill} --seeds 1..24)
endforeach()
foreach(drill long_absence scattered_clocks hour_unfinalized hour_unnotarized)
  sanquan_sim_test(${drill} "sim;slow" --drill ${drill} --seeds 1)
endforeach()
foreach(drill day_idle day_unfinalized day_unnotarized)
  sanquan_sim_test(${drill} "sim;long" --drill ${drill} --seeds 1)
endforeach()

# The simulator must notice that a rule is missing. These end at the first violation.
foreach(rule 9.1 9.10 12.1 12.2 12.3 12.4)
  sanquan_sim_test(without_${rule} "sim;slow" --without ${rule} --seeds 1..500 --ticks 1500)
endforeach()
set(rules 5.4 12.6 13.1 13.3 13.4)
set(drills long_absence all_paused hour_unfinalized hour_unnotarized scattered_clocks)
foreach(rule drill IN ZIP_LISTS rules drills)
  sanquan_sim_test(without_${rule} "sim;slow" --without ${rule} --drill ${drill} --seeds 1)
endforeach()

# ./check --all runs a fixed number of further seeds, so that a busy host does not test less. ./check --long goes on for an hour.
set(sizes 4 7)
set(ranges 1000..1999 1000..1499)
foreach(nodes seeds IN ZIP_LISTS sizes ranges)
  add_test(NAME sim_minutes_n${nodes} COMMAND sanquan_sim --seeds ${seeds} --nodes ${nodes})
  set_tests_properties(sim_minutes_n${nodes} PROPERTIES TIMEOUT 1200 LABELS "sim;slow;thorough")
  add_test(NAME sim_crash_steps_n${nodes} COMMAND sanquan_sim --seeds 11..16 --nodes ${nodes} --ticks 400 --crash-steps)
  set_tests_properties(sim_crash_steps_n${nodes} PROPERTIES TIMEOUT 3600 LABELS "sim;long")
  add_test(NAME sim_hour_n${nodes} COMMAND sanquan_sim --seeds 100000..100000 --nodes ${nodes} --minutes 30)
  set_tests_properties(sim_hour_n${nodes} PROPERTIES TIMEOUT 3600 LABELS "sim;long" COST 1800) # the longest tests start first
endforeach()

sanquan_allow_for_sanitizers()
