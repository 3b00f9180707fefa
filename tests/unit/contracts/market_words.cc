// The words of the market's table.
#include "contracts/core/records.h"
#include "contracts/market/ownership/sale_terms.h"
#include "contracts/money/balances.h"
#include "contracts/rights/as_seen.h"
#include "ledger/base/limits.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/state_keys.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/words.h"

namespace sanquan::contracts::testing {

Vocabulary market_words() {
    Vocabulary vocabulary;
    vocabulary.questions["balance"] = [](const World& world,
                                         const std::vector<std::string>& arguments) {
        return balance_of(world.state(), arguments.at(0), arguments.at(1)).to_string();
    };
    vocabulary.functions["usage_grant"] = [](const World& world,
                                             const std::vector<std::string>& arguments) {
        const auto order = load<wire::OrderRecord>(world.state(), keys::order(arguments.at(0)));
        REQUIRE(order.has_value());
        return order->usage_grant();
    };
    vocabulary.commands["occupy"] = [](World& world, const std::vector<std::string>& arguments) {
        world.state().put(keys::join({arguments.at(0), world.next_id(arguments.at(1))}), Bytes());
    };
    // ASSET HOLDER GRANT: the holder's list is full of that grant.
    vocabulary.commands["crammed"] = [](World& world, const std::vector<std::string>& arguments) {
        wire::HolderRecord held;
        for (std::size_t i = 0; i < limits::kHolderGrantsMax; ++i) {
            held.add_grants(arguments.at(2));
        }
        store(world.state(), keys::right(arguments.at(0), arguments.at(1)), held);
    };
    vocabulary.functions["sale_grants"] = [](const World& world,
                                             const std::vector<std::string>& arguments) {
        return escaped(sale_terms(world.state(), world.chain(), arguments.at(0)).grants);
    };
    vocabulary.functions["seen"] = [](const World& world,
                                      const std::vector<std::string>& arguments) {
        return escaped(present_as_seen(world.state(), world.chain(), arguments.at(0)).view());
    };
    vocabulary.questions["officer"] = [](const World& world,
                                         const std::vector<std::string>& arguments) {
        return load_existing<wire::AssetRecord>(world.state(), keys::asset(arguments.at(0)))
            .responsible_officer();
    };
    // KEY: "OW1:7500,OW2:2500" for an asset or a company's stakes.
    vocabulary.questions["holders"] = [](const World& world,
                                         const std::vector<std::string>& arguments) {
        const std::string& key = arguments.at(0);
        const auto holders = key.starts_with("asset/")
                                 ? load_existing<wire::AssetRecord>(world.state(), key).owners()
                                 : load_existing<wire::StakesRecord>(world.state(), key).owners();
        std::string text;
        for (const wire::OwnershipShare& holder : holders) {
            text.append(text.empty() ? "" : ",")
                .append(holder.organisation())
                .append(":")
                .append(std::to_string(holder.basis_points()));
        }
        return text;
    };
    vocabulary.functions["newest_grant"] =
        [](const World& world, const std::vector<std::string>& arguments) -> std::string {
        return *load_existing<wire::GrantIndexRecord>(world.state(), keys::grants(arguments.at(0)))
                    .grants()
                    .rbegin();
    };
    return vocabulary;
}

}  // namespace sanquan::contracts::testing
