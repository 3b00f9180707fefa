// Goal: a block counts as final only if validators who follow from genesis certified it or a descendant.
// Method: short chains are signed by hand, by the founders or by strangers.
#include "node/finality_check.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "ledger/base/limits.h"
#include "ledger/proof/trust.h"
#include "node/net/peer_message.h"
#include "node/verifier/verifier.h"
#include "tests/support/catch.h"
#include "tests/support/sample_genesis.h"
#include "tests/support/test_network.h"

namespace sanquan::testing {
namespace {

struct SignedChain {
    [[nodiscard]] ValidatorSetDigest set_digest() const {
        return validator_set_digest(genesis.chain, encode_validator_set(validators));
    }

    [[nodiscard]] Block block(std::uint64_t height) const {
        Block made;
        made.header = genesis_header(genesis);
        made.header.height = Height{height};
        made.header.view = View{height};
        made.header.epoch = validators.epoch;
        made.header.validators = made.header.next_validators = set_digest();
        made.digest = block_digest(genesis.chain, encode_header(made.header));
        return made;
    }

    [[nodiscard]] Bytes certify(std::uint64_t height, std::uint16_t signers = 3) const {
        consensus::Certificate certificate;
        certificate.subject.kind = consensus::VoteKind::kFinalize;
        certificate.subject.epoch = validators.epoch;
        certificate.subject.view = View{height};
        certificate.subject.digest = block(height).digest;
        const Bytes vote = node::signed_bytes(genesis.chain, certificate.subject);
        for (std::uint16_t i = 0; i < signers; ++i) {
            certificate.signatures.push_back(
                {ReplicaIndex{i}, key_of(keys + std::to_string(i)).sign(vote)});
        }
        return node::encode_certificate(certificate);
    }

    void appoint_strangers(Epoch epoch) {
        keys = "stranger-";
        validators.epoch = epoch;
        for (std::size_t i = 0; i < validators.validators.size(); ++i) {
            validators.validators[i].vote_key = key_of(keys + std::to_string(i)).public_key();
        }
    }

    [[nodiscard]] node::FinalityCheck begin(Height began_at) const {
        return {genesis.chain, *blocks, began_at,
                [this](Epoch) { return make_trust_file(genesis); }};
    }

    // The certificates stand beside blocks 1, 2 and so on.
    [[nodiscard]] Result<node::Finality> walk(const std::vector<Bytes>& certificates,
                                              Height began_at = {}, Height restart = {}) const {
        auto check = begin(began_at);
        for (std::uint64_t at = 1; at <= certificates.size(); ++at) {
            SANQUAN_TRY(check.add_certificate(block(at), certificates[at - 1], validators));
            SANQUAN_TRY(check.add_block(block(at), at == restart.value));
        }
        return check.finish();
    }

    Genesis genesis = decoded_sample();
    ValidatorSet validators = genesis_validators(genesis);
    std::string keys = "vote-";
    TemporaryDirectory folder;
    std::unique_ptr<BlockStore> blocks =
        BlockStore::open(open_leveldb((folder.path() / "blocks").string()).value(),
                         genesis.chain.hash)
            .value();
};

TEST_CASE_METHOD(SignedChain, "a certificate proves only the block that it names and those below",
                 "[node][finality]") {
    CHECK(walk({certify(1), certify(3), certify(3)}).value().proven == Height{3});
    CHECK(walk({certify(1), certify(4), certify(4)}).value().proven == Height{1});
    CHECK(walk({certify(2), certify(4), certify(4)}).value().proven == Height{2});
    CHECK_FALSE(walk({certify(1), certify(1)}));
    CHECK(walk(std::vector(limits::kUnfinalizedDepthMax, certify(9'999))));
    CHECK_FALSE(walk(std::vector(limits::kUnfinalizedDepthMax + 1, certify(9'999))));
}

TEST_CASE_METHOD(SignedChain, "an unsigned certificate needs its restart", "[node][finality]") {
    CHECK(walk({certify(2, 0), certify(2, 0)}, {}, Height{2}).value().proven == Height{2});
    CHECK_FALSE(walk({certify(2, 0), certify(2, 0)}));
    CHECK_FALSE(walk({certify(1), certify(3, 0)}));
}

TEST_CASE_METHOD(SignedChain, "new validators cannot certify their own appointment",
                 "[node][finality]") {
    auto check = begin({});
    Block boundary = block(1);
    REQUIRE(check.add_certificate(boundary, certify(5), validators));
    appoint_strangers(Epoch{1});
    boundary.header.next_validators = set_digest();
    REQUIRE(check.add_block(boundary, false));
    REQUIRE(check.add_certificate(block(2), certify(2), validators));
    CHECK_FALSE(check.add_block(block(2), false));
}

TEST_CASE_METHOD(SignedChain, "a snapshot cannot vouch for itself", "[node][finality]") {
    const Height snapshot{1};
    CHECK(walk({certify(1), certify(2)}, snapshot).value().is_start_proven);
    CHECK_FALSE(walk({certify(1)}, snapshot).value().is_start_proven);
    CHECK(walk({certify(1), certify(2, 0)}, snapshot, Height{2}).value().proven == snapshot);
    CHECK_FALSE(walk({certify(2)}, snapshot));
    for (const Epoch epoch : {Epoch{}, Epoch{1}}) {
        appoint_strangers(epoch);
        const auto forged = walk({certify(1), certify(2)}, snapshot);
        REQUIRE_FALSE(forged);
        CHECK(forged.error().context == "the snapshot's validators do not follow from genesis");
    }
}

}  // namespace
}  // namespace sanquan::testing
