# Python keeps its compiled modules in the build folder. If the environment forbade that, each case would compile them all again.
set(SANQUAN_PYTHON_CACHE PYTHONPYCACHEPREFIX=${PROJECT_BINARY_DIR}/pycache PYTHONDONTWRITEBYTECODE= CACHE INTERNAL "")

# sanquan_cases(everyday|thorough PROCESSORS CASES...): registers cases of run.py. One processor is enough for a case that
# waits for one command after another. The others start first, so that light tests run beside them and not before them.
function(sanquan_cases when processors)
  foreach(case ${ARGN})
    add_test(NAME e2e_${case} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/run.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${case})
    set_tests_properties(e2e_${case} PROPERTIES LABELS e2e TIMEOUT 600 PROCESSORS ${processors} ENVIRONMENT "${SANQUAN_PYTHON_CACHE}")
    if(processors GREATER 1)
      set_tests_properties(e2e_${case} PROPERTIES COST 1000)
    endif()
    if(when STREQUAL "thorough")
      sanquan_thorough(e2e_${case})
    endif()
    if(CMAKE_CXX_FLAGS MATCHES "-fsanitize")
      # Its allocator would keep 256 MiB of what was freed: nobody could tell what a node holds.
      set_property(TEST e2e_${case} APPEND PROPERTY ENVIRONMENT ASAN_OPTIONS=quarantine_size_mb=1 SANQUAN_SANITIZED=1)
    endif()
  endforeach()
endfunction()

# ./check takes one real path through every feature. Where a guide plays that path, no second case does.
sanquan_cases(everyday 1
  alerts api_contract books buy_through_web_proxy catalogue_search console deals sums_agree table_commands edition_decisions
  import_catalogue import_inventory import_trades journal mirror monitoring month_end names_stay_private office_inspects one_escrow open_files
  chinese_messages public_story smaller_invoice titles
  papers_travel portal_serves_members publish_and_serve queries quick_start reports restored_exchange restored_ledger sell_looks_inside
  sell_openapi sell_series serve_delivers
  inspect_files not_as_described sheets_as_seen sm_trade statement_views trade_doubts usage walk)
sanquan_cases(everyday 2
  agree backup_restore busy_node node_keys_rotate plan_on_one_machine restart_all rules_upgrade snapshot validators_change)

# Details and faults wait for ./check --all.
sanquan_cases(thorough 1
  altered_state approve approve_every_proposal approve_extensions
  approve_faults approve_many bad_config bad_directory bad_keys
  bank_days bank_kills bank_mends batch_quotas bench bench_many_parties books_routes bought_once buy_choices buy_round_trips call_limits calls_stopped
  inspect_unread_bytes json_output provided_files records_read table_folder
  case_file cheating_seller clock_majority corrected_file cover_sheet early_transaction employee_powers employees_trade guarantees
  host_for_sellers http_standards key_used_twice killed_calls late_address late_audit licence_kinds lying_seller market_year
  member_keeps_its_key member_mirror mirror_limits mirror_upgrade missing_protections node_down notation notices old_vote_key
  open_business open_trades_upgrade overdue_complaints policy printed_examples private_words quorum_margin read_only refused_pin_is_remembered
  regions reloading renewal rest_calls restored_while_following sealed_cheating_buyer sealed_cheating_seller sealed_empty_file
  provide_entrusted provide_in_rounds provide_inventory traced_parties
  renamed_and_recovered sealed_series sealed_trade second_address sell sell_many sell_table sell_variations serve_changed_files serve_faulty_store
  serve_on_a_server serve_rebuilds_its_folder serve_with_a_spare service_down slow_clock sm_features start_script subscription
  tariff tls_key_in_token trade_oddities vote_key_in_token waits_are_named whole_calls whole_trade wrong_network
  practice_sale practice_choices practice_second_steps sell_product sold_series operated_series subscriptions_upgrade
  franchise_story
  desensitised_products dated_plans_upgrade monthly_reports unwatched_subscription wrong_tables wrong_sm2_tables buy_kept_connection)
sanquan_cases(thorough 2
  abstaining all_validators_lost clock_skew clocks_corrected clocks_step_back common_pause damaged_archive damaged_node
  disk_faults disk_full fifth_validator founded_in_devices four_organisations hostile_clients hostile_peers idle init_asks_peers
  kill_loop killed_trade lost_history lost_logs machine_lost plan_on_several_machines power_cut power_cut_in_catch_up
  pruned_rejoin pruning quorum_lost
  sealed_kills sell_answers serve_call_package serve_calls serve_licences serve_limits serve_without_ledger snapshot_after_epochs split_in_half
  manual_audit_node manual_custody manual_forms manual_sql
  guide_leaves_nothing plan_with_services split_off_one torn_and_flipped two_archives vote_key_behind_program zeroed_sectors)

