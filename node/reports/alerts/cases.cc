#include "node/reports/alerts/cases.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <set>
#include <utility>

#include "contracts/core/rows.h"
#include "contracts/policy/statements.h"
#include "ledger/model/state_keys.h"

namespace sanquan::alerts {
namespace {

constexpr std::string_view kClosureForm = "alert-closure";
constexpr std::string_view kReferralForm = "alert-referral";

// BOUND: each referral costs a few reads, and each cited trade the rows of one block.
constexpr std::size_t kReferralsMax = 10'000;
constexpr std::size_t kCitedTradesMax = 50;

constexpr auto kStatusWords = std::to_array<std::pair<const char*, const char*>>(
    {{"open", "待处理"}, {"handed-over", "已移交"}, {"closed", "已结案"}});

std::string spaced(const std::vector<std::string>& ids) {
    std::string list;
    for (const std::string& id : ids) {
        list.append(list.empty() ? "" : " ").append(id);
    }
    return list;
}

std::vector<std::string> addressees_of(const wire::StatementRecord& step) {
    return {step.terms().addressees().begin(), step.terms().addressees().end()};
}

// Newest first.
std::vector<journal::Place> newest_places(std::string_view list) {
    std::vector<journal::Place> places;
    while (!list.empty() && places.size() < kCitedTradesMax) {
        const std::size_t space = list.rfind(' ');
        const bool is_first = space == std::string_view::npos;
        if (const auto place = journal::parse_place(is_first ? list : list.substr(space + 1))) {
            places.push_back(*place);
        }
        list = list.substr(0, is_first ? 0 : space);
    }
    return places;
}

}  // namespace

journal::Cell status_cell(CaseStatus status) {
    const auto& [word, chinese] = kStatusWords.at(static_cast<std::size_t>(status));
    return {word, chinese};
}

Result<CaseStatus> status_named(std::string_view word) {
    for (const auto status : {CaseStatus::kOpen, CaseStatus::kHandedOver, CaseStatus::kClosed}) {
        if (status_cell(status).text == word) {
            return status;
        }
    }
    return fail(Code::kBadRequest, "status must be open, handed-over or closed");
}

CaseStatus Case::status() const {
    if (steps.empty()) {
        return CaseStatus::kOpen;
    }
    return holders().empty() ? CaseStatus::kClosed : CaseStatus::kHandedOver;
}

std::vector<std::string> Case::holders() const {
    return steps.empty() ? std::vector<std::string>() : addressees_of(steps.back());
}

CaseBook::CaseBook(const ReadView& state, Height height, TimeMs now, HasRole has_role)
    : state_(state),
      height_(height),
      now_(now),
      has_role_(std::move(has_role)),
      has_forms_(std::ranges::all_of(std::array{kClosureForm, kReferralForm}, [&](auto form) {
          return contracts::find_default(state, height, contracts::kFormTable, form) != nullptr &&
                 !contracts::is_own_form(state, height, form);
      })) {}

std::vector<wire::StatementRecord> CaseBook::in_force(std::string_view form,
                                                      const Alert& alert) const {
    std::vector<wire::StatementRecord> statements;
    for (const auto& mark :
         contracts::live_statements(state_, now_, {form, keys::network(), text_of(alert.id)})) {
        if (auto statement = contracts::find_statement(state_, mark.id())) {
            statements.push_back(*std::move(statement));
        }
    }
    return statements;
}

Case CaseBook::case_of(Alert alert) const {
    Case found{std::move(alert)};
    if (!has_forms_) {
        return found;
    }
    const auto is_suspect = [&](const std::string& id) { return found.alert.names(id); };
    for (auto& referral : in_force(kReferralForm, found.alert)) {
        if (may_hand_over(referral.signer(), found.alert) &&
            std::ranges::none_of(addressees_of(referral), is_suspect)) {
            found.steps.push_back(std::move(referral));
        }
    }
    for (auto& closure : in_force(kClosureForm, found.alert)) {
        if (may_close(closure.signer(), found)) {
            found.steps.push_back(std::move(closure));
        }
    }
    std::ranges::stable_sort(found.steps, {}, &wire::StatementRecord::made_ms);
    return found;
}

bool CaseBook::supervises(const std::string& organisation, const Alert& alert) const {
    return has_role_(organisation, wire::AUDITOR, {}) ||
           has_role_(organisation, wire::INFORMATISATION_AUTHORITY, {}) ||
           (!alert.sector.empty() &&
            has_role_(organisation, wire::SECTOR_AUTHORITY, alert.sector)) ||
           (alert.rule == Rule::kCombination &&
            has_role_(organisation, wire::SECRECY_AUTHORITY, {}));
}

bool CaseBook::has_received(const std::string& organisation, const Case& found) const {
    return std::ranges::any_of(found.steps, [&](const wire::StatementRecord& step) {
        return std::ranges::count(addressees_of(step), organisation) > 0 &&
               (has_role_(organisation, wire::INFORMATISATION_AUTHORITY, {}) ||
                has_role_(organisation, wire::SECRECY_AUTHORITY, {}) ||
                has_role_(organisation, wire::CYBER_SECURITY_AUTHORITY, {}) ||
                has_role_(organisation, wire::SECTOR_AUTHORITY, step.sector()));
    });
}

bool CaseBook::may_hand_over(const std::string& organisation, const Alert& alert) const {
    return has_forms_ && supervises(organisation, alert) && !alert.names(organisation);
}

bool CaseBook::may_close(const std::string& organisation, const Case& found) const {
    return may_hand_over(organisation, found.alert) || has_received(organisation, found);
}

Result<std::vector<AlertId>> CaseBook::referred_to(const std::string& organisation,
                                                   const journal::Journal& rows,
                                                   Height from) const {
    std::set<AlertId> ids;
    const auto collect = [&](const journal::Row& row) {
        const auto referral = row.detail == kReferralForm
                                  ? contracts::find_statement(state_, row.subject)
                                  : std::nullopt;
        if (referral && std::ranges::count(addressees_of(*referral), organisation) > 0) {
            if (const auto id = parse_alert_id(referral->key()); id && id->place.height >= from) {
                ids.insert(*id);
            }
        }
        return ids.size() < kReferralsMax;
    };
    if (has_forms_) {
        SANQUAN_TRY(rows.walk({.from = from,
                               .to = height_,
                               .kinds = {journal::Kind::kAttestation},
                               .party = organisation,
                               .descending = true},
                              collect));
    }
    return std::vector(ids.rbegin(), ids.rend());
}

journal::Table case_table(const std::vector<Case>& cases) {
    std::vector<Alert> alerts;
    std::ranges::transform(cases, std::back_inserter(alerts), &Case::alert);
    journal::Table table = alert_table(alerts);
    table.name = "cases";
    table.columns.push_back({"status", "状态"});
    table.columns.push_back({"holders", "承办单位", journal::Type::kList});
    for (std::size_t i = 0; i < cases.size(); ++i) {
        table.rows[i].push_back(status_cell(cases[i].status()));
        table.rows[i].emplace_back(spaced(cases[i].holders()));
    }
    return table;
}

journal::Table step_table(const Case& found) {
    using enum journal::Type;
    journal::Table table{"steps",
                         "办理经过",
                         {{"statement", "声明编号"},
                          {"time", "时间", kTime},
                          {"signer", "签署方", kParty},
                          {"addressees", "接收方", kList},
                          {"reason", "理由"}}};
    for (const wire::StatementRecord& step : found.steps) {
        table.rows.push_back({step.id(), TimeMs{step.made_ms()}, step.signer(),
                              spaced(addressees_of(step)),
                              contracts::statement_value(step.terms(), "reason")});
    }
    return table;
}

Result<journal::Table> cited_trades(const Alert& alert, const journal::Journal& rows) {
    using enum journal::Type;
    using journal::Cell;
    journal::Table table{"trades",
                         "相关交易",
                         {{"id", "流水号"},
                          {"time", "时间", kTime},
                          {"kind", "类型"},
                          {"asset", "资产编码"},
                          {"sector", "行业"},
                          {"seller", "卖方", kParty},
                          {"buyer", "买方", kParty},
                          {"currency", "币种"},
                          {"amount", "金额", kMoney}}};
    const bool shows_prices = alert.rule != Rule::kCombination;
    const auto add = [&](const journal::Row& row) {
        table.rows.push_back(
            {id_of(row.place), row.time,
             Cell(std::string(word_of(row.kind)), std::string(chinese_of(row.kind))), row.asset,
             row.sector, row.seller, row.buyer, shows_prices ? row.currency : "",
             shows_prices ? Cell(row.amount.value_or(Amount())) : Cell::hidden()});
        return false;
    };
    for (journal::Place place : newest_places(alert.rows)) {
        ++place.step;
        SANQUAN_TRY(rows.walk(
            {.from = place.height, .to = place.height, .after = place, .descending = true}, add));
    }
    std::ranges::reverse(table.rows);
    return table;
}

}  // namespace sanquan::alerts
