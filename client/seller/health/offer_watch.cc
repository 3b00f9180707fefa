#include "client/seller/health/offer_watch.h"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <tuple>
#include <utility>

namespace sanquan::seller {
namespace {

using WatchClock = std::chrono::steady_clock;

constexpr std::chrono::seconds kLookPause{2};
constexpr std::chrono::seconds kOffersPause{10};
constexpr std::chrono::minutes kBlockNotePause{1};
// A seller of thousands of files waits longer, so that the watch takes only a small part of the time.
constexpr int kPausesPerWork = 50;
// A store charges for each request.
constexpr std::chrono::minutes kRemoteLookPause{5};
// A refusal stays on the ledger, and its cause lasts a while.
constexpr std::chrono::hours kRefusedReportPause{1};
constexpr std::size_t kReportsAtOnce = 200;
constexpr std::uint64_t kFirstRulesWithReports = 4;

WatchClock::duration pause_after(SteadyTime began, WatchClock::duration least) {
    return std::clamp<WatchClock::duration>(kPausesPerWork * (WatchClock::now() - began), least,
                                            kRemoteLookPause);
}

OfferName reported_offer(const wire::Operation& operation) {
    return {operation.report_delivery().asset(), operation.report_delivery().seller()};
}

}  // namespace

OfferWatch::OfferWatch(LedgerLink& ledger, OfferStock stock, StockCheck& check,
                       EditionKeeper* keeper, ServiceLog& log)
    : ledger_(ledger),
      stock_(stock),
      check_(check),
      keeper_(keeper),
      log_(log),
      thread_([this](const std::stop_token& stop) { run(stop); }) {}

std::string OfferWatch::offered_content(const std::string& asset) {
    const std::scoped_lock lock(mutex_);
    const auto offer = offers_.find({asset});
    return offer == offers_.end() ? std::string() : offer->second.content;
}

void OfferWatch::doubt(const OfferName& name) {
    if (check_.verdict_on(name).faults > 0) {  // an upload may have mended one
        check_.doubt(name);
    }
    const std::scoped_lock lock(mutex_);
    if (offers_.contains(name)) {
        doubted_.insert(name);
    }
}

std::size_t OfferWatch::failing() {
    const std::scoped_lock lock(mutex_);
    return failing_;
}

void OfferWatch::run(const std::stop_token& stop) {
    std::mutex sleeping;
    std::unique_lock asleep(sleeping);
    std::condition_variable_any stopping;
    WatchClock::duration earlier_pause = kLookPause;
    for (SteadyTime next_load; !stop.stop_requested();) {
        // An older node lacks this list, and a ledger that is away shows in /readyz.
        if (const SteadyTime began = WatchClock::now(); began >= next_load) {
            next_load = began + (load_offers() ? pause_after(began, kOffersPause) : kOffersPause);
            note_last_block();
        }
        const SteadyTime began = WatchClock::now();
        std::size_t count = 0;
        for (const auto& [name, offer] : offers_) {
            if (!stop.stop_requested()) {
                look_at(name, offer);
            }
            count += offer.is_listed && findings_[name].health.is_failing() == true ? 1U : 0U;
        }
        {
            const std::scoped_lock lock(mutex_);
            failing_ = count;
        }
        // One slow round, such as the one that hashes a restored folder, must not delay the marks.
        const auto earned_pause = pause_after(began, kLookPause);
        const auto pause = std::min(earned_pause, std::exchange(earlier_pause, earned_pause));
        std::ignore = stop.stop_requested() ? Status() : report();
        stopping.wait_for(asleep, stop, pause, [] { return false; });
    }
}

// A ledger that went back does no harm here: every download is decided anew. But sellers must publish again what it has lost.
void OfferWatch::note_last_block() {
    if (WatchClock::now() < next_block_note_) {
        return;
    }
    next_block_note_ = WatchClock::now() + kBlockNotePause;
    if (const Status noted = ledger_.note_last_block(stock_.locator.folder());
        !noted && noted.error().code == Code::kHistoryChanged) {
        log_.warn("", noted.error());
    }
}

Status OfferWatch::load_offers() {
    std::map<OfferName, Offer> offers;
    const auto take_row = [&](const auto& row, const std::string& seller) {
        Offer& offer = offers[{row.asset(), seller}];
        if (const std::string content = row.content(); !content.empty()) {
            offer.content = content;
            offer.edition = static_cast<std::uint32_t>(row.edition());
        }
        offer.is_listed = offer.is_listed || row.listed();
        offer.is_sold = offer.is_sold || row.sold();
        offer.is_owed = offer.is_owed || row.owed();
        if (row.has_undeliverable()) {
            offer.marked = static_cast<std::uint32_t>(row.undeliverable().edition());
        }
    };
    const auto take_hosted = [&](const api::HostedAsset& row) {
        take_row(row, row.seller());
        if (row.code() != api::HostedAssetCode::kOk) {
            offers[{row.asset(), row.seller()}].is_owed = false;
        }
    };
    const auto take_own = [&](const api::ServedAsset& row) { take_row(row, ""); };
    SANQUAN_TRY_ASSIGN(const std::uint64_t rules,
                       stock_.hosted != nullptr
                           ? ledger_.read_assets<api::HostedAssetPage>("", take_hosted)
                           : ledger_.read_assets<api::ServedAssetPage>("", take_own));
    may_report_ = rules >= kFirstRulesWithReports;
    std::erase_if(offers, [](const auto& entry) { return entry.second.content.empty(); });
    std::map<OfferName, OwedAsset> owed;
    for (const auto& [name, offer] : offers) {
        if (offer.is_owed || offer.is_listed) {
            owed[name] = {offer.content, offer.edition, offer.is_listed};
        }
    }
    check_.take(owed);
    std::erase_if(findings_, [&](const auto& entry) { return !offers.contains(entry.first); });
    const std::scoped_lock lock(mutex_);
    for (const auto& [name, offer] : offers) {
        if (const auto old = offers_.find(name);
            old != offers_.end() && old->second.content != offer.content) {
            doubted_.insert(name);
        }
    }
    offers_ = std::move(offers);
    return {};
}

void OfferWatch::look_at(const OfferName& name, const Offer& offer) {
    const std::string& asset = name.asset;
    Findings& findings = findings_[name];
    const ListedPlaces places = stock_.locator.places_of(asset);
    if (keeper_ != nullptr && offer.is_sold && places.is_local && !places.is_being_hashed) {
        std::ignore = keep_editions(asset, offer, findings);
    }
    const SteadyTime now = WatchClock::now();
    const std::uint64_t faults = check_.verdict_on(name).faults;
    std::unique_lock lock(mutex_);
    const bool is_doubted = doubted_.erase(name) > 0 || findings.faults != faults;
    lock.unlock();
    findings.faults = faults;
    if ((!offer.is_listed && !offer.marked) || (now < findings.next_look && !is_doubted)) {
        return;
    }
    const auto file = stock_.open(name, offer.content);
    const Code found = file ? Code::kOk : file.error().code;
    if (file && keeper_ != nullptr && offer.is_listed && offer.is_sold && !file->original.empty()) {
        keeper_->keep_later(asset, offer.content);
    }
    const bool was_failing =
        findings.health.is_failing().value_or(offer.marked == offer.edition || offer.marked == 0U);
    if (findings.health.observe(found, now) && offer.is_listed && (!file || was_failing)) {
        log_.record_offer({asset, offer.edition, found});
    }
    if (!file && found != Code::kFileNotReady && faults == 0) {
        check_.doubt(name);
    }
    // A store that is away is given minutes anyway.
    const bool may_turn = findings.health.is_in_doubt() && found != Code::kStoreUnavailable;
    const auto pause = file ? kRemoteLookPause : std::chrono::minutes(1);
    // Only uploads change a host's files, and each of those raises a doubt.
    const bool is_steady = places.is_remote || stock_.hosted != nullptr;
    findings.next_look = is_steady && !may_turn ? now + pause : now;
}

// A subscriber has paid for editions that it has not downloaded yet. Each is looked at once while the service runs.
Status OfferWatch::keep_editions(const std::string& asset, const Offer& offer, Findings& findings) {
    if (offer.edition == 0 && offer.is_listed) {  // look_at sees to its only file
        return {};
    }
    while (findings.kept_up_to < std::max(offer.edition, 1U)) {
        SANQUAN_TRY_ASSIGN(const auto page, ledger_.load_editions(asset, findings.kept_up_to));
        for (const auto& edition : page.editions()) {
            if (edition.state() == "OK") {
                keeper_->keep_later(asset, edition.content());
            }
        }
        const auto next = static_cast<std::uint32_t>(page.next_after());
        findings.kept_up_to = next > findings.kept_up_to ? next : std::max(offer.edition, 1U);
    }
    return {};
}

std::vector<wire::Operation> OfferWatch::due_reports() {
    std::vector<wire::Operation> reports;
    for (const auto& [name, offer] : offers_) {
        const Findings& findings = findings_[name];
        const std::optional<bool> is_failing = findings.health.is_failing();
        const StockVerdict stock = offer.is_owed ? check_.verdict_on(name) : StockVerdict{true};
        // The mark stays as it is while either check is undecided.
        std::optional<std::uint32_t> lacking = offer.marked;
        if (offer.is_listed && is_failing == true) {
            lacking = offer.edition;
        } else if (stock.is_known && (is_failing == false || (stock.lacking && !offer.is_listed))) {
            lacking = stock.lacking;
        }
        if (lacking != offer.marked && !findings.health.is_in_doubt() &&
            WatchClock::now() >= findings.next_report && reports.size() < kReportsAtOnce) {
            wire::ReportDelivery& report = *reports.emplace_back().mutable_report_delivery();
            report.set_asset(name.asset);
            report.set_seller(name.seller);
            report.set_failing(lacking.has_value());
            report.set_edition(lacking.value_or(0));
        }
    }
    return reports;
}

Status OfferWatch::report() {
    if (!may_report_ || due_reports().empty()) {
        return {};
    }
    // The seller may just have corrected the file, and an earlier report whose answer was lost may have arrived.
    SANQUAN_TRY(load_offers());
    for (const wire::Operation& operation : due_reports()) {
        const OfferName name = reported_offer(operation);
        look_at(name, offers_.at(name));
    }
    const auto reports = due_reports();
    if (reports.empty()) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const auto transaction, ledger_.sign_each(reports));
    SANQUAN_TRY_ASSIGN(const auto answer, ledger_.submit(transaction));
    // An unreadable outcome counts as a refusal, so the report is not sent again at once.
    const auto results =
        api::Outcome::read(answer.body).value_or(api::Outcome()).receipt().results();
    for (std::size_t i = 0; i < reports.size(); ++i) {
        const OfferName name = reported_offer(reports[i]);
        if (results[i].code() != "OK") {
            findings_[name].next_report = WatchClock::now() + kRefusedReportPause;
            log_.warn(name.asset,
                      {Code::kRefusedByLedger,
                       "cannot mark the offer; see `sanquan explain " + answer.id.hex() + "`"});
        }
    }
    return load_offers();
}

}  // namespace sanquan::seller
