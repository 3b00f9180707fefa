# libsanquan: what programs outside need to build, submit, follow and verify; no node code inside.
sanquan_library(
  client
  FOLDERS .
  DEPENDS sanquan_model sanquan_json_format sanquan_json sanquan_toml sanquan_voucher
  PRIVATE_DEPENDS OpenSSL::SSL Threads::Threads
  HEADERS hot)
# gcc 12 takes Asio's recycling of coroutine frames for a mismatched delete.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(sanquan_client PRIVATE -Wno-mismatched-new-delete)
endif()
