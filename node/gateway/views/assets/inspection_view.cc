#include "node/gateway/views/assets/inspection_view.h"

#include <algorithm>
#include <array>
#include <boost/json/parse.hpp>
#include <cstdint>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/forms.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/statement_access.h"
#include "node/index/state_range.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

constexpr std::string_view kInspectionForm = "data-inspection";
constexpr std::string_view kPromiseForm = "column-promise";
// Sums of such counts stay exact in JavaScript.
constexpr std::uint64_t kInspectedCountMax = std::uint64_t{1} << 50U;

// SECURITY: the signer chose these bytes, and no rule has read them. Whatever has the wrong shape reads as empty, so that it cannot
// spoil the answer that carries it.
class SignedDetail {
  public:
    explicit SignedDetail(const json::value* value) : value_(value) {}

    [[nodiscard]] const json::object& members() const {
        static const json::object kNone;
        return value_ != nullptr && value_->is_object() ? value_->get_object() : kNone;
    }
    [[nodiscard]] const json::array& items() const {
        static const json::array kNone;
        return value_ != nullptr && value_->is_array() ? value_->get_array() : kNone;
    }
    [[nodiscard]] SignedDetail of(std::string_view name) const {
        return SignedDetail(members().if_contains(name));
    }
    [[nodiscard]] SignedDetail at(std::size_t index) const {
        return SignedDetail(items().if_contains(index));
    }
    [[nodiscard]] std::string text() const {
        return value_ != nullptr && value_->is_string() ? std::string(value_->get_string())
                                                        : std::string();
    }
    [[nodiscard]] std::uint64_t count() const {
        return value_ != nullptr && value_->is_int64() && value_->get_int64() > 0
                   ? std::min(static_cast<std::uint64_t>(value_->get_int64()), kInspectedCountMax)
                   : 0;
    }
    [[nodiscard]] bool is_true() const {
        return value_ != nullptr && value_->is_bool() && value_->get_bool();
    }

  private:
    const json::value* value_;
};

json::value joined_details(const wire::StatementRecord& statement) {
    std::string joined;
    for (const wire::Fact& value : statement.terms().values()) {
        if (value.name() == "details") {
            joined += value.value();
        }
    }
    json::error_code ignored;
    return json::parse(joined, ignored);
}

json::array inspected_columns(const SignedDetail& details) {
    constexpr std::array kKinds = {"id_number", "mobile", "bank_card", "email"};
    json::array columns;
    const SignedDetail all = details.of("columns");
    for (const json::value& item : all.items()) {
        const SignedDetail column(&item);
        if (column.at(0).text().empty() || column.at(1).text().empty()) {
            continue;
        }
        json::object kinds;
        std::uint64_t identifiers = 0;
        for (std::size_t i = 0; i < kKinds.size(); ++i) {
            const std::uint64_t count = column.at(3).at(i).count();
            kinds[kKinds[i]] = count;
            identifiers += count;
        }
        json::object shown{{"name", column.at(0).text()},
                           {"type", column.at(1).text()},
                           {"empty", column.at(2).count()},
                           {"identifiers", identifiers}};
        if (identifiers != 0) {
            shown["kinds"] = std::move(kinds);
        }
        for (const auto& [index, name] : {std::pair(4U, "sheet"), std::pair(5U, "description")}) {
            if (const std::string words = column.at(index).text(); !words.empty()) {
                shown[name] = words;
            }
        }
        columns.emplace_back(std::move(shown));
    }
    return columns;
}

json::object signed_layout_json(const SignedDetail& layout) {
    json::object shown;
    for (const auto& member : layout.members()) {
        const std::string_view name = member.key();
        if (name == "title_rows" || name == "header_rows") {
            shown[name] = layout.of(name).count();
        } else if (name == "delimiter" || name == "schema") {
            shown[name] = layout.of(name).text();
        } else if (name == "quoting" || name == "doubtful" || name == "new_reading" ||
                   name == "hides_tables" || name == "hides_columns") {
            shown[name] = layout.of(name).is_true();
        }
    }
    return shown;
}

bool has_second_form(const wire::StatementRecord& statement) {
    const json::value parsed = joined_details(statement);
    return SignedDetail(&parsed).of("form").count() > 1;
}

json::value* inspections_in(json::object& holder) {
    return holder.if_contains(holder.contains("inspections") ? "inspections" : "inspections_v2");
}

json::object signed_by_json(const wire::StatementRecord& statement) {
    return {{"statement", statement.id()},
            {"signer", statement.signer()},
            {"made_ms", std::to_string(statement.made_ms())}};
}

