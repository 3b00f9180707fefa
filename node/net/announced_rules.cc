#include "node/net/announced_rules.h"

#include <openssl/ssl.h>

#include <string>
#include <vector>

#include "ledger/base/assert.h"
#include "ledger/base/bytes.h"

namespace sanquan::node {
namespace {

std::string protocol_name(RulesVersion rules) { return "sanquan-rules/" + std::to_string(rules); }

// Newest first, each name after its length (RFC 7301, 3.1).
const std::vector<unsigned char>& protocol_list() {
    static const auto kList = [] {
        std::string list;
        for (RulesVersion rules = kNewestRules; rules > kFirstRules; --rules) {
            const std::string name = protocol_name(rules);
            list += static_cast<char>(name.size());
            list += name;
        }
        return std::vector<unsigned char>(list.begin(), list.end());
    }();
    return kList;
}

int select_protocol(SSL* /*connection*/, const unsigned char** chosen, unsigned char* chosen_size,
                    const unsigned char* offered, unsigned offered_size, void* /*argument*/) {
    const auto& own = protocol_list();
    unsigned char* match = nullptr;
    if (SSL_select_next_proto(&match, chosen_size, own.data(), static_cast<unsigned>(own.size()),
                              offered, offered_size) != OPENSSL_NPN_NEGOTIATED) {
        return SSL_TLSEXT_ERR_NOACK;
    }
    *chosen = match;
    return SSL_TLSEXT_ERR_OK;
}

}  // namespace

void announce_rules(SSL_CTX* context) {
    const auto& own = protocol_list();
    const int failed =
        SSL_CTX_set_alpn_protos(context, own.data(), static_cast<unsigned>(own.size()));
    SANQUAN_ASSERT(failed == 0);
    SSL_CTX_set_alpn_select_cb(context, select_protocol, nullptr);
}

RulesVersion common_rules(const SSL* connection) {
    const unsigned char* name = nullptr;
    unsigned size = 0;
    SSL_get0_alpn_selected(connection, &name, &size);
    RulesVersion rules = kNewestRules;
    while (rules > kFirstRules && as_view(name, size) != protocol_name(rules)) {
        --rules;
    }
    return rules;
}

}  // namespace sanquan::node
