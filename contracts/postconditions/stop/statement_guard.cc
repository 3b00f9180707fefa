// Statements that stop something: their term, the pause after it, and the answers that must wait for an office.
#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/core/rules.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/statement_index.h"
#include "contracts/policy/statement_stops.h"
#include "contracts/policy/stop_cases.h"
#include "contracts/postconditions/stop/guards.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts::stop_postcondition {
namespace {

// The forms whose questions only an office closes.
constexpr std::string_view kClosedByOffice = "closed-by-office";
// BOUND: the pending answers on one subject. Only its own parties can add one, and each expires.
constexpr int kPendingAnswersMax = 128;

// Whether another prohibition of the same case is in force, or was when the case's term ended.
bool has_other_prohibition(const WriteSet& writes, const wire::StatementRecord& statement,
                           const wire::StopCaseRecord& stop_case) {
    const ReadView& view = writes.overlay;
    const wire::MakeStatement& terms = statement.terms();
    const auto marks = live_statements(view, writes.context.time, {terms.form(), terms.subject()});
    return std::ranges::any_of(marks, [&](const wire::StatementMark& mark) {
        return mark.signer() == statement.signer() && mark.id() != statement.id() &&
               mark.negative() == terms.negative() &&
               lapse_of(stop_case, find_statement(view, mark.id())->made_ms()) ==
                   stop_case.ends_ms();
    });
}

// Returns when the signer may repeat the stop. It waits for as long as the stop lasted, or for
// stop.pause_ms if the stop lapsed while an appeal was undecided.
std::uint64_t rest_after_term(const WriteSet& writes, const wire::StatementRecord& statement,
                              const wire::StopCaseRecord& stop_case) {
    const std::uint64_t ends = stop_case.ends_ms();
    if (ends == 0) {
        return 0;
    }
    const bool runs_out = stop_case.released_ms() == 0 || stop_case.released_ms() >= ends ||
                          has_other_prohibition(writes, statement, stop_case);
    if (runs_out && stop_case.has_appeal()) {
        return ends + parameter(writes.overlay, writes.context, Parameter::kStopPauseMs);
    }
    const std::uint64_t released = runs_out ? ends : stop_case.released_ms();
    return released + (released - std::min(released, stop_case.since_ms()));
}

Verdict begin_stop(WriteSet& writes, const wire::StatementRecord& statement, StopEffect effect) {
    Overlay& overlay = writes.overlay;
    const Context& context = writes.context;
    const std::uint64_t now = context.time.value;
    const Bytes key = stop_case_key(statement);
    wire::StopCaseRecord stop_case = load_stop_case(overlay, key);
    const std::uint64_t rest = rest_after_term(writes, statement, stop_case);
    const bool continues = now < stop_case.ends_ms() && now <= rest;
    const TimeMs open{std::max(stop_case.pause_until_ms(), continues ? 0 : rest)};
    if (context.time < open && !may_overrule(overlay, context, statement)) {
        return refuse(Code::kStopRepeated,
                      {fact("form", statement.terms().form()), fact("sender", context.sender)},
                      {fact("not_before", open),
                       deciders_fact(is_made_by_office(overlay, context, statement))});
    }
    if (effect == StopEffect::kProhibition) {
        if (!continues) {
            close_term(stop_case, context.time);
        }
        // A question ends with its answer, and a party that stops itself needs no protection.
        if (!continues && statement.terms().due_ms() == 0 &&
            !has_interest(overlay, context, statement, statement.signer())) {
            stop_case.set_since_ms(now);
            stop_case.set_ends_ms(now + parameter(overlay, context, Parameter::kStopTermMs));
        }
        stop_case.set_released_ms(statement.terms().valid_until_ms());
        if (stop_case.ends_ms() != 0 || exists(overlay, key)) {
            stop_case.set_since_ms(stop_case.since_ms() == 0 ? now : stop_case.since_ms());
            store(overlay, key, stop_case);
        }
    }
    // As with a negative result, processing the data does not get rid of it.
    if (!statement.asset_version().empty()) {
        wire::StatementRecord lasting = statement;
        lasting.clear_asset_version();
        close_statement(overlay, lasting);
        add_statement(overlay, context.time, lasting);
    }
    watch_statement(overlay, context.time, statement);
    if (const std::uint64_t until = stop_end(overlay, context, statement, effect);
        until != kNoStopEnd) {
        writes.outcome.facts.push_back(fact("stop_ends", TimeMs{until}));
    }
    return kPass;
}

void note_release(WriteSet& writes, const wire::StatementRecord& statement) {
    const Bytes key = stop_case_key(statement);
    if (auto stop_case = load<wire::StopCaseRecord>(writes.overlay, key)) {
        stop_case->set_released_ms(writes.context.time.value);
        store(writes.overlay, key, *stop_case);
    }
}

// An office that ends a party's own report, as the form foresees, overrules nobody.
void end_stop(WriteSet& writes, const wire::StatementRecord& statement) {
    const ReadView& view = writes.overlay;
    const Context& context = writes.context;
    note_release(writes, statement);
    if (context.sender != statement.signer() && may_overrule(view, context, statement) &&
        !has_interest(view, context, statement, statement.signer())) {
        note_stop_decision(writes.overlay, context, stop_case_key(statement),
                           statement.end_reason());
    }
}

Verdict await_office(WriteSet& writes, const wire::StatementRecord& question) {
    Overlay& overlay = writes.overlay;
    const Context& context = writes.context;
    const std::string& form = question.terms().form();
    if (require_listed(overlay, context, kClosedByOffice, form, question.sector()).refused() ||
        is_impartial_office(overlay, context, question, context.sender)) {
        note_release(writes, question);
        return kPass;
    }
    const TimeMs until = add_periods(overlay, context.chain.profile, context.time,
                                     parameter(overlay, context, Parameter::kStopClosurePeriods));
    set_pending_answer(overlay, context.time, question, until.value);
    const auto watch =
        load_existing<wire::StopWatchRecord>(overlay, keys::stop_watch(question.terms().subject()));
    if (watch.answers_size() > kPendingAnswersMax) {
        return refuse(Code::kStatementsFull,
                      {fact("form", form), fact("subject", question.terms().subject())},
                      {fact("at_most", std::uint64_t{kPendingAnswersMax})});
    }
    writes.outcome.facts.push_back(fact("awaits_office_until", until));
    return kPass;
}

// An answer may itself ask an office to close the matter, as a containment does.
void accept_answer(WriteSet& writes, const wire::StatementRecord& answer) {
    const Context& context = writes.context;
    const auto question = find_statement(writes.overlay, answer.terms().answers());
    if (question && find_pending_answer(writes.overlay, context.time, *question) &&
        is_impartial_office(writes.overlay, context, *question, context.sender)) {
        set_pending_answer(writes.overlay, context.time, *question, context.time.value);
    }
}

}  // namespace

Verdict guard_statement(WriteSet& writes, const Written<wire::StatementRecord>& written) {
    const wire::StatementRecord& statement = *written.after;
    const bool is_answered =
        written.before && written.before->answered_ms() == 0 && statement.answered_ms() != 0;
    if (is_answered) {
        accept_answer(writes, statement);
    }
    const StopEffect effect = stop_effect(writes.overlay, writes.context, statement);
    if (effect == StopEffect::kNone) {
        return kPass;
    }
    if (!written.before) {
        return begin_stop(writes, statement, effect);
    }
    if (written.before->ended_ms() == 0 && statement.ended_ms() != 0) {
        end_stop(writes, statement);
    }
    return is_answered ? await_office(writes, statement) : kPass;
}

}  // namespace sanquan::contracts::stop_postcondition
