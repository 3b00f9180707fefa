sanquan_library(
  trade
  FOLDERS . buy call
  DEPENDS sanquan_support sanquan_sealing
  PRIVATE_DEPENDS sanquan_http OpenSSL::Crypto Threads::Threads
  HEADERS commands)