json::object inspection_json(const wire::StatementRecord& statement) {
    const json::value parsed = joined_details(statement);
    const SignedDetail details(&parsed);
    const auto stated = [&](std::string_view field) {
        return std::min(
            contracts::field_number(contracts::statement_value(statement.terms(), field))
                .value_or(0),
            kInspectedCountMax);
    };
    json::object result{{"version", details.of("version").count()},
                        {"inspected", true},
                        {"skipped_files", details.of("skipped_files").count()},
                        {"bytes", details.of("bytes").count()},
                        {"rows", stated("rows")},
                        {"repeated_rows", details.of("repeated_rows").count()},
                        {"identifiers", stated("identifiers")}};
    if (details.of("repeated_rows_estimated").is_true()) {
        result["repeated_rows_estimated"] = true;
    }
    if (const SignedDetail sheets = details.of("sheets"); !sheets.items().empty()) {
        json::array& list = result["sheets"].emplace_array();
        for (std::size_t i = 0; i < sheets.items().size(); ++i) {
            list.emplace_back(json::object{{"name", sheets.at(i).at(0).text()},
                                           {"rows", sheets.at(i).at(1).count()}});
        }
    }
    if (const SignedDetail layout = details.of("layout"); !layout.members().empty()) {
        result["layout"] = signed_layout_json(layout);
    }
    result["columns"] = inspected_columns(details);
    json::object shown = signed_by_json(statement);
    shown["contradicts"] = statement.terms().negative();
    shown["omitted_columns"] = details.of("omitted_columns").count();
    shown["result"] = std::move(result);
    json::object& explanations = shown["explanations"].emplace_object();
    const SignedDetail reasons = details.of("explanations");
    for (const auto& one : reasons.members()) {
        explanations[one.key()] = SignedDetail(&one.value()).text();
    }
    return shown;
}

// Who is who among the signers of one asset's inspections.
class Inspectors {
  public:
    Inspectors(const StateSnapshot& state, const std::string& code)
        : view_(*state.view),
          context_(next_block_context(state)),
          row_(contracts::find_default(view_, context_.height, contracts::kFormTable,
                                       kInspectionForm)) {
        about_.mutable_terms()->set_subject(keys::asset(code));
        about_.set_sector(std::string(sector_of(code)));
        party_.Add("party");
    }

    [[nodiscard]] bool exist() const {
        return row_ != nullptr &&
               !contracts::is_own_form(view_, context_.height, kInspectionForm) &&
               !contracts::is_own_form(view_, context_.height, kPromiseForm);
    }
    [[nodiscard]] bool may_sign(const std::string& id) const {
        return contracts::is_actor(view_, context_, about_, row_->form().signers(), id);
    }
    [[nodiscard]] bool is_party(const std::string& id) const {
        return contracts::is_actor(view_, context_, about_, party_, id);
    }
    // An office that sells its own data speaks as a seller.
    [[nodiscard]] bool is_office(const std::string& id) const {
        return may_sign(id) && !is_party(id);
    }

  private:
    const ReadView& view_;
    contracts::Context context_;
    const wire::RuleRow* row_;
    wire::StatementRecord about_;
    contracts::Actors party_;
};

Bytes file_on_sale(const ReadView& view, const std::string& code) {
    const std::uint32_t newest =
        contracts::is_live_data(view, code) ? contracts::newest_on_sale(view, code) : 0;
    const auto edition = newest == 0 ? std::nullopt : contracts::find_edition(view, code, newest);
    return edition ? edition->content() : contracts::load_asset(view, code).content();
}

// The input of the asset's last processing, if that desensitised it into `file`, which is in hexadecimal.
Bytes file_before_desensitising(const ReadView& view, const std::string& code,
                                const std::string& file) {
    const auto last = contracts::load<wire::ProcessingRecord>(
        view, keys::processing(code, contracts::load_asset(view, code).processings()));
    const auto desensitises = [](const wire::ProcessingStep& step) {
        return step.kind() == wire::STEP_DESENSITISING;
    };
    return last && std::ranges::any_of(last->steps(), desensitises) &&
                   to_hex(last->steps().rbegin()->output()) == file
               ? last->steps(0).input()
               : Bytes();
}

// BOUND: every edition adds an inspection to the asset's statements, so this is two years of hours.
constexpr std::size_t kSearchedStatementsMax = 20'000;

// Sheets are often named after their day, and descriptions promise nothing.
std::set<std::pair<std::string, std::string>> promised_names_and_types(
    const wire::StatementRecord& promise) {
    const json::value parsed = joined_details(promise);
    const SignedDetail all = SignedDetail(&parsed).of("columns");
    std::set<std::pair<std::string, std::string>> columns;
    for (std::size_t i = 0; i < all.items().size(); ++i) {
        columns.emplace(all.at(i).at(0).text(), all.at(i).at(1).text());
    }
    return columns;
}

