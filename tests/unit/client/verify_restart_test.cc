// Goal: whoever reads a verified file is told that the leading group restarted the ledger, since no validator signed that
// change. Method: a trust file with one restart, signed by two of the three members.
#include <boost/json/parse.hpp>
#include <fstream>

#include "client/lib/transaction_builder.h"
#include "ledger/codec/canonical.h"
#include "ledger/proof/merkle.h"
#include "ledger/proof/trust.h"
#include "tests/support/catch.h"
#include "tests/support/sample_genesis.h"
#include "tests/unit/client/run_program.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::cli {
namespace {

// The same validators go on in epoch 1.
SetChange restart_of(const Genesis& genesis) {
    const Chain& chain = genesis.chain;
    const ValidatorSet before = genesis_validators(genesis);
    ValidatorSet after = before;
    after.epoch = before.epoch.next();
    const Bytes next_set = encode_validator_set(after);
    BlockHeader header;
    header.chain = chain.id;
    header.height = Height{1};
    header.parent = genesis_block_digest(chain);
    header.validators = validator_set_digest(chain, encode_validator_set(before));
    header.next_validators = validator_set_digest(chain, next_set);

    wire::Operation operation;
    operation.mutable_restart_ledger()->set_parent(header.parent.bytes());
    operation.mutable_restart_ledger()->set_next_validator_set(header.next_validators.bytes());
    client::TransactionBuilder builder(chain, "X-LG1");
    const auto body = builder.cosigner("X-LG2").add(operation).build().value();
    const auto first = testing::key_of("X-LG1");
    const auto second = testing::key_of("X-LG2");
    const Bytes order = client::sign_transaction(body, {&first, &second}).value().raw;
    header.transactions_root = merkle_root_of_leaves(chain.hash, std::vector<Bytes>{order});
    wire::Certificate unsigned_one;
    unsigned_one.set_vote("none");
    return {encode_header(header), encode(unsigned_one), next_set, order};
}

TEST_CASE("a trust file across a restart says what that assumes", "[cli][verify]") {
    const Genesis genesis = testing::decoded_sample();
    const std::string digest = genesis.chain.id.hex();
    const TemporaryFolder folder;
    const std::string file = folder.path / "restarted.trust";
    const auto verified = [&](const std::vector<SetChange>& changes, bool as_json) {
        std::ofstream(file, std::ios::binary | std::ios::trunc)
            << make_trust_file(genesis, changes).value();
        Said said = run(
            as_json ? std::vector<std::string>{"--json", "verify", file, "--genesis-digest", digest}
                    : std::vector<std::string>{"--lang", "en", "verify", file, "--genesis-digest",
                                               digest});
        INFO(said.out << said.err);
        REQUIRE(said.code == 0);
        return said.out;
    };
    const auto sentence = [&](const std::vector<SetChange>& changes) {
        const auto answer = boost::json::parse(verified(changes, /*as_json=*/true)).as_object();
        return std::string(answer.at("assumptions").at("sentence").as_string());
    };
    const SetChange restart = restart_of(genesis);
    CHECK(sentence({restart}).ends_with(
        "and more than half of the leading group was honest at each of 1 restarts"));
    CHECK(verified({restart}, /*as_json=*/false)
              .find("was honest at each restart; restarts in between: 1\n") != std::string::npos);
    CHECK(sentence({}).find("leading group") == std::string::npos);
}

}  // namespace
}  // namespace sanquan::cli
