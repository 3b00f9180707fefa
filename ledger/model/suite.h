// How a network's suite is named, and which keys it makes. docs/operate/sm-suite.md says what a suite covers. Pure.
#pragma once

#include <optional>
#include <string_view>

#include "ledger/crypto/signature.h"
#include "ledger/model/chain.h"
#include "ledger/model/rules_version.h"

namespace sanquan {

// The genesis parameter that is 1 under the SM suite, and absent otherwise. No proposal can set it.
constexpr std::string_view kSmSuiteParameter = "suite.sm";

constexpr RulesVersion kFirstRulesWithSuites = 3;

// The spelling of plans, profiles and APIs.
constexpr std::string_view name(Suite suite) { return suite == Suite::kSm ? "sm" : "standard"; }

constexpr std::optional<Suite> parse_suite(std::string_view text) {
    for (const Suite suite : {Suite::kStandard, Suite::kSm}) {
        if (text == name(suite)) {
            return suite;
        }
    }
    return std::nullopt;
}

// The algorithm of a new organisation, delivery, meter or vote key.
constexpr KeyAlgorithm key_algorithm(Suite suite) {
    return suite == Suite::kSm ? KeyAlgorithm::kSm2 : KeyAlgorithm::kEd25519;
}

// The name that people read.
constexpr std::string_view label(HashAlgorithm algorithm) {
    return algorithm == HashAlgorithm::kSm3 ? "SM3" : "SHA-256";
}

}  // namespace sanquan