void add_column_promise(const StateSnapshot& state, const Bytes& subject, json::object& shown) {
    const auto promise =
        contracts::statement_in_force(*state.view, state.time, {kPromiseForm, subject});
    if (!promise) {
        return;
    }
    const json::value parsed = joined_details(*promise);
    if (json::array columns = inspected_columns(SignedDetail(&parsed)); !columns.empty()) {
        json::object one = signed_by_json(*promise);
        one["note"] = SignedDetail(&parsed).of("note").text();
        one["columns"] = std::move(columns);
        shown["promise"] = std::move(one);
    }
}

}  // namespace

bool has_changed_columns(const LedgerService& ledger, const std::string& code, TimeMs since) {
    const Bytes subject = keys::asset(code);
    const StateSnapshot state = ledger.state();
    const auto present =
        contracts::statement_in_force(*state.view, state.time, {kPromiseForm, subject});
    if (present && present->made_ms() < since.value) {
        return false;
    }
    const StateRange links =
        read_range(ledger, keys::statement_of(subject, ""), {}, kSearchedStatementsMax);
    wire::StatementRecord then;
    for (const auto& record : links.records) {
        wire::StatementLinkRecord link;
        const auto one = link.ParseFromString(record.second) && link.form() == kPromiseForm
                             ? contracts::find_statement(*links.state.view, link.statement())
                             : std::nullopt;
        const auto lasted = [&](std::uint64_t end_ms) {
            return end_ms == 0 || end_ms >= since.value;
        };
        if (one && then.made_ms() <= one->made_ms() && one->made_ms() < since.value &&
            lasted(one->ended_ms()) && lasted(one->terms().valid_until_ms())) {
            then = *one;
        }
    }
    const auto promised = promised_names_and_types(then);
    if (promised.empty()) {
        return present && links.records.size() == kSearchedStatementsMax;
    }
    return !present || promised != promised_names_and_types(*present);
}

void add_inspections(const StateSnapshot& state, const std::string& code, ByteView file,
                     const MaybeViewer& viewer, json::object& holder) {
    const Inspectors inspectors(state, code);
    if (!inspectors.exist() || !contracts::exists(*state.view, keys::asset(code))) {
        return;
    }
    const ReadView& view = *state.view;
    const Bytes subject = keys::asset(code);
    const std::string key = to_hex(file.empty() ? file_on_sale(view, code) : Bytes(file));
    json::object& shown = holder["inspections"].emplace_object();
    shown["file"] = key;
    shown["knows_layouts"] = true;
    shown["may_sign"] =
        viewer && !viewer->only_delivers && inspectors.may_sign(viewer->organisation);
    add_column_promise(state, subject, shown);
    if (key.empty()) {
        return;
    }
    wire::StatementMark seller;
    wire::StatementMark office;
    for (const auto& mark :
         contracts::live_statements(view, state.time, {kInspectionForm, subject, key})) {
        if (inspectors.is_office(mark.signer())) {
            // As for a requirement, one office's contradiction stands until that office revises it.
            if (mark.negative() || !office.negative()) {
                office = mark;
            }
        } else if (inspectors.is_party(mark.signer()) || !inspectors.is_party(seller.signer())) {
            // A former owner's word stands until a present one gives its own.
            seller = mark;
        }
    }
    bool is_second_form = false;
    for (const auto& [name, id] :
         {std::pair("seller", seller.id()), std::pair("office", office.id())}) {
        if (const auto statement = contracts::find_statement(view, id)) {
            shown[name] = inspection_json(*statement);
            is_second_form = is_second_form || has_second_form(*statement);
        }
    }
    // Buyers of release 0.4.0 would reject the file. They look for no statement if the member that they know is absent.
    if (is_second_form) {
        json::object moved = std::move(shown);
        holder.erase("inspections");
        holder["inspections_v2"] = std::move(moved);
    }
}

void add_related_inspections(const StateSnapshot& state, const std::string& code,
                             json::object& holder) {
    json::value* shown = inspections_in(holder);
    if (shown == nullptr) {
        return;
    }
    if (const Bytes raw =
            file_before_desensitising(*state.view, code, SignedDetail(shown).of("file").text());
        !raw.empty()) {
        json::object earlier;
        add_inspections(state, code, raw, std::nullopt, earlier);
        for (const char* signer : {"seller", "office"}) {
            if (const auto* counted = inspections_in(earlier)->as_object().if_contains(signer)) {
                shown->as_object()["before"] = *counted;
            }
        }
    }
    const Inspectors inspectors(state, code);
    const auto marks =
        contracts::live_statements(*state.view, state.time, {kInspectionForm, keys::asset(code)});
    const auto latest = std::find_if(marks.rbegin(), marks.rend(), [&](const auto& mark) {
        return !inspectors.is_office(mark.signer());
    });
    if (const auto statement = latest == marks.rend()
                                   ? std::nullopt
                                   : contracts::find_statement(*state.view, latest->id())) {
        shown->as_object()["latest"] = inspection_json(*statement);
    }
}

}  // namespace sanquan::node
