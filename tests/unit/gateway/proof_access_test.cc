// Goal: a state proof does not expose another party's secret through a neighbour, and entitled readers keep theirs.
// Method: a real state store makes the proofs, and members and strangers ask a gateway for them.
#include "ledger/base/amount.h"
#include "ledger/codec/proof.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_stop.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/store/memory_kv_store.h"
#include "ledger/store/state_store.h"
#include "tests/support/catch.h"
#include "tests/support/sample_genesis.h"
#include "tests/support/virtual_disk.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

std::string nth_asset(std::uint64_t serial) { return format(AssetCode{"530000", "S01", serial}); }

// X-OWNER owns asset 1 and organises tender T-1. X-A and X-F are its customers and bidders; X-D is curious.
class ProvenState {
  public:
    ProvenState() {
        for (const char* member : {"X-A", "X-D", "X-F", "X-OWNER"}) {
            server_.ledger.add_member(member, testing::key_of(member));
        }
        server_.ledger.add_member("X-BANK", testing::key_of("X-BANK"), wire::SETTLEMENT_BANK);
        server_.ledger.add_member("X-AUDIT", testing::key_of("X-AUDIT"), wire::AUDITOR);
        StateOptions options;
        options.tombstones = std::make_shared<MemoryKvStore>();
        store_ = StateStore::open(disk_, "/state", options).value();

        wire::AssetRecord asset;
        asset.add_owners()->set_organisation("X-OWNER");
        wire::TenderRecord tender;
        tender.set_organiser("X-OWNER");
        wire::BalanceRecord balance;
        balance.set_amount(Amount(100).encode());
        StateWrites writes{{keys::asset(nth_asset(1)), encode(asset)},
                           {keys::tender("T-1"), encode(tender)},
                           {keys::balance("X-D", "CNY"), encode(balance)},
                           {keys::right(nth_asset(2), "X-F"), ""},
                           {keys::escrow("O-1"), ""},
                           {keys::epochs(), ""},
                           {keys::network(), ""},
                           {keys::sector("S01"), ""}};
        for (const char* party : {"X-A", "X-F"}) {
            writes[keys::balance(party, "CNY")] = encode(balance);
            writes[keys::right(nth_asset(1), party)] = "";
            writes[keys::bid("T-1", party)] = "";
        }
        commit(writes);
    }

    void commit(const StateWrites& writes) {
        const Height height = store_->height().next();
        REQUIRE(store_->commit(store_->extend(store_->head(), height, writes).value()));
        for (const auto& [key, value] : writes) {
            if (value) {
                server_.ledger.view().entries[key] = *value;
            } else {
                server_.ledger.view().entries.erase(key);
            }
        }
    }

    // An empty `who` is anonymous; `at` 0 asks about the present.
    Code ask(const std::string& who, const std::string& key, std::uint64_t at = 0) {
        const auto head = store_->head();
        auto proof = at == 0 ? head->prove_held(key) : head->prove_held_at(key, Height{at});
        if (!proof) {
            proof = at == 0 ? head->prove_absent(key) : head->prove_absent_at(key, Height{at});
        }
        wire::Voucher voucher;
        voucher.mutable_state()->set_key(key);
        voucher.mutable_state()->set_proof(proof.value());
        server_.ledger.prove_with(encode(voucher));

        auto client = server_.client();
        const auto secret = testing::key_of(who);
        client.authenticate_with(who.empty() ? nullptr : &secret);
        const auto answer = client.get_file("/v1/proofs/state?key=" + key +
                                            (at == 0 ? "" : "&at=" + std::to_string(at)));
        return answer ? Code::kOk : answer.error().code;
    }

  private:
    Server server_;
    tests::VirtualDisk disk_;
    std::unique_ptr<StateStore> store_;
};

TEST_CASE("an id outside its place in a key opens nothing", "[gateway][proof]") {
    ProvenState state;
    const std::uint64_t at = GENERATE(0U, 1U);
    for (const std::string& stem : std::vector<std::string>{
             "balance/X-A/CNY/", "balance/X-A/", "escrow/O-1/", "escrow/", "bid/T-1/0/",
             "right/" + nth_asset(1) + "/0/", "bid/", "unknown/", ""}) {
        CAPTURE(stem, at);
        CHECK(state.ask("X-D", stem + "X-D", at) == Code::kForbidden);
        CHECK(state.ask("X-OWNER", stem + nth_asset(1), at) == Code::kForbidden);
    }
}

