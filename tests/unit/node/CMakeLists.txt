# contracts::apply_block, check_admission and admit stand behind the test's own functions here, so that no such door is
# in the node itself. That takes a program of its own.
sanquan_test(node_divergence SOURCES divergence_test.cc DEPENDS sanquan_test_network LABELS network threads)
target_link_options(
  node_divergence_test
  PRIVATE
    "LINKER:--wrap=_ZN7sanquan9contracts11apply_blockERKNS0_12BlockContextERKSt6vectorIPKNS_11TransactionESaIS7_EERKNS_8ReadViewERKNS0_9BlockAidsE"
    "LINKER:--wrap=_ZN7sanquan9contracts15check_admissionERKNS_11TransactionERKNS0_12BlockContextERKNS_8ReadViewERKSt8functionIFbRKNS_9PublicKeyESt17basic_string_viewIcSt11char_traitsIcEESH_EE"
    "LINKER:--wrap=_ZN7sanquan9contracts5admitERKNS_11TransactionERKNS0_12BlockContextERKNS_8ReadViewERKSt8functionIFbRKNS_9PublicKeyESt17basic_string_viewIcSt11char_traitsIcEESH_EE")

sanquan_test(node_network IN node_test/node LABELS network threads
             SOURCES finality_check_test.cc forged_snapshot_test.cc hostile_validator_test.cc network_test.cc verify_data_test.cc)
sanquan_test(node_epoch IN node_test/node SOURCES epoch_test.cc LABELS network threads)
sanquan_test(node_restart IN node_test/node SOURCES restart_test.cc HELPERS last_blocks.cc LABELS network threads)
sanquan_test(unit_node IN node_test/node SOURCES . HELPERS executor_bench.cc LABELS unit threads)
