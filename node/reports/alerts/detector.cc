#include "node/reports/alerts/detector.h"

#include <algorithm>
#include <charconv>
#include <set>

#include "ledger/model/asset_code.h"

namespace sanquan::alerts {
namespace {

constexpr std::uint64_t kSweepIntervalMs = 86'400'000;

void add_to_list(std::string& list, const std::string& item) {
    list.append(list.empty() ? "" : " ").append(item);
}

// The name that all trades have in `field`, or the empty one.
Name common_name(const Trades& trades, Name Trade::* field) {
    const Name name = trades.back().*field;
    return std::ranges::all_of(trades, [&](const Trade& one) { return one.*field == name; }) ? name
                                                                                             : 0;
}

// SECURITY: a running number would show a reader that the trade has alerts which they may not see.
std::uint16_t number_of(const Finding& finding) {
    const int side = finding.party == finding.trades.back().seller ? 1 : 2;
    const int scope = finding.threshold == &Thresholds::region_datasets ? 5 : 0;
    return static_cast<std::uint16_t>(10 * (static_cast<int>(finding.rule) + 1) + scope +
                                      (finding.party == 0 ? 0 : side));
}

// Whether the row gives its buyer a dataset, for money or not.
bool is_acquisition(const journal::Row& row) {
    using enum journal::Kind;
    return (row.kind == kOrder || row.kind == kGrant || row.kind == kSale || row.kind == kShares) &&
           !row.asset.empty() && row.buyer != row.seller;
}

}  // namespace

std::vector<Alert> Detector::inspect(const journal::Row& row, const Thresholds& limits,
                                     const DealFacts& facts) {
    if (row.kind == journal::Kind::kShares && row.asset.empty()) {
        std::uint64_t basis_points = 0;
        std::from_chars(row.detail.data(), row.detail.data() + row.detail.size(), basis_points);
        const Name company = name_of(row.subject);
        const Name seller = name_of(row.seller);
        relations_.transfer(company, seller, name_of(row.buyer), basis_points);
    }
    const bool is_trade = row.is_trade() && (row.amount || row.kind == journal::Kind::kSale);
    if (!is_trade && !is_acquisition(row) && facts.event == DealFacts::Event::kNone) {
        return {};
    }
    const Trade trade{row.amount.value_or(Amount()),
                      row.place,
                      row.time,
                      row.transaction,
                      row.kind,
                      name_of(row.asset),
                      name_of(row.sector),
                      name_of(row.kind == journal::Kind::kAsset ? row.sender : row.seller),
                      name_of(row.buyer),
                      name_of(row.currency)};
    Inspection now{trade, limits, reported_};
    if (is_trade) {
        inspect_trade(now);
    }
    if (is_acquisition(row)) {
        inspect_acquisition(now, row);
    }
    deals_.inspect(now, row.subject, facts, relations_);

    std::vector<Alert> alerts;
    alerts.reserve(now.findings.size());
    for (const Finding& finding : now.findings) {
        alerts.push_back(make_alert(now, finding));
    }
    std::ranges::sort(alerts, {}, &Alert::id);
    return alerts;
}

void Detector::inspect_trade(Inspection& now) {
    if (std::uint64_t& swept_ms = counters_[Counter::kSweptMs];
        now.age_ms(TimeMs{swept_ms}) > kSweepIntervalMs) {
        swept_ms = now.trade.time.value;
        round_trips_.forget(now);
        deals_.forget(now);
        reported_.erase_if([&](const auto& one) { return !now.is_recent(one); });
    }
    round_trips_.inspect(now, relations_);
    prices_.inspect(now);
    dormancy_.inspect(now);
    relations_.inspect(now);
}

void Detector::inspect_acquisition(Inspection& now, const journal::Row& row) {
    if (const std::string region(region_of(row.asset)); is_region_shape(region)) {
        combination_.inspect(now, relations_, now.trade.sector, &Thresholds::sector_datasets);
        combination_.inspect(now, relations_, name_of(region), &Thresholds::region_datasets);
    }
}

RememberedMaps Detector::maps() {
    RememberedMaps all{&counters_, &names_, &ids_, &reported_};
    round_trips_.list_maps(all);
    prices_.list_maps(all);
    dormancy_.list_maps(all);
    relations_.list_maps(all);
    combination_.list_maps(all);
    deals_.list_maps(all);
    return all;
}

void Detector::resume(SavedMemory& saved) {
    unsigned number = 0;
    for (RememberedMap* map : maps()) {
        map->resume(saved, journal::pack(number++));
    }
}

void Detector::list_changes(const EntryVisitor& visit) {
    for (const RememberedMap* map : maps()) {
        map->list_changes(visit);
    }
}

Name Detector::name_of(const std::string& id) {
    if (id.empty()) {
        return 0;
    }
    if (const Name* known = names_.find(id)) {
        return *known;
    }
    const auto name = static_cast<Name>(++counters_[Counter::kNames]);
    names_.put(id, name);
    ids_.put(name, id);
    return name;
}

std::string Detector::id_of(Name name) const {
    const std::string* id = ids_.find(name);
    return id == nullptr ? std::string() : *id;
}

Alert Detector::make_alert(const Inspection& now, const Finding& finding) const {
    const Trade& first = finding.trades.front();
    Alert alert;
    alert.id = {now.trade.place, number_of(finding)};
    alert.time = now.trade.time;
    alert.rule = finding.rule;
    alert.audience = finding.audience;
    alert.asset = id_of(common_name(finding.trades, &Trade::asset));
    alert.party = id_of(finding.party);
    // A party's silence is a fact about all sectors, and so is that it has never paid.
    if (finding.rule != Rule::kTrialRelay &&
        (finding.rule != Rule::kDormant || finding.party == 0)) {
        alert.sector = id_of(common_name(finding.trades, &Trade::sector));
    }
    if (finding.rule == Rule::kCombination) {
        // SECURITY: the secrecy authority reads these. It needs the datasets, and has no claim to their prices.
        for (const Trade& trade : finding.trades) {
            add_to_list(alert.asset, id_of(trade.asset));
        }
    } else if (now.trade.currency != 0 || !is_about_deals(finding.rule)) {
        alert.currency = id_of(now.trade.currency);
        alert.amount = finding.amount.value_or(now.trade.price).to_string();
        if (first.currency == now.trade.currency && finding.rule != Rule::kDormant) {
            alert.compared = finding.compared.value_or(first.price).to_string();
        }
    }
    alert.count = std::to_string(finding.count);
    alert.span_ms = std::to_string(now.age_ms(first.time));
    if (finding.threshold != nullptr) {
        alert.threshold = threshold_text(now.limits, finding.threshold);
    }
    std::set<Name> parties{0};
    const Trade* previous = nullptr;
    for (const Trade& trade : finding.trades) {
        add_to_list(alert.rows, journal::id_of(trade.place));
        if (previous == nullptr || previous->transaction != trade.transaction) {
            add_to_list(alert.transactions, trade.transaction.hex());
        }
        previous = &trade;
        for (const Name party : {trade.seller, trade.buyer}) {
            if (parties.insert(party).second) {
                add_to_list(alert.parties, id_of(party));
            }
        }
    }
    if (!finding.owner.empty() && !alert.names(finding.owner)) {
        add_to_list(alert.parties, finding.owner);
    }
    return alert;
}

}  // namespace sanquan::alerts
