# Every cell of a file passes through these folders, so they are always optimised.
sanquan_library(
  inspect_cells HOTTEST
  FOLDERS rows scan
  DEPENDS sanquan_support sanquan_import
  PRIVATE_DEPENDS PkgConfig::ARCHIVES PkgConfig::SPREADSHEETS ZLIB::ZLIB)
sanquan_library(inspect FOLDERS . DEPENDS sanquan_inspect_cells HEADERS commands)
