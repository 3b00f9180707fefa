file(GLOB tests CONFIGURE_DEPENDS *_test.cc)
sanquan_test(unit_http SOURCES ${tests} DEPENDS sanquan_http Threads::Threads LABELS "unit;threads")
