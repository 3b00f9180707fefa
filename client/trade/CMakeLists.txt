sanquan_library(
  trade
  FOLDERS .
  DEPENDS sanquan_support sanquan_sealing
  PRIVATE_DEPENDS OpenSSL::Crypto Threads::Threads
  HEADERS commands)
