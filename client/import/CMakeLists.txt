# An inspection passes gigabytes through this file, so it is always optimised.
sanquan_library(csv_rows SOURCES sheets/csv_rows.cc HOTTEST)
sanquan_library(
  import
  FOLDERS sheets+catalogues datasets+trades+offers
  EXCEPT sheets/csv_rows.cc
  DEPENDS sanquan_csv_rows sanquan_support sanquan_display sanquan_model sanquan_json_format
  PRIVATE_DEPENDS PkgConfig::SPREADSHEETS PkgConfig::OLD_SPREADSHEETS PkgConfig::CATALOGUES
  HEADERS commands)
