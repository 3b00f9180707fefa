sanquan_library(
  trade
  FOLDERS .+buy+call+sell+sell/*+publish+provide
  DEPENDS sanquan_support sanquan_sealing sanquan_seller sanquan_import sanquan_inspect
  PRIVATE_DEPENDS sanquan_http OpenSSL::Crypto PkgConfig::SPREADSHEETS PkgConfig::YAML Threads::Threads
  HEADERS commands)
