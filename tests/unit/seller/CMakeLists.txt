file(GLOB tests CONFIGURE_DEPENDS *_test.cc)
sanquan_test(unit_seller SOURCES ${tests} DEPENDS sanquan_seller sanquan_http sanquan_sample_genesis Threads::Threads LABELS "unit;threads")
