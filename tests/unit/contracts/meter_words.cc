// The words of guarantees/meters.table.
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "ledger/codec/agreement.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/agreement_keys.h"
#include "ledger/model/meter_messages.h"
#include "ledger/model/state_keys.h"
#include "tests/support/sample_genesis.h"
#include "tests/unit/contracts/words.h"

namespace sanquan::contracts::testing {

Vocabulary meter_words() {
    Vocabulary words;
    // KEY: the field of OpenMeter.
    words.functions["meter_key"] = [](const World&, const std::vector<std::string>& arguments) {
        const PublicKey key = sanquan::testing::key_of(arguments.at(0)).public_key();
        return "key { algorithm: ED25519 key: \"" + escaped(key.bytes) + "\" }";
    };
    // KEY METER TOTAL: the signature alone.
    words.functions["total"] = [](const World& world, const std::vector<std::string>& arguments) {
        return escaped(sanquan::testing::key_of(arguments.at(0))
                           .sign(total_message(world.chain().id, arguments.at(1),
                                               std::stoull(arguments.at(2)))));
    };
    // AGREEMENT: the order of its first licence.
    words.functions["agreed_order"] = [](const World& world,
                                         const std::vector<std::string>& arguments) {
        return load_existing<wire::AgreementRecord>(world.state(), keys::agreement(arguments.at(0)))
            .licences(0)
            .order();
    };
    // GRANT: "COUNT:PAID".
    words.questions["used"] = [](const World& world, const std::vector<std::string>& arguments) {
        const auto usage = load<wire::UsageRecord>(world.state(), keys::use(arguments.at(0)))
                               .value_or(wire::UsageRecord());
        return std::to_string(usage.count()) + ':' +
               (usage.paid().empty() ? "0" : amount_of(usage.paid(0)).to_string());
    };
    return words;
}

}  // namespace sanquan::contracts::testing
