// Goal: rules version 1 gives every operation the receipt and the writes that release 1e4ed69 gave it.
// Method: apply the recorded blocks again and compare. README.md describes the lines of the recording.
#include <fstream>
#include <optional>
#include <sstream>
#include <string>

#include "contracts/apply_block.h"
#include "ledger/codec/block.pb.h"
#include "ledger/state/read_view.h"
#include "tests/support/catch.h"

namespace sanquan::contracts {
namespace {

// The next word, decoded from hexadecimal.
Bytes read_bytes(std::istream& words) {
    std::string hex;
    words >> hex;
    return from_hex(hex).value();
}

std::string digest_of(const StateWrites& writes) {
    std::string lines;
    for (const auto& [key, value] : writes) {
        lines += to_hex(key) + "=" + (value ? to_hex(*value) : "-") + "\n";
    }
    return hash(HashAlgorithm::kSha256, {lines}).hex().substr(0, 16);
}

wire::Receipt receipt_of(const Bytes& bytes) {
    wire::Receipt receipt;
    REQUIRE(receipt.ParseFromString(bytes));
    return receipt;
}

// The state of one story. It has no record of a rules version, so version 1 applies.
class Story final : public ReadView {
  public:
    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        const auto found = state_.find(key);
        return found == state_.end() ? std::nullopt : found->second;
    }

    void put(std::istream& words) {
        const Bytes key = read_bytes(words);
        state_[key] = read_bytes(words);
    }

    void apply(std::istream& words) {
        Chain chain;
        Height height;
        TimeMs time;
        bool is_demo = false;
        bool is_restart = false;
        words >> height.value >> time.value >> is_demo >> is_restart;
        chain.profile = is_demo ? ChainProfile::kDemo : ChainProfile::kProduction;
        Transaction transaction;
        REQUIRE(transaction.body.ParseFromString(read_bytes(words)));
        const Bytes receipt = read_bytes(words);
        transaction.id = TransactionId::from_bytes(receipt_of(receipt).transaction_id()).value();
        std::string writes;
        words >> writes;

        const BlockContext context = block_on(*this, chain, height, time, is_restart);
        const BlockResult block = apply_block(context, {&transaction}, *this);
        REQUIRE(block.valid);
        if (block.receipts.at(0) != receipt) {
            FAIL(transaction.body.ShortDebugString()
                 << "\nhad the receipt " << receipt_of(receipt).ShortDebugString()
                 << "\nand now has " << receipt_of(block.receipts.at(0)).ShortDebugString());
        }
        if (digest_of(block.writes) != writes) {
            FAIL(transaction.body.ShortDebugString() << "\nnow writes different records");
        }
        for (const auto& [key, value] : block.writes) {
            state_[key] = value;
        }
    }

  private:
    StateWrites state_;
};

TEST_CASE("Rules version 1 repeats every result of release 1e4ed69", "[released]") {
    std::ifstream file("stories.txt");
    std::optional<Story> story;
    std::string title;
    int blocks = 0;
    for (std::string line; std::getline(file, line);) {
        std::istringstream words(line);
        std::string kind;
        words >> kind;
        if (kind == "story") {
            title = line;
            story.emplace();
        } else if (kind == "put") {
            story.value().put(words);
        } else {
            INFO(title);
            story.value().apply(words);
            ++blocks;
        }
    }
    INFO("ctest -R released_stories runs this test in the folder of the unpacked recording");
    CHECK(blocks == 11081);
}

}  // namespace
}  // namespace sanquan::contracts
