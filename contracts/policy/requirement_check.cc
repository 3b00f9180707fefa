#include "contracts/policy/requirement_check.h"

#include <algorithm>
#include <array>
#include <map>

#include "contracts/core/explain.h"
#include "contracts/core/rows.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/dates.h"
#include "contracts/policy/statements.h"
#include "contracts/policy/thresholds.h"
#include "contracts/policy/vocabulary.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts::policy {
namespace {

using FormsByName = std::map<std::string_view, const wire::Form*>;

// The forms that every version of the rules has by default, as version `rules` words them.
const FormsByName& first_forms(RulesVersion rules) {
    static const auto kVersions = [] {
        std::array<FormsByName, kNewestRules + 1> versions;
        for (RulesVersion version = 0; version <= kNewestRules; ++version) {
            for (const auto& [name, row] : default_rows(kFirstRowRules, kFormTable)) {
                versions[version][name] = &default_rows(version, kFormTable).at(name).form();
            }
        }
        return versions;
    }();
    return kVersions[std::min(rules, kNewestRules)];
}

// A proposal cannot change how a default form is indexed, so those need no read.
// A network may have its own form under the name of a later default.
const wire::Form& indexed_form(const ReadView& view, const Context& context,
                               const std::string& name, std::optional<wire::Form>& room) {
    const FormsByName& forms = first_forms(context.rules);
    if (const auto known = forms.find(name); known != forms.end()) {
        return *known->second;
    }
    return room.emplace(find_row_version(view, context.height, kFormTable, name)
                            .value_or(wire::RuleRowVersion())
                            .row()
                            .form());
}

bool counts_for(Need need, const wire::StatementMark& mark, TimeMs now) {
    if (need == Need::kNoOverdue) {
        return is_overdue(mark, now);
    }
    return need == Need::kNoUnanswered ? mark.due_ms() != 0
                                       : mark.negative() == (need == Need::kNoNegative);
}

Verdict statement_missing(const std::string& name, const wire::Form& form,
                          const std::string& subject) {
    std::string command;
    if (form.review() == wire::REVIEW_KIND_UNSPECIFIED) {
        command.append("sanquan attest ").append(name).append(" --of ").append(subject);
    } else {
        command.append("sanquan asset review --kind ").append(wire::ReviewKind_Name(form.review()));
    }
    const Actors& signers = form.signers();
    return refuse(Code::kStatementMissing, {},
                  {fact("form", name), fact("subject", subject),
                   fact("signers", signers.empty() ? "addressee" : word_list(signers)),
                   fact("command", command)});
}

Verdict statement_in_the_way(Need need, const std::string& form, const wire::StatementMark& mark) {
    std::vector<Fact> facts = {fact("form", form), fact("statement", mark.id())};
    if (need == Need::kNoStatement || need == Need::kNoNegative) {
        return refuse(Code::kStatementForbids, std::move(facts));
    }
    facts.push_back(fact("deadline", TimeMs{mark.due_ms()}));
    return refuse(Code::kAnswerOverdue, std::move(facts),
                  {fact("command", "sanquan statements answer " + mark.id())});
}

bool have_same_unit(std::string_view value, const Bound& bound) {
    const auto quantity = quantity_of(value);
    return quantity && bound.quantity && quantity->unit == bound.quantity->unit;
}

}  // namespace

Values RequirementCheck::subjects(const Term& term) {
    const std::string_view kind = term.operand.info().subject;
    Values found;
    for (const std::string& id : operands_.values(term.operand)) {
        found.push_back(kind == kAnySubject ? id : keys::join({kind, id}));
    }
    return found;
}

Values RequirementCheck::field_values(const wire::StatementMark& mark, const std::string& field) {
    if (field == "signer") {
        return {mark.signer()};
    }
    Values found;
    if (const auto statement = may_read() ? find_statement(view_, mark.id()) : std::nullopt) {
        for (const wire::Fact& value : statement->terms().values()) {
            if (value.name() == field) {
                found.push_back(value.value());
            }
        }
    }
    return found;
}

