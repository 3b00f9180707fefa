#include "node/reports/alerts/cases.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <set>
#include <utility>

#include "contracts/core/rows.h"
#include "contracts/policy/statements.h"
#include "ledger/model/state_keys.h"
#include "node/reports/journal/row_table.h"
#include "node/reports/journal/rows_at.h"

namespace sanquan::alerts {
namespace {

// BOUND: each referral costs a few reads, and each cited trade the rows of one block.
constexpr std::size_t kReferralsMax = 10'000;
constexpr std::size_t kCitedTradesMax = 50;
constexpr std::size_t kCitedRowsMax = 1'000;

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

// The last `most` rows that the list names, in ledger order. A word that names no row is passed over.
Result<std::vector<journal::Row>> load_cited(std::string_view list, std::size_t most,
                                             const journal::Journal& rows,
                                             Height last = Height{UINT64_MAX}) {
    std::set<journal::Place> places;
    while (!list.empty() && places.size() < most) {
        const std::size_t space = list.rfind(' ');
        const bool is_first = space == std::string_view::npos;
        const auto place = journal::parse_place(is_first ? list : list.substr(space + 1));
        if (place && place->height.value > 0 && place->height <= last) {
            places.insert(*place);
        }
        list = list.substr(0, is_first ? 0 : space);
    }
    return journal::rows_at(rows, places);
}

bool is_opening_row(const journal::Row& row) {
    return row.kind == journal::Kind::kAttestation && row.operation == "make_statement" &&
           row.detail == kOpeningForm;
}

}  // namespace

bool has_form(const ReadView& state, Height height, std::string_view form) {
    return contracts::find_default(state, height, contracts::kFormTable, form) != nullptr &&
           !contracts::is_own_form(state, height, form);
}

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
      has_forms_(has_form(state, height, kClosureForm) && has_form(state, height, kReferralForm)) {}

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

Result<std::vector<AlertId>> CaseBook::opened(const journal::Journal& rows, Height from) const {
    std::vector<AlertId> ids;
    if (has_openings()) {
        SANQUAN_TRY(rows.walk({.from = from,
                               .to = height_,
                               .kinds = {journal::Kind::kAttestation},
                               .descending = true},
                              [&](const journal::Row& row) {
                                  if (is_opening_row(row)) {
                                      ids.push_back({row.place});
                                  }
                                  return ids.size() < kReferralsMax;
                              }));
    }
    return ids;
}

Result<std::optional<wire::StatementRecord>> CaseBook::opening_of(
    const AlertId& id, const journal::Journal& rows) const {
    std::optional<wire::StatementRecord> opening;
    if (!is_opened(id) || !has_openings()) {
        return opening;
    }
    SANQUAN_TRY_ASSIGN(const auto found,
                       load_cited(id_of(id.place), 1, rows, Height{height_.value - 1}));
    if (!found.empty() && is_opening_row(found.front())) {
        opening = contracts::find_statement(state_, found.front().subject);
    }
    // A second case with the same reason replaces the statement, but must not swallow the first case.
    if (opening && opening->ended_ms() != 0 && opening->successor().empty()) {
        opening.reset();
    }
    return opening;
}

Result<std::optional<Alert>> CaseBook::find_opened(const AlertId& id,
                                                   const journal::Journal& rows) const {
    SANQUAN_TRY_ASSIGN(const auto opening, opening_of(id, rows));
    if (!opening) {
        return std::optional<Alert>();
    }
    std::vector<std::string> lists;
    for (const wire::Fact& value : opening->terms().values()) {
        if (value.name() == "rows") {
            lists.push_back(value.value());
        }
    }
    // SECURITY: nobody can open to a receiver what had not happened when it signed.
    SANQUAN_TRY_ASSIGN(const auto cited, load_cited(spaced(lists), kCitedRowsMax, rows,
                                                    Height{id.place.height.value - 1}));
    std::vector<std::string> places;
    std::set<std::string> parties;
    std::set<std::string> senders;
    std::set<std::string> assets;
    for (const journal::Row& row : cited) {
        places.push_back(id_of(row.place));
        parties.insert({row.seller, row.buyer});
        senders.insert(row.sender);
        assets.insert(row.asset);
    }
    Alert alert;
    alert.id = id;
    alert.time.value = opening->made_ms();
    alert.rule = Rule::kOpened;
    alert.asset = spaced({assets.begin(), assets.end()});
    alert.parties = spaced({parties.begin(), parties.end()});
    // An office does not become a suspect in a case about trades by having registered a trader.
    if (alert.parties.empty()) {
        alert.parties = spaced({senders.begin(), senders.end()});
    }
    alert.count = std::to_string(places.size());
    alert.rows = spaced(places);
    return std::optional(std::move(alert));
}

journal::Table CaseBook::file_table(const Alert& alert) const {
    using enum journal::Type;
    journal::Table table{
        "files",
        "已签署的案卷",
        {{"statement", "声明编号"}, {"time", "时间", kTime}, {"signer", "签署方", kParty}}};
    for (const wire::StatementRecord& seal : in_force("case-file", alert)) {
        table.rows.push_back({seal.id(), TimeMs{seal.made_ms()}, seal.signer()});
    }
    return table;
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

journal::Table step_table(const std::vector<wire::StatementRecord>& steps) {
    using enum journal::Type;
    journal::Table table{"steps",
                         "办理经过",
                         {{"statement", "声明编号"},
                          {"time", "时间", kTime},
                          {"signer", "签署方", kParty},
                          {"addressees", "接收方", kList},
                          {"reason", "理由"}}};
    for (const wire::StatementRecord& step : steps) {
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
    SANQUAN_TRY_ASSIGN(const auto cited, load_cited(alert.rows, kCitedTradesMax, rows));
    for (const journal::Row& row : cited) {
        table.rows.push_back(
            {id_of(row.place), row.time,
             Cell(std::string(word_of(row.kind)), std::string(chinese_of(row.kind))), row.asset,
             row.sector, row.seller, row.buyer, shows_prices ? row.currency : "",
             shows_prices ? Cell(row.amount.value_or(Amount())) : Cell::hidden()});
    }
    return table;
}

Result<journal::Tables> cited_tables(const Alert& alert, const journal::Journal& rows,
                                     bool is_whole) {
    using enum journal::Type;
    journal::Table table = journal::journal_table();
    // The movements get a table of their own, in which a workbook can add them up.
    table.columns.pop_back();
    journal::Table money{"movements",
                         "资金变动",
                         {{"row", "流水号"},
                          {"party", "机构", kParty},
                          {"currency", "币种"},
                          {"amount", "金额", kMoney}}};
    SANQUAN_TRY_ASSIGN(auto cited, load_cited(alert.rows, kCitedRowsMax, rows));
    for (journal::Row& row : cited) {
        if (!is_whole) {
            row.hides_origin = true;
            row.sender.clear();
            row.reference.clear();
            row.others.clear();
            row.movements.clear();
            money.rows.push_back(
                {id_of(row.place), journal::Cell::hidden(), row.currency, journal::Cell::hidden()});
        }
        table.rows.emplace_back(journal::journal_cells(row)).pop_back();
        for (const journal::Movement& moved : row.movements) {
            money.rows.push_back(
                {id_of(row.place), moved.party, row.currency,
                 std::string(moved.is_debit ? "-" : "").append(moved.amount.to_string())});
        }
    }
    return journal::Tables{std::move(table), std::move(money)};
}

}  // namespace sanquan::alerts
