// The referee's minutes: what the parties signed, where money went, and what each buyer could obtain.
// They are plain values, so that an ending can work on a copy.
#pragma once

#include <algorithm>
#include <memory>

#include "tests/referee/judge/acts.h"
#include "tests/referee/judge/frequency.h"

namespace sanquan::referee {

constexpr int kWhole = 10'000;  // basis points

// The changes of balances, by party.
using Flows = std::map<std::string, Fen>;

// An accepted act with its results.
struct Event {
    Act act;
    Receipt receipt;
    Flows flows;
    Ms time = 0;
    std::string draft = {};  // of which it is a step
};

struct Edition {
    Ms dated = 0;
    Ms appeared = kNever;
    std::uint32_t original = 0;  // the edition that it corrects, or its own number
    Names lacking = {};  // those who had sold the asset before, and so never had these bytes
    Bytes content = {};
    bool is_recalled = false;  // somebody has stopped, withdrawn or corrected it
    bool is_trivial = false;
    bool is_waiting = false;  // for an office
    bool is_processed = false;
    bool may_wait = false;  // the receipt of an appeal does not say whether an approval is missing
    Ms recorded = dated;
    Ms withdrawn = kNever;

    // A date in the future counts as the time of the recording.
    [[nodiscard]] Ms rank() const { return std::min(dated, recorded); }
};

// What owners ask of one holder's sales.
struct Promise {
    int basis_points = 0;
    Fen minimum_price = 0;
    std::string franchise = {};  // the tender of the franchise that the holder had in that sector
    bool counts_once = false;    // however many of the owners' sources a product has
};

struct Franchise {
    std::string sector;
    std::string platform;
    Ms from = 0;
    Ms until = 0;
};

struct Asset {
    std::string sector;
    Bytes content;
    Ms processed = 0;
    std::uint32_t content_edition = 1;  // the edition that a processing corrects
    Frequency frequency;
    std::map<std::string, int> owners;  // with their basis points
    Names former_owners;
    std::map<std::string, Names> grants;  // by holder; whoever sells all its shares gives them up
    Names entrusted;       // the operators of which the owners ask their share only once
    Names undeliverable;   // the sellers whose servers say so
    Names failed_reviews;  // the kinds whose negative verdict still stands
    bool has_changed_hands = false;
    bool had_edition_stopped = false;
    Names signers;                               // of anything about it
    std::map<std::string, std::string> sources;  // with the grant that each is used under
    std::map<std::uint32_t, Edition> editions;
    std::map<std::string, std::string> servers;  // by seller: its host, or empty once that has left
};

// A complaint, with the refunds in basis points that anybody signed for it.
struct Hearing {
    Ms since = kNever;
    std::vector<int> verdicts;
    Names judges;  // who had a seat on a panel
    bool is_decided = false;
    bool is_about_delivery = false;
};

// Why a buyer is refused.
enum class Cause : std::uint8_t { kOther, kOwnAct, kRuling };

// What the ledger answers a buyer's server.
struct Availability {
    Code code = Code::kAccessUnknown;
    Ms until = 0;

    [[nodiscard]] bool is_open() const { return code == Code::kOk; }
};

// A time in which this edition was the newest of an irregular series.
struct Standing {
    std::uint32_t edition = 0;
    Ms from = 0;
    Ms until = 0;
    bool is_sure = true;  // before the settlement, a refusal need not mean a stop
};

// The weeks of a subscription's editions, by their numbers.
struct Weeks {
    std::map<std::uint32_t, Ms> open;   // how long the buyer could download each
    std::map<std::uint32_t, Ms> ended;  // when that became a week
    std::vector<Standing> stood;
    std::set<std::uint32_t> running;
    std::set<std::uint32_t> barred;
    std::set<std::uint32_t> cut;  // by the licence's expiry
    bool was_barred = false;
    bool is_barred_by_buyer = false;
    Ms delay = 0;              // of its deadlines, by stops
    Ms lost = kNever;          // when somebody else ended the licence or the asset
    Code unheard = Code::kOk;  // the answer to a complaint in the last moment of a week
    Fen paid_early = 0;
};

// An order, with its meters.
struct Deal {
    std::string id;
    std::string buyer;
    std::string seller;
    std::string server;  // the seller, or whoever has bought its series
    int servers_share = 0;
    std::shared_ptr<const wire::CreateListing> terms;
    bool is_by_former_owner = false;  // it operates for the new owners, who give it their editions
    bool buys_title = false;
    bool is_sealed = false;
    Fen price = 0;
    Frequency frequency;
    std::string follows;                      // the order that it names as the one before it
    std::string renews;                       // the same, if that licence still ran
    std::map<std::string, Promise> promises;  // as they stood at the order, by asset
    std::string licence;
    Bytes content;  // as delivered

