// The postconditions for an asset's content. They keep anybody from escaping an exclusive right, a
// sale or a withdrawal of consent by registering the same bytes as another asset. Each guard checks
// one record that the operation wrote.
//
// A copy is an asset with the content of an earlier certified one. Twins also have the same owners.
// The holders of a digest are the assets that have taken on that content.
#pragma once

#include <string>
#include <string_view>

#include "contracts/postconditions/write_set.h"
#include "contracts/rights/content/content_claims.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts::content_postcondition {

// BOUND: of the holders of a digest, the licensed twins of an asset, and the copies that its owners consented to.
inline constexpr int kTiedAssetsMax = 8;

// taking.cc: a certified asset takes on content.
void store_holders(Overlay& overlay, ByteView digest, const ContentHolders& holders);
Verdict guard_content(WriteSet& writes, const Written<wire::AssetRecord>& asset);
Verdict guard_batch(WriteSet& writes, const Written<wire::CollectionRecord>& collection);

// twins.cc: the same owners have the same content twice.
void store_twins(Overlay& overlay, const Twins& twins);
// Whether what happens to the asset binds its twins. A former owner must not reach the asset that it sold.
bool binds_twins(const ReadView& view, std::string_view code);
Verdict join_twins(WriteSet& writes, const std::string& code, const std::string& earlier);
// Lists the asset among the twins that a sale must look at: kCopiesFull.
Verdict note_licensed(WriteSet& writes, const std::string& code);
Verdict guard_owners(WriteSet& writes, const Written<wire::AssetRecord>& asset);

// old_twins.cc: twins that were certified under earlier rules, and that no record ties.
// Ties the asset to its twin, or refuses if that twin was sold. `asset` has the owners from before the operation.
Verdict tie_old_twin(WriteSet& writes, const std::string& code, const wire::AssetRecord& asset);
Verdict guard_old_sale(WriteSet& writes, const Written<wire::AssetRecord>& asset);

// duties.cc: the source class and the channel follow the content.
bool is_desensitised(const ReadView& view, const wire::ContentHolder& holder, ByteView digest);
void inherit_duties(WriteSet& writes, const std::string& code, const wire::ContentHolder& earlier,
                    ByteView digest);
void note_source_class(WriteSet& writes, const Written<wire::AssetRecord>& asset);
void note_channel(WriteSet& writes, const std::string& code);
Verdict require_duties_of_twins(const ReadView& view, const std::string& code,
                                const wire::AssetRecord& asset);

// exclusivity.cc: an exclusive right also covers the other assets with the same content.
bool has_running_right(const ReadView& view, const Context& context, const std::string& code,
                       wire::Right right);
bool has_exclusive_right(const ReadView& view, const Context& context, const std::string& code,
                         wire::Right right);
Verdict require_no_clash(const ReadView& view, const Context& context, const std::string& code,
                         wire::Right right, bool exclusive);

// giving.cc: somebody gets a right in the content.
Verdict guard_grant(WriteSet& writes, const Written<wire::GrantRecord>& grant);
Verdict guard_listing(WriteSet& writes, const Written<wire::ListingRecord>& listing);
Verdict guard_ordered_content(WriteSet& writes, const Written<wire::OrderRecord>& order);

// before_4_content.cc: the title and the consent, which the gate now asks for.
Verdict check_giving_before_4(const WriteSet& writes, const std::string& code,
                              const wire::AssetRecord& asset, bool leaves_owners);

// permits.cc: consent to a copy, and the decision on one.
// Marks the asset as revised when another asset gets its content, so that a buyer who signed
// earlier is no longer bound.
void note_burden(Overlay& overlay, const Context& context, const std::string& code);
Verdict guard_copy_consent(WriteSet& writes, const wire::StatementRecord& consent);
Verdict guard_copy_decision(WriteSet& writes, const wire::StatementRecord& decision);

// withdrawals.cc: a withdrawal of consent also stops the same content in twins and copies.
Verdict guard_withdrawal(WriteSet& writes, const Written<wire::StatementRecord>& withdrawal);
// Counts any withdrawals that were not counted yet, and returns the total for the asset and its
// twins. Only later withdrawals stop content that the asset takes on now.
std::uint64_t settle_withdrawals(WriteSet& writes, const std::string& code);
Verdict guard_deletion(WriteSet& writes, const wire::StatementRecord& certificate);
Verdict guard_derivation(WriteSet& writes, const Written<wire::DerivationRecord>& derivation);

}  // namespace sanquan::contracts::content_postcondition
