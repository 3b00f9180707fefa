sanquan_test(unit_store SOURCES block_store_test.cc leveldb_test.cc read_ahead_test.cc state_crash_test.cc state_proof_test.cc state_snapshot_test.cc state_store_test.cc state_threads_test.cc tombstone_store_test.cc verify_data_test.cc vote_log_test.cc DEPENDS sanquan_store sanquan_virtual_disk LABELS "unit;threads" TIMEOUT 600)
# Some of these files define the same names.
set_target_properties(unit_store_test PROPERTIES UNITY_BUILD_MODE GROUP)
set_source_files_properties(block_store_test.cc leveldb_test.cc state_crash_test.cc tombstone_store_test.cc verify_data_test.cc
                            PROPERTIES UNITY_GROUP first)
set_source_files_properties(read_ahead_test.cc state_snapshot_test.cc vote_log_test.cc PROPERTIES UNITY_GROUP second)
