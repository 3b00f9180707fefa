file(GLOB tests CONFIGURE_DEPENDS *_test.cc)
sanquan_test(unit_publish SOURCES ${tests}
             DEPENDS sanquan_trade sanquan_sample_genesis LABELS "unit;threads")
