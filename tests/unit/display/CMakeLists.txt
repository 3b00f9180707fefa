sanquan_test(unit_display SOURCES csv_writer_test.cc time_text_test.cc word_tables_test.cc DEPENDS sanquan_display LABELS unit)
