file(GLOB tests CONFIGURE_DEPENDS *_test.cc)
sanquan_test(unit_import SOURCES ${tests}
             DEPENDS sanquan_import LABELS unit TIMEOUT 300)
