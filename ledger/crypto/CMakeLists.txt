sanquan_library(crypto
  SOURCES digest.cc ec_signature.cc ed25519.cc key_store.cc private_pem.cc random.cc secret.cc
          signature.cc signing_key.cc tls_certificate.cc verdict_memory.cc x509_names.cc
          x509_chain.cc x509_profile.cc x509_rules.cc
          ed25519_field.cc ed25519_point.cc ed25519_table.cc frequent_signers.cc
          aes_ctr.cc sha256_steps.cc
  ALONE x509_profile.cc x509_rules.cc
  DEPENDS sanquan_base
  PRIVATE_DEPENDS OpenSSL::Crypto PkgConfig::CRYPTOPP)
