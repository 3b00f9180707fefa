sanquan_library(
  import
  FOLDERS sheets+catalogues datasets+trades+offers
  DEPENDS sanquan_support sanquan_display sanquan_model sanquan_json_format
  PRIVATE_DEPENDS PkgConfig::SPREADSHEETS PkgConfig::OLD_SPREADSHEETS PkgConfig::CATALOGUES
  HEADERS commands)
