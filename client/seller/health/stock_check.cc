#include "client/seller/health/stock_check.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <tuple>
#include <utility>

#include "client/lib/transaction_builder.h"
#include "client/support/write_file.h"

namespace sanquan::seller {
namespace {

using StockClock = std::chrono::steady_clock;
using StockPause = StockClock::duration;

constexpr std::chrono::milliseconds kStockTick{250};
constexpr std::chrono::milliseconds kPausePerFile{2};
// A store charges for each request, so a sound asset is walked only this often.
constexpr StockPause kWalkPause = std::chrono::hours(12);
constexpr StockPause kLocalRetryPause = OfferHealth::kFaultGrace;
constexpr StockPause kRemoteRetryPause = std::chrono::minutes(5);
constexpr std::chrono::minutes kStockReportPause{10};
// However often an asset fails, counting it again takes only a part of the time.
constexpr int kRestsPerCount = 4;
constexpr std::size_t kNamedEditionsMax = 20;

void add_fault(StockCount& count, std::uint32_t edition, Code cause) {
    ++(cause == Code::kFileNotServed ? count.missing : count.damaged);
    if (count.editions.size() == kNamedEditionsMax) {
        count.editions.erase(count.editions.begin());
    }
    count.editions.push_back(std::max(edition, 1U));
}

}  // namespace

StockCheck::StockCheck(StockSettings settings, OfferStock stock, LoadEditions load_editions,
                       ServiceLog& log)
    : settings_(settings),
      stock_(stock),
      load_editions_(std::move(load_editions)),
      log_(log),
      counter_([this](const std::stop_token& stop) {
          while (pause(kStockTick, stop)) {
              run_due(&Entry::next_count, &StockCheck::count, stop);
              save_report();
          }
      }),
      reader_([this](const std::stop_token& stop) {
          while (pause(kStockTick, stop)) {
              run_due(&Entry::next_reading, &StockCheck::read, stop);
          }
      }) {}

void StockCheck::take(const std::map<OfferName, OwedAsset>& assets) {
    const std::scoped_lock lock(mutex_);
    const auto ended =
        std::erase_if(entries_, [&](const auto& entry) { return !assets.contains(entry.first); });
    if (!std::exchange(has_assets_, true) || ended > 0) {
        next_report_ = {};
    }
    for (const auto& [name, owed] : assets) {
        Entry& entry = entries_[name];
        // The OfferWatch has not seen an edition that came and was overtaken between two lists.
        if (owed.is_listed != entry.owed.is_listed ||
            owed.edition > entry.owed.edition + (owed.is_listed ? 1U : 0U) ||
            (owed.content != entry.owed.content && entry.count.faults() > 0)) {
            entry.next_count = std::min(entry.next_count, entry.rested);
        }
        entry.owed = owed;
    }
}

void StockCheck::doubt(const OfferName& name) {
    const std::scoped_lock lock(mutex_);
    if (const auto found = entries_.find(name); found != entries_.end()) {
        found->second.next_count = std::min(found->second.next_count, found->second.rested);
    }
}

StockVerdict StockCheck::verdict_on(const OfferName& name) {
    const std::scoped_lock lock(mutex_);
    const auto found = entries_.find(name);
    if (found == entries_.end()) {
        return {.is_known = true};
    }
    const Entry& entry = found->second;
    const auto is_failing = entry.health.is_failing();
    return {is_failing.has_value() && !entry.health.is_in_doubt(),
            is_failing == true ? std::optional(entry.lacking) : std::nullopt, entry.count.faults()};
}

StockTotals StockCheck::totals() {
    const std::scoped_lock lock(mutex_);
    StockTotals totals{.checked = has_assets_ ? client::now_ms() : TimeMs{}};
    for (const auto& [name, entry] : entries_) {
        totals.files += entry.count.files;
        totals.missing += entry.count.missing;
        totals.damaged += entry.count.damaged;
        totals.checked = std::min(totals.checked, entry.read);
    }
    return totals;
}

bool StockCheck::pause(std::chrono::duration<double> time, const std::stop_token& stop) {
    std::unique_lock lock(mutex_);
    stopping_.wait_for(lock, stop, time, [] { return false; });
    return !stop.stop_requested();
}

void StockCheck::run_due(SteadyTime Entry::* due, Job job, const std::stop_token& stop) {
    const SteadyTime now = StockClock::now();
    std::unique_lock lock(mutex_);
    for (auto next = entries_.begin(); next != entries_.end() && !stop.stop_requested();) {
        if (now < next->second.*due) {
            ++next;
            continue;
        }
        // ORDER: before the job, so that a doubt which comes meanwhile is not lost.
        next->second.*due =
            StockClock::now() + std::min<StockPause>(kWalkPause, settings_.read_every);
        const OfferName name = next->first;
        const OwedAsset owed = next->second.owed;
        lock.unlock();
        (this->*job)(name, owed, stop);
        lock.lock();
        next = entries_.upper_bound(name);
    }
}

Status StockCheck::walk(const std::string& asset, const OwedAsset& owed,
                        const std::stop_token& stop,
                        const std::function<void(const File&)>& visit) {
    const auto visit_in_turn = [&](const File& file) -> Status {
        visit(file);
        return pause(kPausePerFile, stop) ? Status() : fail(Code::kFileNotReady);
    };
    if (owed.edition == 0 && !owed.content.empty()) {
        return visit_in_turn({owed.content});
    }
    for (std::uint64_t after = 0;;) {
        SANQUAN_TRY_ASSIGN(const auto page, load_editions_(asset, after));
        for (const auto& edition : page.editions()) {
            // `serve clean` deletes what was withdrawn or corrected, and that is also how a seller gives up a lost file.
            const File file{edition.content(), static_cast<std::uint32_t>(edition.number()),
                            edition.withdrawn_ms() == 0 && edition.replaced_by() == 0};
            SANQUAN_TRY(edition.state() == "OK" && !file.content.empty() ? visit_in_turn(file)
                                                                         : Status());
        }
        if (page.next_after() <= after) {
            return {};
        }
        after = page.next_after();
    }
}

void StockCheck::count(const OfferName& name, const OwedAsset& owed, const std::stop_token& stop) {
    const SteadyTime began = StockClock::now();
    StockCount found;
    Code cause = Code::kOk;
    std::uint32_t lacking = 0;
    bool is_complete = true;
    const Status walked = walk(name.asset, owed, stop, [&](const File& file) {
        if (!file.is_required) {
            return;
        }
        ++found.files;
        const auto opened = stock_.open(name, file.content, Unhashed::kAccept);
        const Code code = opened ? Code::kOk : opened.error().code;
        is_complete = is_complete && code != Code::kFileNotReady;
        if (code != Code::kOk) {
            add_fault(found, file.edition, code);
        }
        if (code != Code::kOk && !(owed.is_listed && file.content == owed.content)) {
            cause = code;
            lacking = file.edition;
        }
    });
    // A host hears of every upload, and need not look for one.
    const bool is_steady =
        stock_.hosted != nullptr || stock_.locator.places_of(name.asset).is_remote;
    const SteadyTime now = StockClock::now();
    std::unique_lock lock(mutex_);
    if (!entries_.contains(name)) {
        return;
    }
    Entry& entry = entries_.at(name);
    entry.rested = now + kRestsPerCount * (now - began);
    const auto again_after = [&](StockPause time) {
        entry.next_count = std::max(entry.rested, std::min(entry.next_count, now + time));
    };
    if (!walked || !is_complete) {
        again_after(kLocalRetryPause);
        return;
    }
    entry.health.observe(cause, now);
    entry.lacking = cause == Code::kOk ? entry.lacking : lacking;
    if (std::exchange(entry.count, found) != found) {
        next_report_ = {};
    }
    const bool may_turn = entry.health.is_in_doubt() && cause != Code::kStoreUnavailable;
    const StockPause retry = may_turn || !is_steady ? kLocalRetryPause : kRemoteRetryPause;
    again_after(may_turn || found.faults() > 0 ? retry : kWalkPause);
    // The OfferWatch logs the file on sale.
    if ((cause != Code::kOk || found.faults() == 0) && !entry.health.is_in_doubt() &&
        std::exchange(entry.told, found.faults()) != found.faults()) {
        lock.unlock();
        log_.record_stock({name.asset, name.seller, found});
    }
}

void StockCheck::read(const OfferName& name, const OwedAsset& owed, const std::stop_token& stop) {
    bool is_complete = true;
    const Status walked = walk(name.asset, owed, stop, [&](const File& file) {
        const auto opened = stock_.open(name, file.content, Unhashed::kAccept);
        if (!opened || stock_.locator.was_read_within(*opened, settings_.read_every)) {
            return;
        }
        std::uint64_t paced = 0;
        SteadyTime last = StockClock::now();
        const auto pace = [&](std::uint64_t done) {
            const std::chrono::duration<double> share(
                static_cast<double>(done - std::exchange(paced, done)) /
                static_cast<double>(settings_.bytes_per_second));
            const bool goes_on = pause(share - (StockClock::now() - last), stop);
            last = StockClock::now();
            return goes_on;
        };
        if (const Status sound = stock_.locator.reread(*opened, file.content, pace); !sound) {
            is_complete = is_complete && sound.error().code == Code::kFileChanged;
            doubt(name);
        }
        pace(opened->source->facts().size);
    });
    const std::scoped_lock lock(mutex_);
    if (const auto found = entries_.find(name); found != entries_.end()) {
        Entry& entry = found->second;
        if (walked && is_complete) {
            entry.read = client::now_ms();
        } else {
            entry.next_reading =
                std::min(entry.next_reading, StockClock::now() + kRemoteRetryPause);
        }
    }
}

void StockCheck::save_report() {
    std::unique_lock lock(mutex_);
    if (!has_assets_ || StockClock::now() < next_report_) {
        return;
    }
    next_report_ = StockClock::now() + kStockReportPause;
    boost::json::array gaps;
    for (const auto& [name, entry] : entries_) {
        if (const StockCount& found = entry.count; found.faults() > 0) {
            gaps.emplace_back(boost::json::object{
                {"asset", name.asset},
                {"seller", name.seller},
                {"missing", found.missing},
                {"damaged", found.damaged},
                {"editions", boost::json::array(found.editions.begin(), found.editions.end())}});
        }
    }
    lock.unlock();
    const boost::json::object report{{"time_ms", client::now_ms().value},
                                     {"gaps", std::move(gaps)}};
    // A full disk shows in the metrics, and `doctor` passes over an old report.
    std::ignore = replace_file(stock_.locator.folder() / kStockReportName,
                               boost::json::serialize(report) + '\n');
}

}  // namespace sanquan::seller
