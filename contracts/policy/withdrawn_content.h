// Which withdrawal of consent stops an asset's content. Pure. contracts/doors/content counts them.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts {

// The open withdrawals that count for an asset on which none has been counted yet.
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

// All events of a block have one time. So a product that takes on content notes the withdrawals that came before it there.
void note_cleared_withdrawals(Overlay& overlay, const Context& context, const std::string& product,
                              ByteView digest);

// Anybody can register a digest and invent a person, so only the cyber-security authority's withdrawal reaches every
// asset with the content. Any other new statement is ignored.
void note_authoritys_withdrawal(Overlay& overlay, const Context& context,
                                const wire::StatementRecord& statement);

}  // namespace sanquan::contracts
