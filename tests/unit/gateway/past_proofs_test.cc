// Goal: a proof shows no value, and no telling digest, from a time when its reader could not read the record.
// Method: a real state store proves an entry that is closed, opened, closed and opened again, and a channel that gains a body.
#include "ledger/codec/proof.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/store/memory_kv_store.h"
#include "ledger/store/state_store.h"
#include "tests/support/virtual_disk.h"
#include "tests/unit/gateway/kept_ledger.h"

namespace sanquan::node {
namespace {

class RevisedEntry {
  public:
    RevisedEntry() {
        StateOptions options;
        options.tombstones = std::make_shared<MemoryKvStore>();
        store_ = StateStore::open(disk_, "/state", options).value();
    }

    static std::string code() { return format(AssetCode{"530000", "S01", 1}); }

    // Adds a block that gives the entry new text.
    void revise(wire::AccessLevel access, const std::string& body = "X-PC1") {
        const Height height = store_->height().next();
        wire::AssetRecord asset;
        asset.set_access(access);
        asset.add_owners()->set_organisation("X-OW");
        wire::DatasetRecord dataset;
        dataset.mutable_dataset()->add_keywords("text " + std::to_string(height.value));
        wire::DatasetDetailsRecord details;
        details.set_revisions(static_cast<std::uint32_t>(height.value));
        wire::ChannelRecord channel;
        channel.add_bodies(body);
        const StateWrites writes{{keys::asset(code()), encode(asset)},
                                 {keys::dataset(code()), encode(dataset)},
                                 {keys::dataset_details(code()), encode(details)},
                                 {keys::channel(code()), encode(channel)}};
        REQUIRE(store_->commit(store_->extend(store_->head(), height, writes).value()));
        api_.ledger().commit(writes);
    }

    // The HTTP status. Without `at`, the proof is of the block before the newest, as on a node.
    unsigned ask(const std::string& who, const std::string& key, std::optional<std::uint64_t> at) {
        BlockHeader sealed;
        sealed.height = Height{store_->height().value - 1};
        const auto state = at ? store_->head() : store_->snapshot_at(sealed.height);
        auto proof = at ? state->prove_held_at(key, Height{*at}) : state->prove_held(key);
        if (!proof) {
            proof = state->prove_absent_at(key, Height{at.value_or(0)});
        }
        wire::Voucher voucher;
        voucher.add_headers(encode_header(sealed));
        voucher.mutable_state()->set_key(key);
        voucher.mutable_state()->set_proof(proof.value());
        api_.ledger().prove_with(encode(voucher));
        return api_
            .ask(who, "/v1/proofs/state?key=" + key + (at ? "&at=" + std::to_string(*at) : ""))
            .status;
    }

  private:
    RoutedLedger api_;
    tests::VirtualDisk disk_;
    std::unique_ptr<StateStore> store_;
};

TEST_CASE_METHOD(RevisedEntry, "opening an entry does not open its past", "[gateway][proof]") {
    for (const auto access :
         {wire::NON_PUBLIC, wire::PUBLIC, wire::PUBLIC, wire::RESTRICTED_PUBLIC, wire::PUBLIC}) {
        revise(access);
    }
    for (const Bytes& key :
         {keys::asset(code()), keys::dataset(code()), keys::dataset_details(code())}) {
        CAPTURE(key);
        CHECK(ask("", key, 1) == 401);
        CHECK(ask("", key, 2) == 200);
        CHECK(ask("", key, 4) == 401);
        CHECK(ask("", key, std::nullopt) == 401);
        CHECK(ask("X-US", key, 1) == 200);
    }
    // A proof holds the digest of the next value, and a proof of absence that of its neighbour.
    CHECK(ask("", keys::dataset_details(code()), 3) == 401);
    const Bytes absent = keys::dataset_details(format(AssetCode{"530000", "S01", 2}));
    CHECK(ask("", absent, 1) == 401);
    CHECK(ask("", absent, 2) == 200);

    revise(wire::PUBLIC);
    CHECK(ask("", keys::dataset(code()), std::nullopt) == 200);
}

TEST_CASE_METHOD(RevisedEntry, "a record that comes to name a reader keeps its past closed",
                 "[gateway][proof]") {
    for (const char* body : {"X-PC1", "X-US", "X-US"}) {
        revise(wire::PUBLIC, body);
    }
    CHECK(ask("X-US", keys::channel(code()), 1) == 403);
    CHECK(ask("X-US", keys::channel(code()), 2) == 200);
    CHECK(ask("X-OW", keys::channel(code()), 1) == 200);
}

}  // namespace
}  // namespace sanquan::node
