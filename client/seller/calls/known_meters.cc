#include "client/seller/calls/known_meters.h"

#include <algorithm>
#include <utility>

#include "client/lib/transaction_builder.h"

namespace sanquan::seller {
namespace {

using Workers = NetworkThread::Workers;

constexpr std::chrono::seconds kUpkeepInterval{1};
constexpr std::chrono::milliseconds kAskAgain{200};
constexpr std::chrono::seconds kClaimPauseMax{20};
constexpr std::uint64_t kClaimBeforeEndMs = 2'000;
// Retries on a closed meter would otherwise read the buyer's log again and again.
constexpr std::chrono::minutes kClosedMeterKept{1};
constexpr std::chrono::hours kRemovalInterval{1};

// Answers may arrive out of order, so nothing moves back.
void update_meter(Meter& meter, const MeterTerms& terms) {
    meter.terms.claimed = std::max(meter.terms.claimed, terms.claimed);
    meter.terms.stage = std::max(meter.terms.stage, terms.stage);
    meter.terms.is_served = terms.is_served;
    meter.count.answered = std::max(meter.count.answered, terms.claimed);
}

void take_permit(Meter& meter, MeterPermit permit, SteadyTime asked) {
    update_meter(meter, permit.terms);
    if (asked + kUpkeepInterval >= meter.renewal_due) {
        meter.permit = std::move(permit);
        meter.api = nullptr;
        meter.renewal_due = asked + kUpkeepInterval;
    }
}

// Closing says that everything is claimed. The service cannot know that of a meter which it has nothing to do with.
bool may_close(const Meter& meter) {
    return meter.is_over() && meter.running == 0 &&
           (meter.terms.is_served || meter.count.total > 0);
}

}  // namespace

struct KnownMeters::Listed {
    Result<MeterPage> page;
    std::map<std::string, std::shared_ptr<BuyerLog>> logs;  // null if it cannot be read
};

std::shared_ptr<Meter> KnownMeters::find(std::string_view id) const {
    const auto found = meters_.find(id);
    return found == meters_.end() ? nullptr : found->second;
}

std::shared_ptr<Meter> KnownMeters::learn(const MeterTerms& terms, std::shared_ptr<BuyerLog> log) {
    std::shared_ptr<Meter>& meter = meters_[terms.id];
    if (!meter) {
        meter = std::make_shared<Meter>();
        meter->terms = terms;
        meter->count = log->log().count(terms.id);
        meter->log = std::move(log);
        meter->sums = {terms.id, terms.asset, terms.buyer};
    }
    update_meter(*meter, terms);
    meter->round = round_;
    return meter;
}

void KnownMeters::meet(const std::string& id, std::function<bool(const MeterTerms&)> accepts,
                       std::function<void(const Result<std::shared_ptr<Meter>>&)> done) {
    const auto permit = std::make_shared<Result<MeterPermit>>();
    const auto log = std::make_shared<Result<std::shared_ptr<BuyerLog>>>();
    network_.offload(
        Workers::kHandlers,
        [this, id, accepts = std::move(accepts), permit, log] {
            *permit = links_.ledger->ask(id);
            if (!*permit) {
                *log = tl::unexpected(permit->error());
            } else if (!accepts((*permit)->terms)) {
                *log = fail(Code::kMeterUnknown);
            } else {
                *log = logs_.open((*permit)->terms.buyer);
            }
        },
        [this, done = std::move(done), permit, log, asked = std::chrono::steady_clock::now()] {
            if (!*log) {
                done(tl::unexpected(log->error()));
                return;
            }
            const auto meter = learn((*permit)->terms, **log);
            take_permit(*meter, std::move(**permit), asked);
            done(meter);
        });
}

bool KnownMeters::has_permit(const std::shared_ptr<Meter>& meter, SteadyTime now) {
    meter->used = now;
    const bool is_good = now < meter->permit.good_until;
    if ((!is_good || now >= meter->renewal_due) && !meter->is_asking) {
        renew(meter, now);
    }
    return is_good;
}

void KnownMeters::renew(const std::shared_ptr<Meter>& meter, SteadyTime now) {
    meter->is_asking = true;
    const auto permit = std::make_shared<Result<MeterPermit>>();
    network_.offload(
        Workers::kRenewals,
        [this, permit, id = meter->terms.id] { *permit = links_.ledger->ask(id); },
        [meter, permit, now] {
            meter->is_asking = false;
            if (*permit) {
                take_permit(*meter, std::move(**permit), now);
            } else {
                meter->renewal_due = now + kAskAgain;
            }
            for (const auto& next : std::exchange(meter->waiting, {})) {
                next();
            }
        });
}

// The list shows the meters that ended while nobody called, and after a restart those with unclaimed calls.
void KnownMeters::list_meters() {
    list_due_ = SteadyTime::max();
    const auto listed = std::make_shared<Listed>();
    network_.offload(
        Workers::kRenewals,
        [this, listed, cursor = cursor_] {
            listed->page = links_.ledger->list(cursor);
            for (const MeterTerms& terms : listed->page.value_or(MeterPage()).meters) {
                listed->logs[terms.buyer] = logs_.open(terms.buyer).value_or(nullptr);
            }
        },
        [this, listed] { take_list(*listed); });
}

void KnownMeters::take_list(const Listed& listed) {
    const auto now = std::chrono::steady_clock::now();
    list_due_ = now + kUpkeepInterval;
    if (!listed.page) {
        return;
    }
    for (const MeterTerms& terms : listed.page->meters) {
        if (const auto& log = listed.logs.at(terms.buyer)) {
            learn(terms, log);
        } else {
            is_round_whole_ = false;
        }
    }
    cursor_ = listed.page->next_cursor;
    if (cursor_.empty()) {
        end_round(now);
    } else {
        list_due_ = now + kAskAgain;
    }
}

// A meter that a whole round has not named is closed.
void KnownMeters::end_round(SteadyTime now) {
    std::erase_if(meters_, [&](const auto& entry) {
        Meter& meter = *entry.second;
        const bool is_gone = meter.round < round_ && entry.second.use_count() == 1 &&
                             now > meter.used + kClosedMeterKept &&
                             (meter.unclaimed() == 0 || meter.terms.stage == MeterStage::kClosed);
        if (is_gone) {
            std::ignore = meter.log->log().forget(meter.terms.id, client::now_ms());
        }
        return is_gone;
    });
    ++round_;
    if (std::exchange(is_round_whole_, true) && now >= removal_due_) {
        removal_due_ = now + kRemovalInterval;
        network_.offload(Workers::kDisk, [this] { logs_.remove_unused(); }, [] {});
    }
}

bool KnownMeters::is_claim_due(Meter& meter, SteadyTime now) const {
    if (meter.terms.stage == MeterStage::kClosed || now < meter.no_claim_before) {
        return false;
    }
    if (meter.unclaimed() == 0) {
        meter.unclaimed_since.reset();
        return may_close(meter);
    }
    meter.unclaimed_since = meter.unclaimed_since.value_or(now);
    const bool ends_soon = client::now_ms().value + kClaimBeforeEndMs >= meter.terms.until.value;
    return may_close(meter) || meter.unclaimed() >= rhythm_.calls ||
           now >= *meter.unclaimed_since + (ends_soon ? kUpkeepInterval : rhythm_.interval);
}

// One claim runs at a time, and the meter that has waited longest goes first.
void KnownMeters::claim_due(SteadyTime now) {
    std::shared_ptr<Meter> meter;
    for (const auto& [id, one] : meters_) {
        if (is_claim_due(*one, now) && (!meter || one->no_claim_before < meter->no_claim_before)) {
            meter = one;
        }
    }
    if (!meter || is_claiming_) {
        return;
    }
    is_claiming_ = true;
    const auto after = std::make_shared<Result<MeterTerms>>();
    network_.offload(
        Workers::kRenewals,
        [this, after, terms = meter->terms, count = meter->count, closes = may_close(*meter)] {
            *after = links_.ledger->claim(terms, count, closes);
        },
        [this, meter, after] {
            is_claiming_ = false;
            meter->claim_pause =
                *after ? std::chrono::seconds(0)
                       : std::clamp(2 * meter->claim_pause, kUpkeepInterval, kClaimPauseMax);
            const auto ended = std::chrono::steady_clock::now();
            meter->no_claim_before = ended + meter->claim_pause;
            if (*after) {
                update_meter(*meter, **after);
                meter->unclaimed_since.reset();
            }
            claim_due(ended);
        });
}

CallReport KnownMeters::take_report() {
    CallReport report;
    const auto take = [&report](CallSums& sums) {
        if (!sums.by_outcome.empty()) {
            report.sums.push_back(sums);
            sums.by_outcome.clear();
        }
    };
    take(strangers_);
    for (const auto& [id, meter] : meters_) {
        take(meter->sums);
        if (meter->terms.stage != MeterStage::kClosed) {
            ++report.meters;
            report.unclaimed += meter->unclaimed();
        }
    }
    return report;
}

void KnownMeters::tick(SteadyTime now) {
    claim_due(now);
    if (now >= list_due_) {
        list_meters();
    }
    if (now >= report_due_) {
        for (const auto& [id, meter] : meters_) {
            meter->log->sync();
        }
        report_due_ = SteadyTime::max();
        network_.offload(
            Workers::kHandlers, [this, report = take_report()] { links_.report(report); },
            [this, now] { report_due_ = now + kUpkeepInterval; });
    }
}

void KnownMeters::stop() {
    links_.report(take_report());
    bool has_ledger = true;
    for (const auto& [id, meter] : meters_) {
        // Calls that were still running are not answered any more.
        meter->running = 0;
        if (meter->terms.stage == MeterStage::kClosed || meter->unclaimed() == 0) {
            continue;
        }
        std::ignore = meter->log->log().sync_job()();
        // Without a ledger, the next start claims them.
        if (has_ledger) {
            const auto after = links_.ledger->claim(meter->terms, meter->count, may_close(*meter));
            has_ledger = after || after.error().code != Code::kLedgerUnavailable;
        }
    }
}

}  // namespace sanquan::seller
