sanquan_test(unit_state SOURCES entry_cache_test.cc kept_records_test.cc overlay_test.cc state_index_test.cc DEPENDS sanquan_state LABELS unit)