ValuesView RequirementCheck::values(const Term& term, Values& room) {
    if (term.operand == "this_year" || term.operand == "accounts_year") {
        const TimeMs now = context_.time;
        return room = {std::to_string(term.operand == "this_year" ? statement_year(now)
                                                                  : accounts_year(now))};
    }
    if (term.form.empty()) {
        return operands_.values(term.operand);
    }
    Values found;
    for (const std::string& about :
         term.yearly ? operands_.values(term.operand) : ValuesView(room = subjects(term))) {
        if (!may_read()) {
            break;
        }
        if (term.yearly) {
            found.push_back(
                std::to_string(yearly_sum(view_, context_.time, about, term.form, term.field)));
            continue;
        }
        for (const auto& mark : live_statements(view_, context_.time, {term.form, about})) {
            const Values stated = mark.negative() ? Values() : field_values(mark, term.field);
            found.insert(found.end(), stated.begin(), stated.end());
        }
    }
    return room = std::move(found);
}

const Bounds& RequirementCheck::bounds(const Comparison& comparison, Bounds& room) {
    if (!comparison.right) {
        return comparison.constants;
    }
    Values texts;
    const ValuesView found = values(*comparison.right, texts);
    room.assign(found.begin(), found.end());
    return room;
}

Truth RequirementCheck::decide(const Comparison& comparison, const std::string& value,
                               const Bounds& right) {
    const auto is_yuan = [](const std::string& amount) { return amount.ends_with(" CNY"); };
    if (comparison.converted == Converted::kNone || right.empty() ||
        (is_yuan(value) && std::ranges::all_of(right, is_yuan, &Bound::text))) {
        return compare(comparison, value, right);
    }
    Truth all = Truth::kTrue;
    for (const Bound& bound : right) {
        const Truth one =
            may_read() ? compare_converted(view_, context_.height, comparison, value, bound.text)
                       : Truth::kUnknown;
        if (one == Truth::kFalse) {
            return one;
        }
        all = one == Truth::kUnknown ? one : all;
    }
    return all;
}

bool RequirementCheck::any_holds(const Comparison& comparison, ValuesView left, bool if_unknown) {
    Bounds room;
    const Bounds& right = left.empty() ? room : bounds(comparison, room);
    const auto is_alike = [&](const std::string& value) { return have_same_unit(value, right[0]); };
    // An amount that is stated in the price's own currency sets aside the one in yuan.
    const bool only_alike = comparison.converted == Converted::kRight && !right.empty() &&
                            std::ranges::any_of(left, is_alike);
    return std::ranges::any_of(left, [&](const std::string& value) {
        const Truth result =
            only_alike && !is_alike(value) ? Truth::kFalse : decide(comparison, value, right);
        return result == Truth::kUnknown ? if_unknown : result == Truth::kTrue;
    });
}

bool RequirementCheck::all_hold(const Comparison& comparison) {
    Values left_room;
    Bounds right_room;
    const ValuesView left = values(comparison.left, left_room);
    const Bounds& right = bounds(comparison, right_room);
    return !left.empty() && std::ranges::all_of(left, [&](const std::string& value) {
        return decide(comparison, value, right) == Truth::kTrue;
    });
}

std::vector<wire::StatementMark> RequirementCheck::candidates(const Requirement& requirement,
                                                              const std::string& name,
                                                              const std::string& subject) {
    if (!may_read()) {
        return {};
    }
    std::optional<wire::Form> room;
    const wire::Form& form = indexed_form(view_, context_, name, room);
    if (form.review() != wire::REVIEW_KIND_UNSPECIFIED) {
        return live_reviews(view_, context_.time, form.review(), subject);
    }
    const auto by_key = std::ranges::find_if(requirement.condition, [&](const Comparison& one) {
        return one.left.name == form.key_field() && one.relation == odrl::Operator::kEq;
    });
    if (by_key == requirement.condition.end() || form.has_answer()) {
        return live_statements(view_, context_.time, {name, subject});
    }
    std::vector<wire::StatementMark> marks;
    Bounds keys;
    for (const Bound& key : bounds(*by_key, keys)) {
        if (may_read()) {
            const auto keyed = live_statements(view_, context_.time, {name, subject, key.text});
            marks.insert(marks.end(), keyed.begin(), keyed.end());
        }
    }
    return marks;
}

