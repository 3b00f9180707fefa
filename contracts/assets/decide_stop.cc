// DecideStop 裁定停止措施: ends a stop or upholds it, with or without an appeal. The leading group's quorum decides
// on an office's stop, and any impartial office on that of a provider or a party. For an edition, one member suffices.
#include <algorithm>

#include "contracts/assets/edition_stops.h"
#include "contracts/assets/named_stops.h"
#include "contracts/assets/office_limits.h"
#include "contracts/assets/record_verdicts.h"
#include "contracts/assets/revocation_stops.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/rows.h"
#include "contracts/core/rules.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/statement_index.h"
#include "contracts/policy/statement_stops.h"
#include "contracts/policy/stop_cases.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/stops/standing.h"

namespace sanquan::contracts {
namespace {

bool is_statement_stop(const Stop& stop) { return !stop.statement.id().empty(); }

std::string stopped_code(const Stop& stop) { return stop.target.substr(stop.target.find('/') + 1); }

bool is_above_signer(const ReadView& view, const Context& context, const Stop& stop) {
    if (stop.kind == StopKind::kEdition &&
        hears_edition_appeal(view, context, edition_of_stop(view, stop))) {
        return true;
    }
    return is_statement_stop(stop) ? may_overrule(view, context, stop.statement)
                                   : has_group_signed(view, context);
}

// The office that asked, or one that the form lets end the question, judges the answer. It rejects an answer only once.
bool judges_answer(const ReadView& view, const Context& context, const Stop& stop, bool rejects) {
    if (stop.kind != StopKind::kPendingAnswer ||
        (rejects && find_pending_answer(view, context.time, stop.statement)->rejected())) {
        return false;
    }
    const auto row = find_row(view, context.height, kFormTable, stop.statement.terms().form());
    return (context.sender == stop.by || (row && is_actor(view, context, stop.statement,
                                                          row->form().enders(), context.sender))) &&
           is_impartial_office(view, context, stop.statement, context.sender);
}

// Once an appeal is overdue, the appellant may end an ethics or sector review, and one member of the leading group a
// finding or a revocation. Silence never lifts a verdict on secrecy or security.
bool ends_overdue_appeal(const ReadView& view, const Context& context, const Stop& stop) {
    const wire::StopCaseRecord stop_case = load_stop_case(view, stop.case_key);
    const wire::StopAppeal* appeal = open_appeal(view, context, stop, stop_case);
    if (appeal == nullptr || context.time.value < appeal->decide_by_ms() ||
        (context.has(Change::kEachPartyAppeals) && is_upheld_now(context, stop, stop_case))) {
        return false;
    }
    if (stop.kind == StopKind::kFinding ||
        (stop.kind == StopKind::kRevocation && !is_affected(view, context, stop))) {
        return holds_role(view, context, context.sender, wire::LEADING_GROUP) &&
               is_impartial_office(view, context, stop.statement, context.sender);
    }
    return stop.kind == StopKind::kReview && !stop.by.empty() &&
           (stop.review.kind() == wire::ETHICS || stop.review.kind() == wire::SECTOR_REVIEW) &&
           is_affected(view, context, stop);
}

// The review counts as one that has run out, so the asset needs a new one wherever it needs a review.
void set_review_aside(Overlay& overlay, const Context& context, const Stop& stop,
                      const std::string& reason) {
    const std::string code = stopped_code(stop);
    wire::ReviewMark mark = stop.review;
    mark.set_passed(true);
    mark.set_valid_until_ms(context.time.value);
    wire::AssetRecord asset = load_asset(overlay, code);
    set_review(asset, mark);
    store(overlay, stop.target, asset);

    wire::ReviewRecord review;
    review.set_passed(true);
    review.set_valid_until_ms(context.time.value);
    review.set_reason(reason);
    review.set_reviewer(context.sender);
    review.set_time_ms(context.time.value);
    store(overlay, stop.name, review);

    wire::RecordReview verdict;
    verdict.set_asset(code);
    verdict.set_kind(mark.kind());
    verdict.set_passed(true);
    record_content_review(overlay, context, verdict);
}

void lower_to_important(Overlay& overlay, const Context& context, const Stop& stop) {
    wire::ReviewGrading grading;
    grading.set_asset(stopped_code(stop));
    grading.set_level(wire::IMPORTANT);
    wire::AssetRecord asset = load_asset(overlay, grading.asset());
    asset.set_level(wire::IMPORTANT);
    asset.set_security_level(wire::IMPORTANT);
    store(overlay, stop.target, asset);
    record_security_grading(overlay, context, grading);
}

void lift_stop(Overlay& overlay, const Context& context, const Stop& stop,
               const std::string& reason) {
    switch (stop.kind) {
        case StopKind::kFreeze: {
            auto freeze = load_existing<wire::FreezeRecord>(overlay, keys::freeze(stop.target));
            freeze.set_expires_ms(context.time.value);
            store(overlay, keys::freeze(stop.target), freeze);
            record_verdicts_of_subject(overlay, context, stop.target);
            break;
        }
        case StopKind::kSuspension: {
            wire::AssetRecord asset = load_asset(overlay, stopped_code(stop));
            resume(asset);
            store(overlay, stop.target, asset);
            end_suspension(overlay, context, stopped_code(stop));
            record_verdicts_of_subject(overlay, context, name_without_heir(stop));
            break;
        }
        case StopKind::kReview:
            set_review_aside(overlay, context, stop, reason);
            break;
        case StopKind::kGrading:
            lower_to_important(overlay, context, stop);
            break;
        case StopKind::kProhibition:
        case StopKind::kFinding:
        case StopKind::kWithdrawal:
            end_statement(overlay, context, stop.statement, reason);
            break;
        case StopKind::kRevocation:
            reverse_revocation(overlay, context, stop);
            break;
        case StopKind::kEdition:
            decide_edition_stop(overlay, context, stop, /*uphold=*/false);
            break;
        case StopKind::kPendingAnswer:
            set_pending_answer(overlay, context.time, stop.statement, context.time.value);
            break;
    }
}

}  // namespace

Verdict DecideStopContract::preflight(const Operation& operation, const Context& context) {
    const TimeMs until{operation.until_ms()};
    if (until.value != 0 && (!operation.uphold() || until <= context.time)) {
        return refuse(Code::kBadPeriod, {fact("until", until)},
                      {operation.uphold() ? fact("after", context.time) : fact("until", "none")});
    }
    return check_reason(operation.reason());
}

Verdict DecideStopContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    const auto stop = find_stop(view, context, operation.subject());
    if (!stop) {
        return refuse_unknown_stop(operation.subject());
    }
    if (!is_above_signer(view, context, *stop) &&
        !judges_answer(view, context, *stop, operation.uphold()) &&
        (operation.uphold() || !ends_overdue_appeal(view, context, *stop))) {
        return refuse(Code::kStopDecider,
                      {fact("stop", stop->name), fact("sender", context.sender)},
                      {deciders_fact(!is_statement_stop(*stop) ||
                                     is_made_by_office(view, context, stop->statement))});
    }
    if (stop->kind == StopKind::kRevocation && !operation.uphold()) {
        return check_reversal(view, context, *stop);
    }
    const TimeMs latest{longest_upholding(view, context)};
    return operation.until_ms() <= latest.value
               ? kPass
               : refuse(Code::kBadPeriod, {fact("until", TimeMs{operation.until_ms()})},
                        {fact("at_most", latest)});
}

