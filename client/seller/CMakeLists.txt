# Every paid call passes through here, so it is always optimised.
sanquan_library(paid_calls FOLDERS calls DEPENDS sanquan_http PRIVATE_DEPENDS OpenSSL::Crypto ZLIB::ZLIB HEADERS hot)
sanquan_library(
  seller
  FOLDERS .+apis+delivery+health+storage+sealed+host
  DEPENDS sanquan_support sanquan_sealing
  PRIVATE_DEPENDS sanquan_http sanquan_inspect_cells sanquan_paid_calls OpenSSL::Crypto Threads::Threads
  HEADERS commands)
