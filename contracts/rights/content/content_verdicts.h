// Verdicts that reach an asset from elsewhere: from assets with the same content, and from its sources. Pure.
//
// Anybody can register anybody's digest, so only a security authority's grading or review reaches every asset
// with that content. Other verdicts spare an earlier asset of other owners: stopping a stolen copy must not
// stop the original. contracts/assets/record_verdicts.h writes what is read here.
#pragma once

#include <cstdint>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// Stands for the code of an asset that takes on its content only now, so that no verdict spares it.
inline constexpr std::string_view kNewcomer = "new";

// When the asset took on its present content, in milliseconds.
std::uint64_t content_since(const ReadView& view, std::string_view code,
                            const wire::AssetRecord& asset);

// Whether the verdict on another asset with the same content binds this one.
bool verdict_reaches(const ReadView& view, const Context& context, std::string_view code,
                     const wire::AssetRecord& asset, const wire::AssetVerdict& other);

// Passes unless the same content is stopped under another name: kAssetSuspended, kSubjectFrozen.
Verdict content_not_stopped(const ReadView& view, const Context& context, std::string_view code,
                            const wire::AssetRecord& asset);

// Adds the level and the negative reviews of the same content to the record.
void inherit_verdicts(const ReadView& view, const Context& context, std::string_view code,
                      wire::AssetRecord& asset);

// False when with_all_verdicts() would only copy the record, as it nearly always does.
bool may_inherit_verdicts(const ReadView& view, const Context& context, std::string_view code,
                          const wire::AssetRecord& asset);

// The record with the levels and negative reviews of the same content and of all its sources.
wire::AssetRecord with_all_verdicts(const ReadView& view, const Context& context,
                                    std::string_view code, wire::AssetRecord asset);

// Passes unless such a verdict forbids trade: kLevelCore, kReviewNegative.
Verdict no_inherited_ban(const ReadView& view, const Context& context, std::string_view code,
                         const wire::AssetRecord& asset);

// Passes when `user` owns the asset, or the data may leave its owners even for free:
// kLevelCore, kReviewNegative, kDesensitisingMissing.
Verdict may_reach(const ReadView& view, const Context& context, std::string_view code,
                  std::string_view user);

// The same for a licence's holder. An order was reviewed before its delivery, so its licence passes: only a
// stop, which gives the paid time back, interrupts it.
Verdict verdicts_allow_use(const ReadView& view, const Context& context,
                           const wire::GrantRecord& licence);

// Passes unless a verdict stops or bans data that travels without being an asset's registered content.
Verdict digest_not_banned(const ReadView& view, const Context& context, const Bytes& digest);

}  // namespace sanquan::contracts
