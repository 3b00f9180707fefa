#include "contracts/assets/named_stops.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "contracts/assets/edition_stops.h"
#include "contracts/assets/inherited_stops.h"
#include "contracts/assets/revocation_stops.h"
#include "contracts/bank/corrections.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/rules.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/statement_stops.h"
#include "contracts/policy/statements.h"
#include "contracts/policy/stop_cases.h"
#include "contracts/policy/subjects.h"
#include "contracts/policy/trade_stops.h"
#include "contracts/policy/withdrawn_content.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_ties.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/stops/standing.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts {
namespace {

Stop stop_with_term(StopKind kind, ByteView target, const wire::FreezeRecord& term) {
    return {
        .kind = kind,
        .target = std::string(target),
        .case_key = keys::stop_case(target, kind == StopKind::kFreeze ? "freeze" : "suspension"),
        .by = term.by(),
        .reason = term.reason(),
        .evidence = term.evidence(),
        .since_ms = term.since_ms(),
        .until_ms = freeze_end(term).value};
}

std::optional<Stop> find_suspension(const ReadView& view, const Context& context,
                                    std::string_view code) {
    if (load_asset_now(view, context, code).status() != wire::ASSET_SUSPENDED) {
        return std::nullopt;
    }
    const auto term = load<wire::FreezeRecord>(view, keys::suspension(code));
    Stop stop = stop_with_term(StopKind::kSuspension, keys::asset(code),
                               term.value_or(wire::FreezeRecord()));
    stop.until_ms = suspension_end(view, code).value;
    return stop;
}

// A verdict that the asset inherits from a source or from the same content counts too.
std::optional<Stop> find_verdict(const ReadView& view, const Context& context,
                                 std::string_view name, std::string_view code) {
    const wire::AssetRecord asset = with_all_verdicts(view, context, code, load_asset(view, code));
    Stop stop{.kind = StopKind::kGrading,
              .target = keys::asset(code),
              .case_key = grading_case_key(code),
              .until_ms = kNoStopEnd};
    if (has_ended(asset.status())) {
        return std::nullopt;
    }
    if (name == keys::join({"grading", code})) {
        // A product of core data stays core data, so only its source can be graded anew.
        const bool is_core = asset.level_reviewed() && asset.level() == wire::CORE &&
                             highest_input_level(view, code) < wire::CORE;
        return is_core ? std::optional(stop) : std::nullopt;
    }
    for (const wire::ReviewMark& mark : asset.reviews()) {
        if (mark.passed() || review_stop_name(code, mark) != name) {
            continue;
        }
        stop.kind = StopKind::kReview;
        stop.case_key = review_case_key(name.substr(name.find('/') + 1));
        stop.review = mark;
        if (const auto own = load<wire::ReviewRecord>(view, name); own && !own->passed()) {
            stop.by = own->reviewer();
            stop.reason = own->reason();
            stop.evidence = own->evidence();
            stop.since_ms = own->time_ms();
        }
        return stop;
    }
    return std::nullopt;
}

std::optional<Stop> find_statement_stop(const ReadView& view, const Context& context,
                                        std::string_view id) {
    auto statement = find_statement(view, id);
    if (!statement) {
        return std::nullopt;
    }
    // Neither a term nor the offices' silence may overrule a person, so only a decision ends a withdrawal.
    if (withdrawal_stands(view, *statement)) {
        return Stop{.kind = StopKind::kWithdrawal,
                    .target = statement->terms().subject(),
                    .case_key = stop_case_key(*statement),
                    .by = statement->signer(),
                    .evidence = statement->terms().evidence(),
                    .since_ms = statement->made_ms(),
                    .until_ms = kNoStopEnd,
                    .statement = *statement};
    }
    const bool is_pending = find_pending_answer(view, context.time, *statement).has_value();
    const StopEffect effect =
        is_pending || is_live(statement_status(view, context.time, *statement))
            ? stop_effect(view, context, *statement)
            : StopEffect::kNone;
    const std::uint64_t until =
        effect == StopEffect::kNone ? 0 : stop_end(view, context, *statement, effect);
    if (context.time.value >= until) {
        return std::nullopt;
    }
    const wire::MakeStatement& terms = statement->terms();
    const std::string_view reason = statement_value(terms, "reason");
    const StopKind kind =
        effect == StopEffect::kFinding ? StopKind::kFinding : StopKind::kProhibition;
    return Stop{.kind = is_pending ? StopKind::kPendingAnswer : kind,
                .target = terms.subject(),
                .case_key = stop_case_key(*statement),
                .by = statement->signer(),
                .reason = std::string(reason.empty() ? statement_value(terms, "summary") : reason),
                .evidence = terms.evidence(),
                .since_ms = statement->made_ms(),
                .until_ms = until,
                .statement = *statement};
}

// The ids of the statements on other assets that stop this one.
std::set<std::string> stops_inherited_by(const ReadView& view, const Context& context,
                                         const std::string& code) {
    const auto asset = peek<tables::Asset>(view, code);
    std::set<std::string> ids;
    if (!asset) {
        return ids;
    }
    for (const TradeStop& one : inherited_trade_stops(view, context, code, *asset)) {
        ids.insert(one.stop.statement.id());
    }
    for (const std::string& id :
         {withdrawal_of(view, context, code, asset->content()),
          asset->derived() ? withdrawal_of_source(view, context, code, *asset, asset->content())
                           : ""}) {
        if (!id.empty() && find_statement(view, id)->asset() != code) {
            ids.insert(id);
        }
    }
    return ids;
}

std::optional<Stop> find_inherited_stop(const ReadView& view, const Context& context,
                                        std::string_view id, std::string_view heir) {
    auto stop = find_statement_stop(view, context, id);
    if (!stop || !stops_inherited_by(view, context, std::string(heir)).contains(std::string(id))) {
        return std::nullopt;
    }
    stop->heir = heir;
    return stop;
}

std::optional<Stop> find_stop_of_kind(const ReadView& view, const Context& context,
                                      std::string_view name) {
    const std::string_view kind = kind_of_key(name);
    const std::string_view rest = name.substr(std::min(name.size(), kind.size() + 1));
    if (kind == "statement") {
        const std::size_t slash = rest.find('/');
        return slash == std::string_view::npos
                   ? find_statement_stop(view, context, rest)
                   : find_inherited_stop(view, context, rest.substr(0, slash),
                                         rest.substr(slash + 1));
    }
    if (kind == "revocation" && context.has(Change::kRevocationsAppealable)) {
        return find_revocation_stop(view, context, rest);
    }
    if (kind == "edition" && context.has(Change::kEditionStopsAreStops)) {
        return find_edition_stop(view, name);
    }
    if (kind == "asset" || kind == "organisation" || kind == "listing") {
        const auto freeze = active_freeze(view, context, name);
        return freeze ? std::optional(stop_with_term(StopKind::kFreeze, name, *freeze))
                      : std::nullopt;
    }
    const std::string_view code = kind == "review" ? kind_of_key(rest) : rest;
    if (require_asset(view, code).refused()) {
        return std::nullopt;
    }
    return kind == "suspension" ? find_suspension(view, context, code)
                                : find_verdict(view, context, name, code);
}

std::optional<Stop> find_stop_with_heir(const ReadView& view, const Context& context,
                                        std::string_view name) {
    const std::size_t slash = name.rfind('/');
    const std::string_view own_name = name.substr(0, slash);
    const std::string heir(name.substr(slash + 1));
    auto stop = require_asset(view, heir).passed() ? find_stop_of_kind(view, context, own_name)
                                                   : std::nullopt;
    if (!stop || !is_inherited_by(view, context, own_name, heir)) {
        return std::nullopt;
    }
    stop->heir = heir;
    return stop;
}

// An appeal also covers a verdict that is signed again soon after it. A new freeze has a term of its own.
bool appeal_covers(const ReadView& view, const Context& context, const wire::StopAppeal& appeal,
                   const Stop& stop) {
    const bool has_term = stop.kind == StopKind::kFreeze || stop.kind == StopKind::kSuspension ||
                          stop.kind == StopKind::kRevocation;
    const std::uint64_t reach = has_term ? 0 : parameter(view, context, Parameter::kStopPauseMs);
    return stop.since_ms <= appeal.time_ms() + reach;
}

}  // namespace

