#include "contracts/policy/row_validity.h"

#include <algorithm>
#include <string>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/policy/forms.h"
#include "contracts/policy/requirement_syntax.h"
#include "contracts/policy/thresholds.h"
#include "contracts/policy/vocabulary.h"
#include "ledger/base/limits.h"
#include "ledger/model/policy_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: a record holds a few versions of one row, and an index the keys of one table.
constexpr std::size_t kRowBytesMax = 8'192;
constexpr std::size_t kRowKeyBytesMax = 64;
constexpr std::uint32_t kRowExponentMax = 4;  // the largest in ISO 4217

bool is_row_name(std::string_view name) {
    return !name.empty() && name.size() <= kRowKeyBytesMax &&
           name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") ==
               std::string_view::npos;
}

Verdict check_row_key(const wire::RuleRow& row) {
    const std::string& key = row.key();
    const auto expect = [](bool fits, std::string_view shape) {
        return fits ? kPass : row_malformed("key", shape);
    };
    if (row.table() == kFormTable || row.table() == kRequirementTable) {
        return expect(is_row_name(key), "use 1 to 64 lower-case letters, digits and hyphens");
    }
    if (row.table() == kRegionTable) {
        return expect(odrl::is_name(odrl::Operand::kSpatial, key),
                      "use six digits for a region, or two capitals for a country");
    }
    if (row.table() == kCurrencyTable) {
        return expect(check_money(make_money(key, Amount(1))).passed(), "use three capitals");
    }
    return expect(key.size() <= kRowKeyBytesMax && odrl::is_name(odrl::Operand::kPurpose, key),
                  "use 1 to 64 visible ASCII characters without spaces");
}

Verdict check_row_shape(const wire::RuleRow& row) {
    if (!is_row_name(row.table()) || row.table() == "sector") {
        return row_malformed("table",
                             "use lower-case letters, digits and hyphens; sectors are added by "
                             "`sanquan govern pilot-sector`");
    }
    SANQUAN_TRY_PASS(check_row_key(row));
    if (row.ByteSizeLong() > kRowBytesMax) {
        return row_malformed("row", "a row has at most 8192 bytes");
    }
    SANQUAN_TRY_PASS(check_optional_name("title", row.title().en(), limits::kNameBytesMax));
    SANQUAN_TRY_PASS(check_optional_name("title", row.title().zh(), limits::kNameBytesMax));
    if ((row.has_form() && row.table() != kFormTable) ||
        (row.has_requirement() && row.table() != kRequirementTable)) {
        return row_malformed("table", "forms and requirements belong in the tables of those names");
    }
    if (row.exponent() > (row.table() == kCurrencyTable ? kRowExponentMax : 0)) {
        return row_malformed("exponent", "only a currency has decimal places, at most 4");
    }
    if (!row.sector().empty() && policy::has_word("form region currency", row.table())) {
        return row_malformed("sector", "forms, regions and currencies apply to all sectors");
    }
    return row.document().empty() ? kPass : check_digest("document", row.document());
}

// The enacted versions of a row that apply at `height` or later.
std::vector<wire::RuleRow> versions_from(const ReadView& view, Height height,
                                         std::string_view table, std::string_view key) {
    const auto record =
        load<wire::RuleRowRecord>(view, keys::rule_row(table, key)).value_or(wire::RuleRowRecord());
    std::vector<wire::RuleRow> rows;
    for (const wire::RuleRowVersion& version : record.versions()) {
        if (version.activation_height() <= height.value) {
            rows.clear();
        }
        rows.push_back(version.row());
    }
    return rows;
}

// Finds the first name in a requirement that would make it impossible to meet, or keep it from ever applying.
class RowReferences {
  public:
    // With a `proposed` form, other forms are not examined.
    RowReferences(const ReadView& view, Height height, const wire::RuleRow* proposed = nullptr)
        : view_(view), height_(height), proposed_(proposed) {}