# Every guide with commands is a test. Installing has its own tests.
set(docs ${PROJECT_SOURCE_DIR}/docs)
file(GLOB pages CONFIGURE_DEPENDS RELATIVE ${docs} ${docs}/start/*.md ${docs}/trade/*.md ${docs}/supervise/*.md ${docs}/integrate/*.md)
list(REMOVE_ITEM pages start/install.md)
foreach(page ${pages} operate/host.md operate/sm-suite.md reference/buying.md reference/practice.md)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${docs}/${page})
  file(STRINGS ${docs}/${page} commands REGEX "^ *```sh$" ENCODING UTF-8)
  if(commands)
    string(REGEX REPLACE "\\.md$" "" test guide_${page})
    string(MAKE_C_IDENTIFIER ${test} test)
    add_test(NAME ${test} COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/guide.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${page})
    set_tests_properties(${test} PROPERTIES LABELS e2e TIMEOUT 600 ENVIRONMENT "${SANQUAN_PYTHON_CACHE}")
    if(NOT test MATCHES "^guide_(start_.*|trade_(buy|sell|provenance|call_an_api|subscribe|deliver|sealed_delivery|sell_an_api|inspect|catalogue)|supervise_(reports|cases|bank|policy)|integrate_http)$")
      sanquan_thorough(${test})
    endif()
  endif()
endforeach()

set_tests_properties(e2e_guarantees e2e_policy e2e_market_year PROPERTIES TIMEOUT 1800 COST 2000)
# Where this user may mount nothing, not even in a namespace of its own.
set_tests_properties(e2e_disk_full e2e_read_only e2e_second_address PROPERTIES SKIP_RETURN_CODE 77)
if(SANQUAN_LONG OR DEFINED ENV{SANQUAN_LONG})
  sanquan_cases(thorough 2 zeroed_everywhere)
  set_tests_properties(e2e_zeroed_everywhere PROPERTIES TIMEOUT 900)
  set_tests_properties(e2e_sealed_kills e2e_kill_loop e2e_killed_calls e2e_power_cut e2e_idle e2e_sm_features e2e_market_year PROPERTIES TIMEOUT 1800)
endif()

add_test(NAME kills_are_real COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/kills_test.py)
set_tests_properties(kills_are_real PROPERTIES LABELS unit TIMEOUT 60)

# It needs SeaweedFS, which micromamba installs into the build folder.
add_test(NAME e2e_serve_from_seaweedfs
         COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/s3_cases.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${PROJECT_BINARY_DIR}/seaweedfs)
set_tests_properties(e2e_serve_from_seaweedfs PROPERTIES LABELS "e2e;long" TIMEOUT 900 PROCESSORS 2 SKIP_RETURN_CODE 77)

# Preloaded by the cases with wrong clocks.
add_library(skewed_clock MODULE skewed_clock.cc)
target_compile_options(skewed_clock PRIVATE ${SANQUAN_WARNINGS})
set_target_properties(skewed_clock PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})

# Preloaded by the case disk_faults.
add_library(faulty_disk MODULE faulty_disk.cc)
target_compile_options(faulty_disk PRIVATE ${SANQUAN_WARNINGS} -U_FORTIFY_SOURCE) # it would define pread inline
set_target_properties(faulty_disk PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})

# Preloaded by the case wrong_tables.
add_library(wrong_arithmetic MODULE wrong_arithmetic.cc)
target_compile_options(wrong_arithmetic PRIVATE ${SANQUAN_WARNINGS})
target_link_libraries(wrong_arithmetic PRIVATE OpenSSL::Crypto)
set_target_properties(wrong_arithmetic PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})

# Preloaded by the case power_cut.
add_library(power_supply MODULE power_supply.cc)
target_compile_options(power_supply PRIVATE ${SANQUAN_WARNINGS})
set_target_properties(power_supply PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})

# Both serve aged_network.py.
sanquan_program(age_ledger SOURCES age_ledger.cc DEPENDS sanquan_node)
sanquan_unoptimised(age_ledger)
add_library(slow_disk MODULE slow_disk.cc)
target_compile_options(slow_disk PRIVATE ${SANQUAN_WARNINGS})
set_target_properties(slow_disk PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})

sanquan_allow_for_sanitizers()

# Prometheus reads the true clock even under scripts/on_date.sh, and would refuse certificates from the future.
set_property(TEST e2e_monitoring APPEND PROPERTY ENVIRONMENT_MODIFICATION SKEW_ALL_SECONDS=set:0)
