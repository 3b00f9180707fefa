#include "contracts/policy/statement_stops.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "contracts/core/explain.h"
#include "contracts/core/operation_rows.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/core/rules.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/forms.h"
#include "contracts/policy/rule_book.h"
#include "contracts/policy/stop_cases.h"
#include "contracts/rights/asset_records.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts {
namespace {

using policy::Need;

// Whether one of the statement's values makes a comparison with constants come out as `truth`.
bool has_value_that(Truth truth, const policy::Comparison& comparison,
                    const wire::StatementRecord& statement) {
    const auto& values = statement.terms().values();
    return std::any_of(values.begin(), values.end(), [&](const wire::Fact& value) {
        return value.name() == comparison.left.name &&
               policy::compare(comparison, value.value(), comparison.constants) == truth;
    });
}

bool is_forbidden_by(const policy::Requirement& requirement,
                     const wire::StatementRecord& statement) {
    const wire::MakeStatement& terms = statement.terms();
    const bool asks =
        requirement.need == Need::kNoOverdue || requirement.need == Need::kNoUnanswered;
    if (asks ? terms.due_ms() == 0 : terms.negative() != (requirement.need == Need::kNoNegative)) {
        return false;
    }
    // What is compared with an operand may match a later operation.
    return std::ranges::all_of(requirement.condition, [&](const policy::Comparison& one) {
        return one.right || one.left.name == "signer" ||
               has_value_that(Truth::kTrue, one, statement) ||
               has_value_that(Truth::kUnknown, one, statement);
    });
}

}  // namespace

StopEffect stop_effect(const ReadView& view, const Context& context,
                       const wire::StatementRecord& statement) {
    const std::string& name = statement.terms().form();
    const auto version = find_row_version(view, context.height, kFormTable, name);
    if (!version || version->row().form().effect() == wire::ANSWER_ENDS) {
        return StopEffect::kNone;
    }
    RuleBook own_book;
    RuleBook& book = context.rule_book == nullptr ? own_book : *context.rule_book;
    StopEffect effect = StopEffect::kNone;
    for (const std::string_view hook : columns::kHookNames) {
        for (const auto& requirement : book.at(view, context.height, hook)) {
            if (!has_word(requirement->forms, name)) {
                continue;
            }
            if (requirement->need != Need::kStatement && is_forbidden_by(*requirement, statement)) {
                return StopEffect::kProhibition;
            }
            if (requirement->need == Need::kStatement &&
                is_adverse(version->row().form(), *requirement, statement)) {
                effect = StopEffect::kFinding;
            }
        }
    }
    return effect;
}

std::set<std::string> required_forms(const ReadView& view, const Context& context) {
    RuleBook own_book;
    RuleBook& book = context.rule_book == nullptr ? own_book : *context.rule_book;
    std::set<std::string> forms;
    for (const std::string_view hook : columns::kHookNames) {
        for (const auto& requirement : book.at(view, context.height, hook)) {
            forms.insert(requirement->forms.begin(), requirement->forms.end());
        }
    }
    return forms;
}

bool is_grading(const wire::Form& form, const policy::Requirement& requirement,
                const policy::Comparison& comparison) {
    const wire::FormField* field = find_field(form, comparison.left.name);
    if (field == nullptr || comparison.right) {
        return false;
    }
    // With a key field, a signer's statements are about different things, such as days or years. Counts of one file can still disagree.
    if (!form.key_field().empty()) {
        return field->type() == wire::FIELD_NUMBER &&
               std::ranges::any_of(requirement.condition, [&](const policy::Comparison& one) {
                   return one.left.name == form.key_field() &&
                          one.relation == odrl::Operator::kEq && one.right &&
                          one.right->name == "content";
               });
    }
    if (field->type() == wire::FIELD_CODE) {
        return field->list() == "severity" || comparison.relation == odrl::Operator::kNeq ||
               comparison.relation == odrl::Operator::kIsNoneOf;
    }
    return field->type() == wire::FIELD_FLAG ||
           (field->type() == wire::FIELD_NUMBER && policy::is_ordering(comparison.relation));
}

bool is_adverse(const wire::Form& form, const policy::Requirement& requirement,
                const wire::StatementRecord& statement) {
    // An answer speaks only about its own question.
    if (!statement.terms().answers().empty()) {
        return false;
    }
    return statement.terms().negative() ||
           std::ranges::any_of(requirement.condition, [&](const policy::Comparison& one) {
               return is_grading(form, requirement, one) &&
                      has_value_that(Truth::kFalse, one, statement) &&
                      !has_value_that(Truth::kTrue, one, statement);
           });
}

