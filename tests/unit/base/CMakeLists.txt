sanquan_test(unit_base SOURCES amount_test.cc bytes_test.cc host_name_test.cc rfc3339_test.cc text_test.cc DEPENDS sanquan_base LABELS unit)
