// Tracks how long a stop lasts, when its signer may repeat it, and who may overrule it.
//
// A case covers all statements by one signer on one form about one subject. Signing the stop again
// therefore neither restarts its term nor removes an appeal.
//
// Example: stop.term_ms is 30 days, and stop.pause_ms is 90 days. An office prohibits trade on day
// 0, and again on day 20. Both statements lapse on day 30 unless they are upheld. The office must
// then wait as long as the stop lasted, until day 60, before it can repeat it alone. Had the stop
// been overruled on day 10, the office would have to wait until day 100.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_policy.pb.h"
#include "ledger/codec/state_stop.pb.h"

namespace sanquan::contracts {

// The end of a stop that lasts until somebody answers or decides.
inline constexpr std::uint64_t kNoStopEnd = UINT64_MAX;

Bytes stop_case_key(const wire::StatementRecord& statement);
wire::StopCaseRecord load_stop_case(const ReadView& view, ByteView key);

// When a prohibition of this case that was made at `made_ms` lapses.
std::uint64_t lapse_of(const wire::StopCaseRecord& stop_case, std::uint64_t made_ms);
// Forgets the term and its appeal. What has lapsed under that term stays lapsed.
void close_term(wire::StopCaseRecord& stop_case, TimeMs now);
// Records a decision. A stop that is ended cannot be repeated by its signer alone for `stop.pause_ms`.
void note_stop_decision(Overlay& overlay, const Context& context, ByteView key,
                        std::string_view reason, std::uint64_t upheld_until_ms = 0);

// Whether the leading group's quorum has signed the transaction.
bool has_group_signed(const ReadView& view, const Context& context);
// Whether `organisation` supervises the statement's subject and has no interest in it.
bool is_impartial_office(const ReadView& view, const Context& context,
                         const wire::StatementRecord& statement, std::string_view organisation);
// Whether the signer holds such an office, so that only the leading group stands above it.
bool is_made_by_office(const ReadView& view, const Context& context,
                       const wire::StatementRecord& statement);
// Whether the transaction's signers may end or uphold the stop that this statement makes.
bool may_overrule(const ReadView& view, const Context& context,
                  const wire::StatementRecord& statement);
// Whose signatures that takes, for refusals.
Fact deciders_fact(bool is_by_office);

}  // namespace sanquan::contracts
