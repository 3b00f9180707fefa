// What a derived asset rests on: its inputs, their inputs, and so on. Internal to the asset
// contracts.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/base/limits.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

using Inputs = google::protobuf::RepeatedPtrField<wire::AggregationInput>;

// BOUND: inputs that one question about a derived asset looks at.
inline constexpr std::size_t kSourcesMax = 64;

// BOUND: their grants and all that these rest on; a chain is as long as the depth of delegation, the
// owner's grant and a licence under it allow.
inline constexpr std::size_t kSourceGrantsMax = kSourcesMax * (limits::kDelegationDepthMax + 2);

// The inputs and everything that they were made from; nothing when they are more than kSourcesMax.
std::optional<std::vector<wire::AggregationInput>> sources_of(const ReadView& view,
                                                              const Inputs& inputs);

// kParentGrantEnded, with the refusal of the source or of its grant as a fact.
Verdict refuse_source(const wire::AggregationInput& source, Code because);

// Everything that the asset was made from; empty if it is not a product.
std::vector<wire::AggregationInput> sources_of_asset(const ReadView& view, std::string_view code);

// Everybody who owns the asset or anything that it was made from, with the basis points of all of it
// together: all of them share in the revenue (row 15).
std::map<std::string, std::uint64_t> owners_with_sources(const ReadView& view,
                                                         std::string_view code);

// Passes when there are at most kSourcesMax sources and every one's grant is live: kBadInputs,
// kParentGrantEnded.
Verdict sources_granted(const ReadView& view, const Context& context, const Inputs& inputs);

// As above, of everything that the asset was made from; passes one that is not derived.
Verdict sources_granted(const ReadView& view, const Context& context, std::string_view code);

// As above, of what sources_of() found; and kBadInputs when these grants and all that they rest on
// are more than `grants_max`, beyond which none is read.
Verdict sources_granted(const ReadView& view, const Context& context,
                        const std::vector<wire::AggregationInput>& sources, std::size_t grants_max);

// The highest of the present levels of the inputs and everything that they were made from, which are
// at most kSourcesMax. A level that a source was raised to later counts, and one that a review gave a
// product between does not hide it: what is made anew is reviewed anew.
wire::Level highest_level(const ReadView& view, const Inputs& inputs);

}  // namespace sanquan::contracts