std::string_view name_of(StopKind kind) {
    constexpr auto kNames =
        std::to_array<std::string_view>({"FREEZE", "SUSPENSION", "NEGATIVE_REVIEW", "CORE_GRADING",
                                         "PROHIBITION", "ADVERSE_FINDING", "CLOSURE_AWAITED",
                                         "CONSENT_WITHDRAWN", "REVOCATION", "STOPPED_EDITION"});
    return kNames[static_cast<std::size_t>(kind)];
}

std::string name_without_heir(const Stop& stop) {
    return stop.heir.empty() ? stop.name
                             : stop.name.substr(0, stop.name.size() - stop.heir.size() - 1);
}

std::optional<Stop> find_stop(const ReadView& view, const Context& context, std::string_view name) {
    std::optional<Stop> stop = find_stop_of_kind(view, context, name);
    if (!stop && context.has(Change::kDependantsAppeal)) {
        stop = find_stop_with_heir(view, context, name);
    }
    if (stop) {
        stop->name = name;
        stop->statement.mutable_terms()->set_subject(stop->target);
    }
    return stop;
}

std::vector<Stop> office_stops_on(const ReadView& view, const Context& context,
                                  const std::string& subject) {
    std::vector<std::string> names{subject, keys::revocation(subject)};
    if (kind_of_key(subject) == "asset" && exists(view, subject)) {
        const std::string code = subject.substr(subject.find('/') + 1);
        const wire::AssetRecord asset =
            with_all_verdicts(view, context, code, load_asset(view, code));
        names.push_back(keys::join({"suspension", code}));
        if (asset.level() == wire::CORE) {
            names.push_back(keys::join({"grading", code}));
        }
        for (const wire::ReviewMark& mark : asset.reviews()) {
            if (!mark.passed()) {
                names.push_back(review_stop_name(code, mark));
            }
        }
    }
    std::vector<Stop> found;
    for (const std::string& name : names) {
        if (auto stop = find_stop(view, context, name)) {
            found.push_back(std::move(*stop));
        }
    }
    return found;
}

