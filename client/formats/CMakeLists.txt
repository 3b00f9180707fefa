sanquan_library(
  formats
  FOLDERS sheets catalogues
  DEPENDS sanquan_display sanquan_model sanquan_json_format
  PRIVATE_DEPENDS PkgConfig::SPREADSHEETS PkgConfig::CATALOGUES
  HEADERS commands)