Outcome DecideStopContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    const Stop stop = *find_stop(overlay, context, operation.subject());
    // To accept or reject an answer is routine, and says nothing about whether the question was justified.
    const bool is_routine = operation.uphold() ? !is_above_signer(overlay, context, stop)
                                               : stop.kind == StopKind::kPendingAnswer &&
                                                     !has_group_signed(overlay, context);
    Outcome outcome{stop.name, {fact("upheld", operation.uphold() ? "yes" : "no")}};
    std::uint64_t until = 0;
    if (operation.uphold()) {
        const std::uint64_t longest =
            is_routine ? context.time.value + parameter(overlay, context, Parameter::kStopTermMs)
                       : longest_upholding(overlay, context);
        until = operation.until_ms() == 0 ? longest : std::min(longest, operation.until_ms());
        // A statement from before rules version 3 stops sales only from now on.
        if (is_statement_stop(stop)) {
            watch_statement(overlay, context.time, stop.statement);
        }
        if (stop.kind == StopKind::kPendingAnswer) {
            set_pending_answer(overlay, context.time, stop.statement, until, /*rejected=*/true);
        } else if (stop.kind == StopKind::kRevocation) {
            uphold_revocation(overlay, stop);
        } else if (stop.kind == StopKind::kEdition) {
            decide_edition_stop(overlay, context, stop, /*uphold=*/true);
        }
    } else {
        lift_stop(overlay, context, stop, operation.reason());
    }
    if (!is_routine) {
        note_stop_decision(overlay, context, stop.case_key, operation.reason(), until);
    }
    if (const auto left = find_stop(overlay, context, stop.name);
        left && left->until_ms != kNoStopEnd) {
        outcome.facts.push_back(fact("until", TimeMs{left->until_ms}));
    }
    return outcome;
}

}  // namespace sanquan::contracts
