sanquan_test(unit_apply_block SOURCES admission_test.cc appeal_test.cc apply_block_test.cc block_aids_test.cc delivery_key_test.cc periods_test.cc receipt_facts_test.cc
                     party_records_test.cc registry_test.cc signed_transaction.cc versions_test.cc weight_test.cc
             DEPENDS sanquan_contracts sanquan_reports sanquan_sample_genesis LABELS unit)
sanquan_test(unit_rights SOURCES odrl_test.cc portions_test.cc rights_table_test.cc DEPENDS sanquan_contracts LABELS unit)
sanquan_test(unit_alerts SOURCES alerts_test.cc DEPENDS sanquan_reports LABELS unit)
add_library(sanquan_contract_world STATIC world.cc)
target_link_libraries(sanquan_contract_world PUBLIC sanquan_contracts sanquan_sample_genesis)
add_library(sanquan_contract_script STATIC asset_words.cc bank_words.cc edition_words.cc market_words.cc meter_words.cc node_words.cc party_words.cc script.cc sealed_words.cc server_words.cc world_run.cc)
target_link_libraries(sanquan_contract_script PUBLIC sanquan_contract_world sanquan_reports sanquan_test_main)
sanquan_unite(sanquan_contract_script)
sanquan_unoptimised(sanquan_contract_script)
sanquan_headers(sanquan_contract_script tests)
sanquan_headers(sanquan_contract_world hot)
sanquan_test(unit_asset_contracts SOURCES asset_invariants_test.cc asset_table_test.cc reads_test.cc
                     rights_in_contracts_test.cc rights_query_test.cc sources_test.cc
             DEPENDS sanquan_contract_script LABELS unit)
sanquan_test(unit_party_contracts SOURCES party_table_test.cc record_size_test.cc refusal_facts_test.cc
             DEPENDS sanquan_contract_script LABELS unit)
sanquan_test(unit_market_contracts SOURCES market_invariants_test.cc market_table_test.cc strangers_test.cc
                     whole_state_test.cc
             DEPENDS sanquan_contract_script LABELS unit)
sanquan_test(unit_reports SOURCES books_test.cc reports_test.cc DEPENDS sanquan_contract_script LABELS unit)
sanquan_test(unit_policy_set SOURCES policy_set_test.cc DEPENDS sanquan_contract_script LABELS unit)
sanquan_test(unit_guarantees SOURCES agreement_test.cc bank_test.cc gate_test.cc guarantees_test.cc meters_test.cc paid_once_test.cc rule_rows_test.cc statements_test.cc DEPENDS sanquan_contract_script LABELS unit)
# gcc 12 reports an impossible copy inside std::string's operator+ at -O2 (GCC bug 105651).
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(unit_asset_contracts_test PRIVATE -Wno-restrict)
  target_compile_options(sanquan_contract_script PRIVATE -Wno-restrict)
  target_compile_options(sanquan_contract_world PRIVATE -Wno-restrict)
endif()