std::vector<Stop> stops_on(const ReadView& view, const Context& context,
                           const std::string& subject) {
    std::set<std::string> names;
    for (const std::string& form : required_forms(view, context)) {
        for (const wire::StatementMark& mark :
             live_statements(view, context.time, {form, subject})) {
            names.insert(keys::statement(mark.id()));
        }
    }
    if (const auto watch = peek<tables::StopWatch>(view, subject)) {
        for (const wire::PendingAnswer& answer : watch->answers()) {
            names.insert(keys::statement(answer.question()));
        }
    }
    if (kind_of_key(subject) == "asset") {
        const std::string code = subject.substr(subject.find('/') + 1);
        for (const std::string& id : stops_inherited_by(view, context, code)) {
            names.insert(keys::join({"statement", id, code}));
        }
        for (const std::string& id : revoked_source_grants(view, code)) {
            names.insert(keys::revocation(keys::join({keys::grant(id), code})));
        }
        if (context.has(Change::kDependantsAppeal) && exists(view, subject)) {
            names.merge(edition_stop_names(view, code));
            for (const std::string& name : stops_that_would_reach(view, context, code)) {
                names.insert(keys::join({name, code}));
            }
        }
    }
    if (kind_of_key(subject) == "organisation") {
        for (const Bytes& key : corrections_of(view, subject.substr(subject.find('/') + 1))) {
            names.insert(keys::revocation(key));
        }
    }
    std::vector<Stop> found = office_stops_on(view, context, subject);
    for (const std::string& name : names) {
        if (auto stop = find_stop(view, context, name)) {
            found.push_back(std::move(*stop));
        }
    }
    return found;
}