    Verdict check(const policy::Requirement& requirement) const {
        SANQUAN_TRY_PASS(check_term(requirement.operand));
        for (const auto* condition : {&requirement.when, &requirement.condition}) {
            for (const policy::Comparison& one : *condition) {
                SANQUAN_TRY_PASS(check_term(one.left));
                SANQUAN_TRY_PASS(check_term(one.right.value_or(policy::Term())));
            }
        }
        const bool asks = requirement.need == policy::Need::kNoOverdue ||
                          requirement.need == policy::Need::kNoUnanswered;
        for (const std::string& name : requirement.forms) {
            SANQUAN_TRY_PASS(check_field({requirement.operand.name, name, "signer"}, asks));
            for (const policy::Comparison& one : requirement.condition) {
                SANQUAN_TRY_PASS(
                    check_field({requirement.operand.name, name, one.left.name}, asks));
            }
        }
        const bool lists = requirement.need == policy::Need::kListed ||
                           requirement.need == policy::Need::kSomeListed;
        if (lists && !std::ranges::binary_search(row_tables(view_, height_), requirement.list)) {
            return row_malformed("needs", "no such list; see `sanquan code-lists list`");
        }
        return kPass;
    }

  private:
    Verdict check_term(const policy::Term& term) const {
        return term.form.empty() ? kPass : check_field(term, false);
    }

    Verdict check_field(const policy::Term& term, bool must_ask) const {
        if (proposed_ != nullptr) {
            return term.form == proposed_->key() ? check_version(*proposed_, term, must_ask)
                                                 : kPass;
        }
        const auto row = find_row(view_, height_, kFormTable, term.form);
        SANQUAN_TRY_PASS(check_version(row.value_or(wire::RuleRow()), term, must_ask));
        for (const wire::RuleRow& later : versions_from(view_, height_, kFormTable, term.form)) {
            SANQUAN_TRY_PASS(check_version(later, term, must_ask));
        }
        return kPass;
    }

    static Verdict check_version(const wire::RuleRow& row, const policy::Term& term,
                                 bool must_ask) {
        const auto wrong = [&](const std::string& why) {
            return row_malformed("requirement", "the form '" + term.form + "' " + why);
        };
        if (row.retired()) {
            return wrong("is about to be retired");
        }
        if (!row.has_form()) {
            return wrong("is not in force; see `sanquan forms list`");
        }
        const wire::FormField* field = find_field(row.form(), term.field);
        if (field == nullptr && term.field != "signer") {
            return wrong("has no field " + term.field);
        }
        if (must_ask && !row.form().has_answer()) {
            return wrong("asks for no answer");
        }
        const std::string_view kind = policy::find_operand(term.name)->subject;
        if (term.yearly) {
            const bool summed = field != nullptr && field->summed() && kind == "organisation";
            return summed ? kPass : wrong("keeps no such sum for " + term.name);
        }
        const auto& kinds = row.form().subjects();
        const bool fits = kinds.empty() || kind == policy::kAnySubject ||
                          std::find(kinds.begin(), kinds.end(), kind) != kinds.end();
        return fits ? kPass : wrong("is about another subject: " + kinds[0]);
    }

    const ReadView& view_;
    Height height_;
    const wire::RuleRow* proposed_;
};

}  // namespace

Verdict row_malformed(std::string_view field, std::string_view why) {
    return refuse(Code::kRowMalformed, {fact("field", field), fact("why", why)});
}

Verdict check_row(const wire::RuleRow& row, const ReadView& view, Height height) {
    SANQUAN_TRY_PASS(check_row_shape(row));
    if (!row.sector().empty()) {
        SANQUAN_TRY_PASS(require_sector(view, row.sector()));
    }
    if (const std::string_view why = policy::threshold_mistake(row); !why.empty()) {
        return row_malformed("threshold", why);
    }
    if (row.retired()) {
        return kPass;
    }
    if (row.table() == kRequirementTable) {
        const auto requirement = policy::parse_requirement(row, rules_at(view, height));
        return requirement ? RowReferences(view, height).check(*requirement)
                           : refuse(requirement.error(), "requirement");
    }
    return row.table() == kFormTable ? check_form(row.form(), rules_at(view, height)) : kPass;
}

Verdict check_form_still_serves(const wire::RuleRow& form, Height begins, const ReadView& view) {
    const RowReferences references(view, begins, &form);
    const wire::RuleIndexRecord enacted = load_rule_index(view, kRequirementTable);
    for (const std::string& key : enacted.keys()) {
        for (const wire::RuleRow& row : versions_from(view, begins, kRequirementTable, key)) {
            if (!row.retired() &&
                references.check(*policy::parse_requirement(row, kNewestRules)).refused()) {
                return row_malformed(
                    "form", std::string("first change or retire the requirement that needs it: ")
                                .append(key));
            }
        }
    }
    return kPass;
}

}  // namespace sanquan::contracts
