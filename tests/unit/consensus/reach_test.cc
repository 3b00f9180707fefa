// Goal: blocks far above the last committed one are followed down once they are within reach, and one that was proposed
// and finalized again stays a block to build on (SPEC 1.5). Method: the certificates and the node's answers, one by one.
#include <algorithm>

#include "consensus/record_codec.h"
#include "consensus/replica.h"
#include "tests/support/catch.h"
#include "tests/support/digest_of.h"
#include "tests/support/verified_access.h"

using namespace sanquan;
using namespace sanquan::consensus;
using sanquan::testing::digest_of;

namespace {

Certificate certificate_in_view(VoteKind kind, View view, const BlockDigest& digest) {
    return {{Epoch{0}, view, kind, digest},
            {{ReplicaIndex{1}, "a"}, {ReplicaIndex{2}, "b"}, {ReplicaIndex{3}, "c"}}};
}

Replica fresh_start() {
    RestoredState state;
    state.epoch = {Epoch{0}, 4, ReplicaIndex{0}, digest_of(1), Height{0}, std::nullopt};
    state.finalized.digest = state.epoch.base;
    state.records = {encode_record(InitRecord{Epoch{0}})};
    return Replica::restore(Timing{}, state).value();
}

MessageReceived told(Certificate certificate) {
    return {PeerNumber{1}, VerifiedAccess::make(std::move(certificate))};
}

}  // namespace

TEST_CASE("a block out of reach is followed when it comes within reach", "[consensus]") {
    const BlockDigest parent = digest_of(2);
    const BlockDigest top = digest_of(3);
    Replica replica = fresh_start();
    const auto fetches_parent = [&](const Event& event) {
        const Effects effects = replica.step(event);
        return std::any_of(effects.fetch.begin(), effects.fetch.end(),
                           [&](const FetchBlock& fetch) { return fetch.digest == parent; });
    };
    CHECK_FALSE(fetches_parent(told(certificate_in_view(VoteKind::kNotarize, View{90}, top))));
    CHECK_FALSE(fetches_parent(BlockAvailable{top, {Epoch{0}, View{90}, Height{80}, parent}}));
    CHECK(fetches_parent(CaughtUp{certificate_in_view(VoteKind::kFinalize, View{20}, digest_of(4)),
                                  {Epoch{0}, View{20}, Height{16}, digest_of(5)}}));
}

TEST_CASE("a block that was finalized again is built on", "[consensus]") {
    const BlockDigest block = digest_of(2);
    Replica replica = fresh_start();
    (void)replica.step(told(certificate_in_view(VoteKind::kFinalize, View{5}, block)));
    (void)replica.step(BlockAvailable{block, {Epoch{0}, View{5}, Height{1}, digest_of(1)}});
    CHECK(replica.step(PayloadExecuted{block, true}).commit.size() == 1);
    CHECK(replica.step(told(certificate_in_view(VoteKind::kFinalize, View{6}, block)))
              .commit.empty());
    (void)replica.step(told(certificate_in_view(VoteKind::kNullify, View{7}, {})));
    const Effects effects = replica.step(WorkPending{true});  // in view 8, which it leads
    REQUIRE(effects.build.size() == 1);
    CHECK(effects.build[0].parent == block);
    CHECK(effects.build[0].parent_view == View{6});
}
