sanquan_test(unit_client SOURCES bench_load_test.cc catalogue_test.cc code_lists_test.cc doctor_test.cc harvest_test.cc host_port_test.cc mirror_test.cc network_test.cc node_process_test.cc notation_test.cc operation_examples_test.cc profile_test.cc program_test.cc trade_import_test.cc transaction_builder_test.cc transaction_file_test.cc verify_restart_test.cc watch_test.cc write_file_test.cc
             DEPENDS sanquan_cli sanquan_contracts sanquan_node_config sanquan_sample_genesis CLI11::CLI11 LABELS "unit;threads"
             TIMEOUT 600)