Bytes review_stop_name(std::string_view code, const wire::ReviewMark& review) {
    return keys::review(code, name_of(review.kind()), review.sector());
}

Bytes review_case_key(std::string_view id) {
    const std::string_view code = kind_of_key(id);
    return keys::stop_case(keys::asset(code), id.substr(code.size() + 1));
}

Bytes grading_case_key(std::string_view code) {
    return keys::stop_case(keys::asset(code), "grading");
}

const wire::StopAppeal* open_appeal(const ReadView& view, const Context& context, const Stop& stop,
                                    const wire::StopCaseRecord& stop_case) {
    return stop_case.has_appeal() && appeal_covers(view, context, stop_case.appeal(), stop)
               ? &stop_case.appeal()
               : nullptr;
}

std::uint64_t longest_upholding(const ReadView& view, const Context& context) {
    return context.time.value + parameter(view, context, Parameter::kStopUpheldMsMax);
}

bool is_upheld_now(const Context& context, const Stop& stop,
                   const wire::StopCaseRecord& stop_case) {
    return stop.since_ms <= stop_case.upheld_ms() &&
           context.time.value < stop_case.upheld_until_ms();
}

Verdict require_own_appeal_left(const ReadView& view, const Context& context, const Stop& stop,
                                const std::string& party) {
    const wire::StopCaseRecord stop_case = load_stop_case(view, stop.case_key);
    const bool is_shared = !context.has(Change::kEachPartyAppeals);
    const auto own = peek<wire::StopAppeal>(view, keys::stop_appeal(stop.case_key, party));
    const Fact named = fact("stop", stop.name);
    const wire::StopAppeal* first = open_appeal(view, context, stop, stop_case);
    if (first != nullptr &&
        (is_shared || first->by() == party || (own && own->time_ms() >= first->time_ms()))) {
        return refuse(Code::kStopAppealed, {named},
                      {fact("decide_by", TimeMs{first->decide_by_ms()})});
    }
    // A decision that comes a whole term after the party's appeal answers somebody else's.
    const bool was_heard =
        own && appeal_covers(view, context, *own, stop) &&
        own->time_ms() <= stop_case.upheld_ms() &&
        stop_case.upheld_ms() <
            own->time_ms() + parameter(view, context, Parameter::kStopUpheldMsMax);
    if (is_upheld_now(context, stop, stop_case) && (is_shared || was_heard)) {
        return refuse(Code::kStopAppealed, {named, fact("upheld", "yes")},
                      {fact("not_before", TimeMs{stop_case.upheld_until_ms()})});
    }
    return kPass;
}

bool is_affected(const ReadView& view, const Context& context, const Stop& stop) {
    if (stop.kind == StopKind::kRevocation) {
        const bool is_party = is_party_to_revocation(view, stop, context.sender);
        if (is_party || stop.heir.empty() || !context.has(Change::kDependantsAppeal)) {
            return is_party;
        }
    }
    Actors affected;
    const std::string_view kind = kind_of_key(stop.target);
    if (kind == "sector" || kind == "network") {
        affected.Add("member");
    }
    for (const char* actor : {"party", "owner", "licensee"}) {
        affected.Add(actor);
    }
    wire::StatementRecord about = stop.statement;
    if (!stop.heir.empty()) {
        about.mutable_terms()->set_subject(keys::asset(stop.heir));
    }
    return is_actor(view, context, about, affected, context.sender);
}

Verdict refuse_unknown_stop(std::string_view name) {
    return refuse(Code::kNotStopped, {fact("stop", name)},
                  {fact("command", "sanquan stops list --of SUBJECT")});
}

}  // namespace sanquan::contracts
