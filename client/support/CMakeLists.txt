sanquan_library(
  support
  FOLDERS .
  DEPENDS sanquan_client sanquan_display fmt::fmt
  PRIVATE_DEPENDS OpenSSL::Crypto Threads::Threads
  HEADERS commands)
