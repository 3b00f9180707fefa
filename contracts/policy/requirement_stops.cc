// The part of RequirementCheck that finds the statements in a requirement's way, from rules version 3 on.
#include <algorithm>
#include <utility>

#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/policy/requirement_check.h"
#include "contracts/policy/statements.h"
#include "contracts/policy/stop_cases.h"

namespace sanquan::contracts::policy {
namespace {

bool may_stop(Need need, const wire::StatementMark& mark, TimeMs now) {
    if (need == Need::kNoOverdue) {
        return is_overdue(mark, now);
    }
    if (need == Need::kNoUnanswered) {
        return mark.due_ms() != 0;
    }
    return need == Need::kStatement || mark.negative() == (need == Need::kNoNegative);
}

// Puts the questions whose answers await an office in front, so that an open question is named first.
void add_pending_questions(const ReadView& view, TimeMs now, Need need, const std::string& form,
                           const std::string& subject, std::vector<wire::StatementMark>& marks) {
    const auto watch = peek<tables::StopWatch>(view, subject);
    if (!watch) {
        return;
    }
    for (const wire::PendingAnswer& answer : watch->answers()) {
        if (answer.form() != form || now.value >= answer.until_ms()) {
            continue;
        }
        // BOUND: the postcondition limits the pending answers of a subject.
        const auto question = find_statement(view, answer.question());
        // A party that answered in time keeps trading until an office rejects its answer.
        if (need == Need::kNoUnanswered || answer.rejected() ||
            question->answered_ms() >= question->terms().due_ms()) {
            wire::StatementMark& mark = *marks.emplace(marks.begin());
            mark.set_id(question->id());
            mark.set_signer(question->signer());
            mark.set_due_ms(question->terms().due_ms());
        }
    }
}

}  // namespace

std::optional<StatementStop> RequirementCheck::find_stop(const Requirement& requirement,
                                                         const std::string& subject,
                                                         const StopFilter& counts) {
    const Need need = requirement.need;
    const bool wanted = need == Need::kStatement;
    for (const std::string& name : requirement.forms) {
        auto marks = candidates(requirement, name, subject);
        std::erase_if(marks,
                      [&](const auto& mark) { return !may_stop(need, mark, context_.time); });
        if (need == Need::kNoOverdue || need == Need::kNoUnanswered) {
            add_pending_questions(view_, context_.time, need, name, subject, marks);
        }
        if (marks.empty()) {
            continue;
        }
        const wire::Form form = find_row_version(view_, context_.height, kFormTable, name)
                                    .value_or(wire::RuleRowVersion())
                                    .row()
                                    .form();
        const bool grades = std::ranges::any_of(requirement.condition, [&](const Comparison& one) {
            return is_grading(form, requirement, one);
        });
        for (auto mark = marks.rbegin(); mark != marks.rend(); ++mark) {
            // A finding must be about the same thing as the statement that is needed, whatever its result.
            const auto is_relevant = [&](const Comparison& one) {
                return (wanted &&
                        (is_grading(form, requirement, one) || is_ordering(one.relation))) ||
                       any_holds(one, field_values(*mark, one.left.name), !wanted);
            };
            if ((wanted && !grades && !mark->negative()) || is_question_of_other_sector(*mark) ||
                !std::ranges::all_of(requirement.condition, is_relevant)) {
                continue;
            }
            auto statement = find_statement(view_, mark->id());
            if (!statement && !wanted) {  // a review, which has no statement
                StatementStop stop{{}, need, kNoStopEnd};
                stop.statement.mutable_terms()->set_form(name);
                return stop;
            }
            if (!statement || (counts && !counts(*statement)) ||
                (wanted && (!may_read() || !is_adverse(form, requirement, *statement)))) {
                continue;
            }
            const std::uint64_t until =
                stop_end(view_, context_, *statement,
                         wanted ? StopEffect::kFinding : StopEffect::kProhibition);
            if (context_.time.value < until) {
                return StatementStop{std::move(*statement), need, until};
            }
        }
    }
    return std::nullopt;
}

Verdict RequirementCheck::check_stops(const Requirement& requirement, const std::string& subject) {
    const auto stop = find_stop(requirement, subject, {});
    return stop ? refuse_stopped(*stop) : kPass;
}

std::vector<StatementStop> RequirementCheck::stops(const Requirement& requirement,
                                                   const StopFilter& counts) {
    std::vector<StatementStop> found;
    if (requirement.forms.empty() || !applies(requirement)) {
        return found;
    }
    for (const std::string& subject : subjects(requirement.operand)) {
        if (auto stop = find_stop(requirement, subject, counts)) {
            found.push_back(std::move(*stop));
        }
    }
    return found;
}

}  // namespace sanquan::contracts::policy
