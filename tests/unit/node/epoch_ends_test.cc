// Goal: a snapshot of a later epoch counts only if the founders handed over to its validators. Method: an offer is signed by
// hand with new keys, and each part of its trust file is forged in turn.
#include "node/catchup/epoch_ends.h"

#include <cstdint>
#include <string>

#include "node/catchup/snapshot_stage.h"
#include "tests/support/catch.h"
#include "tests/support/sample_genesis.h"

namespace sanquan::testing {
namespace {

struct LaterOffer {
    LaterOffer() {
        founders.set_validators(next);
        next.epoch = Epoch{1};
        for (std::size_t i = 0; i < next.validators.size(); ++i) {
            next.validators[i].vote_key = key_of("later-" + std::to_string(i)).public_key();
        }
        BlockHeader header = genesis_header(genesis);
        header.height = Height{5};
        header.view = View{5};
        end.validator_set = encode_validator_set(next);
        header.next_validators = validator_set_digest(genesis.chain, end.validator_set);
        end.header = encode_header(header);
        end.certificate = node::encode_certificate(certify(end.header, Epoch{}, "vote-"));

        header.epoch = next.epoch;
        header.validators = header.next_validators;
        offer.height = header.height = Height{9};
        offer.finalization = certify(encode_header(header), next.epoch, "later-");
        header.parent = offer.finalization->subject.digest;
        header.height = Height{10};
        header.state_root =
            state_hasher(genesis.chain.hash).root(offer.entries, offer.floor, offer.upper);
        offer.headers = {encode_header(header)};
        offer.seal = certify(offer.headers.front(), next.epoch, "later-");
    }

    [[nodiscard]] consensus::Certificate certify(ByteView header, Epoch epoch,
                                                 const std::string& keys) const {
        consensus::Certificate certificate;
        certificate.subject.kind = consensus::VoteKind::kFinalize;
        certificate.subject.epoch = epoch;
        certificate.subject.view = View{5};
        certificate.subject.digest = block_digest(genesis.chain, header);
        const Bytes vote = node::signed_bytes(genesis.chain, certificate.subject);
        for (std::uint16_t i = 0; i < 3; ++i) {
            certificate.signatures.push_back(
                {ReplicaIndex{i}, key_of(keys + std::to_string(i)).sign(vote)});
        }
        return certificate;
    }

    Code verdict(const Bytes& trust) {
        offer.trust = trust;
        const auto frame = node::encode_peer_message(offer);
        const auto received = node::decode_peer_message(ByteView(*frame).substr(4)).value();
        const auto anchor =
            node::check_anchor(genesis.chain, founders, std::get<node::SnapshotMessage>(received));
        return anchor ? Code::kOk : anchor.error().code;
    }
    Code verdict() { return verdict(make_trust_file(genesis, {end}).value()); }

    Genesis genesis = decoded_sample();
    ValidatorSet next = genesis_validators(genesis);
    node::Verifier founders{genesis.chain, 100};
    SetChange end;
    node::SnapshotMessage offer;
};

TEST_CASE_METHOD(LaterOffer, "a snapshot of a later epoch needs the chain from genesis",
                 "[node][snapshot]") {
    REQUIRE(verdict() == Code::kOk);
    SECTION("the node's own verifier learns nothing") { CHECK_FALSE(founders.check(*offer.seal)); }
    SECTION("the chain is missing or short") {
        CHECK(verdict({}) == Code::kUnknownKey);
        CHECK(verdict(make_trust_file(genesis).value()) == Code::kCertificateInvalid);
    }
    SECTION("the new validators appoint themselves") {
        end.certificate = node::encode_certificate(certify(end.header, Epoch{}, "later-"));
        CHECK(verdict() == Code::kCertificateInvalid);
    }
    SECTION("the set is not the one that the founders named") {
        next.validators.back().vote_key = key_of("intruder").public_key();
        end.validator_set = encode_validator_set(next);
        CHECK(verdict() == Code::kBlockInvalid);
    }
    SECTION("retired keys seal the snapshot") {
        offer.seal = certify(offer.headers.front(), next.epoch, "vote-");
        CHECK(verdict() != Code::kOk);
    }
    SECTION("a restart comes with validators' signatures") {
        end.restart = "order";
        CHECK_FALSE(node::make_epoch_end_entries(make_trust_file(genesis, {end}).value()));
    }
}

}  // namespace
}  // namespace sanquan::testing
