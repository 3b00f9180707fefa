sanquan_library(store
  SOURCES block_import.cc block_records.cc block_store.cc check_report.cc data_directory.cc disk_file.cc env.cc file_check.cc leveldb_tables.cc leveldb_env.cc leveldb_store.cc leveldb_tail.cc leveldb_witness.cc
          memory_kv_store.cc posix_env.cc state_checkpoint.cc state_import.cc state_log.cc
          state_recovery.cc state_store.cc state_trim.cc storage_faults.cc sync_witness.cc tombstone_store.cc
          verify_data.cc vote_log.cc
  ALONE data_directory.cc state_checkpoint.cc state_log.cc state_store.cc
  DEPENDS sanquan_state sanquan_proof
  PRIVATE_DEPENDS leveldb Threads::Threads
  HEADERS hot)
