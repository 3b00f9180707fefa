// This node's place in the epoch that the replica is in, or is about to enter.
//
// The effects runner writes it and its parts read it, all on the consensus strand.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "node/executor/epoch_plan.h"

namespace sanquan::node {

struct EpochMembership {
    Epoch epoch;
    std::vector<Validator> validators;
    std::optional<ReplicaIndex> own;  // none: this node only follows

    // An epoch that has ended may still ask for signatures, but nobody needs them (SPEC 10.4).
    [[nodiscard]] bool votes_in(Epoch wanted) const { return own && wanted == epoch; }
    [[nodiscard]] std::uint16_t count() const {
        return static_cast<std::uint16_t>(validators.size());
    }
};

}  // namespace sanquan::node
