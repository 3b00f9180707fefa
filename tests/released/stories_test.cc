// Goal: a released rules version gives every operation the receipt and the writes that its release gave it.
// Method: apply the recorded blocks again and compare. README.md describes the lines of the recording.
#include <fstream>
#include <optional>
#include <set>
#include <sstream>
#include <string>

#include "contracts/apply_block.h"
#include "contracts/registry.h"
#include "ledger/codec/block.pb.h"
#include "ledger/model/weight.h"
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

// Which operations a recording accepts and refuses under one rules version.
struct Coverage {
    RulesVersion rules = kFirstRules;
    std::set<int> accepted = {};
    std::set<int> refused = {};
};

// The state of one story. Version 1 applies until it puts a record of a rules version.
class Story final : public ReadView {
  public:
    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        const auto found = state_.find(key);
        return found == state_.end() ? std::nullopt : found->second;
    }

    [[nodiscard]] bool may_hold(ByteView prefix) const override {
        const auto first = state_.lower_bound(prefix);
        return first != state_.end() && first->first.starts_with(prefix);
    }

    void put(std::istream& words) {
        const Bytes key = read_bytes(words);
        state_[key] = read_bytes(words);
        carried_.clear();
    }

    void erase(std::istream& words) {
        state_.erase(read_bytes(words));
        carried_.clear();
    }

    void apply(std::istream& words, Coverage& coverage) {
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
        const wire::Operation& operation = transaction.body.operations(0);
        if (std::size_t weight = 0; words >> weight && weight_of(operation) != weight) {
            FAIL(operation.ShortDebugString() << "\nno longer weighs " << weight);
        }
        for (std::string key_id; words >> key_id;) {
            transaction.signatures.emplace_back().set_key_id(from_hex(key_id).value());
        }

        const BlockContext context = block_on(*this, chain, height, time, is_restart);
        const BlockResult block = apply_block(context, {&transaction}, *this, {&carried_});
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
        if (context.rules == coverage.rules) {
            (receipt_of(receipt).code() == 0 ? coverage.accepted : coverage.refused)
                .insert(operation.kind_case());
        }
    }

  private:
    StateWrites state_;
    KeptRecords carried_{1'024};  // as the executor does; the release read every record afresh
};

void replay(const std::string& path, RulesVersion rules, int recorded_blocks) {
    std::ifstream file(path);
    Coverage coverage{rules};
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
        } else if (kind == "erase") {
            story.value().erase(words);
        } else {
            INFO(title);
            story.value().apply(words, coverage);
            ++blocks;
        }
    }
    INFO("ctest -R released_stories runs this test in the folder of the unpacked recording");
    REQUIRE(blocks == recorded_blocks);
    for (const Registration& contract : all_contracts()) {
        if (contract.since <= rules) {
            INFO(contract.rule.name);
            CHECK(coverage.accepted.contains(contract.kind));
            CHECK(coverage.refused.contains(contract.kind));
        }
    }
}

TEST_CASE("Rules version 1 repeats every result of release 1e4ed69", "[released]") {
    replay("1e4ed69.txt", 1, 11081);
}

TEST_CASE("Rules version 2 repeats every result of release dc14a9b", "[released]") {
    replay("dc14a9b.txt", 2, 14778);
}

TEST_CASE("Rules version 3 repeats every result of release 0985a185", "[released]") {
    replay("0985a185.txt", 3, 20350);
}

TEST_CASE("Rules version 4 repeats every result of release 83ee3b56", "[released]") {
    replay("83ee3b56.txt", 4, 24868);
}

TEST_CASE("Rules version 5 repeats every result of release a6ea7f9c", "[released]") {
    replay("a6ea7f9c.txt", 5, 28040);
}

}  // namespace
}  // namespace sanquan::contracts
