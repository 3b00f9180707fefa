sanquan_library(crypto
  SOURCES digest.cc ec_signature.cc ed25519.cc key_store.cc private_pem.cc random.cc secret.cc
          signature.cc signing_key.cc tls_certificate.cc verdict_memory.cc x509_names.cc
          x509_chain.cc x509_profile.cc x509_rules.cc
          ed25519_field.cc ed25519_point.cc ed25519_table.cc frequent_signers.cc
          ed25519_self_test.cc
          aes_ctr.cc derived_key.cc sha256_steps.cc
          device_address.cc device_pin.cc key_address.cc key_device.cc program_link.cc tls_key.cc
          token_keys.cc token_link.cc token_modules.cc
  ALONE device_address.cc tls_certificate.cc tls_key.cc token_keys.cc token_link.cc token_modules.cc
        x509_profile.cc x509_rules.cc
  DEPENDS sanquan_base
  PRIVATE_DEPENDS OpenSSL::Crypto PkgConfig::CRYPTOPP PkgConfig::P11KIT Threads::Threads)