// SECURITY: any sector's authority can question any organisation, and must not stop its trade in other sectors that way.
bool RequirementCheck::is_question_of_other_sector(const wire::StatementMark& mark) {
    const std::string_view sector = operands_.first("sector");
    if (mark.due_ms() == 0 || sector.empty() || !may_read()) {
        return false;
    }
    const auto question = find_statement(view_, mark.id());
    return question && !question->sector().empty() && question->sector() != sector;
}

std::optional<wire::StatementMark> RequirementCheck::find(const Requirement& requirement,
                                                          const std::string& form,
                                                          const std::string& subject) {
    const auto marks = candidates(requirement, form, subject);
    // The newest comes first, so a fresh statement is always found within the limit on reads.
    const auto found = std::find_if(marks.rbegin(), marks.rend(), [&](const auto& mark) {
        return counts_for(requirement.need, mark, context_.time) &&
               !is_question_of_other_sector(mark) &&
               std::ranges::all_of(requirement.condition, [&](const Comparison& one) {
                   return any_holds(one, field_values(mark, one.left.name),
                                    requirement.need != Need::kStatement);
               });
    });
    return found == marks.rend() ? std::nullopt : std::optional(*found);
}

Verdict RequirementCheck::check_statements(const Requirement& requirement,
                                           const std::string& subject) {
    const bool wanted = requirement.need == Need::kStatement;
    for (const std::string& form : requirement.forms) {
        if (const auto mark = find(requirement, form, subject)) {
            return wanted ? kPass : statement_in_the_way(requirement.need, form, *mark);
        }
    }
    if (!wanted) {
        return kPass;
    }
    const std::string& name = requirement.forms.front();
    std::optional<wire::Form> room;
    return statement_missing(name, indexed_form(view_, context_, name, room), subject);
}

Verdict RequirementCheck::check_listed(const Requirement& requirement) {
    Values room;
    ValuesView codes = values(requirement.operand, room);
    if (codes.empty() && requirement.need == Need::kSomeListed) {
        codes = room = {""};
    }
    for (const std::string& code : codes) {
        if (may_read()) {
            SANQUAN_TRY_PASS(
                require_listed(view_, context_, requirement.list, code, operands_.first("sector")));
        }
    }
    return kPass;
}

Verdict RequirementCheck::check_need(const Requirement& requirement) {
    if (requirement.need == Need::kListed || requirement.need == Need::kSomeListed) {
        return check_listed(requirement);
    }
    if (requirement.forms.empty()) {
        const bool met = requirement.need == Need::kCondition &&
                         std::ranges::all_of(requirement.condition,
                                             [&](const Comparison& one) { return all_hold(one); });
        return met ? kPass : refuse(Code::kRequirementUnmet);
    }
    for (const std::string& subject : subjects(requirement.operand)) {
        const bool stops_end = context_.has(Change::kStopsEnd);
        if (!stops_end || requirement.need == Need::kStatement) {
            SANQUAN_TRY_PASS(check_statements(requirement, subject));
        }
        if (stops_end) {
            SANQUAN_TRY_PASS(check_stops(requirement, subject));
        }
    }
    return kPass;
}

bool RequirementCheck::applies(const Requirement& requirement) {
    const std::string& sector = requirement.row.sector();
    return (sector.empty() || sector == operands_.first("sector")) &&
           std::ranges::all_of(requirement.when, [&](const Comparison& one) {
               Values room;
               return any_holds(one, values(one.left, room), true);
           });
}

Verdict RequirementCheck::check(const Requirement& requirement) {
    const wire::RuleRow& row = requirement.row;
    Verdict verdict = applies(requirement) ? check_need(requirement) : kPass;
    if (reads_ > reads_max_) {
        verdict =
            refuse(Code::kRequirementsTooHeavy, {}, {fact("at_most", std::uint64_t{reads_max_})});
    }
    if (verdict.refused()) {
        // SECURITY: the row is public. The values that it compared may not be, so they are left out.
        std::vector<Fact>& facts = verdict.refusal().facts;
        facts.insert(facts.begin(),
                     {fact("requirement", row.key()), fact("version", requirement.version)});
        if (!requirement.when.empty()) {
            facts.push_back(fact("when", row.requirement().when()));
        }
        facts.push_back(fact("needs", row.requirement().needs()));
    }
    return verdict;
}

}  // namespace sanquan::contracts::policy
