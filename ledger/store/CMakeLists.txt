sanquan_library(store
  # The later units have private names that the first one uses too.
  FOLDERS . state_store.cc+state_log.cc+data_directory.cc state_checkpoint.cc
  DEPENDS sanquan_state sanquan_proof
  PRIVATE_DEPENDS leveldb Threads::Threads
  HEADERS hot)
