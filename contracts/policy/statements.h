// Questions about statements, for requirements, other contracts and views. Each reads a bounded number of records.
//
// Expiry, material change and overdue answers are worked out here, when somebody asks.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts {

enum class StatementStatus : std::uint8_t {
    kInForce,
    kOpen,  // a question before its deadline
    kOverdue,
    kAnswered,
    kExpired,
    kChanged,  // the asset's content has changed since
    kReplaced,
    kEnded,
};

// "IN_FORCE" for kInForce.
std::string_view name_of(StatementStatus status);
// In force, open or overdue.
bool is_live(StatementStatus status);

std::optional<wire::StatementRecord> find_statement(const ReadView& view, std::string_view id);
StatementStatus statement_status(const ReadView& view, TimeMs now,
                                 const wire::StatementRecord& statement);

// The first value of a field, or empty.
std::string_view statement_value(const wire::MakeStatement& terms, std::string_view field);

struct StatementQuery {
    std::string_view form;
    std::string_view subject;  // a state key
    // Without a key, a form that has a key field shows at most 64 statements per signer: those that end last.
    std::string_view key = {};
};

// The live statements, positive and negative, oldest first. It reads at most three records.
std::vector<wire::StatementMark> live_statements(const ReadView& view, TimeMs now,
                                                 const StatementQuery& query);
// The same for a form that record_review makes. These marks have neither id nor signer.
std::vector<wire::StatementMark> live_reviews(const ReadView& view, TimeMs now,
                                              wire::ReviewKind kind, std::string_view subject);
// The newest live statement that is positive.
std::optional<wire::StatementRecord> statement_in_force(const ReadView& view, TimeMs now,
                                                        const StatementQuery& query);
inline bool is_overdue(const wire::StatementMark& mark, TimeMs now) {
    return mark.due_ms() != 0 && now.value >= mark.due_ms();
}

// The calendar year in China Standard Time.
std::uint64_t statement_year(TimeMs time);
// What `signer` has stated in a summed field since 1 January.
std::uint64_t yearly_sum(const ReadView& view, TimeMs now, std::string_view signer,
                         std::string_view form, std::string_view field);

}  // namespace sanquan::contracts
