sanquan_test(unit_http SOURCES http_test.cc DEPENDS sanquan_http Threads::Threads LABELS "unit;threads")
