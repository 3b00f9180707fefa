sanquan_test(unit_crypto
  SOURCES digest_test.cc ed25519_test.cc key_address_test.cc key_store_test.cc signature_test.cc
          tls_certificate_test.cc verdict_memory_test.cc ed25519_table_test.cc frequent_signers_test.cc
  DEPENDS sanquan_crypto OpenSSL::Crypto PkgConfig::CRYPTOPP ${CMAKE_DL_LIBS}
  LABELS "unit;threads")
sanquan_test(unit_token SOURCES token_keys_test.cc DEPENDS sanquan_crypto PkgConfig::P11KIT ${CMAKE_DL_LIBS} LABELS unit)
