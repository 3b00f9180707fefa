#include "contracts/policy/statements.h"

#include <array>
#include <charconv>
#include <string>
#include <utility>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/policy/statement_index.h"
#include "contracts/policy/subjects.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/policy_keys.h"

namespace sanquan::contracts {
namespace {

bool has_lapsed(std::uint64_t valid_until_ms, TimeMs now) {
    return valid_until_ms != 0 && now.value >= valid_until_ms;
}

}  // namespace

std::string_view name_of(StatementStatus status) {
    constexpr auto kNames = std::to_array<std::string_view>(
        {"IN_FORCE", "OPEN", "OVERDUE", "ANSWERED", "EXPIRED", "CHANGED", "REPLACED", "ENDED"});
    return kNames[static_cast<std::size_t>(status)];
}

bool is_live(StatementStatus status) { return status <= StatementStatus::kOverdue; }

std::optional<wire::StatementRecord> find_statement(const ReadView& view, std::string_view id) {
    return load<wire::StatementRecord>(view, keys::statement(id));
}

StatementStatus statement_status(const ReadView& view, TimeMs now,
                                 const wire::StatementRecord& statement) {
    if (statement.ended_ms() != 0) {
        return statement.end_reason().empty() ? StatementStatus::kReplaced
                                              : StatementStatus::kEnded;
    }
    if (statement.answered_ms() != 0) {
        return StatementStatus::kAnswered;
    }
    if (has_lapsed(statement.terms().valid_until_ms(), now)) {
        return StatementStatus::kExpired;
    }
    if (!statement.asset_version().empty() &&
        statement.asset_version() != asset_version(view, statement.asset())) {
        return StatementStatus::kChanged;
    }
    if (statement.terms().due_ms() == 0) {
        return StatementStatus::kInForce;
    }
    return now.value < statement.terms().due_ms() ? StatementStatus::kOpen
                                                  : StatementStatus::kOverdue;
}

std::string_view statement_value(const wire::MakeStatement& terms, std::string_view field) {
    for (const wire::Fact& value : terms.values()) {
        if (value.name() == field) {
            return value.value();
        }
    }
    return {};
}

std::vector<wire::StatementMark> live_statements(const ReadView& view, TimeMs now,
                                                 const StatementQuery& query) {
    std::vector<wire::StatementMark> live;
    const auto index = view.lacks(StateTable::kStatements)
                           ? nullptr
                           : peek<wire::StatementIndexRecord>(view, statement_index_key(query));
    if (!index) {
        return live;
    }
    Bytes version;
    for (const wire::StatementMark& mark : index->marks()) {
        const bool follows_content = !mark.asset_version().empty();
        if (follows_content && version.empty()) {
            version = asset_version(view, find_statement(view, mark.id())->asset());
        }
        if (!has_lapsed(mark.valid_until_ms(), now) &&
            (!follows_content || mark.asset_version() == version)) {
            live.push_back(mark);
        }
    }
    return live;
}

std::vector<wire::StatementMark> live_reviews(const ReadView& view, TimeMs now,
                                              wire::ReviewKind kind, std::string_view subject) {
    std::vector<wire::StatementMark> live;
    if (kind_of_key(subject) != "asset") {
        return live;
    }
    const auto asset = load<wire::AssetRecord>(view, subject).value_or(wire::AssetRecord());
    for (const wire::ReviewMark& review : asset.reviews()) {
        if (review.kind() == kind && !has_lapsed(review.valid_until_ms(), now)) {
            wire::StatementMark& mark = live.emplace_back();
            mark.set_negative(!review.passed());
            mark.set_valid_until_ms(review.valid_until_ms());
        }
    }
    return live;
}

std::optional<wire::StatementRecord> statement_in_force(const ReadView& view, TimeMs now,
                                                        const StatementQuery& query) {
    const auto marks = live_statements(view, now, query);
    for (auto mark = marks.rbegin(); mark != marks.rend(); ++mark) {
        if (!mark->negative()) {
            return find_statement(view, mark->id());
        }
    }
    return std::nullopt;
}

std::uint64_t statement_year(TimeMs time) {
    constexpr std::uint64_t kChinaAheadMs = 8 * 3'600'000;
    const std::string date = iso_time(TimeMs{time.value + kChinaAheadMs});
    std::uint64_t year = 0;
    std::from_chars(date.data(), date.data() + date.size(), year);
    return year;
}

std::uint64_t yearly_sum(const ReadView& view, TimeMs now, std::string_view signer,
                         std::string_view form, std::string_view field) {
    const auto record = load<wire::YearlySumRecord>(
        view, keys::statement_sum(signer, statement_year(now), form, field));
    return record ? record->sum() : 0;
}

}  // namespace sanquan::contracts
