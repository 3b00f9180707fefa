# Real processes; each case makes its own networks on free loopback ports. Two processors: one case at a time.
# Their cost starts them first, so that light tests run beside them and not before them.
foreach(case sheets_as_seen agree kill_loop restart_all late_audit quorum_lost abstaining idle snapshot walk catalogue_search rules_upgrade overdue_complaints open_business open_trades_upgrade missing_protections guarantees policy alerts
             usage bad_config bad_keys bad_directory wrong_network torn_and_flipped altered_state queries console cover_sheet
             disk_full disk_faults read_only clock_skew clocks_corrected split_in_half split_off_one trade_doubts trade_oddities import_trades import_catalogue import_inventory journal books desk statement_views policy_guide guides calls_and_sealed_guide reports mirror mirror_limits
             clocks_step_back slow_clock power_cut common_pause early_transaction http_standards second_address
             plan_on_one_machine plan_on_several_machines founded_in_devices member_keeps_its_key node_keys_rotate machine_lost reloading renewal node_down service_down damaged_node
             whole_trade subscription buy_choices bought_once licence_kinds cheating_seller killed_trade
             sealed_trade sealed_cheating_seller sealed_cheating_buyer sealed_empty_file sealed_kills
             whole_calls one_escrow call_limits calls_stopped lying_seller killed_calls
             backup_restore zeroed_sectors pruning two_archives damaged_archive lost_history pruned_rejoin snapshot_after_epochs all_validators_lost
             restored_ledger restored_while_following waits_are_named mirror_upgrade member_mirror
             serve_delivers serve_licences serve_changed_files serve_without_ledger serve_limits serve_on_a_server serve_faulty_store serve_calls serve_call_package
             publish_and_serve corrected_file
             quorum_margin old_vote_key key_used_twice clock_majority monitoring bench bench_many_parties
             approve approve_faults approve_many approve_every_proposal
             edition_desk batch_quotas market_year bank_days bank_kills bank_guide books_routes month_end accountant_guide
             sell_table rest_calls sell_openapi sell_an_api_guide buy_through_web_proxy refused_pin_is_remembered serve_with_a_spare serve_rebuilds_its_folder
             portal_serves_members host_for_sellers notices tariff employee_powers employees_trade team_guide
             sell sell_series sell_variations sell_many busy_node sm_trade sm_features
             wrong_tables late_address
             vote_key_in_token tls_key_in_token vote_key_behind_program
             hostile_peers hostile_clients api_contract printed_examples notation start_script four_organisations fifth_validator quick_start validators_change lost_logs init_asks_peers)
  add_test(NAME e2e_${case}
           COMMAND ${CMAKE_COMMAND} -E env PYTHONPYCACHEPREFIX=${PROJECT_BINARY_DIR}/pycache python3
                   ${CMAKE_CURRENT_SOURCE_DIR}/run.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${case})
  set_tests_properties(e2e_${case} PROPERTIES LABELS e2e TIMEOUT 300 PROCESSORS 2 COST 1000)
  if(CMAKE_CXX_FLAGS MATCHES "-fsanitize")
    # Its allocator would keep 256 MiB of what was freed: nobody could tell what a node holds.
    set_tests_properties(e2e_${case} PROPERTIES ENVIRONMENT "ASAN_OPTIONS=quarantine_size_mb=1;SANQUAN_SANITIZED=1")
  endif()
endforeach()
# These mostly wait for one command after another, so two can run side by side.
foreach(case sealed_trade sealed_cheating_seller sealed_cheating_buyer sealed_empty_file whole_trade subscription buy_choices bought_once licence_kinds cheating_seller guarantees alerts queries trade_doubts trade_oddities import_trades import_catalogue import_inventory journal desk statement_views policy_guide guides calls_and_sealed_guide reports mirror mirror_limits notation console cover_sheet
             usage bad_config bad_keys bad_directory printed_examples quick_start catalogue_search
             vote_key_in_token tls_key_in_token publish_and_serve corrected_file
             quorum_margin old_vote_key key_used_twice clock_majority monitoring bench bench_many_parties
             approve approve_faults approve_many approve_every_proposal
             edition_desk batch_quotas market_year bank_days bank_kills bank_guide books_routes month_end accountant_guide
             sell_table rest_calls sell_openapi sell_an_api_guide buy_through_web_proxy refused_pin_is_remembered serve_with_a_spare serve_rebuilds_its_folder
             portal_serves_members host_for_sellers notices tariff employee_powers employees_trade team_guide
             open_trades_upgrade sell sell_series sell_variations sell_many sm_trade sm_features whole_calls one_escrow call_limits calls_stopped lying_seller killed_calls
             restored_ledger restored_while_following waits_are_named mirror_upgrade member_mirror
             wrong_tables late_address slow_clock early_transaction http_standards second_address renewal node_down service_down)
  set_tests_properties(e2e_${case} PROPERTIES PROCESSORS 1 COST 0)
endforeach()
set_tests_properties(e2e_guarantees e2e_policy e2e_market_year PROPERTIES TIMEOUT 900 COST 2000)
# Where this user may mount nothing, not even in a namespace of its own.
set_tests_properties(e2e_disk_full e2e_read_only e2e_second_address PROPERTIES SKIP_RETURN_CODE 77)
if(SANQUAN_LONG OR DEFINED ENV{SANQUAN_LONG})
  add_test(NAME e2e_zeroed_everywhere
           COMMAND ${CMAKE_COMMAND} -E env PYTHONPYCACHEPREFIX=${PROJECT_BINARY_DIR}/pycache python3
                   ${CMAKE_CURRENT_SOURCE_DIR}/run.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} zeroed_everywhere)
  set_tests_properties(e2e_zeroed_everywhere PROPERTIES LABELS e2e TIMEOUT 900 PROCESSORS 2)
  set_tests_properties(e2e_sealed_kills e2e_kill_loop e2e_killed_calls e2e_power_cut e2e_idle e2e_sm_features e2e_market_year PROPERTIES TIMEOUT 1800)
endif()

# ./check takes one real path through every feature. The other cases are mostly faults, and wait for ./check --all.
set(everyday bank_guide month_end portal_serves_members sell_openapi buy_through_web_proxy sm_trade whole_calls one_escrow sealed_trade sheets_as_seen sell sell_series whole_trade approve edition_desk serve_delivers publish_and_serve agree walk quick_start usage queries api_contract guides calls_and_sealed_guide policy_guide desk journal books reports alerts statement_views console
             catalogue_search import_catalogue import_inventory trade_doubts import_trades mirror monitoring plan_on_one_machine backup_restore snapshot
             restored_ledger busy_node restart_all validators_change node_keys_rotate rules_upgrade)
list(TRANSFORM everyday PREPEND e2e_)
sanquan_thorough_except(${everyday})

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

sanquan_allow_for_sanitizers()
