// A node's certificate for clients that check the host instead of a pin, such as Prometheus and curl.
#pragma once

#include "ledger/crypto/tls_certificate.h"

namespace sanquan {

// Like make_self_signed_certificate(), but also valid for `host` if that is a host name or an IP address.
Result<Bytes> make_host_certificate(const SigningKey& key, std::string_view common_name,
                                    std::string_view host, std::int64_t not_before,
                                    std::int64_t not_after);

}  // namespace sanquan
