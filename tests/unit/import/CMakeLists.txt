sanquan_test(unit_import SOURCES catalogue_test.cc columns_test.cc harvest_test.cc held_rows_test.cc sheet_cells_test.cc trade_doubts_test.cc trade_import_test.cc
             DEPENDS sanquan_import LABELS unit TIMEOUT 300)
