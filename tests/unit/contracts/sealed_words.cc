// The words of guarantees/sealed.table.
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/listings/sealed_offer.h"
#include "contracts/market/market_rules.h"
#include "tests/support/sealed_copies.h"
#include "tests/unit/contracts/words.h"

namespace sanquan::contracts::testing {
namespace {

using Arguments = std::vector<std::string>;

Bytes message_named(const std::string& name) {
    const Bytes right = sanquan::testing::seeded_message(1, (2 * kSealedChunkBytes) + 100);
    Bytes wrong = right;
    ++wrong[kSealedChunkBytes];
    const std::map<std::string, Bytes> messages{{"right", right},
                                                {"wrong", wrong},
                                                {"short", right.substr(0, 2 * kSealedChunkBytes)},
                                                {"long", right + "x"},
                                                {"empty", ""}};
    return messages.at(name);
}

sanquan::testing::WholeCopy copy_named(const std::string& name) {
    return sanquan::testing::seal_whole(sanquan::testing::repeated_key('k'), message_named(name));
}

}  // namespace

Vocabulary sealed_words() {
    Vocabulary words;
    words.functions["file"] = [](const World&, const Arguments& arguments) {
        return escaped(sanquan::testing::content_of(message_named(arguments.at(0))).view());
    };
    words.functions["copy"] = [](const World&, const Arguments& arguments) {
        const auto copy = copy_named(arguments.at(0));
        return "root: '" + escaped(copy.root().view()) +
               "' length: " + std::to_string(copy.layout.length);
    };
    words.functions["chunk"] = [](const World&, const Arguments& arguments) {
        return copy_named(arguments.at(0)).proof(std::stoull(arguments.at(1))).ShortDebugString();
    };
    words.questions["seal"] = [](const World& world, const Arguments& arguments) {
        const auto seal = find_seal(world.state(), arguments.at(0));
        return std::string(seal ? step_of(*seal) : "none");
    };
    words.questions["sealable"] = [](const World& world, const Arguments& arguments) {
        const auto listing = find_listing(world.state(), arguments.at(0)).record;
        return std::string(
            text(decide_sealed_offer(world.state(), world.context().block(), listing)));
    };
    return words;
}

}  // namespace sanquan::contracts::testing
