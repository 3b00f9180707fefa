sanquan_test(unit_gateway SOURCES access_test.cc admission_gate_test.cc certificate_end_test.cc certificate_path_test.cc commands_test.cc console_test.cc dry_run_test.cc events_test.cc failover_test.cc gateway_test.cc history_index_test.cc history_test.cc issued_certificate.cc lagging_nodes_test.cc listing_test.cc openapi_test.cc proof_access_test.cc
                     payments_test.cc reading_test.cc refusal_test.cc request_head_test.cc submit_answers_test.cc transaction_view_test.cc unknown_outcome_test.cc
             DEPENDS sanquan_gateway sanquan_client sanquan_cli sanquan_sample_genesis sanquan_virtual_disk OpenSSL::SSL Threads::Threads LABELS "unit;threads")
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(unit_gateway_test PRIVATE -Wno-mismatched-new-delete)
endif()
sanquan_test(unit_journal SOURCES journal_page_test.cc journal_test.cc ../node/state_replay_test.cc DEPENDS sanquan_gateway sanquan_node sanquan_virtual_disk LABELS unit)
sanquan_test(unit_readers SOURCES background_threads_test.cc custody_test.cc extreme_operations_test.cc hidden_records_test.cc past_proofs_test.cc search_words_test.cc subscriptions_test.cc
             DEPENDS sanquan_gateway sanquan_client sanquan_contract_script sanquan_sample_genesis sanquan_virtual_disk Threads::Threads LABELS "unit;threads")
