// Goal: the published bugs that begin with a signature nobody checked (S7, S10, S20) cannot happen here. The others are
// scripts of tests/scenarios, as is S10 where former validators sign for their own epoch.
// Method: a replica behind the node's own verifier, joined as in node/runtime/peer_input.cc; the test signs what a
// villain would send. Without the verifier's check each case goes wrong.
#include <algorithm>

#include "consensus/replica.h"
#include "node/net/peer_message.h"
#include "node/verifier/verifier.h"
#include "tests/support/catch.h"
#include "tests/support/digest_of.h"
#include "tests/support/sample_genesis.h"

using namespace sanquan;
using namespace sanquan::consensus;
using namespace sanquan::testing;

namespace {

constexpr PeerNumber kVillain{7};

// The key of seat `index` of the sample's set, which moves on by one name in each epoch.
SigningKey seat(Epoch epoch, std::uint16_t index) {
    return key_of("vote-" + std::to_string(epoch.value + index));
}

ValidatorSet shifted_set(const Genesis& genesis, Epoch epoch) {
    ValidatorSet set = genesis_validators(genesis);
    set.epoch = epoch;
    for (std::uint16_t i = 0; i < set.validators.size(); ++i) {
        set.validators[i].vote_key = seat(epoch, i).public_key();
    }
    return set;
}

class GuardedReplica {
  public:
    explicit GuardedReplica(Epoch epoch)
        : verifier_(genesis_.chain, 1'000), replica_(follower(epoch)) {
        for (Epoch known{0}; known <= epoch; known = known.next()) {
            verifier_.set_validators(shifted_set(genesis_, known));
        }
        (void)replica_.start();
    }

    [[nodiscard]] const Chain& chain() const { return genesis_.chain; }
    [[nodiscard]] ReplicaStatus status() const { return replica_.status(); }

    // Nothing: refused by the verifier, for which the node cuts the connection.
    std::optional<Effects> receive(const Message& message) {
        if (!replica_.wants(message)) {
            return Effects{};
        }
        auto verified = verifier_.verify(message);
        return verified ? std::optional(replica_.step(MessageReceived{kVillain, *verified}))
                        : std::nullopt;
    }

  private:
    static Replica follower(Epoch epoch) {
        RestoredState state;
        state.epoch = {epoch, 4, std::nullopt, digest_of(1), Height{0}, std::nullopt};
        state.finalized.digest = state.epoch.base;
        return Replica::restore(Timing{}, state).value();
    }

    Genesis genesis_ = decoded_sample();
    node::Verifier verifier_;
    Replica replica_;
};

SignedVote signed_vote(const Chain& chain, const Vote& vote, std::uint16_t signer,
                       const SigningKey& key) {
    return {vote, ReplicaIndex{signer}, key.sign(node::signed_bytes(chain, vote))};
}

// By the first three seats, with the keys that they have in `keys_of`.
Certificate certificate(const Chain& chain, const Vote& subject, Epoch keys_of) {
    Certificate made{subject, {}};
    for (std::uint16_t i = 0; i < 3; ++i) {
        made.signatures.emplace_back(ReplicaIndex{i},
                                     signed_vote(chain, subject, i, seat(keys_of, i)).signature);
    }
    return made;
}

}  // namespace

TEST_CASE("S7: a vote with a bad signature spoils no certificate", "[node][consensus]") {
    const Epoch epoch{0};
    GuardedReplica guarded(epoch);
    const Vote nullify{epoch, View{1}, VoteKind::kNullify, {}};
    const SignedVote bad = signed_vote(guarded.chain(), nullify, 0, seat(epoch, 3));
    const bool comes_first = GENERATE(true, false);
    if (comes_first) {
        CHECK_FALSE(guarded.receive(bad));
    }
    for (std::uint16_t i = 0; i < 3; ++i) {
        REQUIRE(guarded.receive(signed_vote(guarded.chain(), nullify, i, seat(epoch, i))));
        (void)guarded.receive(bad);
    }
    REQUIRE(guarded.status().view == View{2});
    // What it now tells others holds for whoever checks it.
    const auto answer = guarded.receive(FetchCertificates{epoch, View{1}, View{1}});
    REQUIRE(answer);
    REQUIRE_FALSE(answer->send.empty());
    const auto& told = std::get<Certificate>(answer->send.front().message);
    REQUIRE(told.signatures.size() == 3);
    for (const auto& [index, signature] : told.signatures) {
        CHECK(verify(seat(epoch, index.value).public_key(),
                     node::signed_bytes(guarded.chain(), told.subject), signature));
    }
}

TEST_CASE("S10: former validators take a follower nowhere", "[node][consensus]") {
    const Epoch before{0};
    const Epoch now{1};
    GuardedReplica guarded(now);
    const Vote finalize{now, View{7}, VoteKind::kFinalize, digest_of(9)};
    CHECK_FALSE(guarded.receive(certificate(guarded.chain(), finalize, before)));
    // Their old epoch is theirs to sign, and over.
    const Vote past{before, View{900}, VoteKind::kFinalize, digest_of(9)};
    const auto effects = guarded.receive(certificate(guarded.chain(), past, before));
    REQUIRE(effects);
    CHECK(effects->catch_up.empty());
    CHECK(effects->fetch.empty());
    CHECK(guarded.status().view == View{1});
    REQUIRE(guarded.receive(certificate(guarded.chain(), finalize, now)));
    CHECK(guarded.status().view == View{8});
}

TEST_CASE("S20: a leader counts as active only once its signature was checked",
          "[node][consensus]") {
    const Epoch epoch{0};
    GuardedReplica guarded(epoch);
    const ReplicaIndex leader = guarded.status().leader;
    const Proposal proposal{epoch, View{1}, digest_of(9), Height{1}, digest_of(1), View{0}, leader};
    const auto signed_by = [&](std::uint16_t index) {
        return SignedProposal{
            proposal, seat(epoch, index).sign(node::signed_bytes(guarded.chain(), proposal))};
    };
    REQUIRE(guarded.status().idle);
    CHECK_FALSE(guarded.receive(signed_by(static_cast<std::uint16_t>((leader.value + 1) % 4))));
    CHECK(guarded.status().idle);
    const auto effects = guarded.receive(signed_by(leader.value));
    REQUIRE(effects);
    CHECK(effects->check.size() == 1);
    CHECK_FALSE(guarded.status().idle);
}
