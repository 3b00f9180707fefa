#include "client/trade/publish/edition_check.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>

#include "client/inspect/inspection_text.h"
#include "client/support/visible.h"
#include "client/trade/column_changes.h"
#include "client/trade/sell/files/file_inspection.h"

namespace sanquan::trade {
namespace {

// "Shop hotlines" does not explain the ID numbers or cards that appear in that column later.
bool has_graver_identifiers(const inspect::Column& before, const inspect::Column& now) {
    const auto appears = [&](inspect::Identifier kind) {
        const auto at = static_cast<std::size_t>(kind);
        return before.kinds.at(at) == 0 && now.kinds.at(at) > 0;
    };
    return appears(inspect::Identifier::kIdNumber) || appears(inspect::Identifier::kBankCard);
}

void carry_explanations(const SignedInspection& earlier, EditionCheck& check) {
    check.explanations = earlier.explanations;
    const auto before = by_undated_label(earlier.result.columns);
    for (const inspect::Column& column : check.result.columns) {
        const auto found = before.find(undated_label(column));
        const inspect::Column old = found == before.end() ? inspect::Column() : found->second;
        if (auto reason = check.explanations.extract(old.label())) {
            check.explanations[column.label()] = reason.mapped();
        }
        if (has_graver_identifiers(old, column)) {
            check.explanations.erase(column.label());
        }
    }
}

void check_edition_columns(const Language& language, const EditionExpectation& expected,
                           EditionCheck& check) {
    const inspect::Inspection& file = check.result;
    const auto changes_since = [&](const SignedInspection& other) {
        return column_changes(language, expected_columns(other.result), other.omitted_columns == 0,
                              file);
    };
    const bool is_promised = !expected.promised.empty();
    if (!is_promised && !expected.earlier) {
        return;
    }
    if (!file.is_inspected()) {
        check.findings = {language.say("The file cannot be read as a table ({0}).",
                                       "该文件无法按表格读取（{0}）。",
                                       inspect::summary_text(language, file))};
    } else if (file.rows == 0) {
        check.findings = {language.say("The file has no rows.", "该文件没有数据行。")};
    } else if (!expected.corrected || !changes_since(*expected.corrected).empty()) {
        check.findings = is_promised
                             ? column_changes(language, expected.promised, /*is_whole=*/true, file)
                             : changes_since(expected.earlier.value_or(SignedInspection()));
        if (expected.has_new_columns) {
            for (const std::string& sentence : std::exchange(check.findings, {})) {
                check.change.append(check.change.empty() ? "" : " ").append(sentence);
            }
        }
    }
    if (is_promised && !check.findings.empty()) {
        check.refusal = Code::kColumnsPromised;
    }
}

// Columns are promised by name, because the members of a JSON record have no order. Some readers count on one all the same.
bool has_other_order(const inspect::Inspection& before, const inspect::Inspection& now) {
    return before.columns.size() == now.columns.size() &&
           !std::ranges::equal(before.columns, now.columns, {}, undated_label, undated_label) &&
           std::ranges::equal(by_undated_label(before.columns), by_undated_label(now.columns),
                              [](const auto& a, const auto& b) { return a.first == b.first; });
}

// Data that is declared personal may keep the identifiers that it had, but nobody has approved any others.
std::vector<inspect::Column> newly_identifying(std::vector<inspect::Column> found,
                                               const EditionExpectation& expected) {
    for (const auto& other : {expected.earlier, expected.corrected}) {
        const Counterparts before(other.value_or(SignedInspection()).result.columns);
        std::erase_if(found, [&](const inspect::Column& column) {
            const inspect::Column* old = before.of(column);
            return old != nullptr && old->identifiers > 0 && !has_graver_identifiers(*old, column);
        });
    }
    return found;
}

void check_edition_identifiers(const Language& language, const EditionExpectation& expected,
                               EditionCheck& check) {
    auto found = unexplained_columns(check.result, check.explanations);
    if (expected.is_personal) {
        found =
            expected.earlier ? newly_identifying(found, expected) : std::vector<inspect::Column>();
    }
    if (found.empty()) {
        return;
    }
    check.findings.insert(check.findings.begin(), unexplained_text(language, found));
    if (expected.is_personal && !expected.has_new_columns) {
        check.findings.emplace(
            check.findings.begin() + 1,
            language.say("The earlier file had no such identifiers there. If the asset's "
                         "declaration of personal "
                         "data covers them, confirm that with --new-columns.",
                         "此前的文件在相应列中没有此类个人标识。如该资产申报的个人信息已涵盖这些内"
                         "容，请加上 --new-columns 予以确认。"));
    }
    // A copy that only this machine has counted is nobody's signed word, so it only warns.
    const bool was_signed = expected.earlier && !expected.earlier->statement.empty();
    if (!expected.is_personal || (was_signed && !expected.has_new_columns)) {
        check.refusal = Code::kUndeclaredIdentifiers;
    }
}

}  // namespace

EditionCheck check_edition(const Language& language, inspect::Inspection file,
                           const EditionExpectation& expected) {
    EditionCheck check;
    check.result = std::move(file);
    if (expected.earlier) {
        inspect::describe_columns(check.result, expected.earlier->result.columns);
        carry_explanations(*expected.earlier, check);
    }
    add_explanations(expected.not_personal, check.result, check.explanations);
    check_edition_columns(language, expected, check);
    check_edition_identifiers(language, expected, check);
    if (expected.earlier && has_other_order(expected.earlier->result, check.result)) {
        check.findings.emplace_back(
            language.say("The columns have another order.", "各列的顺序有变。"));
    }
    return check;
}

std::vector<inspect::Column> renewed_promise(const std::vector<inspect::Column>& promised,
                                             const inspect::Inspection& file) {
    const auto before = by_undated_label(promised);
    const auto now = by_undated_label(file.columns);
    auto columns = expected_columns(file);
    for (inspect::Column& column : columns) {
        const auto old = before.find(undated_label(column));
        if (old != before.end() && inspect::fits_type(now.at(old->first).type, old->second.type)) {
            column.type = old->second.type;
        }
    }
    return columns;
}

}  // namespace sanquan::trade
