sanquan_test(unit_node SOURCES admission_view_test.cc block_memory_test.cc block_rules_test.cc block_time_test.cc carried_records_test.cc checked_range_test.cc clock_skew_test.cc commit_crash_test.cc committer_test.cc config_example_test.cc config_test.cc effects_runner_test.cc epoch_ends_test.cc executor_bench.cc executor_test.cc forged_signatures_test.cc framing_test.cc gathering_test.cc health_watch_test.cc inbox_test.cc intake_test.cc log_limiter_test.cc missing_blocks_test.cc
                                outcome_waiters_test.cc past_view_test.cc peer_message_test.cc peer_network_test.cc penalty_box_test.cc prover_test.cc range_plan_test.cc
                                range_server_test.cc read_ahead_test.cc replay_test.cc snapshot_join_test.cc strand_test.cc
                                tx_pool_test.cc upgrade_test.cc vote_recorder_test.cc worker_pool_test.cc writes_server_test.cc ../contracts/signed_transaction.cc
                     DEPENDS sanquan_node sanquan_logged_errors sanquan_sample_genesis sanquan_virtual_disk LABELS "unit;threads" TIMEOUT 300)
sanquan_test(node_network SOURCES finality_check_test.cc forged_snapshot_test.cc hostile_validator_test.cc network_test.cc verify_data_test.cc DEPENDS sanquan_test_network LABELS "network;threads" TIMEOUT 300)
sanquan_test(node_epoch SOURCES epoch_test.cc DEPENDS sanquan_test_network LABELS "network;threads" TIMEOUT 300)
sanquan_test(node_restart SOURCES last_blocks.cc restart_test.cc DEPENDS sanquan_test_network LABELS "network;threads" TIMEOUT 300)
# contracts::apply_block, check_admission and admit stand behind the test's own functions here, so that no such door is
# in the node itself.
sanquan_test(node_divergence SOURCES divergence_test.cc DEPENDS sanquan_test_network sanquan_logged_errors LABELS "network;threads" TIMEOUT 300)
target_link_options(
  node_divergence_test
  PRIVATE
    "LINKER:--wrap=_ZN7sanquan9contracts11apply_blockERKNS0_12BlockContextERKSt6vectorIPKNS_11TransactionESaIS7_EERKNS_8ReadViewERKNS0_9BlockAidsE"
    "LINKER:--wrap=_ZN7sanquan9contracts15check_admissionERKNS_11TransactionERKNS0_12BlockContextERKNS_8ReadViewERKSt8functionIFbRKNS_9PublicKeyESt17basic_string_viewIcSt11char_traitsIcEESH_EE"
    "LINKER:--wrap=_ZN7sanquan9contracts5admitERKNS_11TransactionERKNS0_12BlockContextERKNS_8ReadViewERKSt8functionIFbRKNS_9PublicKeyESt17basic_string_viewIcSt11char_traitsIcEESH_EE")
