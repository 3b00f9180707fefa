sanquan_library(crypto
  # digest.cc comes first, because it asks for functions that OpenSSL has deprecated.
  # The later units have private names that the first one uses too.
  FOLDERS digest.cc+. token_*.cc+device_address.cc+tls_key.cc x509_rules.cc+x509_profile.cc+tls_certificate.cc
  DEPENDS sanquan_base
  PRIVATE_DEPENDS OpenSSL::Crypto PkgConfig::CRYPTOPP PkgConfig::NETTLE PkgConfig::P11KIT Threads::Threads
  HOTTEST)