std::uint64_t stop_end(const ReadView& view, const Context& context,
                       const wire::StatementRecord& statement, StopEffect effect) {
    const std::uint64_t own_end = statement.terms().valid_until_ms();
    if (effect == StopEffect::kFinding) {
        return own_end != 0
                   ? own_end
                   : statement.made_ms() + parameter(view, context, Parameter::kStopUpheldMsMax);
    }
    const std::uint64_t lapse =
        lapse_of(load_stop_case(view, stop_case_key(statement)), statement.made_ms());
    if (statement.answered_ms() != 0) {
        const auto pending = find_pending_answer(view, context.time, statement);
        return std::min(lapse, pending ? pending->until_ms() : statement.answered_ms());
    }
    return own_end == 0 ? lapse : std::min(lapse, own_end);
}

std::optional<wire::PendingAnswer> find_pending_answer(const ReadView& view, TimeMs now,
                                                       const wire::StatementRecord& question) {
    const auto watch = peek<tables::StopWatch>(view, question.terms().subject());
    if (watch) {
        for (const wire::PendingAnswer& answer : watch->answers()) {
            if (answer.question() == question.id() && now.value < answer.until_ms()) {
                return answer;
            }
        }
    }
    return std::nullopt;
}

void set_pending_answer(Overlay& overlay, TimeMs now, const wire::StatementRecord& question,
                        std::uint64_t until_ms, bool rejected) {
    watch_statement(overlay, now, question);
    const Bytes key = keys::stop_watch(question.terms().subject());
    auto watch = load_existing<wire::StopWatchRecord>(overlay, key);
    auto& answers = *watch.mutable_answers();
    answers.erase(std::remove_if(answers.begin(), answers.end(),
                                 [&](const wire::PendingAnswer& old) {
                                     return old.question() == question.id() ||
                                            now.value >= old.until_ms();
                                 }),
                  answers.end());
    if (now.value < until_ms) {
        wire::PendingAnswer& answer = *answers.Add();
        answer.set_form(question.terms().form());
        answer.set_question(question.id());
        answer.set_until_ms(until_ms);
        answer.set_rejected(rejected);
    }
    store(overlay, key, watch);
    if (auto stop_case = load<wire::StopCaseRecord>(overlay, stop_case_key(question))) {
        stop_case->set_released_ms(until_ms);
        store(overlay, stop_case_key(question), *stop_case);
    }
}

void watch_subject(Overlay& overlay, TimeMs now, ByteView subject) {
    if (const Bytes key = keys::stop_watch(subject); !exists(overlay, key)) {
        wire::StopWatchRecord watch;
        watch.set_since_ms(now.value);
        store(overlay, key, watch);
    }
}

void watch_statement(Overlay& overlay, TimeMs now, const wire::StatementRecord& statement) {
    watch_subject(overlay, now, statement.terms().subject());
    if (!statement.asset().empty()) {
        const wire::AssetRecord asset = load_asset(overlay, statement.asset());
        for (const wire::OwnershipShare& owner : asset.owners()) {
            watch_subject(overlay, now, keys::organisation(owner.organisation()));
        }
    }
}

Verdict refuse_stopped(const StatementStop& stop) {
    const wire::StatementRecord& statement = stop.statement;
    std::vector<Fact> facts{fact("form", statement.terms().form()),
                            fact("statement", statement.id())};
    std::vector<Fact> would_pass;
    Code code = stop.need == Need::kStatement ? Code::kAdverseFinding : Code::kStatementForbids;
    if (statement.answered_ms() != 0) {
        code = Code::kClosureAwaited;
        would_pass.push_back(fact("command", "sanquan stops decide statement/" + statement.id()));
    } else if (stop.need == Need::kNoOverdue || stop.need == Need::kNoUnanswered) {
        code = Code::kAnswerOverdue;
        facts.push_back(fact("deadline", TimeMs{statement.terms().due_ms()}));
        would_pass.push_back(fact("command", "sanquan statements answer " + statement.id()));
    } else {
        would_pass.push_back(fact("command", "sanquan stops appeal statement/" + statement.id()));
    }
    if (stop.until_ms != kNoStopEnd) {
        would_pass.push_back(fact("not_before", TimeMs{stop.until_ms}));
    }
    return refuse(code, std::move(facts), std::move(would_pass));
}

}  // namespace sanquan::contracts
