#include "contracts/postconditions/stop/clock_guard.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "contracts/assets/freeze.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/gate/gate.h"
#include "contracts/policy/statements.h"
#include "contracts/policy/subjects.h"
#include "contracts/policy/trade_stops.h"
#include "contracts/rights/asset_life_cycle.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_ties.h"
#include "contracts/rights/grants/use_chain.h"
#include "contracts/rights/stops/clock.h"
#include "contracts/rights/stops/data_stops.h"
#include "contracts/rights/stops/revocations.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts::stop_postcondition {
namespace {

// BOUND: the moments for which one operation works out which statements will stop an asset.
constexpr int kForeseenMomentsMax = 8;

wire::DataStop make_data_stop(wire::DataStopCause cause, std::string_view origin, Span span) {
    wire::DataStop stop;
    stop.set_cause(cause);
    stop.set_origin(std::string(origin));
    stop.set_from_ms(span.from);
    stop.set_until_ms(span.until);
    return stop;
}

// A withdrawal is recorded when it is made or overruled. All other stops are worked out anew from the state.
DataStops standing_withdrawals(const WriteSet& writes, ByteView subject) {
    DataStops stops = standing_data_stops(writes.overlay, writes.context.time, subject);
    std::erase_if(stops,
                  [](const wire::DataStop& stop) { return stop.cause() != wire::CAUSE_CONSENT; });
    return stops;
}

// A question becomes overdue, and a prohibition lapses, without an operation.
void add_statement_stops(const WriteSet& writes, const std::string& code, DataStops& stops) {
    const ReadView& view = writes.overlay;
    Context then = writes.context;
    std::set<std::uint64_t> moments{then.time.value};
    for (const std::string& form : required_forms(view, then)) {
        for (const wire::StatementMark& mark :
             live_statements(view, then.time, {form, keys::asset(code)})) {
            moments.insert(std::max(mark.due_ms(), then.time.value));
        }
    }
    std::set<std::string> seen;
    const auto add = [&](const std::vector<TradeStop>& found, bool same_owners_only) {
        for (const TradeStop& one : found) {
            const auto& [statement, need, until] = one.stop;
            if (statement.asset() == code && seen.insert(statement.id()).second) {
                wire::DataStop& stop = stops.emplace_back(
                    make_data_stop(need == policy::Need::kStatement ? wire::CAUSE_FINDING
                                                                    : wire::CAUSE_PROHIBITION,
                                   statement.id(), {then.time.value, until}));
                stop.set_by(statement.signer());
                stop.set_same_owners_only(same_owners_only);
                moments.insert(until);
            }
        }
    };
    for (int asked = 0;
         asked < kForeseenMomentsMax && !moments.empty() && *moments.begin() != kUntilDecided;
         ++asked) {
        then.time = TimeMs{moments.extract(moments.begin()).value()};
        add(trade_stops_for_strangers(view, then, code), /*same_owners_only=*/false);
        add(own_trade_stops(view, then, code, {}), /*same_owners_only=*/true);
    }
}

void add_office_stops(const WriteSet& writes, const std::string& code, DataStops& stops) {
    const auto asset = peek_asset(writes.overlay, code);
    const std::uint64_t now = writes.context.time.value;
    // What its own owners cancel stops no licence that was paid for.
    const bool is_given_up =
        has_ended(asset->status()) && asset->appeal_ends_ms() == 0 &&
        std::ranges::count(
            standing_data_stops(writes.overlay, writes.context.time, keys::asset(code)),
            wire::CAUSE_HALT, &wire::DataStop::cause) == 0;
    if (!is_given_up) {
        stops.push_back(make_data_stop(wire::CAUSE_HALT, code,
                                       {now, use_resumes(writes.overlay, writes.context, code)}));
    }
    if (asset->level() >= wire::CORE) {
        stops.push_back(make_data_stop(wire::CAUSE_VERDICT, code, {now, kUntilDecided}));
    }
    for (const wire::ReviewMark& mark : asset->reviews()) {
        if (!mark.passed()) {
            stops.push_back(make_data_stop(
                mark.kind() == wire::SECTOR_REVIEW ? wire::CAUSE_CLEARANCE : wire::CAUSE_VERDICT,
                keys::review(code, name_of(mark.kind()), mark.sector()), {now, kUntilDecided}));
        }
    }
}

// The gate has the last word: if it passes, no stop that runs elsewhere reaches this asset any more.
void note_releases(WriteSet& writes, const std::string& code, bool has_new_content = false) {
    const TimeMs now = writes.context.time;
    DataStops running =
        data_stops_reaching(writes.overlay, writes.context, code,
                            or_blank(peek<tables::Asset>(writes.before(), code))->content());
    std::erase_if(running, [&](const wire::DataStop& stop) {
        return now.value < stop.from_ms() || now.value >= stop.until_ms();
    });
    if (running.empty()) {
        return;
    }
    const std::string owner = largest_owner(*peek_asset(writes.overlay, code));
    if (may_give(writes.overlay, writes.context,
                 {.way = Way::kPaidDownload, .asset = code, .seller = owner})
            .refused()) {
        std::erase_if(running, [&](const wire::DataStop& stop) {
            return !has_new_content || stop.cause() != wire::CAUSE_CONSENT;
        });
    }
    release_data_stops(writes.overlay, now, code, running);
}

void note_data_stops(WriteSet& writes, const std::string& code) {
    const Bytes subject = keys::asset(code);
    DataStops stops = standing_withdrawals(writes, subject);
    if (!stops.empty() || exists<tables::StopWatch>(writes.overlay, subject)) {
        add_statement_stops(writes, code, stops);
    }
    // An asset without grants has neither licences nor products.
    const bool has_grants = exists<tables::Grants>(writes.overlay, code);
    if (has_grants) {
        add_office_stops(writes, code, stops);
    }
    set_data_stops(writes.overlay, writes.context.time, subject, std::move(stops));
    if (has_grants) {
        note_releases(writes, code);
    }
}

Verdict clock_content(WriteSet& writes, const Written<wire::ContentVerdictsRecord>& written) {
    const Bytes subject = RecordKey{StateTable::kDigest, written.id}.joined();
    const auto verdicts = or_blank(written.after);
    const Span from_now{writes.context.time.value, kUntilDecided};
    DataStops stops = standing_withdrawals(writes, subject);
    for (const auto& [origin, bans] :
         {std::pair("grading", verdicts->security_level() >= wire::CORE),
          std::pair("secrecy", verdicts->secrecy_negative()),
          std::pair("security", verdicts->security_negative())}) {
        if (bans) {
            stops.push_back(make_data_stop(wire::CAUSE_VERDICT, origin, from_now));
        }
    }
    for (const wire::AssetVerdict& copy : verdicts->assets()) {
        const Span halt{from_now.from, std::max(copy.suspended_until_ms(), copy.frozen_until_ms())};
        *stops.emplace_back(make_data_stop(wire::CAUSE_HALT, copy.asset(), halt)).mutable_copy() =
            copy;
        if (copy.level() >= wire::CORE || copy.ethics_negative()) {
            *stops.emplace_back(make_data_stop(wire::CAUSE_VERDICT, copy.asset(), from_now))
                 .mutable_copy() = copy;
        }
    }
    set_data_stops(writes.overlay, writes.context.time, subject, std::move(stops));
    return kPass;
}

// Other stops reach an asset with new content or owners. The time that its licences have gained must stay.
void keep_gained_time(WriteSet& writes, const std::string& code) {
    const TimeMs now = writes.context.time;
    std::set<Bytes> still_reaching;
    for (const wire::DataStop& stop : data_stops_reaching(writes.overlay, writes.context, code)) {
        still_reaching.insert(encode(stop));
    }
    DataStops stops = standing_data_stops(writes.overlay, now, keys::asset(code));
    for (wire::DataStop& stop : data_stops_reaching(writes.before(), writes.context, code)) {
        if (!still_reaching.contains(encode(stop))) {
            stop.set_until_ms(std::min(stop.until_ms(), now.value));
            stops.push_back(std::move(stop));
        }
    }
    set_data_stops(writes.overlay, now, keys::asset(code), std::move(stops));
}

Verdict clock_asset(WriteSet& writes, const Written<wire::AssetRecord>& asset) {
    if (!asset.before || !asset.after) {
        return kPass;
    }
    const wire::AssetRecord& was = *asset.before;
    const wire::AssetRecord& is = *asset.after;
    const bool has_other_ties = was.content() != is.content() || !have_same_owners(was, is);
    const bool keeps_standing = is_certified(was.status()) && is_certified(is.status()) &&
                                was.level() == is.level() && !has_other_ties &&
                                was.certificate_until_ms() == is.certificate_until_ms();
    if (keeps_standing || was.certificate().empty() ||
        !exists<tables::Grants>(writes.overlay, asset.id)) {
        return kPass;
    }
    const std::string code(asset.id);
    const TimeMs now = writes.context.time;
    if (has_other_ties) {
        keep_gained_time(writes, code);
    }
    if (was.certificate_until_ms() != is.certificate_until_ms()) {
        DataStops stops = standing_data_stops(writes.overlay, now, keys::asset(code));
        stops.push_back(make_data_stop(wire::CAUSE_CLEARANCE, is.certificate(),
                                       {was.certificate_until_ms(), now.value}));
        set_data_stops(writes.overlay, now, keys::asset(code), std::move(stops));
    }
    note_data_stops(writes, code);
    if (was.content() != is.content()) {
        note_releases(writes, code, /*has_new_content=*/true);
    }
    return kPass;
}

void note_withdrawal(WriteSet& writes, ByteView subject, const wire::StatementRecord& withdrawal) {
    const TimeMs now = writes.context.time;
    DataStops stops = standing_data_stops(writes.overlay, now, subject);
    std::erase_if(stops,
                  [&](const wire::DataStop& stop) { return stop.origin() == withdrawal.id(); });
    if (withdrawal_stands(writes.overlay, withdrawal)) {
        stops
            .emplace_back(
                make_data_stop(wire::CAUSE_CONSENT, withdrawal.id(), {now.value, kUntilDecided}))
            .set_by(withdrawal.signer());
    }
    set_data_stops(writes.overlay, now, subject, std::move(stops));
}

Verdict clock_statement(WriteSet& writes, const Written<wire::StatementRecord>& written) {
    const ReadView& view = writes.overlay;
    const wire::StatementRecord& statement = *written.after;
    const std::string& subject = statement.terms().subject();
    if (kind_of_key(subject) != "asset") {
        return kPass;
    }
    const bool is_withdrawal = statement.terms().form() == kWithdrawalForm;
    if (is_withdrawal && (!written.before || statement.ended_ms() != 0) &&
        policy_applies(view, writes.context.height)) {
        note_withdrawal(writes, subject, statement);
        // What this authority records reaches every asset with the content.
        const Bytes content = peek_asset(view, statement.asset())->content();
        if (!content.empty() &&
            holds_role(view, writes.context, statement.signer(), wire::CYBER_SECURITY_AUTHORITY)) {
            note_withdrawal(writes, keys::content(content), statement);
        }
    }
    if (is_withdrawal || exists<tables::StopWatch>(view, subject)) {
        note_data_stops(writes, statement.asset());
    }
    return kPass;
}

// After a final revocation the term runs out, because the owners would otherwise be bound for ever.
void note_listing_stop(WriteSet& writes, ByteView key) {
    const TimeMs now = writes.context.time;
    const auto revocation = or_blank(open_revocation(writes.overlay, now, key));
    note_stop(writes.overlay, key, now,
              std::max(revocation->final_ms(), frozen_until(writes.overlay, writes.context, key)));
}

Verdict clock_listing(WriteSet& writes, const Written<wire::ListingRecord>& listing) {
    if (listing.before && listing.after) {
        note_listing_stop(writes, keys::listing(listing.id));
    }
    return kPass;
}

Verdict clock_freeze(WriteSet& writes, const Written<wire::FreezeRecord>& freeze) {
    if (const ByteView code = stopped_asset(freeze.id); !code.empty()) {
        note_data_stops(writes, std::string(code));
    } else if (kind_of_key(freeze.id) == "listing") {
        note_listing_stop(writes, freeze.id);
    }
    return kPass;
}

// An appeal, a decision or an accepted answer changes the end of a stop without writing its statement.
template <typename Record>
Verdict clock_case(WriteSet& writes, const Written<Record>& written) {
    const std::string id(kind_of_key(written.id.substr(written.id.find('/') + 1)));
    if (kind_of_key(written.id) == "asset") {
        note_data_stops(writes, id);
    } else if (kind_of_key(written.id) == "listing") {
        note_listing_stop(writes, keys::listing(id));
    }
    return kPass;
}

Verdict clock_review(WriteSet& writes, const Written<wire::ReviewRecord>& review) {
    note_data_stops(writes, std::string(kind_of_key(review.id)));
    return kPass;
}

Verdict clock_meter(WriteSet& writes, const Written<wire::MeterRecord>& meter) {
    if (!meter.before) {
        note_releases(writes, meter.after->asset());
    }
    return kPass;
}

Verdict clock_contribution(WriteSet& writes, const Written<wire::ReferenceRecord>& licence) {
    note_settlement(writes.overlay, writes.context, licence.id);
    return kPass;
}

}  // namespace

Verdict keep_clocks(WriteSet& writes) {
    if (!writes.context.has(Change::kLicencesRegainLostTime)) {
        return kPass;
    }
    SANQUAN_TRY_PASS(writes.each<tables::DigestVerdicts>(clock_content));
    SANQUAN_TRY_PASS(writes.each<tables::Asset>(clock_asset));
    SANQUAN_TRY_PASS(writes.each<tables::Review>(clock_review));
    SANQUAN_TRY_PASS(writes.each<tables::Freeze>(clock_freeze));
    SANQUAN_TRY_PASS(writes.each<tables::Statement>(clock_statement));
    SANQUAN_TRY_PASS(writes.each<tables::StopCase>(clock_case<wire::StopCaseRecord>));
    SANQUAN_TRY_PASS(writes.each<tables::StopWatch>(clock_case<wire::StopWatchRecord>));
    SANQUAN_TRY_PASS(writes.each<tables::Listing>(clock_listing));
    SANQUAN_TRY_PASS(writes.each<tables::Meter>(clock_meter));
    return writes.each<tables::InKind>(clock_contribution);
}

}  // namespace sanquan::contracts::stop_postcondition
