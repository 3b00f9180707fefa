// Peers tell each other in the TLS handshake (ALPN) which rules versions their programs know.
//
// Hello cannot carry it, because the first release refuses unknown fields there. That release ignores ALPN, and so counts
// as version 1. Called on the network thread.
#pragma once

#include <openssl/types.h>

#include "ledger/model/rules_version.h"

namespace sanquan::node {

// Offers this program's versions when dialling, and picks the newest common one when accepting.
void announce_rules(SSL_CTX* context);

// The newest version that both ends of a finished handshake know.
RulesVersion common_rules(const SSL* connection);

}  // namespace sanquan::node
