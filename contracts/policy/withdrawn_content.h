// Finds out whether a file is barred because a person has withdrawn consent to the use of their
// data. A withdrawal bars the content that the asset had until then, and the products made from it.
// Content that is added afterwards is not barred. contracts/postconditions/content numbers the withdrawals,
// which tells what came first. Pure.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts {

// Returns the open withdrawals that apply to an asset whose withdrawals have no numbers yet.
std::vector<wire::StatementMark> uncounted_withdrawals(const ReadView& view, const Context& context,
                                                       const std::string& code);

// The id of the latest withdrawal that stops this content of the asset; empty if there is none.
std::string withdrawal_of(const ReadView& view, const Context& context, const std::string& code,
                          ByteView digest);

// The same for a withdrawal on one of a product's sources.
std::string withdrawal_of_source(const ReadView& view, const Context& context,
                                 const std::string& code, const wire::AssetRecord& product,
                                 ByteView digest);

// kContentWithdrawn, if the policy applies and the functions above find a withdrawal.
Verdict require_not_withdrawn(const ReadView& view, const Context& context, const std::string& code,
                              ByteView digest);
Verdict require_sources_not_withdrawn(const ReadView& view, const Context& context,
                                      const std::string& code, const wire::AssetRecord& product,
                                      ByteView digest);
Verdict refuse_withdrawn(const ReadView& view, const std::string& code,
                         const std::string& statement);

// Records the withdrawals that came earlier in this block than the product's new content, and so do
// not bar it. Times cannot show that order, because all events of a block have the same time.
void note_cleared_withdrawals(Overlay& overlay, const Context& context, const std::string& product,
                              ByteView digest);

// Anybody can register a digest and invent a person, so only the cyber-security authority's withdrawal reaches every
// asset with the content. Any other new statement is ignored.
void note_authoritys_withdrawal(Overlay& overlay, const Context& context,
                                const wire::StatementRecord& statement);

}  // namespace sanquan::contracts
