// Goal: neither a kept key nor a kept verdict admits what a fresh look at the state would refuse.
// Method: states above the sample genesis differ in one record; a verdict from one of them is shown to the others.
#include "node/executor/admission_view.h"

#include "ledger/codec/canonical.h"
#include "ledger/model/state_keys.h"
#include "ledger/store/memory_kv_store.h"
#include "ledger/store/state_store.h"
#include "tests/support/catch.h"
#include "tests/support/virtual_disk.h"
#include "tests/unit/contracts/signed_transaction.h"

namespace sanquan::testing {
namespace {

class SignerStates {
  public:
    SignerStates() {
        StateOptions options;
        options.hash = genesis_.chain.hash;
        options.tombstones = std::make_shared<MemoryKvStore>();
        store_ = *StateStore::open(disk_, "/state", options);
        node::ExecutedBlock nothing;
        nothing.state = store_->head();
        first_ = above(nothing, *contracts::genesis_state(genesis_));
    }

    node::ExecutedBlock above(const node::ExecutedBlock& parent, const StateWrites& writes) {
        node::ExecutedBlock block;
        block.header.height = parent.height().next();
        block.state = *store_->extend(parent.state, block.height(), writes);
        block.signers = node::signers_after(parent, writes);
        return block;
    }

    template <typename Change>
    node::ExecutedBlock with_key(const Change& change) {
        const Bytes key = keys::key(transaction_.signatures.front().key_id());
        wire::KeyRecord record;
        REQUIRE(record.ParseFromString(first_.state->get(key).value_or("")));
        change(record);
        return above(first_, {{key, encode(record)}});
    }

    [[nodiscard]] Result<node::Admission> admit(const node::ExecutedBlock& parent) const {
        return node::AdmissionView(parent).admit(transaction_, block_on(parent, 1),
                                                 [](const auto&...) { return true; });
    }

    [[nodiscard]] Code again(const node::ExecutedBlock& parent, const node::Admission& earlier,
                             std::uint64_t later_ms = 1) const {
        const Status status = node::AdmissionView(parent).admit_again(
            transaction_, block_on(parent, later_ms), earlier);
        return status ? Code::kOk : status.error().code;
    }

    [[nodiscard]] const node::ExecutedBlock& first() const { return first_; }
    [[nodiscard]] std::uint64_t start_ms() const { return genesis_header(genesis_).time.value; }

  private:
    [[nodiscard]] contracts::BlockContext block_on(const node::ExecutedBlock& parent,
                                                   std::uint64_t later_ms) const {
        return contracts::block_on(*parent.state, genesis_.chain, parent.height().next(),
                                   TimeMs{start_ms() + later_ms});
    }

    Genesis genesis_ = decoded_sample();
    Transaction transaction_ = signed_transaction(
        genesis_, body_of(genesis_, "X-BANK", {issue("X-OW", 1, "r")}), {"X-BANK"});
    tests::VirtualDisk disk_;
    std::unique_ptr<StateStore> store_;
    node::ExecutedBlock first_;
};

TEST_CASE("a revoked key is refused, whatever was kept of it", "[node][admission]") {
    SignerStates states;
    const auto earlier = states.admit(states.first());
    REQUIRE(earlier);
    REQUIRE(earlier->signers != nullptr);
    const auto revoked = states.with_key([&](auto& key) { key.set_revoked_ms(states.start_ms()); });
    const auto later = states.above(revoked, {{keys::asset("A"), "x"}});
    for (const auto* parent : {&revoked, &later}) {
        CHECK(states.again(*parent, *earlier) == Code::kKeyRevoked);
        CHECK_FALSE(states.admit(*parent));
        // The block that revoked it may never become final.
        CHECK(states.admit(states.first()));
        CHECK(states.again(states.first(), *earlier) == Code::kOk);
    }
}

TEST_CASE("a kept verdict ends with its key and with its transaction", "[node][admission]") {
    SignerStates states;
    const auto ending =
        states.with_key([&](auto& key) { key.set_valid_until_ms(states.start_ms() + 100); });
    const auto earlier = states.admit(ending);
    REQUIRE(earlier);
    CHECK(states.again(ending, *earlier, 99) == Code::kOk);
    CHECK(states.again(ending, *earlier, 100) == Code::kKeyRevoked);
    CHECK(states.again(states.first(), *states.admit(states.first()), 60'001) == Code::kExpired);
}

TEST_CASE("only a block that says who may sign ends the kept verdicts", "[node][admission]") {
    SignerStates states;
    const auto is_kept = [&](const Bytes& key) {
        return node::signers_after(states.first(), {{key, std::nullopt}}) == states.first().signers;
    };
    CHECK(is_kept(keys::asset("A")));
    CHECK(is_kept(keys::order("O-1")));
    CHECK_FALSE(is_kept(keys::organisation("X-BANK")));
    CHECK_FALSE(is_kept(keys::parameter("p")));
}

}  // namespace
}  // namespace sanquan::testing
