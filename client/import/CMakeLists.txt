sanquan_library(
  import
  FOLDERS sheets+catalogues datasets+trades
  DEPENDS sanquan_support sanquan_display sanquan_model sanquan_json_format
  PRIVATE_DEPENDS PkgConfig::SPREADSHEETS PkgConfig::CATALOGUES
  HEADERS commands)