TEST_CASE("absence is not proven beside another party's secret", "[gateway][proof]") {
    ProvenState state;
    const std::uint64_t at = GENERATE(0U, 1U);
    for (const std::string& key :
         std::vector<std::string>{"balance/X-D/AAA", "bid/T-0/X-D", "bid/T-1/X-D",
                                  keys::right(nth_asset(1), "X-D"), "franchise/0", "currency/A"}) {
        CAPTURE(key, at);
        CHECK(state.ask("X-D", key, at) == Code::kForbidden);
        CHECK(state.ask("X-AUDIT", key, at) == Code::kOk);
    }
    // Public ranges begin after an escrow, a bid and a right.
    for (const char* key : {"franchise/0", "currency/A", "role"}) {
        CAPTURE(key, at);
        CHECK(state.ask("", key, at) == Code::kAuthenticationRequired);
    }
    // Overseeing the bids does not open the balance before them.
    CHECK(state.ask("X-OWNER", "bid/T-1/0", at) == Code::kForbidden);
}

TEST_CASE("a record beside an order or a grant is open to their parties alone",
          "[gateway][proof]") {
    ProvenState state;
    wire::OrderRecord order;
    order.set_asset(nth_asset(1));
    order.set_buyer("X-A");
    wire::DisputeRecord dispute;
    dispute.set_buyer("X-A");
    wire::GrantRecord grant;
    grant.set_asset(nth_asset(1));
    grant.set_holder("X-A");
    wire::StopAppeal appeal;
    appeal.set_by("X-A");
    state.commit({{keys::order("O-1"), encode(order)},
                  {keys::dispute("O-1"), encode(dispute)},
                  {keys::grant("G-1"), encode(grant)}});
    const StateWrites beside{{"deposit/O-1", ""},
                             {"hearing/O-1", ""},
                             {"order-sale/O-1", ""},
                             {"revocation/grant/G-1", ""},
                             {"stop-appeal/grant/G-1/revocation/-/X-A", encode(appeal)}};
    state.commit(beside);
    for (const auto& write : beside) {
        const Bytes& key = write.first;
        CAPTURE(key);
        CHECK(state.ask("X-A", key) == Code::kOk);
        CHECK(state.ask("X-OWNER", key) == Code::kOk);
        CHECK(state.ask("X-F", key) == Code::kForbidden);
        CHECK(state.ask("", key) == Code::kAuthenticationRequired);
    }
}

TEST_CASE("entitled readers keep their proofs of absence", "[gateway][proof]") {
    ProvenState state;
    const std::uint64_t at = GENERATE(0U, 1U);
    for (const char* stranger : {"X-0", "X-D", "X-Z"}) {
        CAPTURE(stranger, at);
        CHECK(state.ask("X-OWNER", keys::right(nth_asset(1), stranger), at) == Code::kOk);
        CHECK(state.ask("X-BANK", keys::balance(stranger, "AAA"), at) == Code::kOk);
    }
    CHECK(state.ask("X-OWNER", "bid/T-1/X-D", at) == Code::kOk);
    CHECK(state.ask("X-D", "balance/X-D/USD", at) == Code::kOk);
    for (const std::string& key :
         {keys::asset("0"), keys::asset(nth_asset(9)), keys::sector("S02"), keys::tender("T-2")}) {
        CAPTURE(key, at);
        CHECK(state.ask("", key, at) == Code::kOk);
    }
}

TEST_CASE("a proof of the past is judged by the neighbours that it shows", "[gateway][proof]") {
    ProvenState state;
    REQUIRE(state.ask("X-D", "node/a", 1) == Code::kForbidden);  // the next key is a right
    state.commit({{keys::escrow("O-1"), std::nullopt}, {keys::region("53"), ""}});
    CHECK(state.ask("X-D", "franchise/0") == Code::kOk);
    CHECK(state.ask("X-D", "franchise/0", 1) == Code::kForbidden);

    // The entry that replaced the neighbour is part of the proof, and names a later key.
    CHECK(state.ask("X-D", "node/a", 2) == Code::kOk);
    state.commit({{keys::objection(nth_asset(1), "X-A"), ""}});
    CHECK(state.ask("X-D", "node/a", 2) == Code::kForbidden);
}

TEST_CASE("parties prove their records, but a bid does not name a rival", "[gateway][proof]") {
    ProvenState state;
    const std::uint64_t at = GENERATE(0U, 1U);
    CHECK(state.ask("X-F", "balance/X-F/CNY", at) == Code::kOk);
    CHECK(state.ask("X-A", keys::right(nth_asset(1), "X-A"), at) == Code::kOk);
    CHECK(state.ask("X-A", "bid/T-1/X-A", at) == Code::kForbidden);
    CHECK(state.ask("X-F", "bid/T-1/X-F", at) == Code::kOk);
    CHECK(state.ask("X-OWNER", "bid/T-1/X-A", at) == Code::kOk);
}

}  // namespace
}  // namespace sanquan::node
