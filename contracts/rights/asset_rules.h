// Questions about assets and rights that several contracts and the gateway ask; each is answered
// here alone.
//
// All of them read the state at the context's time and pass or refuse with the code, the facts read
// and what would pass.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/rights/asset_life_cycle.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// Basis points that `organisation` owns of the asset; 0 when it is no owner.
std::uint32_t share_of(const wire::AssetRecord& asset, std::string_view organisation);

// Whether somebody has bought a licence for the asset that runs, or is being delivered one: its owners do not take it back.
bool is_sold(const ReadView& view, const Context& context, std::string_view code);
// What would pass for the owners of an asset that is sold.
std::vector<Fact> when_unsold(const ReadView& view, const Context& context, std::string_view code);

// Passes an asset with a certificate in force that is neither suspended, objected to nor frozen.
// kNoSuchAsset, kAssetNotCertified, kAssetSuspended, kAssetObjected, kAssetEnded,
// kAssetCertificateExpired, kSubjectFrozen.
Verdict certified(const ReadView& view, const Context& context, std::string_view code);
// As above, of the record that the caller has read already.
Verdict certified(const ReadView& view, const Context& context, std::string_view code,
                  const wire::AssetRecord& asset);

// A negative review of any kind blocks, whether or not the kind is asked for: kReviewNegative.
Verdict no_negative_review(std::string_view code, const wire::AssetRecord& asset);

// Passes an asset whose ownership may change hands: certified, grading reviewed and below core.
// Needs no stages, since no data moves. Also kLevelNotReviewed, kLevelCore, kReviewNegative.
Verdict ownership_tradable(const ReadView& view, const Context& context, std::string_view code);
// As above, of the record at asset/<code> that the caller has read already; kBadInputs when the
// sources' grants and those that they rest on are more than `source_grants_max`.
Verdict ownership_tradable(const ReadView& view, const Context& context, std::string_view code,
                           const wire::AssetRecord& asset, std::size_t source_grants_max);

// Passes an asset that may be listed, exchanged, traded or published for `purposes`:
// ownership_tradable, responsible officer named, stages complete, personal data desensitised,
// secrecy (always), security (important data), ethics (purposes that need it) and foreign sectors'
// reviews in force, and every source's grant live. Also kNoResponsibleOfficer, kStageOrder,
// kDesensitisingMissing, kReviewMissing, kReviewExpired, kParentGrantEnded.
Verdict tradable(const ReadView& view, const Context& context, std::string_view code,
                 const std::vector<std::string>& purposes);

// The parts of tradable() that the gate asks one by one. The last covers the officer, stages, desensitising and reviews.
Verdict below_core(std::string_view code, const wire::AssetRecord& asset);
Verdict grading_reviewed(std::string_view code, const wire::AssetRecord& asset);
Verdict foreign_sectors_reviewed(const ReadView& view, const Context& context,
                                 std::string_view code, const wire::AssetRecord& asset);
Verdict ready_for_market(const ReadView& view, const Context& context, std::string_view code,
                         const wire::AssetRecord& asset, const std::vector<std::string>& purposes);

// Passes unless the purpose needs an ethics review and the asset has none in force: kReviewMissing,
// kReviewExpired, kReviewNegative.
Verdict ethics_reviewed(const ReadView& view, const Context& context, std::string_view code,
                        std::string_view purpose);

// Passes a grant in force: it and every grant that it rests on within its term and not revoked, its
// franchise running, its asset certified. A revocation therefore reaches all that was delegated
// without touching their records. A usage right survives the loss of the operation right that it
// was sold under, unless rule "right.usage_ends_with_operation" is 1. kNoSuchGrant, kGrantRevoked,
// kGrantExpired, kGrantNotYetValid, kParentGrantEnded, kFranchiseRequired and the codes of
// certified().
Verdict grant_live(const ReadView& view, const Context& context, std::string_view grant);

enum class Exclusivity : std::uint8_t { kAny, kExclusive };

// Passes when `organisation` may do `action` with the asset under the grant that it cites: live,
// held by it, of this asset, holding the action (and exclusive, when asked), which the truth table
// (contracts/rights/grants/rights_table.h) allows in the asset's state. kNotGrantHolder, kGrantOtherAsset,
// kActionNotOfRight, kNotExclusive, kLevelCore, codes of grant_live().
Verdict may_act_under(const ReadView& view, const Context& context, std::string_view grant,
                      std::string_view organisation, std::string_view asset, wire::Action action,
                      Exclusivity exclusivity = Exclusivity::kAny);

// All that the truth table lets `organisation`, as an owner of the asset, which exists, do with it, ascending.
std::vector<wire::Action> owner_actions(const ReadView& view, const Context& context,
                                        std::string_view organisation, std::string_view asset);

// Passes when the truth table lets `organisation`, as an owner of the asset, which exists, do `action`
// with it: kNotOwner and all other codes of the table.
Verdict owner_may(const ReadView& view, const Context& context, std::string_view organisation,
                  std::string_view asset, wire::Action action);

// Passes when `organisation` may do `action` with the asset by ownership or by any live grant that
// it holds. kNoRight with the nearest miss as a fact,
// kActionForbidden, codes of certified().
Verdict holds_right(const ReadView& view, const Context& context, std::string_view organisation,
                    std::string_view asset, wire::Action action,
                    Exclusivity exclusivity = Exclusivity::kAny);

// As above by a grant alone: kOk, the code that the oldest one is refused with, or kNoSuchGrant when it holds none.
Code decide_by_grants(const ReadView& view, const Context& context, std::string_view organisation,
                      std::string_view asset, wire::Action action,
                      Exclusivity exclusivity = Exclusivity::kAny);

// Passes when the sector authority role, or the lead of a pilot sector, belongs to `organisation`.
// kNotAssetAuthority.
Verdict authority_of_sector(const ReadView& view, const Context& context,
                            std::string_view organisation, std::string_view sector);

// Passes when the sender may decide about the asset: the authority of its sector or the informatisation
// authority, but none that owns a part of it. Of an asset that an authority owns, a member of the
// leading group may decide too, so that there is always somebody. kNotAssetAuthority.
Verdict impartial_authority(const ReadView& view, const Context& context, std::string_view code,
                            const wire::AssetRecord& asset);

// As authority_of_sector() for the sender who certifies or grades one asset: none that owns a part of it. Where the
// authority does, whoever impartial_authority() admits stands in for it.
Verdict assessor(const ReadView& view, const Context& context, std::string_view code,
                 const wire::AssetRecord& asset);

// Moves the asset to a later stage; stage_follows() has passed, or the asset is there already.
void advance_stage(Overlay& overlay, std::string_view code, wire::Stage stage);

// Gives the certified asset at asset/<code> to `buyer` alone; it becomes ASSET_TRANSFERRED. Grants stay
// in force: a buyer takes the asset with the rights that others hold on it.
void transfer_ownership(Overlay& overlay, std::string_view code, wire::AssetRecord asset,
                        const std::string& buyer);

// kFranchiseNeeded when somebody else holds an exclusive franchise of the sector in force.
Verdict require_franchise(const ReadView& view, const Context& context, std::string_view sector,
                          const std::string& seller);

// Who certifies, grades and reviews the data of others neither sells it nor is paid for its use, whatever the
// way: kRolesIncompatible. What an authority owns, others have judged.
Verdict require_no_judge(const ReadView& view, const Context& context, const std::string& code,
                         const std::string& seller);

}  // namespace sanquan::contracts
