// A gateway on a free port over a fake ledger, as clients find it.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <thread>

#include "client/lib/ledger_client.h"
#include "ledger/crypto/tls_certificate.h"
#include "node/gateway/gateway.h"
#include "tests/unit/gateway/fake_ledger.h"

namespace sanquan::node {

// A running gateway and the address under which clients find it.
struct Server {
    // `prepare` sees the ledger before the gateway does.
    explicit Server(GatewayLimits limits = {}, const std::filesystem::path& console_dir = {},
                    const std::filesystem::path& index_dir = {},
                    const std::function<void(FakeLedger&)>& prepare = {})
        : key(SigningKey::generate(KeyAlgorithm::kEcdsaP256)) {
        GatewayConfig config;
        config.host = "127.0.0.1";
        config.certificate_pem =
            make_self_signed_certificate(key, "test", 0, 4'000'000'000).value();
        config.key = tls_key_of(key).value();
        config.limits = limits;
        config.console_dir = console_dir;
        config.index_dir = index_dir;
        if (prepare) {
            prepare(ledger);
        }
        gateway = std::move(Gateway::start(std::move(config), ledger).value());
        address = {"test", "127.0.0.1", std::to_string(gateway->port()),
                   spki_hash(key).value().hex(), ""};
    }
    client::LedgerClient client() { return client::LedgerClient(ledger.chain(), {address}); }

    SigningKey key;
    FakeLedger ledger;
    std::unique_ptr<Gateway> gateway;
    client::NodeAddress address;
};

inline bool eventually(const std::function<bool()>& holds) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(20);
    while (!holds() && std::chrono::steady_clock::now() < deadline) {
        std::this_thread::yield();
    }
    return holds();
}

// An issue of money by X-BANK.
inline client::SignedTransaction sample_transaction(const Chain& chain, const SigningKey& key) {
    client::TransactionBuilder builder(chain, "X-BANK");
    wire::Operation operation;
    operation.mutable_issue_money()->set_to("X-BUYER");
    builder.add(operation);
    const auto unsigned_one = builder.build();
    return client::sign_transaction(*unsigned_one, {&key}).value();
}

}  // namespace sanquan::node
