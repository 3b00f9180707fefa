file(GLOB tests CONFIGURE_DEPENDS *_test.cc)
sanquan_test(unit_bank SOURCES ${tests} DEPENDS sanquan_bank sanquan_books sanquan_sample_genesis LABELS unit)
