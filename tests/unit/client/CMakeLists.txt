sanquan_test(unit_client SOURCES aliases_test.cc answer_test.cc approve_test.cc batcher_test.cc call_log_test.cc command_groups_test.cc patience_test.cc bench_load_test.cc code_lists_test.cc doctor_test.cc host_port_test.cc mirror_test.cc network_test.cc node_process_test.cc notation_test.cc notices_test.cc operation_examples_test.cc profile_test.cc program_test.cc serve_test.cc line_order_test.cc transaction_builder_test.cc transaction_file_test.cc verify_restart_test.cc watch_test.cc write_file_test.cc
             DEPENDS sanquan_cli sanquan_contracts sanquan_node_config sanquan_sample_genesis CLI11::CLI11 LABELS "unit;threads"
             TIMEOUT 600)
sanquan_test(unit_archives SOURCES archives_test.cc DEPENDS sanquan_cli sanquan_node LABELS "unit")
