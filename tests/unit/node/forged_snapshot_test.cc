// Goal: a forged snapshot gets a code from verify-data and from a node's start, and stops no process.
// Method: a real node's state gets one false record, and is then imported as a snapshot of its last block.
#include <filesystem>
#include <string>

#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"
#include "ledger/store/state_import.h"
#include "node/snapshot_guard.h"
#include "node/verify_data.h"
#include "tests/support/catch.h"
#include "tests/support/test_network.h"

namespace sanquan::testing {
namespace {

void forge_snapshot(const node::NodeConfig& config, const StateWrites& writes) {
    const Genesis genesis = node::load_genesis(config).value();
    StateOptions options;
    options.reappends_per_entry = genesis.message.state_reappends_per_entry();
    const std::string state = (config.data_dir / "state").string();
    const std::string original = state + "-original";
    std::filesystem::rename(state, original);
    const auto store = StateStore::open(posix_env(), original, options).value();
    const Height last = store->height();
    REQUIRE(store->truncate_to(Height{last.value - 1}));
    REQUIRE(store->commit(store->extend(store->head(), last, writes).value()));
    const StateOutline outline = store->outline_at(last, UINT64_MAX).value();
    const auto import = StateImport::open(posix_env(), state, options.hash, outline).value();
    while (const auto next = import->next()) {
        REQUIRE(import->add(store->chunk(outline, *next, 1U << 20U).value()));
    }
    REQUIRE(import->finish());
}

TEST_CASE("a forged snapshot is refused with a code", "[node][network]") {
    TestNetwork network;
    network.start_validators();
    REQUIRE(network.submit(1, network.issue("X-EX", 5, "a"), node::WaitFor::kSealed));
    network.stop(1);
    const auto check_refused = [&](const StateWrites& writes, bool by_start, const char* words) {
        const TemporaryDirectory scratch;
        node::NodeConfig config = network.config(1);
        config.data_dir = scratch.path() / "data";
        std::filesystem::copy(network.config(1).data_dir, config.data_dir,
                              std::filesystem::copy_options::recursive);
        forge_snapshot(config, writes);
        const auto verify = [&]() -> Status {
            SANQUAN_TRY(node::verify_data(config.data_dir, scratch.path() / "work"));
            return {};
        };
        const auto open = [&]() -> Status {
            SANQUAN_TRY(node::Node::open(config));
            return {};
        };
        const Status status = by_start ? node::guard_against_snapshot(open) : verify();
        REQUIRE_FALSE(status);
        INFO(to_string(status.error()));
        CHECK(text(status.error().code) == "SNAPSHOT_INVALID");
        CHECK(status.error().context.find(words) != std::string::npos);
        CHECK_FALSE(std::filesystem::exists(scratch.path() / "work"));
    };
    const Bytes junk = "\xff\xff";
    wire::EpochsRecord endless;
    endless.set_count(UINT64_MAX);
    for (const bool by_start : {false, true}) {
        check_refused({{keys::epochs(), junk}}, by_start, "no count of epochs");
        check_refused({{keys::epochs(), endless.SerializeAsString()}}, by_start, "epoch 1");
        check_refused({{keys::epoch(Epoch{0}), junk}}, by_start, "epoch 0");
    }
    check_refused({{keys::organisation("X-EX"), junk}}, /*by_start=*/false, "does not parse");
    // These two break assertions of the rules.
    wire::EpochRecord late;
    late.set_validator_set(encode_validator_set(genesis_validators(network.genesis())));
    late.set_first_height(1'000);
    check_refused({{keys::epoch(Epoch{0}), late.SerializeAsString()}}, /*by_start=*/false,
                  "no block can");
    check_refused({{keys::nodes(), junk}}, /*by_start=*/true, "no block can");
}

}  // namespace
}  // namespace sanquan::testing