    Dates dates;
    std::uint32_t first_edition = 1;
    bool repeats_edition = false;  // the term before it has bought its first edition
    Weeks weeks;

    Ms placed = 0;
    Ms span_from = 0;  // of a subscription's editions
    Ms accept_by = kNever;
    Ms delivered = kNever;
    Ms settled = kNever;
    bool is_undone = false;  // a receipt said that the money went back and the deal is over

    Flows flows;
    Fen rounding = 0;  // one fen for each sum that was paid
    Flows gifts;       // by the party that bore them
    Fen given = 0;
    Fen given_afterwards = 0;  // when nothing was held any more
    Hearing hearing;           // all complaints together
    std::vector<Hearing> complaints;

    Availability availability;
    Cause cause = Cause::kOther;
    Code refusal = Code::kOk;  // the first within its term
    Ms promised = 0;           // the term, or less if the seller's own right ends earlier
    Ms last_open = 0;
    Ms served = 0;
    Ms ahead = 0;    // served while the term before it waited for a stopped file
    Ms forgone = 0;  // by the buyer's own choice
    Ms refused = 0;
    Ms carried = 0;                        // after its revocation, by a renewal
    std::map<std::uint32_t, Ms> obtained;  // the editions, and since when
    std::set<std::uint32_t> inspected;     // those before the settlement

    [[nodiscard]] const std::string& asset() const { return terms->asset(); }
    [[nodiscard]] Ms term() const { return static_cast<Ms>(terms->licence_term_ms()); }
    [[nodiscard]] bool is_subscription() const { return terms->plan().subscription(); }
    [[nodiscard]] bool is_periodic() const { return is_subscription() && frequency.length != 0; }
    // The promised time in its owed dates. Without any, a subscription earns as its term passes.
    [[nodiscard]] Ms owed_time() const {
        return is_periodic() ? frequency.promised_in(dates.owed_from, dates.owed_from + term()) : 0;
    }
    [[nodiscard]] bool is_owed_periods() const {
        return is_periodic() && (term() > 3 * kOneWeek || owed_time() != 0);
    }
    [[nodiscard]] bool is_paid_at_once() const { return !is_subscription() && !terms->has_calls(); }
    // The most uses that the terms allow, or 0.
    [[nodiscard]] std::int64_t uses() const;
    // What has left one balance and not yet reached another.
    [[nodiscard]] Fen held() const;
};

struct Meter {
    std::string deal;
    Ms opened = 0;
    std::int64_t claimed = 0;
    bool is_closed = false;
};

struct Minutes {
    bool is_exact = true;  // the three rules of subscriptions apply
    // The acts that made something, by the id in their receipts.
    std::map<std::string, std::shared_ptr<const Act>> origins;
    std::map<std::string, Asset> assets;
    std::map<std::string, Promise> promises;  // by grant
    Names revoked;
    Names serving;                        // with a service of their own
    std::map<std::string, Ms> withdrawn;  // when they withdrew it, while no server has followed
    Holidays holidays;
    std::set<Ms> expiries;                        // of stops
    std::map<std::string, Franchise> franchises;  // by tender
    std::map<std::string, Deal> deals;
    std::map<std::string, Meter> meters;

    // Whether the question of dates judges the editions of this deal.
    [[nodiscard]] bool is_dated(const Deal& deal) const {
        return is_exact && deal.terms->has_plan();
    }
    // The operation that made `id`, or an empty one.
    [[nodiscard]] const wire::Operation& origin(const std::string& id) const;
    // The deal that the event is about, or nullptr.
    Deal* deal_of(const Event& event);
    // The event itself or, for the last signature of a draft, its steps.
    [[nodiscard]] std::vector<Event> steps_of(const Event& event) const;
    // What the owners of the asset and of its sources were promised, by asset.
    [[nodiscard]] std::map<std::string, Promise> promises_behind(const std::string& asset,
                                                                 const std::string& grant) const;
};

Fen flow_of(const Flows& flows, const std::string& party);

// note_assets.cc
void note_assets(Minutes& minutes, const Event& event);
void pass_title(Asset& asset, const std::string& buyer);
// note_deals.cc
void note_deals(Minutes& minutes, const Event& event);

}  // namespace sanquan::referee
